# .github/workflows/tests.yml of a course's repository: runs the tests of a lab at each push, and shows the result on GitHub.
name: Tests
on: [push, workflow_dispatch]

permissions:
  contents: read

env:
  LAB: first-contact

jobs:
  test:
    runs-on: ubuntu-latest
    timeout-minutes: 30
    steps:
      - uses: actions/checkout@v4
        with:
          persist-credentials: false
      - uses: actions/setup-node@v4
        with:
          node-version: 26
          cache: npm
      - run: npm ci --no-audit --no-fund
      - name: Test
        shell: bash
        run: |
          # The report also goes to the summary of the run, as plain text.
          echo '~~~text' >> "$GITHUB_STEP_SUMMARY"
          code=0
          npx netsplit test "$LAB" | tee -a "$GITHUB_STEP_SUMMARY" || code=$?
          echo '~~~' >> "$GITHUB_STEP_SUMMARY"
          exit "$code"
