import { strict as assert } from 'node:assert';
import { gitProgram } from '#server/git';

describe('the git program', () => {
  const installed = 'C:\\Program Files\\Git\\cmd\\git.exe';
  // Every folder but C:\Windows has a git.exe, also the current one.
  const exists = (path: string) => !path.startsWith('C:\\Windows');
  for (const [platform, env, expected] of [
    ['linux', { PATH: '/usr/bin' }, 'git'],
    ['win32', { Path: 'C:\\Windows;C:\\Program Files\\Git\\cmd' }, installed],
    ['win32', { PATH: '.;;tools;\\tools;C:tools;"C:\\Program Files\\Git\\cmd"' }, installed],
    ['win32', { PATH: '\\\\files\\git' }, '\\\\files\\git\\git.exe'],
  ] as const)
    it(`is ${expected} on ${platform} with ${JSON.stringify(env)}`, () =>
      assert.equal(gitProgram(platform, env, exists), expected));

  it('is never taken from the current folder on Windows', () =>
    assert.throws(() => gitProgram('win32', { PATH: '.;C:\\Windows' }, exists), /ENOENT/));
});
