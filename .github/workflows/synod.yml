# This workflow has been checked with actionlint, but has never run.
name: synod
on: [push, pull_request]
permissions:
  contents: read

jobs:
  linux:
    name: ${{ matrix.name }}
    runs-on: ubuntu-latest
    container: {image: "debian:12", options: --init} # `--init` collects the processes that tests orphan
    strategy:
      fail-fast: false
      matrix:
        include:
          - {name: gate, command: .ci/run}
          - {name: packages, command: ./dev dist && ./dev arm, keep: build/dist}
          - {name: manual, command: ./dev docs, keep: build/site}
    steps:
      - run: apt-get update && apt-get install -y git ca-certificates bzip2
      - uses: actions/checkout@v4
        with: {fetch-depth: 0}
      - run: git config --global --add safe.directory "$PWD"
      - if: matrix.name == 'packages'
        uses: mamba-org/setup-micromamba@v2
        with: {init-shell: none, micromamba-binary-path: /usr/local/bin/micromamba}
      - run: ${{ matrix.command }}
      - if: matrix.keep
        uses: actions/upload-artifact@v4
        with:
          name: ${{ matrix.name }}
          path: ${{ matrix.keep }}

  macos:
    runs-on: macos-15
    steps:
      - uses: actions/checkout@v4
      - uses: actions/checkout@v4
        with: {repository: DEShawResearch/random123, ref: v1.14.0, path: build-random123}
      - run: brew install meson pkgconf llvm gsl hdf5 libaec libyaml sleef xxhash jansson lua@5.4 cmocka gnuplot
      - run: |
          brew=$(brew --prefix)
          export PATH="$PATH:$brew/opt/llvm/bin" PKG_CONFIG_PATH="$brew/opt/lua@5.4/lib/pkgconfig"
          export CPPFLAGS="-I$brew/include -I$PWD/build-random123/include" LDFLAGS="-L$brew/lib"
          ./dev build
          build/synod run textbook-pbft
