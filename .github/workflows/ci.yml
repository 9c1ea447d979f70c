# The maintainers' CI. It runs where the repository variable UPSTREAM is "true" (see docs/releasing.md), and on pull
# requests into that repository from forks, which cannot read variables. Learners' copies run learner.yml instead.
name: CI

on:
  push:
    branches: [main]
  pull_request:
  workflow_dispatch:
  # From nightly.yml, which has the schedule.
  workflow_call:
    inputs:
      beta:
        description: Also test with the next Rust release
        type: boolean
        default: false

permissions:
  contents: read

concurrency:
  # A push cancels the previous push's run, but not the nightly run on the same branch.
  group: ci-${{ github.workflow }}-${{ github.event_name }}-${{ github.ref }}
  cancel-in-progress: true

env:
  CARGO_TERM_COLOR: never
  # Pinned, so that a new Rust release cannot fail the build with new lints. The `test` and `learner` jobs cover the
  # latest stable release.
  PINNED_RUST: "1.100.1"

jobs:
  checks:
    name: Checks (${{ matrix.part }})
    if: vars.UPSTREAM == 'true' || (github.event.pull_request.head.repo.fork && !github.event.repository.fork)
    strategy:
      fail-fast: false
      matrix:
        part: [lint, test, exercises, labs, book, browser, folder, reality]
    runs-on: ubuntu-24.04
    timeout-minutes: 120
    steps:
      - uses: actions/checkout@v7
        with:
          # The compatibility checks read earlier releases from the history.
          fetch-depth: 0
      - name: Rust
        run: |
          rustup toolchain install "$PINNED_RUST" --profile minimal --component clippy,rustfmt
          rustup default "$PINNED_RUST"
      - name: The next Rust release, for test/newer-rust
        if: matrix.part == 'test' && inputs.beta
        run: rustup toolchain install beta --profile minimal
      - uses: actions/setup-node@v7
        with:
          node-version: 26
      - uses: Swatinem/rust-cache@v2
        with:
          key: ${{ matrix.part }}
          cache-on-failure: true
      # Installs missing packages with sudo.
      - run: .ci/run ${{ matrix.part }}
        env:
          # A pull request verifies the designs that it changes, and gets only a notice for a stale module that
          # differs. This is empty for other events.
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
        os: [ubuntu-24.04, macos-latest, windows-latest]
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
      # This must be the job's first check. Windows can't replace a running program, so no check may make one stale.
      - name: Check a coding step in watch mode, with a second command beside it
        run: |
          screen="$RUNNER_TEMP/watch.txt" said="$RUNNER_TEMP/said.txt"
          answer=07-quorum-store/src/step4_operate.rs
          wait_for() {
            for _ in $(seq 900); do
              if grep -qsF "$1" "$screen"; then return; fi
              sleep 1
            done
            return 1
          }
          second_terminal() {
            wait_for '✗ 07/operate'
            status=0
            cargo learn check 07/operate > "$said" 2>&1 || status=$?
            cargo book --help >> "$said" 2>&1
            test "$status" = 1
            if grep Compiling "$said"; then return 1; fi
            cp "solutions/$answer" "exercises/$answer"
            wait_for '✓ 07/operate'
          }
          trap 'cat "$screen" "$said"; git restore "exercises/$answer"' EXIT
          (trap 'echo q' EXIT; (second_terminal >&2)) | cargo learn watch 07/operate > "$screen"
      - name: Install dsr and check a step in a new folder
        run: |
          cargo install --locked --path crates/dsr
          dsr new "$RUNNER_TEMP/my Übungen 練習"
          cp solutions/01-photo-store/worksheet.toml "$RUNNER_TEMP/my Übungen 練習/exercises/01-photo-store"
          cd "$RUNNER_TEMP/my Übungen 練習"
          cargo book --help
          cargo learn check 01/predict
      - name: Cargo prints no warnings in a clone or in the next release's folder
        if: runner.os == 'Linux'
        run: |
          cargo xtask pack "$RUNNER_TEMP/next.zip.xz"
          dsr new "$RUNNER_TEMP/next" --from "$RUNNER_TEMP/next.zip.xz"
          for folder in . "$RUNNER_TEMP/next"; do (cd "$folder" && cargo learn list); done 2>&1 | tee "$RUNNER_TEMP/output"
          if grep '^warning' "$RUNNER_TEMP/output"; then exit 1; fi
        env:
          DSR_TRUST_CACHE: 1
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
    name: cargo test-all on ${{ matrix.os }}, ${{ matrix.rust }} Rust
    if: vars.UPSTREAM == 'true' || (github.event.pull_request.head.repo.fork && !github.event.repository.fork)
    strategy:
      fail-fast: false
      matrix:
        os: [ubuntu-24.04, macos-latest, windows-latest]
        rust: [stable]
        include:
          - os: ubuntu-24.04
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
      - run: cargo test-all --locked --no-fail-fast
      # Cargo reports an unused dependency only once it has compiled the package.
      - name: cargo check prints no warnings about a manifest
        shell: bash
        run: |
          cargo check --locked --workspace --all-targets --color never 2>&1 | tee "$RUNNER_TEMP/output"
          if grep -E '^warning: unused (build )?dependency|--> .*Cargo\.toml' "$RUNNER_TEMP/output"; then exit 1; fi

  advisories:
    name: Security advisories
    if: vars.UPSTREAM == 'true' || (github.event.pull_request.head.repo.fork && !github.event.repository.fork)
    runs-on: ubuntu-24.04
    # A new advisory should not block an unrelated pull request.
    continue-on-error: ${{ github.event_name == 'pull_request' }}
    steps:
      - uses: actions/checkout@v7
      - uses: EmbarkStudios/cargo-deny-action@v2
        with:
          arguments: --workspace --all-features
          command: check advisories
