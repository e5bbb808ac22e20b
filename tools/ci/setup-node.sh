#!/usr/bin/env bash
# Installs conda-forge's build of the newest Node with micromamba, unless it is there, and prints its folder.
# It is below REGIONWISE_NODE_CACHE, by default below the user's cache folder.
set -euo pipefail

major=26
folder="${REGIONWISE_NODE_CACHE:-${XDG_CACHE_HOME:-$HOME/.cache}/regionwise-node}/$major"

# The marker comes last, so that an install that was cut off does not look finished.
if ! test -e "$folder/complete"; then
  rm -rf "$folder"
  micromamba create --quiet --yes --prefix "$folder" --override-channels --channel conda-forge "nodejs=$major" >&2
  touch "$folder/complete"
fi
echo "$folder/bin"
