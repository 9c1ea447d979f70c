# Publishes the book on GitHub Pages: on every push to main upstream, and on request in a fork. Either way, first set
# Settings → Pages → Source to "GitHub Actions". Links are relative, so only the 404 page and link previews need the site's address.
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
    runs-on: ubuntu-latest
    timeout-minutes: 30
    permissions:
      contents: read
      pages: read
    steps:
      - uses: actions/checkout@v7
      # The same version as PINNED_RUST in ci.yml.
      - name: Rust
        run: |
          rustup toolchain install 1.95.0 --profile minimal --target wasm32-unknown-unknown
          rustup default 1.95.0
      - uses: Swatinem/rust-cache@v2
      - uses: actions/configure-pages@v6
        id: pages
      # The committed labs may lag behind the sources between releases.
      - run: cargo xtask labs --out target/labs --reuse
      - run: cargo book build --dest site
        env:
          DSR_LABS_DIR: ${{ github.workspace }}/target/labs
          MDBOOK_OUTPUT__HTML__SITE_URL: ${{ steps.pages.outputs.base_path }}/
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
    runs-on: ubuntu-latest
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
