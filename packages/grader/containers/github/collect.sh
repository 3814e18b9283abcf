#!/usr/bin/env bash
# collect.sh <organisation>/<template> <file with a GitHub name a line> <folder>
# Clones the students' repositories that hand-out.sh made into the folder, and writes the times of their last pushes, as GitHub
# recorded them, beside it to <folder>-times.csv. Run again, it fetches what is new.
set -euo pipefail

if [ $# -ne 3 ]; then
  sed -n 2,4p "$0" >&2
  exit 2
fi
TEMPLATE=$1
FOLDER=${3%/}
command -v gh >/dev/null || { echo "Install GitHub's command first: https://cli.github.com" >&2; exit 2; }

mkdir -p "$FOLDER"
TIMES=$FOLDER-times.csv
earlier=
[ ! -f "$TIMES" ] || earlier=$(cat "$TIMES")
# If this run breaks off, new code must not be graded with old times.
rm -f "$TIMES"
echo 'student,handed in' > "$TIMES.partial"
missing=()
while read -r student || [ -n "$student" ]; do
  student=${student%$'\r'}
  student=${student#$'\xef\xbb\xbf'}
  [ -n "$student" ] || continue
  [[ $student =~ ^[A-Za-z0-9_-]+$ ]] || { echo "This is no name on GitHub: $student" >&2; exit 2; }
  repository=$TEMPLATE-$student
  clone=$FOLDER/${TEMPLATE#*/}-$student
  if ! branch=$(gh repo view "$repository" --json defaultBranchRef --jq .defaultBranchRef.name </dev/null); then
    # An earlier clone without its time would count as handed in on time.
    [ ! -e "$clone" ] || { echo "$repository cannot be read, and $clone has no time without it. Try again, or move that folder away." >&2; exit 1; }
    missing+=("$student")
    continue
  fi
  # The date of a commit is the student's own word; GitHub's record of a push is not.
  pushed=$(gh api "repos/$repository/activity?ref=$branch" </dev/null --jq \
    '[.[] | select(.activity_type | IN("push", "force_push", "pr_merge"))][0].timestamp // empty')
  if [ -z "$pushed" ]; then
    echo "$student has pushed nothing to $branch. Other branches are not collected"
    continue
  fi
  if [ -d "$clone/.git" ]; then
    git -C "$clone" fetch --quiet --depth 1 origin "$branch" </dev/null
    git -C "$clone" reset --quiet --hard FETCH_HEAD </dev/null
  else
    gh repo clone "$repository" "$clone" -- --quiet --depth 1 </dev/null
  fi
  echo "$student,$pushed" >> "$TIMES.partial"
done < "$2"
# A clone that the list leaves out is graded, too. It was not fetched, so its time stays.
untimed=()
for clone in "$FOLDER/${TEMPLATE#*/}"-*/; do
  [ -d "$clone" ] || continue
  student=${clone#"$FOLDER/${TEMPLATE#*/}-"}
  student=${student%/}
  grep -qi -- "^$student," "$TIMES.partial" ||
    grep -i -- "^$student," <<<"$earlier" >> "$TIMES.partial" ||
    untimed+=("$student")
done
mv "$TIMES.partial" "$TIMES"
echo "The hand-ins are in $FOLDER, and their times in $TIMES"
if [ "${#missing[@]}" -gt 0 ]; then
  echo "The repositories of these students cannot be read, so they count as having handed in nothing: ${missing[*]}" >&2
fi
if [ "${#untimed[@]}" -gt 0 ]; then
  echo "These clones have no time, so they count as handed in on time. Collect them, too, or move them away: ${untimed[*]}" >&2
fi
[ "$((${#missing[@]} + ${#untimed[@]}))" -eq 0 ]
