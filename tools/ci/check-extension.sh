#!/usr/bin/env bash
# Unpacks the extension outside the checkout, looks for its licences, and sends every method of the protocol to the server inside it.
# Usage: tools/ci/check-extension.sh FILE.vsix
set -euo pipefail

vsix=$(realpath "${1:?give the file of the extension}")
folder=$(mktemp -d)
trap 'rm -rf "$folder"' EXIT
cd "$(dirname "$0")/../.."

python3 -m zipfile -e "$vsix" "$folder"
cmp dist/THIRD-PARTY-NOTICES.txt "$folder/extension/dist/THIRD-PARTY-NOTICES.txt"
REGIONWISE_SERVER="$folder/extension/server/bin/server.cjs" node tools/mocha/main.mjs server/test/lsp/every-method.test.ts
