name: CI
on:
  pull_request:
  push:
    branches: [main]
  workflow_dispatch:
  schedule:
    - cron: '17 3 * * *'
permissions:
  contents: read
concurrency:
  group: ${{ github.event_name }}-${{ github.ref }}
  cancel-in-progress: ${{ github.event_name == 'pull_request' }}
jobs:
  list:
    runs-on: ubuntu-latest
    timeout-minutes: 5
    outputs:
      steps: ${{ steps.list.outputs.steps }}
    steps:
      - uses: actions/checkout@v7
      - id: list
        run: echo "steps=$(.ci/run --list | jq -Rnc '[inputs]')" >> "$GITHUB_OUTPUT"
  step:
    name: ${{ matrix.step }}
    needs: list
    runs-on: ubuntu-latest
    # The step `slow` can take an hour on 2 cores.
    timeout-minutes: 90
    strategy:
      fail-fast: false
      matrix:
        step: ${{ fromJSON(needs.list.outputs.steps) }}
    steps:
      - uses: actions/checkout@v7
        with:
          fetch-depth: 0
      - uses: actions/setup-node@v7
        with:
          node-version: 26
          cache: npm
      # Trials are cached by the code that played them, so an older cache is safe.
      - uses: actions/cache@v6
        with:
          path: .evenkeel
          key: evenkeel-${{ matrix.step }}-${{ github.sha }}
          restore-keys: evenkeel-${{ matrix.step }}-
      - run: .ci/run ${{ matrix.step }}
        env:
          EVENKEEL_NIGHTLY: ${{ github.event_name == 'schedule' }}
      - uses: actions/upload-artifact@v7
        if: failure()
        with:
          name: reports-${{ matrix.step }}
          path: reports/out
  against:
    if: github.event_name == 'pull_request'
    runs-on: ubuntu-latest
    timeout-minutes: 20
    steps:
      - uses: actions/checkout@v7
        with:
          fetch-depth: 0
      - uses: actions/setup-node@v7
        with:
          node-version: 26
          cache: npm
      - run: npm ci
      # The checkout is the pull request merged into its base, which is the first parent.
      - run: npm run gate -- --against HEAD^
      - uses: actions/upload-artifact@v7
        if: failure()
        with:
          name: reports-against
          path: reports/out
  systems:
    name: ${{ matrix.system }}
    runs-on: ${{ matrix.system }}
    timeout-minutes: 20
    strategy:
      fail-fast: false
      matrix:
        system: [macos-latest, windows-latest]
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-node@v7
        with:
          node-version: 26
          cache: npm
      - run: npm ci
      - run: npm start
      - run: npm test platform runner/command document/style init-workflow
      - run: npm run test:slow determinism
  ceph:
    if: github.event_name == 'schedule' || github.event_name == 'workflow_dispatch'
    runs-on: ubuntu-latest
    container: node:26-bookworm
    timeout-minutes: 45
    steps:
      - uses: actions/checkout@v7
      - run: apt-get update && apt-get install -y --no-install-recommends ceph-mon ceph-mgr ceph-osd
        env:
          DEBIAN_FRONTEND: noninteractive
      - run: npm ci --ignore-scripts
      - run: npm run test:ceph
  search:
    if: github.event_name == 'schedule' || github.event_name == 'workflow_dispatch'
    runs-on: ubuntu-latest
    timeout-minutes: 60
    strategy:
      fail-fast: false
      matrix:
        # Each run has seeds of its own.
        command:
          - mutants
          - fuzz --seed $(((1000 + GITHUB_RUN_NUMBER) * 100000)) --trials 100000 --time-limit 40m --keep-going
          - fuzz --seed $(((1000 + GITHUB_RUN_NUMBER) * 100000)) --trials 100000 --time-limit 40m --keep-going --focus figures
          - fuzz --seed $(((1000 + GITHUB_RUN_NUMBER) * 100000)) --trials 1000 --time-limit 40m --keep-going --focus long-faults,long-read-errors
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-node@v7
        with:
          node-version: 26
          cache: npm
      - run: npm ci --ignore-scripts
      - run: npm run evenkeel -- ${{ matrix.command }}
      - uses: actions/upload-artifact@v7
        if: failure()
        with:
          name: search-${{ strategy.job-index }}
          path: reports/out
