name: run
on:
  push:
    branches: [main]
  pull_request:
permissions:
  contents: read
concurrency:
  group: run-${{ github.ref }}
  cancel-in-progress: ${{ github.event_name == 'pull_request' }}
jobs:
  run:
    uses: ./.github/workflows/debian.yml
    with:
      command: .ci/run
      # A push leaves the cache from which pull requests start. A repository has so little room that theirs would evict it.
      cache: ${{ github.event_name == 'push' }}
