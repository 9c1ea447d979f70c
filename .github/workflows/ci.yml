# The maintainers' CI. It runs where the repository variable UPSTREAM is "true" (see docs/releasing.md), and on pull
# requests into that repository from forks, which cannot read variables. Learners' copies run learner.yml instead.
name: CI

on:
  push:
    branches: [main]
  pull_request:
  schedule:
    - cron: "17 3 * * *"
  workflow_dispatch:
    inputs:
      nightly:
        description: Also run the nightly jobs
        type: boolean
        default: true

permissions:
  contents: read

concurrency:
  # A push cancels the previous push's run, but not the nightly run on the same branch.
  group: ci-${{ github.event_name }}-${{ github.ref }}
  cancel-in-progress: true

env:
  CARGO_TERM_COLOR: never
  # Pinned, so that a new Rust release cannot fail the build with new lints, larger lab modules or different
  # instruction counts. The `test` and `learner` jobs cover the latest stable release.
  PINNED_RUST: "1.95.0"

jobs:
  checks:
    name: Checks (${{ matrix.part }})
    if: vars.UPSTREAM == 'true' || (github.event.pull_request.head.repo.fork && !github.event.repository.fork)
    strategy:
      fail-fast: false
      matrix:
        part: [lint, test, exercises, labs, book, browser, folder, reality]
    runs-on: ubuntu-latest
    timeout-minutes: 120
    steps:
      - uses: actions/checkout@v7
        with:
          # The compatibility checks read earlier releases from the history.
          fetch-depth: 0
      - name: Rust, with a WebAssembly target
        run: |
          rustup toolchain install "$PINNED_RUST" --profile minimal --component clippy,rustfmt --target wasm32-unknown-unknown
          rustup default "$PINNED_RUST"
      - name: The next Rust release, for test/newer-rust
        if: matrix.part == 'test' && (github.event_name == 'schedule' || inputs.nightly)
        run: rustup toolchain install beta --profile minimal
      - uses: Swatinem/rust-cache@v2
        with:
          key: ${{ matrix.part }}
          cache-on-failure: true
      # Installs missing packages with sudo.
      - run: .ci/run ${{ matrix.part }}
        env:
          # A pull request verifies the designs that it changes. This is empty for other events.
          DSR_BASE: ${{ github.event.pull_request.base.sha }}
          # Checks build whole workspaces in the temporary folder, and /tmp may be a small RAM disk.
          TMPDIR: ${{ runner.temp }}
      - uses: actions/upload-artifact@v7
        if: failure()
        with:
          name: ci-logs-${{ matrix.part }}
          path: target/ci/logs

  learner:
    name: Learner's tools on ${{ matrix.os }}
    if: vars.UPSTREAM == 'true' || (github.event.pull_request.head.repo.fork && !github.event.repository.fork)
    strategy:
      fail-fast: false
      matrix:
        os: [ubuntu-latest, macos-latest, windows-latest]
    runs-on: ${{ matrix.os }}
    timeout-minutes: 60
    defaults:
      run:
        # The same shell everywhere; on Windows it is the one that comes with git.
        shell: bash
    steps:
      - uses: actions/checkout@v7
      - name: Rust
        run: |
          rustup toolchain install stable --profile minimal
          rustup default stable
      - uses: Swatinem/rust-cache@v2
        with:
          cache-on-failure: true
      - name: Build and check the book
        run: cargo book check
        env:
          # The `book` part recomputes any stale results.
          DSR_TRUST_CACHE: 1
      - name: cargo learn
        run: cargo learn list
      - name: Install dsr and check a step in a new folder
        run: |
          cargo install --locked --path crates/dsr
          dsr new "$RUNNER_TEMP/my Übungen 練習"
          cp solutions/01-photo-store/worksheet.toml "$RUNNER_TEMP/my Übungen 練習/exercises/01-photo-store"
          cd "$RUNNER_TEMP/my Übungen 練習"
          cargo book --help
          cargo learn check 01/predict
      - name: Check each worksheet, empty and filled in
        run: |
          for exercise in exercises/[0-9]*/; do
            folder=$(basename "$exercise")
            step=${folder%%-*}/predict
            if cargo learn check "$step" > said.txt; then cat said.txt; exit 1; fi
            cat said.txt
            grep 'not committed' said.txt
            cp "solutions/$folder/worksheet.toml" "$exercise"
            cargo learn check "$step"
          done

  test:
    name: cargo test on ${{ matrix.os }}, ${{ matrix.rust }} Rust
    if: vars.UPSTREAM == 'true' || (github.event.pull_request.head.repo.fork && !github.event.repository.fork)
    strategy:
      fail-fast: false
      matrix:
        os: [ubuntu-latest, macos-latest, windows-latest]
        rust: [stable]
        include:
          - os: ubuntu-latest
            rust: minimum
    runs-on: ${{ matrix.os }}
    timeout-minutes: 60
    steps:
      - uses: actions/checkout@v7
      - name: Rust
        shell: bash
        env:
          RUST: ${{ matrix.rust }}
        run: |
          if [ "$RUST" = minimum ]; then RUST=$(sed -n 's/^rust-version = "\(.*\)"/\1/p' Cargo.toml); fi
          rustup toolchain install "$RUST" --profile minimal --component rustfmt
          rustup default "$RUST"
      - uses: Swatinem/rust-cache@v2
        with:
          cache-on-failure: true
      - run: cargo test --locked --no-fail-fast
      - run: cargo check --locked --all-targets

  designs:
    name: List the designs
    if: vars.UPSTREAM == 'true' && (github.event_name == 'schedule' || inputs.nightly)
    runs-on: ubuntu-latest
    outputs:
      numbers: ${{ steps.list.outputs.numbers }}
    steps:
      - uses: actions/checkout@v7
      - id: list
        run: echo "numbers=$(basename --multiple exercises/[0-9]* | sed 's/-.*//' | jq --raw-input . | jq --slurp --compact-output .)" >> "$GITHUB_OUTPUT"

  nightly-designs:
    name: Design ${{ matrix.design }}, ${{ matrix.check }}
    needs: designs
    strategy:
      fail-fast: false
      matrix:
        design: ${{ fromJSON(needs.designs.outputs.numbers) }}
        # In one job, the seed sets of design 02 would come close to the time limit.
        check: [verify --pools 50 --shard 1/2, verify --pools 50 --shard 2/2, mutants]
    runs-on: ubuntu-latest
    timeout-minutes: 300
    steps:
      - uses: actions/checkout@v7
      - name: Rust
        run: |
          rustup toolchain install stable --profile minimal
          rustup default stable
      - run: cargo xtask ${{ matrix.check }} ${{ matrix.design }}

  nightly:
    name: Nightly ${{ matrix.parts }}
    if: vars.UPSTREAM == 'true' && (github.event_name == 'schedule' || inputs.nightly)
    strategy:
      fail-fast: false
      matrix:
        # Separate jobs keep a long sweep from using up the other steps' time.
        parts:
          - book browser
          - labs generated install
          - exercises differential shuffled template platforms
          - assets speed traces reality room
          - interpreter drills
          - analyser
          - seeds
          - mutants
    runs-on: ubuntu-latest
    timeout-minutes: 300
    steps:
      - uses: actions/checkout@v7
        with:
          # The released answers come from the history.
          fetch-depth: 0
      - name: Rust, with the cross-compilation targets
        run: |
          rustup toolchain install "$PINNED_RUST" --profile minimal --component clippy,rustfmt \
            --target wasm32-unknown-unknown,x86_64-pc-windows-gnu,aarch64-apple-darwin
          rustup default "$PINNED_RUST"
      # `.ci/prerequisites` uses it to install RabbitMQ.
      - uses: mamba-org/setup-micromamba@v2
        with:
          init-shell: none
      - name: NATS
        run: sudo apt-get update -qq && sudo apt-get install -y -qq nats-server
      # Testing all of the engine's mutants takes too long for one night, so each run takes one shard.
      - run: DSR_SHARD=$((GITHUB_RUN_NUMBER % 20))/20 .ci/nightly ${{ matrix.parts }}
        env:
          DSR_REQUIRE_SERVERS: 1
          TMPDIR: ${{ runner.temp }}
      - uses: actions/upload-artifact@v7
        if: failure()
        with:
          name: nightly-logs-${{ strategy.job-index }}
          path: target/ci/logs

  advisories:
    name: Security advisories
    if: vars.UPSTREAM == 'true' || (github.event.pull_request.head.repo.fork && !github.event.repository.fork)
    runs-on: ubuntu-latest
    # A new advisory should not block an unrelated pull request.
    continue-on-error: ${{ github.event_name == 'pull_request' }}
    steps:
      - uses: actions/checkout@v7
      - uses: EmbarkStudios/cargo-deny-action@v2
        with:
          command: check advisories
