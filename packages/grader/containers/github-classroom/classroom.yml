# .github/workflows/classroom.yml of an assignment's template repository: grades each push, and tells GitHub Classroom the points.
# Students can read this file, and whoever may push may change it: see the README beside it in the course.
name: Autograding
on: [push, workflow_dispatch]

permissions:
  checks: write
  actions: read
  contents: read

env:
  LAB: first-contact
  # Where the course is, and which version grades: students' own copy of it does not.
  COURSE: your-organisation/netsplit
  COURSE_VERSION: main

jobs:
  grade:
    runs-on: ubuntu-latest
    if: github.actor != 'github-classroom[bot]'
    timeout-minutes: 30
    steps:
      - name: What was handed in
        uses: actions/checkout@v4
        with:
          path: handed-in
          persist-credentials: false
      - name: The course that grades it
        uses: actions/checkout@v4
        with:
          repository: ${{ env.COURSE }}
          ref: ${{ env.COURSE_VERSION }}
          path: course
          persist-credentials: false
      - uses: actions/setup-node@v4
        with:
          node-version: 26
      - name: What the jail is made of
        # Ubuntu 24.04 lets programs make namespaces only where a profile of AppArmor says so; the runner is thrown away.
        run: |
          sudo apt-get update
          sudo apt-get install -y --no-install-recommends bubblewrap util-linux
          sudo sysctl -w kernel.apparmor_restrict_unprivileged_userns=0 || true
      - name: Grade
        id: grade
        working-directory: course
        run: |
          npm ci --no-audit --no-fund
          code=0
          node packages/cli/bin/netsplit.mjs grade --one "$GITHUB_WORKSPACE/handed-in" --lab "$LAB" \
            --format github-classroom --to "$RUNNER_TEMP/result.txt" || code=$?
          # 1 is a test that fails: its points say so.
          if [ "$code" -gt 1 ]; then exit "$code"; fi
          echo "result=$(cat "$RUNNER_TEMP/result.txt")" >> "$GITHUB_OUTPUT"
      - name: Tell GitHub Classroom
        uses: classroom-resources/autograding-grading-reporter@v1
        env:
          GRADE_RESULTS: ${{ steps.grade.outputs.result }}
        with:
          runners: grade
