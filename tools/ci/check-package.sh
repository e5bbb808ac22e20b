#!/usr/bin/env bash
# Installs the package in an empty folder, then runs every command through its bin, and uses its library.
# Usage: tools/ci/check-package.sh WHAT, where WHAT is a file from `npm pack` or the address of a repository.
set -euo pipefail
trap 'echo "check-package.sh: line $LINENO failed: $BASH_COMMAND" >&2' ERR

what=${1:?give the file of a package or the address of a repository}
if [ -f "$what" ]; then what=$(realpath "$what"); fi
root=$(cd "$(dirname "$0")/../.." && pwd)
folder=$(mktemp -d)
trap 'rm -rf "$folder"' EXIT
cd "$folder"

# pre-commit installs with --global too.
npm install --silent --no-audit --no-fund --prefer-offline --global --prefix "$folder" "$what"
expected='LICENSE README.md README.zh-cn.md dist/THIRD-PARTY-NOTICES.txt dist/cli.cjs dist/index.js dist/package.json dist/server.js package.json server/bin/load.cjs server/bin/regionwise.mjs server/bin/server.cjs'
files=$(cd lib/node_modules/regionwise && find . -type f ! -path './dist/types/*.d.ts' | cut -c3- | LC_ALL=C sort | xargs)
test "$files" = "$expected" || { echo "the package has other files: $files"; exit 1; }
du -sh lib/node_modules/regionwise

(cd "$root" && REGIONWISE_BIN="$folder/bin/regionwise" node tools/mocha/main.mjs server/test/cli/every-command.test.ts)

# To Node and TypeScript, lib is a project with this one package installed.
cd lib
cp "$root/samples/three-zones/"*.yaml .
block() { sed -n "/^\`\`\`$1\$/,/^\`\`\`\$/p" "$root/docs/reference/library.md" | sed '1d;$d'; }
block js >example.mjs
node example.mjs | diff - <(block text)

cat >required.cjs <<'END'
const files = process.argv.slice(2).map((path) => ({ path, text: require('node:fs').readFileSync(path, 'utf8') }));
console.log(JSON.stringify(require('regionwise').survive(files).result, null, 2));
END
node required.cjs topology.yaml topology.plan.yaml | diff - <(../bin/regionwise survive topology.yaml --format json --lang en)

tee typed.cts >typed.mts <<'END'
import { change, check, type InputFile, simulate, size, survive, why } from 'regionwise';
const files: InputFile[] = [{ path: 'topology.yaml', text: '' }];
export const answers = [check(files), survive(files), size(files), why(files), change(files, files)];
const played = simulate(files, { fail: 'zone=z1' });
export const sentence: string = played.ok ? played.result.verdict.sentence : played.problem;
// @ts-expect-error: a simulation needs a failure or a scenario
simulate(files, {});
// @ts-expect-error: results have types too
played.ok && played.result.noSuchKey;
END
tsc=("$root/node_modules/.bin/tsc" --ignoreConfig --noEmit --strict --skipLibCheck false --lib es2022)
"${tsc[@]}" --module nodenext typed.mts typed.cts
"${tsc[@]}" --module preserve --moduleResolution bundler typed.mts
echo 'the library works with import, require and TypeScript'
