import { strict as assert } from 'node:assert';
import { execFileSync, spawnSync } from 'node:child_process';
import { cpSync, mkdirSync, mkdtempSync, readFileSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';

/** The shell code of each stub, by the name of its program. */
type Stubs = Readonly<Record<string, string>>;

/** The only real programs on the PATH. None of them installs or removes anything. */
const realPrograms = 'bash basename cat dirname env flock grep mkdir mktemp sed sort tail true'.split(' ');

const root = { id: 'echo 0' };
const user = { id: 'echo 1000' };
const apt = { 'apt-get': ':' };
const failingApt = { 'apt-get': 'test "$1" = update || exit 100' };
const sudo = { sudo: 'test "$1" = -n && shift && exec "$@"' };
const askingSudo = { sudo: 'echo "sudo: a password is required" >&2; exit 1' };
const programs = (names: string): Stubs => Object.fromEntries(names.split(' ').map((name) => [name, ':']));

describe('a phase of .ci/run that needs system packages', () => {
  let folder: string;
  beforeEach(() => {
    folder = mkdtempSync(join(tmpdir(), 'regionwise-ci-'));
  });
  afterEach(() => rmSync(folder, { recursive: true }));

  /** Runs a copy of the scripts. Returns the exit code, the closing line of the phase, and the calls of the stubs. */
  function run(phase: string, stubs: Stubs, flags: readonly string[] = []) {
    const bin = join(folder, 'bin');
    for (const name of ['bin', 'node_modules', 'shared/vectors/pd-http'])
      mkdirSync(join(folder, name), { recursive: true });
    for (const path of ['.ci', 'tools/ci']) cpSync(path, join(folder, path), { recursive: true });
    const paths = execFileSync('bash', ['-c', 'type -P "$@"', '-', ...realPrograms], { encoding: 'utf8' });
    for (const [at, path] of paths.trim().split('\n').entries())
      symlinkSync(path, join(bin, realPrograms[at] ?? ''));
    for (const [name, code] of Object.entries({ ...programs('node npm install rm systemctl'), ...stubs }))
      writeFileSync(join(bin, name), `#!/bin/sh\necho "${name} $*" >>"$HOME/calls"\n${code}\n`, {
        mode: 0o755,
      });
    const env = { PATH: bin, HOME: folder, TMPDIR: folder, CASES: 'shared', CHROMIUM: 'chromium' };
    const { status, stdout } = spawnSync(join(folder, '.ci/run'), [...flags, phase], {
      env,
      encoding: 'utf8',
    });
    const result = new RegExp(`^== ${phase}: (.*), \\d+ s, .*\nThe run took`, 'm').exec(stdout)?.[1];
    return { status, result, stdout, calls: readFileSync(join(folder, 'calls'), 'utf8') };
  }

  it('is followed by the files that took the most CPU, and by the name of each failed test', () => {
    const npm = [
      `printf '    9.5 s of CPU  a.test.ts\\n   10.0 s of CPU  b.test.ts\\n' >>"$TEST_TIMES"`,
      `printf 'FAIL b.test.ts: adds\\n  ok   opens\\n  FAIL saves\\n'; exit 1`,
    ].join('\n');
    const { stdout } = run('neovim', { ...user, nvim: ':', npm });
    assert.match(stdout, /most CPU.*\n +10\.0 s of CPU {2}b\.test\.ts\n +9\.5 s of CPU {2}a\.test\.ts\n/);
    assert.deepEqual(stdout.trimEnd().split('\n').slice(-3), [
      'FAIL in neovim: b.test.ts: adds',
      'FAIL in neovim: saves',
      '0 passed, 1 failed',
    ]);
  });

  for (const [flags, tier, hasBudget] of [
    [[], 'landing', true],
    [['--all'], 'all', true],
    [['--deep'], 'all', false],
    [['--deep', '--all'], 'all', false],
  ] as const)
    it(`runs the tier ${tier} with [${flags}], ${hasBudget ? 'beside its' : 'without a'} budget`, () => {
      const { stdout } = run('neovim', { ...user, nvim: ':', npm: 'echo "tier $TESTS_TIER"' }, flags);
      assert.match(stdout, new RegExp(`^tier ${tier}$`, 'm'));
      assert.equal(/^== neovim: ok.*budget.*\nThe run took.*budget/m.test(stdout), hasBudget);
    });

  const noApt = 'skipped, neovim cannot be installed without apt-get';
  const noRoot = 'skipped, neovim cannot be installed without root or a sudo that needs no password';
  const machines: readonly [machine: string, stubs: Stubs, result: string, installs: boolean][] = [
    ['there is no apt-get', { ...root, ...sudo }, noApt, false],
    ['a user has no sudo', { ...user, ...apt }, noRoot, false],
    ['sudo asks for a password', { ...user, ...apt, ...askingSudo }, noRoot, false],
    ['root can install', { ...root, ...apt }, 'ok', true],
    ['sudo can install', { ...user, ...apt, ...sudo }, 'ok', true],
    ['the install of root fails', { ...root, ...failingApt }, 'FAILED with 1', true],
    ['the install with sudo fails', { ...user, ...failingApt, ...sudo }, 'FAILED with 1', true],
    ['the list of packages cannot be read', { ...root, 'apt-get': 'exit 77' }, 'FAILED with 1', false],
    ['the program is there without apt-get', { ...user, nvim: ':' }, 'ok', false],
    ['root has the program from elsewhere', { ...root, ...failingApt, nvim: ':' }, 'ok', false],
    ['the package is installed', { ...user, ...apt, 'dpkg-query': 'echo install ok installed' }, 'ok', false],
    [
      'the package was removed',
      { ...user, ...apt, 'dpkg-query': 'echo deinstall ok config-files' },
      noRoot,
      false,
    ],
  ];
  for (const [machine, stubs, expected, installs] of machines)
    it(`ends as "${expected}" if ${machine}`, () => {
      const { status, result, calls } = run('neovim', stubs);
      assert.equal(result, expected);
      assert.equal(status, expected.startsWith('FAILED') ? 1 : 0);
      assert.equal(/^apt-get install .* neovim$/m.test(calls), installs);
      assert.equal(calls.includes('test:neovim'), expected === 'ok');
    });

  for (const [phase, present, missing] of [
    ['shell', 'dash zsh', 'shellcheck'],
    ['browser', 'fc-list', 'chromium-headless-shell'],
    ['browser', 'chromium', 'fonts-inter fonts-jetbrains-mono fonts-noto-cjk'],
    ['editor', 'chromium fc-list pkg-config python3', 'make g++'],
    ['import', 'prometheus', 'prometheus mariadb-server'],
    ['windows', 'micromamba', 'wine wine64'],
  ] as const)
    it(`skips ${phase} for want of ${missing}`, () => {
      const { status, result } = run(phase, { ...user, ...programs(present) });
      assert.deepEqual([status, result], [0, `skipped, ${missing} cannot be installed without apt-get`]);
    });

  for (const [phase, present] of [
    ['shell', 'shellcheck dash zsh'],
    ['browser', 'chromium fc-list'],
    ['import', 'prometheus promtool mariadbd mariadb mariadb-admin mariadb-install-db mysqldump'],
  ] as const)
    it(`runs ${phase} with only its own programs`, () => {
      const { result, calls } = run(phase, { ...user, ...programs(present) });
      assert.equal(result, 'ok');
      assert.match(calls, new RegExp(`^npm run --silent test:${phase}$`, 'm'));
    });
});
