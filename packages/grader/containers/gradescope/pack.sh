#!/usr/bin/env bash
# packages/grader/containers/gradescope/pack.sh [--course <staff copy>] <lab> <autograder.zip> [folder of hidden tests]
# Makes the zip that Gradescope takes for an autograder, of the course as it is committed.
# For a term's variant, name its staff copy with --course. Without, this repository is packed.
set -euo pipefail

MARKER=netsplit-handout.json

refuse() {
  printf '%s\n' "$@" >&2
  exit 2
}

folder() {
  [ -d "$1" ] || refuse "There is no folder $1."
  (CDPATH='' cd -- "$1" && pwd)
}

# Makes one index.ts of the hidden tests and the files that they import, as netsplit grade does.
bundle_hidden() {
  local input place own
  rm -f "$PACK/hidden/index.ts"
  (cd -P "$HIDDEN" && "$ESBUILD" index.ts --bundle --format=esm --platform=node --target=node26 --packages=external \
    --charset=utf8 --log-level=error --outfile="$PACK/hidden/index.ts" --metafile="$PACK/inputs.json") ||
    refuse "The hidden tests in $HIDDEN cannot be read."
  own=$(cd -P "$ROOT/labs/$LAB" && pwd)
  while IFS= read -r input; do
    [ -n "$VARIANT" ] || continue
    place=$(cd -P "$HIDDEN/${input%/*}" && pwd)
    case $place/ in
      "$own"/*) ;;
      */labs/"$LAB"/*) refuse \
        "The hidden tests import $input from another copy of lab $LAB. That may fail right work for $VARIANT." \
        "Import it from $own." ;;
    esac
  done < <(sed -n 's|^ *"path": "\(\.\./.*\)",$|\1|p' "$PACK/inputs.json")
  rm "$PACK/inputs.json"
}

# Without the bundler, only the folder of the hidden tests is packed.
refuse_outside_imports() {
  local file slashes
  while IFS= read -r file; do
    slashes=${file//[!\/]/}
    if grep -Eq "(from|import)[ (]*['\"](/|(\./)?(\.\./){${#slashes}})" "$HIDDEN/$file"; then
      refuse "$HIDDEN/${file#./} imports a file from outside $HIDDEN." \
        'To pack such files too, type npm ci in the clone of the course first.'
    fi
  done < <(cd "$PACK/hidden" && find . -type f -name '*.*[jt]s' ! -path '*/node_modules/*')
}

# Grades an empty submission as run_autograder would. That runs no code, and fails on a wrong rubric or setting.
check_settings() {
  local options=(--one "$PACK/empty" --lab "$LAB" --format gradescope --unsafe-no-jail) said code=0
  [ -z "${NETSPLIT_SEEDS:-}" ] || options+=(--seeds "$NETSPLIT_SEEDS")
  [ -z "${NETSPLIT_RUNS:-}" ] || options+=(--runs "$NETSPLIT_RUNS")
  [ -z "${NETSPLIT_TESTS:-}" ] || options+=(--tests "$NETSPLIT_TESTS")
  [ -z "${NETSPLIT_RUBRIC:-}" ] || options+=(--rubric "$(folder "$(dirname "$NETSPLIT_RUBRIC")")/${NETSPLIT_RUBRIC##*/}")
  [ -z "$HIDDEN" ] || options+=(--hidden "$PACK/hidden")
  # Gradescope gives a due date, which a late policy needs.
  echo '{"created_at":"2000-01-01T00:00:00Z","assignment":{"due_date":"2999-01-01T00:00:00Z"},"users":[]}' > "$PACK/metadata.json"
  options+=(--metadata "$PACK/metadata.json")
  mkdir "$PACK/empty"
  said=$(cd "$ROOT" && node packages/cli/bin/netsplit.mjs grade "${options[@]}" 2>&1 >/dev/null) || code=$?
  rmdir "$PACK/empty"
  rm "$PACK/metadata.json"
  if [ "$code" -le 1 ] && [ -n "${NETSPLIT_LANGUAGES:-}" ]; then
    # With an empty submission, languages would need the jail. The help comes after their check.
    said=$(cd "$ROOT" && node packages/cli/bin/netsplit.mjs grade --languages "$NETSPLIT_LANGUAGES" --help 2>&1 >/dev/null) || code=$?
  fi
  [ "$code" -gt 1 ] || return 0
  [ -n "$UNCOMMITTED" ] || refuse 'The autograder would fail on every submission:' "$said"
  printf '%s\n' 'With the changes that are not committed, grading fails. The autograder may fail, too:' "$said" >&2
}

HERE=$(folder "$(dirname "$0")")
ROOT=$(folder "$HERE/../../../..")
ESBUILD=$ROOT/node_modules/.bin/esbuild
words=()
while [ $# -gt 0 ]; do
  case $1 in
    --course)
      [ -n "${2:-}" ] || refuse '--course needs a folder: the staff copy.'
      ROOT=$(folder "$2")
      shift
      ;;
    -h | --help) sed -n 2,4p "$0"; exit ;;
    -*) refuse "There is no option $1." "$(sed -n 2,4p "$0")" ;;
    *) words+=("$1") ;;
  esac
  shift
done
case ${#words[@]} in 2 | 3) set -- "${words[@]}" ;; *) refuse "$(sed -n 2,4p "$0")" ;; esac
LAB=$1
case $2 in /*) OUT=$2 ;; *) OUT=$PWD/$2 ;; esac
case ${OUT##*/} in *.* | '') ;; *) OUT=$OUT.zip ;; esac
HIDDEN=${3:+$(folder "$3")}
if [ -n "$HIDDEN" ] && [ -f "$HIDDEN/$MARKER" ]; then
  refuse "$HIDDEN is a copy of the course, not a folder of hidden tests. Name it with --course."
fi
if [ -n "$HIDDEN" ] && [ ! -f "$HIDDEN/index.ts" ]; then
  refuse "There are no hidden tests in $HIDDEN: it has no index.ts."
fi

VARIANT=
if [ -f "$ROOT/$MARKER" ]; then
  grep -q '"staff": *true' "$ROOT/$MARKER" || refuse \
    "$ROOT is a handout for students: it has no grader." \
    'Pack the staff copy. The same netsplit handout command makes it, with --with-solutions and another --out.'
  VARIANT=$(sed -n 's/.*"variant": *"\([^"]*\)".*/variant \1/p' "$ROOT/$MARKER")
fi
[ -f "$ROOT/labs/$LAB/lab.json" ] || refuse "There is no lab $LAB in $ROOT/labs."
git -C "$ROOT" cat-file -e "HEAD:./labs/$LAB/lab.json" ||
  refuse "Lab $LAB is not committed in $ROOT. Commit the course with git first."
UNCOMMITTED=$(git -C "$ROOT" --no-optional-locks status --porcelain -- labs)
if [ -n "$UNCOMMITTED" ]; then
  echo "Some changes in $ROOT/labs are not committed. They are left out." >&2
fi

if [ -n "${NETSPLIT_LANGUAGES:-}" ]; then
  [ "${NETSPLIT_UNSAFE_NO_JAIL:-}" != yes ] ||
    refuse 'NETSPLIT_LANGUAGES and NETSPLIT_UNSAFE_NO_JAIL do not go together: programs are graded only in the jail.'
  echo "setup.sh has to install $NETSPLIT_LANGUAGES: see \"Other languages\" in $HERE/README.md." >&2
fi

PACK=$(mktemp -d)
trap 'rm -rf "$PACK"' EXIT
git -C "$ROOT" archive --format=tar.gz -o "$PACK/course.tar.gz" HEAD
cp "$HERE/setup.sh" "$HERE/run_autograder" "$PACK/"
chmod +x "$PACK/setup.sh" "$PACK/run_autograder"
printf 'NETSPLIT_LAB=%q\n' "$LAB" > "$PACK/netsplit.env"
for name in NETSPLIT_SEEDS NETSPLIT_RUNS NETSPLIT_TESTS NETSPLIT_LANGUAGES NETSPLIT_UNSAFE_NO_JAIL; do
  if [ -n "${!name:-}" ]; then printf '%s=%q\n' "$name" "${!name}" >> "$PACK/netsplit.env"; fi
done
if [ -n "${NETSPLIT_RUBRIC:-}" ]; then
  [ -f "$NETSPLIT_RUBRIC" ] || refuse "There is no rubric $NETSPLIT_RUBRIC."
  cp "$NETSPLIT_RUBRIC" "$PACK/rubric.json"
fi
if [ -n "$HIDDEN" ]; then
  cp -RL "$HIDDEN" "$PACK/hidden"
  chmod -R u+w "$PACK/hidden"
  if [ -x "$ESBUILD" ]; then bundle_hidden; else refuse_outside_imports; fi
elif [ -f "$ROOT/labs/$LAB/hidden/index.ts" ]; then
  echo "The tests in $ROOT/labs/$LAB/hidden are not graded. To grade them, name that folder after the zip." >&2
fi
if [ -d "$ROOT/node_modules/@netsplit/grader" ]; then
  check_settings
elif [ -n "${NETSPLIT_RUBRIC:-}${NETSPLIT_TESTS:-}${NETSPLIT_SEEDS:-}${NETSPLIT_RUNS:-}" ]; then
  echo "The rubric and the settings are not checked. For that, type npm ci in $ROOT first." >&2
fi
rm -f "$OUT"
(cd "$PACK" && zip -q -r "$OUT" .)
echo "$OUT: the autograder of lab $LAB (${VARIANT:-no variant}). Upload it on Gradescope's page Configure Autograder."
