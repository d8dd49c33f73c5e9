# Publishes the package to npm when a version is tagged: v1.2.3 for version 1.2.3. npm has to trust this workflow, which
# the settings of the package say there; no token is kept here. npm then shows from which commit the package was built.
# It has these settings only for packages that exist: publish the first version by hand, with `npm login` and
# `npm publish --access public`.
name: Publish to npm

on:
  push:
    tags: ['v*']

permissions:
  contents: read

jobs:
  test:
    runs-on: ubuntu-24.04
    timeout-minutes: 60
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - uses: actions/setup-node@v7
        with:
          node-version: 22
          cache: npm
      - run: test "$GITHUB_REF_NAME" = "v$(npm pkg get version | tr -d '"')"
      - run: npm ci
      # The nightly test looks for new faults with new seeds. A release must not depend on luck.
      - run: RAFTARIUM_SEED=1 npm run test:full

  publish:
    needs: test
    runs-on: ubuntu-24.04
    timeout-minutes: 15
    permissions:
      contents: read
      id-token: write
    environment: npm
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - uses: actions/setup-node@v7
        with:
          # Its npm can publish without a token.
          node-version: 24
          registry-url: https://registry.npmjs.org
      - run: npm ci
      # npm compares this address with the one that the build comes from.
      - run: npm pkg set repository.type=git "repository.url=git+$GITHUB_SERVER_URL/$GITHUB_REPOSITORY.git"
      # A version such as 1.2.3-beta.1 must not become the one that `npm install` chooses.
      - run: npm publish --provenance --access public --tag "$(case "$GITHUB_REF_NAME" in *-*) echo next ;; *) echo latest ;; esac)"
