name: ci

on:
  push:
  pull_request:

permissions:
  contents: read

jobs:
  verify:
    # Forks belong to students, and run the workflow "grade" instead.
    if: ${{ !github.event.repository.fork }}
    runs-on: ubuntu-24.04
    # .ci/run takes over an hour on two cores.
    timeout-minutes: 90
    steps:
      - uses: actions/checkout@v5
      - uses: actions/setup-java@v5
        with:
          distribution: temurin
          java-version: 25.0.3
          cache: maven
      # The oracle. .ci/run fails without it.
      - name: Install redis-server 7.2
        run: |
          "$CONDA/bin/conda" create --yes --quiet --prefix "$RUNNER_TEMP/oracle" \
            --override-channels --channel conda-forge redis-server=7.2
          echo "$RUNNER_TEMP/oracle/bin" >>"$GITHUB_PATH"
      # It installs Redis 8 and Valkey with the runner's conda.
      - run: CONDA_EXE="$CONDA/bin/conda" bash .ci/run

  containers:
    if: ${{ !github.event.repository.fork }}
    runs-on: ubuntu-24.04
    timeout-minutes: 30
    steps:
      - uses: actions/checkout@v5
      - run: sudo apt-get update && sudo apt-get install -y redis-tools
      - name: docker compose up, with failovers and restarts
        run: bash packaging/checks/with-docker

  macos:
    if: ${{ !github.event.repository.fork }}
    runs-on: macos-15
    timeout-minutes: 20
    steps:
      - uses: actions/checkout@v5
      - uses: actions/setup-java@v5
        with:
          distribution: temurin
          java-version: 25.0.3
          cache: maven
      - run: sh packaging/smoke
