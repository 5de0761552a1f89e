# GitHub ends a job after six hours, and a runner has little disk, so each part of .ci/slow is a job of its own.
name: slow
on:
  schedule:
    - cron: "17 2 * * *" # each night
  workflow_dispatch:
permissions:
  contents: read
concurrency: slow
jobs:
  list:
    runs-on: ubuntu-24.04
    outputs:
      parts: ${{ steps.list.outputs.parts }}
    steps:
      - uses: actions/checkout@de0fac2e4500dabe0009e67214ff5f5447ce83dd # v6.0.2
        with:
          persist-credentials: false
      - id: list
        shell: bash
        run: |
          parts=$(.ci/slow --list | jq -Rnc '[inputs]')
          echo "parts=$parts" >>"$GITHUB_OUTPUT"
  slow:
    needs: list
    strategy:
      fail-fast: false
      max-parallel: 10 # which leaves runners for pull requests
      matrix:
        part: ${{ fromJSON(needs.list.outputs.parts) }}
    uses: ./.github/workflows/debian.yml
    with:
      command: .ci/slow ${{ matrix.part }}
