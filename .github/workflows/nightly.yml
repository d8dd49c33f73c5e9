# All tests, with a new seed, in three browser engines.
name: Full test

on:
  schedule:
    - cron: '17 2 * * *'
  workflow_dispatch:

permissions:
  contents: read

jobs:
  test:
    runs-on: ubuntu-24.04
    timeout-minutes: 60
    strategy:
      fail-fast: false
      matrix:
        shard: [1, 2, 3]
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - uses: actions/setup-node@v7
        with:
          node-version: 24
          cache: npm
      - run: npm ci
      - run: npx playwright install --with-deps chromium firefox webkit
      # For the tests of the class server.
      - run: sudo apt-get install --yes redis-server
      # npm passes the option to the script's last command, which is Playwright. Each shard picks its own seed.
      - run: npm run test:full -- --shard=${{ matrix.shard }}/${{ strategy.job-total }}
