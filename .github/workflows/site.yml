name: Site
# Publishes the documentation, with runs to step through, where a repository has GitHub Pages switched on
# (Settings, Pages, Source: GitHub Actions). Elsewhere it does nothing.
on:
  push:
    branches: [main]
  workflow_dispatch:

permissions:
  contents: read
  pages: write
  id-token: write

concurrency:
  group: pages
  cancel-in-progress: false

env:
  TURBO_TELEMETRY_DISABLED: 1

jobs:
  look:
    name: Is there a site?
    runs-on: ubuntu-latest
    outputs:
      is-on: ${{ steps.pages.outputs.is-on }}
    steps:
      - id: pages
        env:
          GH_TOKEN: ${{ github.token }}
        run: |
          if gh api "repos/$GITHUB_REPOSITORY/pages" --silent; then
            echo "is-on=true" >> "$GITHUB_OUTPUT"
          else
            echo "GitHub Pages is off in this repository."
          fi
  publish:
    name: Build and publish
    needs: look
    if: needs.look.outputs.is-on == 'true'
    runs-on: ubuntu-latest
    timeout-minutes: 20
    environment:
      name: github-pages
      url: ${{ steps.deployment.outputs.page_url }}
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-node@v7
        with:
          node-version: 26
          cache: npm
      - run: npm ci
      - id: pages
        uses: actions/configure-pages@v6
      - run: npm run docs:build
        env:
          NETSPLIT_SITE_BASE: ${{ steps.pages.outputs.base_path }}/
      - uses: actions/upload-pages-artifact@v5
        with:
          path: docs/.vitepress/dist
      - id: deployment
        uses: actions/deploy-pages@v5
