# Runs the stages of `npm run test:full` as separate jobs, so that one failure doesn't hide the others.
name: Full test

on:
  pull_request:
  schedule:
    - cron: '17 2 * * *'
  workflow_dispatch:
  workflow_call:

permissions:
  contents: read

concurrency:
  group: full-test-${{ github.ref }}
  cancel-in-progress: ${{ github.event_name == 'pull_request' }}

env:
  # Pull requests and releases shouldn't depend on luck, so only the other runs try new seeds. All shards need the same
  # seed, because it decides which tests exist.
  RAFTARIUM_SEED: ${{ (github.event_name == 'pull_request' || github.event_name == 'push') && 1 || github.run_number }}
  # Tests fail instead of skipping when Firefox, WebKit, Redis, or the prerendered pages are missing.
  RAFTARIUM_NO_SKIP: 1

jobs:
  check:
    runs-on: ubuntu-24.04
    timeout-minutes: 10
    strategy:
      fail-fast: false
      matrix:
        script: [typecheck, lint]
    steps:
      - &checkout
        uses: actions/checkout@v7
        with:
          persist-credentials: false
      - &node
        uses: actions/setup-node@v7
        with:
          node-version: 26
          cache: npm
      - run: npm ci
      - run: npm run ${{ matrix.script }}

  unit:
    runs-on: ubuntu-24.04
    timeout-minutes: 40
    strategy:
      fail-fast: false
      matrix:
        shard: [1, 2]
    steps:
      - *checkout
      - *node
      - run: npm ci
      - run: sudo apt-get update && sudo apt-get install --yes redis-server
      - run: npx vitest run --mode full --shard=${{ matrix.shard }}/${{ strategy.job-total }}

  build:
    runs-on: ubuntu-24.04
    timeout-minutes: 20
    steps:
      - *checkout
      - *node
      - run: npm ci
      - run: npm run build:pages
      - uses: actions/upload-artifact@v7
        with:
          name: dist
          path: dist
          include-hidden-files: true
          if-no-files-found: error
          retention-days: 3

  compatibility:
    needs: build
    runs-on: ubuntu-24.04
    timeout-minutes: 10
    steps:
      - *checkout
      - *node
      - run: npm ci
      - &dist
        uses: actions/download-artifact@v8
        with:
          name: dist
          path: dist
      - run: npm run check:browsers

  browser:
    needs: build
    runs-on: ubuntu-24.04
    timeout-minutes: 40
    strategy:
      fail-fast: false
      matrix:
        shard: [1, 2, 3, 4]
    steps:
      - *checkout
      - *node
      - run: npm ci
      - *dist
      - run: npx playwright install --with-deps chromium firefox webkit
      - run: npx playwright test --shard=${{ matrix.shard }}/${{ strategy.job-total }}
      # A test that passed on its retry leaves results too.
      - if: ${{ !cancelled() }}
        uses: actions/upload-artifact@v7
        with:
          name: test-results-${{ matrix.shard }}
          path: test-results
          if-no-files-found: ignore
          retention-days: 7
