# What the checks of all releases share. Each takes [CHECKOUT [PATTERN]], by default the current folder, and tries
# everything whose name fits the pattern. It prints a line for each try, then a count, and exits with 1 if any broke.
# EVENKEEL_PACKAGE may name the packed checkout, which saves packing it again.
set -u
here=$(cd "$(dirname "$0")" && pwd)
tools=$(cd "$(dirname "${BASH_SOURCE[0]}")" && pwd)
checkout=$(cd "${1:-.}" && pwd) || exit 1
only=${2:-.}
copy=$(mktemp -d)
trap 'rm -rf "$copy"' EXIT
unset GITHUB_ACTIONS GITHUB_STEP_SUMMARY EVENKEEL_SECRET EVENKEEL_ACCESS_KEY EVENKEEL_SECRET_KEY
export NO_COLOR=1
: >"$copy/results"

stop() { echo "BROKE: $1"; exit 1; }
[ -d "$checkout/node_modules" ] || stop "$checkout has no node_modules: run npm ci there"

# Copies what git tracks or would add, less what was deleted, and enters the copy.
enter_copy_of_checkout() {
  mkdir "$copy/source" && cd "$checkout" || exit 1
  git ls-files -zco --exclude-standard | while read -rd '' file; do [ ! -e "$file" ] || printf '%s\0' "$file"; done |
    tar cf - --null -T - | tar xf - -C "$copy/source"
  # The other hidden folders are caches, which tests may be writing meanwhile.
  cd "$copy/source" && mkdir node_modules &&
    cp -RP "$checkout"/node_modules/{*,.bin,.package-lock.json} node_modules || stop 'copying the checkout'
}

# Copies the release's project and these other folders, puts the package into the project, and enters it.
enter_project() { # FOLDER...
  if [ -n "${EVENKEEL_PACKAGE:-}" ]; then
    cp "$EVENKEEL_PACKAGE" "$copy/package.tgz" || exit 1
  else
    enter_copy_of_checkout
    npm pack --no-update-notifier --pack-destination "$copy" >"$copy/log" 2>&1 || stop "npm pack: $(tail -5 "$copy/log")"
  fi
  # The package finds its dependencies one folder above the project, so nothing is fetched.
  cd "$copy" && ln -s "$checkout/node_modules" . || exit 1
  for folder in project "$@"; do cp -R "$here/$folder" . && chmod -R u+w "$folder"; done
  mkdir -p project/node_modules/evenkeel && tar xzf ./*.tgz -C project/node_modules/evenkeel --strip-components 1
  cd project || exit 1
  bin=$(node -p "require('./node_modules/evenkeel/package.json').bin.evenkeel")
  command=$PWD/node_modules/evenkeel/$bin
  PATH=$copy/node_modules/.bin:$PATH
}

run() { node "$command" "$@"; }

# Results go to a file, so that tries may run in the background.
try() { # NAME COMMAND...
  local name=$1 said
  shift
  [[ $name =~ $only ]] || return 0
  if said=$("$@" 2>&1 </dev/null); then echo "kept:  $name"
  else echo "BROKE: $name (exit $?): $(grep -vE '^\s*$' <<<"$said" | tail -1 | cut -c1-200)"
  fi | tee -a "$copy/results"
}

finish() {
  local kept broken
  wait
  kept=$(grep -c '^kept' "$copy/results")
  broken=$(grep -c '^BROKE' "$copy/results")
  echo "$kept kept, $broken broken"
  [ "$broken" -eq 0 ] && [ "$kept" -gt 0 ]
}
