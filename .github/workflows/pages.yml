# Publishes the book on GitHub Pages: on every push to main upstream, and on request in a fork. Either way, first set
# Settings → Pages → Source to "GitHub Actions". Links are relative, so only the 404 page, the sitemap, canonical
# URLs and link previews need the site's address.
name: Pages

on:
  push:
    branches: [main]
  workflow_dispatch:

permissions:
  contents: read

concurrency:
  group: pages
  cancel-in-progress: false

jobs:
  build:
    if: vars.UPSTREAM == 'true' || github.event_name == 'workflow_dispatch'
    runs-on: ubuntu-24.04
    # One dependency update can make every lab and result stale, and recomputing them takes about an hour of CPU.
    timeout-minutes: 180
    permissions:
      contents: read
      pages: read
    steps:
      - uses: actions/checkout@v7
      # The same version as PINNED_RUST in ci.yml.
      - name: Rust
        run: |
          rustup toolchain install 1.100.1 --profile minimal --target wasm32-unknown-unknown
          rustup default 1.100.1
      - uses: Swatinem/rust-cache@v2
      - uses: actions/configure-pages@v6
        id: pages
      # The committed labs and results may lag behind the sources between releases. Each one that the last run had to
      # recompute is reused if its fingerprint still matches, so any earlier cache is safe to restore.
      - uses: actions/cache/restore@v6
        id: generated
        with:
          path: |
            target/labs
            target/book-results
          key: generated-${{ github.run_id }}-${{ github.run_attempt }}
          restore-keys: generated-
      - run: cargo xtask labs --out target/labs --reuse
      - run: cargo book build --dest site
        env:
          DSR_LABS_DIR: ${{ github.workspace }}/target/labs
          DSR_NO_RELEASES: ${{ vars.UPSTREAM == 'true' && '0' || '1' }}
          MDBOOK_OUTPUT__HTML__SITE_URL: ${{ steps.pages.outputs.base_url }}/
      # Saved here, and even if the build failed, because rust-cache empties these folders at the end of the job.
      - uses: actions/cache/save@v6
        if: ${{ !cancelled() && steps.generated.outcome == 'success' }}
        with:
          path: |
            target/labs
            target/book-results
          key: ${{ steps.generated.outputs.cache-primary-key }}
      # Uses the Chrome that the runner image provides.
      - run: cargo book previews site --site-url "$SITE_URL"
        env:
          SITE_URL: ${{ steps.pages.outputs.base_url }}
          CHROMIUM: google-chrome
      - uses: actions/upload-pages-artifact@v5
        with:
          path: site

  deploy:
    needs: build
    runs-on: ubuntu-24.04
    timeout-minutes: 10
    permissions:
      pages: write
      id-token: write
    environment:
      name: github-pages
      url: ${{ steps.deployment.outputs.page_url }}
    steps:
      - uses: actions/deploy-pages@v5
        id: deployment
