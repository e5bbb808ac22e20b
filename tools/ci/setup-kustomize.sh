#!/usr/bin/env bash
# Installs conda-forge's Kustomize with micromamba, unless it is there, and prints its folder.
# It is below REGIONWISE_KUSTOMIZE_CACHE, by default below the user's cache folder.
set -euo pipefail

version=5.8.1
folder="${REGIONWISE_KUSTOMIZE_CACHE:-${XDG_CACHE_HOME:-$HOME/.cache}/regionwise-kustomize}/$version"

# The marker comes last, so that an install that was cut off does not look finished.
if ! test -e "$folder/complete"; then
  rm -rf "$folder"
  micromamba create --quiet --yes --prefix "$folder" --override-channels --channel conda-forge "kustomize=$version" >&2
  touch "$folder/complete"
fi
echo "$folder/bin"
