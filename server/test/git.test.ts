import { strict as assert } from 'node:assert';
import { gitProgram } from '#server/git';

describe('the git program', () => {
  const installed = 'C:\\Program Files\\Git\\cmd\\git.exe';
  // Every folder but C:\Windows has a git.exe, also the current one.
  const exists = (path: string) => !path.startsWith('C:\\Windows');
  const machine = (platform: string, env: NodeJS.ProcessEnv, hasTools = false) => ({
    ...{ platform, env, exists },
    hasDeveloperTools: async () => hasTools,
  });
  for (const [configured, on, expected] of [
    [[], machine('linux', { PATH: '/usr/bin' }), 'git'],
    [['bin/git', '/opt/git'], machine('linux', { PATH: '/usr/bin' }), '/opt/git'],
    [[], machine('darwin', { PATH: '/usr/bin:/opt/homebrew/bin' }, true), '/usr/bin/git'],
    [[], machine('darwin', { PATH: '.:/usr/bin:/opt/homebrew/bin' }), '/opt/homebrew/bin/git'],
    [[], machine('win32', { Path: 'C:\\Windows;C:\\Program Files\\Git\\cmd' }), installed],
    [[], machine('win32', { PATH: '.;;tools;\\tools;C:tools;"C:\\Program Files\\Git\\cmd"' }), installed],
    [[], machine('win32', { PATH: '\\\\files\\git' }), '\\\\files\\git\\git.exe'],
    [['C:\\Windows\\git.exe', 'D:/git.exe'], machine('win32', { PATH: '' }), 'D:/git.exe'],
  ] as const)
    it(`is ${expected} on ${on.platform} with ${JSON.stringify([on.env, ...configured])}`, async () =>
      assert.equal(await gitProgram(configured, on), expected));

  it('is never taken from the current folder on Windows', () =>
    assert.rejects(gitProgram([], machine('win32', { PATH: '.;C:\\Windows' })), /ENOENT/));

  it('is not the installer of a Mac without developer tools', () =>
    assert.rejects(gitProgram([], machine('darwin', { PATH: '/usr/bin' })), /ENOENT/));
});
