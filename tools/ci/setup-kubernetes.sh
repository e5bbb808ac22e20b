#!/usr/bin/env bash
# Installs conda-forge's etcd, kube-apiserver, kube-scheduler and kubectl with micromamba, unless they are there, and prints their folder.
# It is below REGIONWISE_KUBERNETES_CACHE, by default below the user's cache folder.
set -euo pipefail

version=1.34.3
folder="${REGIONWISE_KUBERNETES_CACHE:-${XDG_CACHE_HOME:-$HOME/.cache}/regionwise-kubernetes}/$version"

# The marker comes last, so that an install that was cut off does not look finished.
if ! test -e "$folder/complete"; then
  rm -rf "$folder"
  micromamba create --quiet --yes --prefix "$folder" --override-channels --channel conda-forge \
    etcd "kubernetes-server=$version" "kubernetes-client=$version" >&2
  touch "$folder/complete"
fi
echo "$folder/bin"
