// node tools/run.mjs SCRIPT [ARGUMENT…]
// Runs a built tool with the flags of V8 that suit this version of Node.
import { spawnSync } from 'node:child_process';
import { v8Flags } from './v8-flags.cjs';

const args = [...v8Flags.tool, ...process.argv.slice(2)];
process.exitCode = spawnSync(process.execPath, args, { stdio: 'inherit' }).status ?? 1;
