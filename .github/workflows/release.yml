# Calls docs/packaging/release, and keeps what it builds. Linted with actionlint; it has not run on GitHub.
name: Release

on:
  push:
    tags: ["v*"]
  workflow_dispatch:

permissions:
  contents: read

jobs:
  advisories:
    runs-on: ubuntu-24.04
    steps:
      - uses: actions/checkout@v4
        with:
          persist-credentials: false
      - run: cargo install cargo-deny@0.19.0 --locked
      - run: cargo deny --locked check advisories

  # It also builds the phone app, which the other programs embed.
  x86-64:
    runs-on: ubuntu-24.04
    # The image takes its libraries from this Debian. The checks need to mount /proc in a chroot.
    container:
      image: rust:1.95-bookworm
      options: --init --cap-add SYS_ADMIN --security-opt apparmor=unconfined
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
      - run: docs/packaging/release
      - run: RELEASE_DIR=target/archives .ci/run release
      - uses: actions/upload-artifact@v4
        with:
          name: app
          path: target/web/app/
          if-no-files-found: error
      - uses: actions/upload-artifact@v4
        with:
          name: part-x86-64
          path: target/archives/
          if-no-files-found: error

  arm64:
    needs: x86-64
    runs-on: ubuntu-24.04-arm
    container:
      image: rust:1.95-bookworm
      options: --init --cap-add SYS_ADMIN --security-opt apparmor=unconfined
    timeout-minutes: 180
    steps:
      - uses: actions/checkout@v4
        with:
          persist-credentials: false
      - uses: mamba-org/setup-micromamba@v2
        with:
          micromamba-binary-path: /usr/local/bin/micromamba
          init-shell: none
      - uses: actions/download-artifact@v4
        with:
          name: app
          path: target/app
      - run: git config --global --add safe.directory "$GITHUB_WORKSPACE"
      - run: docs/packaging/release --app target/app
      - run: RELEASE_DIR=target/archives .ci/run release
      - uses: actions/upload-artifact@v4
        with:
          name: part-arm64
          path: target/archives/
          if-no-files-found: error

  macos:
    needs: x86-64
    runs-on: macos-15
    timeout-minutes: 180
    steps:
      - uses: actions/checkout@v4
        with:
          persist-credentials: false
      - name: Install the GNU tools that the scripts use
        run: |
          brew install bash coreutils gnu-sed gnu-tar mdbook
          for tool in coreutils gnu-sed gnu-tar; do echo "$(brew --prefix "$tool")/libexec/gnubin"; done >>"$GITHUB_PATH"
      - run: rustup toolchain install 1.95 --profile minimal && rustup default 1.95
      - uses: actions/download-artifact@v4
        with:
          name: app
          path: target/app
      - run: docs/packaging/release --app target/app
      - name: Run the demo from an empty folder
        run: |
          tar --extract --file target/archives/knack-*-macos-*.tar.gz --directory "$RUNNER_TEMP" --strip-components 1
          cd "$(mktemp -d)" && "$RUNNER_TEMP/knack" demo
      - uses: actions/upload-artifact@v4
        with:
          name: part-macos
          path: target/archives/
          if-no-files-found: error

  # One folder with one SHA256SUMS. Nothing is published.
  release:
    needs: [advisories, x86-64, arm64, macos]
    runs-on: ubuntu-24.04
    steps:
      - uses: actions/download-artifact@v4
        with:
          pattern: part-*
          path: parts
      - run: |
          mkdir release
          for part in parts/*/; do cp "$part"* release; done
          sort --unique --key 2 parts/*/SHA256SUMS >release/SHA256SUMS
          cd release && sha256sum --check --strict SHA256SUMS
      - uses: actions/upload-artifact@v4
        with:
          name: release
          path: release/
          if-no-files-found: error
