# Runs on real arm64 processors and on macOS what .ci/slow can only emulate or compile. The scripts in .ci need Debian on
# amd64, GNU's tools and a recent bash, so these jobs call only the go command.
name: platforms
on:
  push:
    branches: [main]
  pull_request:
permissions:
  contents: read
concurrency:
  group: platforms-${{ github.ref }}
  cancel-in-progress: ${{ github.event_name == 'pull_request' }}
env:
  GOTOOLCHAIN: local
  GOFLAGS: -gcflags=all=-dwarf=false
  GOGC: "400"
jobs:
  test:
    name: ${{ matrix.name }}
    strategy:
      fail-fast: false
      matrix:
        include:
          - { name: Linux on arm64, runner: ubuntu-24.04-arm }
          - { name: macOS, runner: macos-15 }
    runs-on: ${{ matrix.runner }}
    timeout-minutes: 120
    steps:
      - uses: actions/checkout@de0fac2e4500dabe0009e67214ff5f5447ce83dd # v6.0.2
        with:
          fetch-depth: 0
          persist-credentials: false
      - uses: actions/setup-go@4dc6199c7b1a012772edbd06daecab0f50c9053c # v6.1.0
        with:
          go-version: 1.26.8 # that of .ci/Dockerfile, with which the trace hashes were recorded
          cache: false
      # Only main saves a cache, since those of pull requests would evict it.
      - if: github.event_name == 'push'
        uses: actions/cache@27d5ce7f107fe9357f9df03efb73ab90386fccae # v5.0.5
        with:
          path: |
            ~/.cache/go-build
            ~/Library/Caches/go-build
            ~/go/pkg/mod
          key: platform-${{ matrix.runner }}-${{ hashFiles('**/go.sum', '.github/workflows/platforms.yml') }}
          restore-keys: platform-${{ matrix.runner }}-
      - if: github.event_name != 'push'
        uses: actions/cache/restore@27d5ce7f107fe9357f9df03efb73ab90386fccae # v5.0.5
        with:
          path: |
            ~/.cache/go-build
            ~/Library/Caches/go-build
            ~/go/pkg/mod
          key: platform-${{ matrix.runner }}-${{ hashFiles('**/go.sum', '.github/workflows/platforms.yml') }}
          restore-keys: platform-${{ matrix.runner }}-

      # Each of the following steps runs even if an earlier one has failed.
      - name: The root module
        run: go test -vet=off -timeout 30m ./...
      - name: The long tests of the bundled scenarios, and the files of earlier releases
        if: ${{ !cancelled() }}
        run: |
          go test -vet=off -timeout 30m -tags long ./internal/teach/bundled ./internal/search/explore
          go test -vet=off -timeout 30m -tags long -run '^TestFrozenFilesOpen$' ./internal/dev/compatibility
      - name: The bundled scenarios have the trace hashes of amd64
        if: ${{ !cancelled() }}
        run: go run ./internal/dev/hashes nodes
      - name: Fleets
        if: ${{ !cancelled() }}
        run: go test -C fleet -vet=off -timeout 30m ./...
      - name: The test command, which first checks that its runs are repeatable here
        if: ${{ !cancelled() }}
        run: go run ./cmd/seedbed test -vet=off ./clock

      - name: Machines and programs
        if: ${{ !cancelled() && runner.os == 'Linux' }}
        run: |
          go tool simtest -count=1 -short -timeout 1h ./internal/realcode/linux ./internal/realcode/machine
          go tool simtest -count=1 -short -timeout 1h -tags long ./sim/machinetest
          go run ./internal/dev/hashes machines programs
      # The runners for macOS have no Docker. Here the command builds the image that a Mac with Apple silicon gets.
      - name: PostgreSQL in Docker
        if: ${{ !cancelled() && runner.os == 'Linux' }}
        run: go tool simtest -C examples/postgres -container=docker -count=1 -timeout 1h -run '^TestOrders$' .
