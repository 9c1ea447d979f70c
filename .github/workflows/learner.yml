# For learners' copies: passes if every step you have started passes. It writes nothing back to the repository.
name: My answers

on:
  push:
    paths: ["exercises/**"]
  workflow_dispatch:

permissions:
  contents: read

concurrency:
  group: learner-${{ github.ref }}
  cancel-in-progress: true

jobs:
  answers:
    name: Check the started steps
    if: vars.UPSTREAM != 'true'
    runs-on: ubuntu-24.04
    timeout-minutes: 30
    steps:
      - uses: actions/checkout@v7
      - name: Rust
        run: |
          rustup toolchain install stable --profile minimal
          rustup default stable
      - uses: Swatinem/rust-cache@v2
      - run: .ci/learner
      - name: Upload the JUnit report
        if: ${{ !cancelled() }}
        uses: actions/upload-artifact@v7
        with:
          name: answers
          path: target/learner.xml
          if-no-files-found: ignore
