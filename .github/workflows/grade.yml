# For a course: grades the learners' repositories with the tests of the repository that this file is in, and collects one sheet of points.
# Call it from a private repository for staff (`workflow_call`), or start it by hand in one. How to set it up: src/instructor/course.md.
name: Grade

on:
  workflow_dispatch:
    inputs:
      repositories:
        description: "Learners' repositories, as owner/name, separated by spaces"
        required: true
        type: string
      designs:
        description: "The designs to grade, such as 01,04,18. Leave it empty for 01 to 17"
        type: string
        default: ""
      ignore-attachments:
        description: "Grade without documents, such as DECISIONS.md, that quote an answer"
        type: boolean
        default: false
  workflow_call:
    inputs:
      repositories:
        required: true
        type: string
      designs:
        description: "The designs to grade, such as 01,04,18. Leave it empty for 01 to 17"
        type: string
        default: ""
      ignore-attachments:
        description: "Grade without documents, such as DECISIONS.md, that quote an answer"
        type: boolean
        default: false
    secrets:
      answers:
        description: "A token that can read the learners' repositories, and this one if it is private"
        required: false

permissions:
  contents: read

env:
  # Both jobs that grade use this image, at the same path, so that cargo reuses the first one's build.
  IMAGE: rust:1-bookworm
  DSR_DESIGNS: ${{ inputs.designs }}
  OPTION: ${{ inputs.ignore-attachments && '--ignore-attachments' || '' }}

jobs:
  list:
    name: List the repositories
    runs-on: ubuntu-24.04
    outputs:
      names: ${{ steps.list.outputs.names }}
    steps:
      # Whoever can read a repository can download its logs and artifacts. This step comes before any that logs a name.
      # It asks the API, because an event's payload may not describe the repository. In a called workflow, that is the caller's.
      - name: Check that the grades stay private
        env:
          GH_TOKEN: ${{ github.token }}
        run: |
          if ! repository=$(gh api "repos/$GITHUB_REPOSITORY"); then
            echo "::error::Nothing was graded, because GitHub did not say whether $GITHUB_REPOSITORY is private. Run the workflow again."
            exit 1
          fi
          # A whole enterprise can read an internal repository, and a private fork inherits its upstream's teams.
          kind=$(jq --raw-output '
            if .visibility != "private" then .visibility // "of unknown visibility"
            elif .is_template != false then "a template"
            elif .fork then "a fork"
            else "private" end' <<<"$repository")
          if [ "$kind" != private ]; then
            echo "::error::Nothing was graded, because $GITHUB_REPOSITORY is $kind, so learners could download the grades. Call this workflow from a private repository for staff: see “Grading with GitHub” in the book."
            exit 1
          fi
      - id: list
        env:
          REPOSITORIES: ${{ inputs.repositories }}
        run: |
          names=$(tr -s ' ,;\t\r\n' '\n' <<<"$REPOSITORIES" | sed -E "s|^$GITHUB_SERVER_URL/||; s|(\.git)?/?$||; /^$/d" | awk '!seen[$0]++')
          # Fail on a malformed name, or that learner would silently get no points.
          if [ -z "$names" ] || grep -vE '^[A-Za-z0-9-]+/[A-Za-z0-9._-]+$' <<<"$names"; then
            echo "::error::Write each repository as owner/name, separated by spaces. The log shows the entries that could not be parsed."
            exit 1
          fi
          echo "names=$(jq --raw-input . <<<"$names" | jq --slurp --compact-output .)" >> "$GITHUB_OUTPUT"

  # The interpreter gives an answer no files and no network, so one job can hold the token and the whole class.
  interpret:
    name: Grade the class
    needs: list
    runs-on: ubuntu-24.04
    timeout-minutes: 360
    outputs:
      unjudged: ${{ steps.grade.outputs.unjudged }}
    env:
      NAMES: ${{ needs.list.outputs.names }}
    steps:
      # A plain checkout would fetch the calling repository. The token is not persisted, because this folder is passed on.
      - name: Check out the tests
        uses: actions/checkout@v7
        with:
          repository: ${{ job.workflow_repository }}
          ref: ${{ job.workflow_sha }}
          token: ${{ job.workflow_repository != github.repository && secrets.answers || github.token }}
          persist-credentials: false
      - name: Fetch the answers
        env:
          GH_TOKEN: ${{ secrets.answers || github.token }}
        run: |
          cd "$RUNNER_TEMP"
          for name in $(jq --raw-output '.[]' <<<"$NAMES"); do
            mkdir -p "class/answers/$name" "commits/$name"
            # The grader skips crates/, and 256 copies of it would fill the disk.
            if ! gh api "repos/$name/commits/HEAD" --jq .sha >"commits/$name/sha" ||
              ! gh api "repos/$name/tarball/$(cat "commits/$name/sha")" >answers.tar.gz ||
              ! tar --extract --file answers.tar.gz --directory "class/answers/$name" --strip-components 1 \
                --anchored --no-wildcards-match-slash --exclude '*/crates'; then
              echo "::error::$name was not graded, because it could not be downloaded. Check its name, and that the token can read it."
              rm -rf "class/answers/$name"
            # Without it, the grader would take the folder for a class, and follow its links to other learners' answers.
            elif [ ! -d "class/answers/$name/exercises" ] || [ -L "class/answers/$name/exercises" ]; then
              echo "::error::$name was not graded, because it has no exercises/ folder."
              rm -rf "class/answers/$name"
            fi
          done
      - name: Interpret the answers
        id: grade
        run: |
          class=$RUNNER_TEMP/class
          mapfile -t names < <(jq --raw-output '.[]' <<<"$NAMES")
          # The log quotes learners' files, which must not be read as workflow commands.
          echo "::stop-commands::$(openssl rand -hex 16)"
          # The rows say who was not graded.
          docker run --rm --user "$(id -u):$(id -g)" --volume "$PWD:$PWD" --volume "$class:$class" --workdir "$PWD" \
            --env "CARGO_HOME=$PWD/target/cargo" --env DSR_DESIGNS "$IMAGE" \
            cargo run --quiet --locked --package learn -- grade --lms none --no-cache --junit ${OPTION:+"$OPTION"} \
            --directory "$class/answers" --out "$class/results" -- "${names[@]}" || [ -f "$class/results/steps.csv" ]
          cd "$RUNNER_TEMP"
          : >unjudged.json
          for name in "${names[@]}"; do
            rows=$(awk -F, -v learner="\"$name\"" 'NR == 1 || $1 == learner' "$class/results/steps.csv" | cut -d, -f2-)
            grep -q ,total, <<<"$rows" || continue
            mkdir -p "sheets/${name%/*}"
            echo "$rows" >"sheets/$name.csv"
            if grep -qE ',(calculate|choose|attack|operate),not graded,' <<<"$rows"; then
              jq --raw-input --arg name "$name" '{$name, commit: .}' "commits/$name/sha" >>unjudged.json
            fi
          done
          echo "unjudged=$(jq --slurp --compact-output . unjudged.json)" >>"$GITHUB_OUTPUT"
      - uses: actions/upload-artifact@v7
        with:
          name: interpreted
          path: ${{ runner.temp }}/sheets
      - uses: actions/upload-artifact@v7
        with:
          name: feedback
          path: ${{ runner.temp }}/class/results/feedback
      - name: Pack the grader
        if: steps.grade.outputs.unjudged != '[]'
        # This format keeps the fractions of a second in the times that cargo compares.
        run: tar --create --zstd --format posix --file "$RUNNER_TEMP/grader.tar.zst" --exclude ./.git .
      - uses: actions/upload-artifact@v7
        if: steps.grade.outputs.unjudged != '[]'
        with:
          name: grader
          path: ${{ runner.temp }}/grader.tar.zst
          retention-days: 1

  # Code on a runner can recover any secret that its job refers to, so fetching and compiling are separate jobs.
  fetch:
    name: Fetch ${{ matrix.learner.name }}
    needs: interpret
    if: needs.interpret.outputs.unjudged != '[]'
    strategy:
      # One failed submission must not cancel the others.
      fail-fast: false
      matrix:
        learner: ${{ fromJSON(needs.interpret.outputs.unjudged) }}
    runs-on: ubuntu-24.04
    steps:
      # It is packed, because an upload would follow any links in it.
      - name: Fetch one learner's answers
        env:
          GH_TOKEN: ${{ secrets.answers || github.token }}
          NAME: ${{ matrix.learner.name }}
          COMMIT: ${{ matrix.learner.commit }}
        run: |
          gh api "repos/$NAME/tarball/$COMMIT" >whole.tar.gz
          mkdir answers
          tar --extract --file whole.tar.gz --directory answers --strip-components 1
          tar --create --gzip --file answers.tar.gz --anchored --exclude answers/crates answers
      - uses: actions/upload-artifact@v7
        with:
          name: answers-${{ strategy.job-index }}
          path: answers.tar.gz
          retention-days: 1

  compile:
    name: Compile ${{ matrix.learner.name }}
    needs: [interpret, fetch]
    if: ${{ !cancelled() && needs.interpret.result == 'success' && needs.fetch.result != 'skipped' }}
    strategy:
      fail-fast: false
      matrix:
        learner: ${{ fromJSON(needs.interpret.outputs.unjudged) }}
    runs-on: ubuntu-24.04
    timeout-minutes: 30
    permissions: {}
    steps:
      - uses: actions/download-artifact@v8
        with:
          name: grader
          path: ${{ runner.temp }}
      - uses: actions/download-artifact@v8
        with:
          name: answers-${{ strategy.job-index }}
          path: ${{ runner.temp }}
      - name: Compile the answers
        env:
          NAME: ${{ matrix.learner.name }}
        run: |
          tar --extract --file "$RUNNER_TEMP/grader.tar.zst"
          mkdir -p target/answers "$RUNNER_TEMP/sheets/${NAME%/*}"
          tar --extract --file "$RUNNER_TEMP/answers.tar.gz" --directory target/answers --strip-components 1
          echo "::stop-commands::$(openssl rand -hex 16)"
          # Any runner can download the run's other artifacts, so the code runs in a container that has no network.
          docker run --rm --network none --user "$(id -u):$(id -g)" --volume "$PWD:$PWD" --workdir "$PWD" \
            --env "CARGO_HOME=$PWD/target/cargo" --env DSR_DESIGNS "$IMAGE" \
            scripts/grade --compile ${OPTION:+"$OPTION"} target/answers
          # A link that the code left would lead out of the container.
          [ -z "$(find target/grade -type l)" ]
          cp target/grade/sheet.csv "$RUNNER_TEMP/sheets/$NAME.csv"
          cp target/grade/result.xml "$RUNNER_TEMP/sheets/$NAME.xml"
      - uses: actions/upload-artifact@v7
        with:
          name: compiled-${{ strategy.job-index }}
          path: ${{ runner.temp }}/sheets

  together:
    name: Collect the grades
    needs: [list, interpret, compile]
    # The class's grades are collected even if no answers could be passed on to the compiler.
    if: ${{ !cancelled() && needs.interpret.outputs.unjudged != '' }}
    runs-on: ubuntu-24.04
    steps:
      - uses: actions/checkout@v7
        with:
          repository: ${{ job.workflow_repository }}
          ref: ${{ job.workflow_sha }}
          token: ${{ job.workflow_repository != github.repository && secrets.answers || github.token }}
          persist-credentials: false
      - uses: actions/download-artifact@v8
        with:
          name: interpreted
          path: sheets
      # These replace the same learners' sheets.
      - uses: actions/download-artifact@v8
        with:
          pattern: compiled-*
          path: sheets
          merge-multiple: true
      - name: Merge the results
        env:
          NAMES: ${{ needs.list.outputs.names }}
        run: |
          cd sheets
          jq --raw-output '.[] + ".csv"' <<<"$NAMES" | xargs ../scripts/grades ../grades.csv
      - uses: actions/upload-artifact@v7
        # The file also lists the submissions that could not be graded.
        if: ${{ !cancelled() }}
        with:
          name: grades
          path: grades.csv
