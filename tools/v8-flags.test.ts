import assert from 'node:assert/strict';
import { spawnSync } from 'node:child_process';
import { v8Flags } from './v8-flags.cjs';

describe('the flags of V8', () => {
  it('are all known to this Node', () => {
    const args = [...Object.values(v8Flags).flat(), '--eval', '0'];
    const { status, stderr } = spawnSync(process.execPath, args, { encoding: 'utf8' });
    assert.deepEqual({ status, stderr }, { status: 0, stderr: '' });
  });
});
