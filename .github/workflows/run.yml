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
      # A push has no base. It runs only the gate, and leaves the cache from which pull requests start.
      command: .ci/run ${{ github.event.pull_request.base.sha }}
      # They save none, since a repository has so little room that theirs would evict it.
      cache: ${{ github.event_name == 'push' }}
