#!/usr/bin/env bash
# hand-out.sh <organisation>/<template> <file with a GitHub name a line>
# Makes a private repository for each student from a template repository, and invites the student. It can be run again.
set -euo pipefail

if [ $# -ne 2 ]; then
  sed -n 2,3p "$0" >&2
  exit 2
fi
TEMPLATE=$1
command -v gh >/dev/null || { echo "Install GitHub's command first: https://cli.github.com" >&2; exit 2; }

while read -r student || [ -n "$student" ]; do
  student=${student%$'\r'}
  student=${student#$'\xef\xbb\xbf'}
  [ -n "$student" ] || continue
  [[ $student =~ ^[A-Za-z0-9_-]+$ ]] || { echo "This is no name on GitHub: $student" >&2; exit 2; }
  repository=$TEMPLATE-$student
  # Without a standard input of its own, gh would read the list.
  if gh repo view "$repository" >/dev/null 2>&1 </dev/null; then
    echo "$repository exists"
  else
    gh repo create "$repository" --private --template "$TEMPLATE" </dev/null
  fi
  gh api --silent --method PUT "repos/$repository/collaborators/$student" -f permission=push </dev/null
done < "$2"
