# Calls docs/packaging/release, and keeps its archives. Linted with actionlint; it has not run on GitHub.
name: Release

on:
  push:
    tags: ["v*"]
  workflow_dispatch:

permissions:
  contents: read

jobs:
  archives:
    runs-on: ubuntu-24.04
    # The Linux program needs this image's glibc, or a later one.
    container: rust:1.95-bookworm
    timeout-minutes: 300
    steps:
      - uses: actions/checkout@v4
        with:
          persist-credentials: false
      - uses: actions/setup-node@v4
        with:
          node-version: 22
      - uses: mamba-org/setup-micromamba@v2
        with:
          micromamba-binary-path: /usr/local/bin/micromamba
          init-shell: none
      - run: git config --global --add safe.directory "$GITHUB_WORKSPACE"
      - run: apt-get update && apt-get install -y --no-install-recommends zip gcc-mingw-w64-x86-64-win32
      - run: rustup target add x86_64-pc-windows-gnu
      - run: cargo install mdbook --version '^0.5' --locked
      - run: docs/packaging/release
      - uses: actions/upload-artifact@v4
        with:
          name: archives
          path: target/archives/
          if-no-files-found: error
