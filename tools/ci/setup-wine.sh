#!/usr/bin/env bash
# Installs Debian's Wine and conda-forge's build of Node for Windows, unless they are there, and prints their folder.
# It is below the user's cache folder, and has `node/node.exe` and Wine's `prefix`.
set -euo pipefail

folder="${XDG_CACHE_HOME:-$HOME/.cache}/regionwise-wine"

"$(dirname "$0")/setup-packages.sh" windows

# The marker comes last, so that an install that was cut off does not look finished.
if ! test -e "$folder/complete"; then
  rm -rf "$folder"
  micromamba create --quiet --yes --prefix "$folder/node" --platform win-64 --override-channels --channel conda-forge nodejs=20 >&2
  export WINEPREFIX=$folder/prefix WINEDEBUG=-all WINEDLLOVERRIDES='mscoree,mshtml='
  # Node refuses Wine's default version of Windows.
  { wineboot --init && wine winecfg -v win10 && wineserver --wait; } >&2
  touch "$folder/complete"
fi
echo "$folder"
