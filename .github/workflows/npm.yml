# When you push a version tag, such as v1.2.3, this creates a GitHub release and publishes the package to npm.
# npm needs no token, but you have to add this workflow as a trusted publisher in the package's settings on npm. Those
# settings exist only after the first release, so publish that one by hand with `npm login` and
# `npm publish --access public`.
name: Release

on:
  push:
    tags: ['v*']

permissions:
  contents: read

jobs:
  version:
    runs-on: ubuntu-24.04
    timeout-minutes: 5
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - run: test "$GITHUB_REF_NAME" = "v$(npm pkg get version | tr -d '"')"

  test:
    needs: version
    uses: ./.github/workflows/full-test.yml

  # Attaches the build that was just tested, so that nobody has to clone the repository to get one file.
  release:
    needs: test
    runs-on: ubuntu-24.04
    timeout-minutes: 10
    permissions:
      contents: write
    env:
      GH_TOKEN: ${{ github.token }}
      GH_REPO: ${{ github.repository }}
    steps:
      - uses: actions/download-artifact@v8
        with:
          name: dist
          path: raftarium
      - run: zip --recurse-paths --quiet raftarium-site.zip raftarium
      # An immutable release accepts files only while it's a draft. One already exists if it was drafted on GitHub's
      # website, or if this job is being rerun.
      - run: |
          case "$GITHUB_REF_NAME" in *-*) prerelease=true ;; *) prerelease=false ;; esac
          gh release view "$GITHUB_REF_NAME" > /dev/null 2>&1 ||
            gh release create "$GITHUB_REF_NAME" --draft --verify-tag --generate-notes --prerelease="$prerelease"
      - run: >-
          gh release upload "$GITHUB_REF_NAME" --clobber
          raftarium/figure.js raftarium/raftarium.html raftarium/licences.txt raftarium-site.zip
      - run: gh release edit "$GITHUB_REF_NAME" --draft=false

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
          # Node 26 comes with an npm that supports trusted publishing.
          node-version: 26
          registry-url: https://registry.npmjs.org
      - run: npm ci
      # npm checks that this URL matches the repository that built the package.
      - run: npm pkg set repository.type=git "repository.url=git+$GITHUB_SERVER_URL/$GITHUB_REPOSITORY.git"
      # A version such as 1.2.3-beta.1 must not become the one that `npm install` chooses.
      - run: npm publish --provenance --access public --tag "$(case "$GITHUB_REF_NAME" in *-*) echo next ;; *) echo latest ;; esac)"
