# Runs a command of the other workflows as root on Debian, whose packages the scripts in .ci install.
name: debian
on:
  workflow_call:
    inputs:
      command:
        type: string
        required: true
      cache:
        description: Whether to keep Go's caches for later runs, which all start from the latest that were kept
        type: boolean
        default: false
permissions:
  contents: read
jobs:
  check:
    runs-on: ubuntu-24.04
    steps:
      - uses: actions/checkout@de0fac2e4500dabe0009e67214ff5f5447ce83dd # v6.0.2
        with:
          fetch-depth: 0 # the linters ask which files the first release had
          persist-credentials: false
      - name: Make room for the build cache
        run: |
          sudo rm -rf /usr/local/lib/android /usr/local/.ghcup /usr/share/dotnet /usr/share/swift /opt/hostedtoolcache
          df -h /
      - name: Allow user namespaces, which rootless Podman needs
        run: sudo sysctl kernel.apparmor_restrict_unprivileged_userns=0
      # A cache can't be changed, so each commit saves its own, and starts from the latest one.
      - if: inputs.cache
        uses: actions/cache@27d5ce7f107fe9357f9df03efb73ab90386fccae # v5.0.5
        with:
          path: ${{ runner.temp }}/caches
          key: go-${{ hashFiles('.ci/Dockerfile') }}-${{ github.sha }}
          restore-keys: go-${{ hashFiles('.ci/Dockerfile') }}-
      # A repository has too little room for a cache of each part of .ci/slow, so those only read that of .ci/run.
      - if: ${{ !inputs.cache }}
        uses: actions/cache/restore@27d5ce7f107fe9357f9df03efb73ab90386fccae # v5.0.5
        with:
          path: ${{ runner.temp }}/caches
          key: go-${{ hashFiles('.ci/Dockerfile') }}-${{ github.sha }}
          restore-keys: go-${{ hashFiles('.ci/Dockerfile') }}-
      # The restored files belong to the runner, and .ci/containers can lend only those of root to its user.
      - name: Give the caches to root
        run: |
          mkdir -p "$RUNNER_TEMP/caches"
          sudo chown -R 0:0 "$RUNNER_TEMP/caches"
      - name: Build the image
        run: docker build --tag seedbed-ci .ci
      # The privileges are for the checks that use mounts, loop devices and network namespaces.
      - name: ${{ inputs.command }}
        env:
          COMMAND: ${{ inputs.command }}
        run: >-
          docker run --rm --init --privileged --shm-size 2g --volume "$PWD:/seedbed"
          --volume "$RUNNER_TEMP/caches/builds:/root/.cache" --volume "$RUNNER_TEMP/caches/modules:/root/go"
          seedbed-ci bash -c "$COMMAND"
      - if: inputs.cache
        name: Let the runner read the caches
        run: sudo chown -R "$(id -u)" "$RUNNER_TEMP/caches"
