name: CI
on:
  push:
    branches: [main]
  pull_request:

permissions:
  contents: read

concurrency:
  group: ${{ github.workflow }}-${{ github.ref }}
  cancel-in-progress: true

env:
  TURBO_TELEMETRY_DISABLED: 1
  # The runners have Chrome; a browser test that finds none fails instead of being skipped.
  NETSPLIT_BROWSER_REQUIRED: 1

jobs:
  course:
    name: ${{ matrix.os }}
    runs-on: ${{ matrix.os }}
    timeout-minutes: 60
    strategy:
      fail-fast: false
      matrix:
        os: [ubuntu-latest, macos-latest, windows-latest]
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-node@v7
        with:
          node-version-file: .nvmrc
          cache: npm
      - name: Install, then the quick tests of packages, and all labs
        run: npm test
      - name: The rest (slow tests of packages, course, grading, browser, package, site)
        if: ${{ !cancelled() }}
        run: npm run test:end-to-end
      - name: The course, as a newcomer sees it
        if: ${{ !cancelled() }}
        run: npm start
      - name: Types, lint, format, import direction, unused code
        if: ${{ !cancelled() }}
        run: npm run check
      - name: Labs (references pass, starters fail, mutants are caught)
        if: ${{ !cancelled() }}
        run: npx netsplit verify
      - name: Git is as clean as before
        if: ${{ !cancelled() }}
        shell: bash
        run: git status --porcelain && test -z "$(git status --porcelain)"
