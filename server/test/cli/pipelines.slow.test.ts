import { strict as assert } from 'node:assert';
import { execFileSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { parse } from 'yaml';
import { Desk, topologyText } from './command';

const faulty = topologyText(3, 3).replace('zone: "z3", host: h3-3', 'zone: "z3 ", host: h3-3');

interface Action {
  readonly inputs: Readonly<Record<string, { readonly default: string }>>;
  readonly runs: { readonly steps: readonly { readonly name: string; readonly run: string }[] };
}

/** The inputs of a workflow, and how the step ends. */
const workflows: readonly (readonly [
  inputs: Readonly<Record<string, string>>,
  code: number,
  tag?: string,
])[] = [
  [{ PATHS: '\nb.yaml\r\n\r\na.yaml\r\n' }, 1],
  [{ BASELINE: 'known.json', SARIF: 'out/a.sarif' }, 0, ' @all'],
  [{}, 1, ' @all'],
  [{ PATHS: 'a.yaml b.yaml' }, 1, ' @all'],
  [{ FAIL_ON: 'never', CLUSTER_VERSION: 'v8.5.0' }, 0, ' @all'],
  [{ PATHS: 'absent.yaml' }, 2, ' @all'],
];

describe('what runs the command in pipelines', () => {
  const desk = new Desk().write({ 'a.yaml': faulty, 'b.yaml': 'on: push\n' });
  before(() => {
    desk.run(['check', '.', '--baseline', 'known.json', '--write-baseline']);
  });
  after(() => desk.clear());

  const action: Action = parse(readFileSync('action.yml', 'utf8'));
  const script = action.runs.steps.find(({ name }) => name === 'Check')?.run ?? '';

  for (const [inputs, code, tag = ''] of workflows) {
    it(`the action with ${JSON.stringify(inputs)} ends with ${code}${tag}`, () => {
      const defaults = Object.entries(action.inputs).map(([name, input]) => [
        name.toUpperCase().replaceAll('-', '_'),
        input.default,
      ]);
      const values = Object.entries({
        ...Object.fromEntries(defaults),
        GITHUB_STEP_SUMMARY: 'summary.md',
        ...inputs,
      });
      const settings = values.map(([name, value]) => `${name}='${value}'`).join('\n');
      desk.write({ 'summary.md': '' });
      // The step calls the door of the checkout; here it is the bundle of these tests.
      const done = desk.shell(`${settings}\nnode() { shift; regionwise "$@"; }\n${script}`, {
        shell: 'bash',
      });
      assert.equal(done.code, code, done.err);
      if (code === 1) assert.match(done.out, /^::error file=a\.yaml,line=\d+/m);
      if (inputs.SARIF !== undefined) {
        const log = JSON.parse(readFileSync(join(desk.folder, inputs.SARIF), 'utf8'));
        assert.equal(log.version, '2.1.0');
      }
    });
  }

  it('the action lists more findings in the summary than GitHub annotates, and counts them in the log', () => {
    const names = Array.from({ length: 12 }, (_, index) => `c${index}/topology.yaml`);
    const checkout = new Desk().write({
      ...Object.fromEntries(names.map((name) => [name, faulty])),
      'summary.md': 'earlier\n',
    });
    const done = checkout.shell(
      `set -eo pipefail; export PATHS=. GITHUB_STEP_SUMMARY=summary.md\nnode() { shift; regionwise "$@"; }\n${script}`,
      { shell: 'bash' },
    );
    assert.equal(done.code, 1, done.err);
    assert.match(done.out, /\nRegionwise: 12 errors.* · 12 files\n$/);
    const summary = readFileSync(join(checkout.folder, 'summary.md'), 'utf8');
    assert.ok(summary.startsWith('earlier\n'));
    for (const name of names) assert.ok(summary.includes(`### ${name}\n`), name);
    checkout.clear();
  });

  const overviews = [
    ['\na.yaml\r\nb.yaml\n', 'v8.5.0', 0, /^earlier\n.*\| a .*\| b /s],
    ['other.yaml', '', 2, /^earlier\n$/],
  ] as const;
  for (const [paths, version, code, summary] of overviews) {
    it(`the action adds the overview of ${JSON.stringify(paths)} to the summary, and ends with ${code} @all`, () => {
      const checkout = new Desk().write({
        'a.yaml': faulty,
        'b.yaml': topologyText(3, 3),
        'other.yaml': 'on: push\n',
        'summary.md': 'earlier\n',
      });
      const done = checkout.shell(
        [
          `PATHS='${paths}' CLUSTER_VERSION=${version} GITHUB_STEP_SUMMARY=summary.md`,
          'node() { shift; regionwise "$@"; }',
          action.runs.steps.find((step) => step.name === 'Write the overview')?.run,
        ].join('\n'),
        { shell: 'bash' },
      );
      assert.equal(done.code, code, done.err);
      assert.match(readFileSync(join(checkout.folder, 'summary.md'), 'utf8'), summary);
      checkout.clear();
    });
  }

  const changes = [
    ['more stores', 'HEAD', topologyText(3, 4), 0, /- \[ \].*tiup cluster scale-out/s, ' @all'],
    ['the same file', 'HEAD', topologyText(3, 3), 0, /nothing to do/, ''],
    ['two stores for three replicas', 'HEAD', topologyText(2, 1), 1, /✕/, ' @all'],
    ['a revision that git lacks', 'absent', topologyText(3, 4), 2, /^$/, ' @all'],
  ] as const;
  for (const [name, revision, wanted, code, summary, tag] of changes) {
    it(`the action plans the change for ${name}${tag}`, () => {
      const checkout = new Desk().write({ 'a.yaml': topologyText(3, 3), 'wanted.txt': wanted });
      const done = checkout.shell(
        [
          'git init -q && git add a.yaml && git -c user.name=test -c user.email= commit -qm today',
          'mv wanted.txt a.yaml',
          `PATHS='\na.yaml\n' CHANGE_FROM=${revision} LINK_BASE=blob/ GITHUB_STEP_SUMMARY=summary.md`,
          'node() { shift; regionwise "$@"; }',
          action.runs.steps.find((step) => step.name === 'Plan the change')?.run,
        ].join('\n'),
        { shell: 'bash' },
      );
      assert.equal(done.code, code, done.err);
      assert.match(readFileSync(join(checkout.folder, 'summary.md'), 'utf8'), summary);
      checkout.clear();
    });
  }

  for (const { name, run } of action.runs.steps.slice(1))
    it(`the action leaves out its own folder in the step “${name}”${name === 'Check' ? '' : ' @all'}`, () => {
      const checkout = new Desk().write({
        'a.yaml': topologyText(3, 3),
        'tools/regionwise/action.yml': readFileSync('action.yml'),
        'tools/regionwise/samples/faulty/topology.yaml': faulty,
      });
      const done = checkout.shell(
        [
          'git init -q && git add . && git -c user.name=test -c user.email= commit -qm today',
          'PATHS=. CHANGE_FROM=HEAD LINK_BASE=blob/ GITHUB_STEP_SUMMARY=summary.md',
          'node() { shift; regionwise "$@"; }',
          run,
        ].join('\n'),
        { shell: 'bash' },
      );
      assert.equal(done.code, 0, done.err);
      const summary = readFileSync(join(checkout.folder, 'summary.md'), 'utf8');
      assert.notEqual(summary, '');
      assert.doesNotMatch(done.err + summary, /faulty/);
      checkout.clear();
    });

  it('pre-commit finds its entries in what npm packs @all', () => {
    const hooks: readonly { readonly entry: string }[] = parse(
      readFileSync('.pre-commit-hooks.yaml', 'utf8'),
    );
    for (const { entry } of hooks) {
      const [program, ...args] = entry.split(' ');
      assert.equal(program, 'regionwise');
      assert.equal(desk.run([...args, 'b.yaml']).code, 0);
    }
    const npm = (...args: string[]) => execFileSync('npm', args, { cwd: resolve('.'), encoding: 'utf8' });
    const [packed] = JSON.parse(npm('pack', '--dry-run', '--json', '--ignore-scripts'));
    const files = packed.files.map(({ path }: { readonly path: string }) => path);
    assert.deepEqual(
      ['dist/cli.cjs', 'server/bin/regionwise.mjs'].filter((path) => !files.includes(path)),
      [],
    );
    // Else `npm pack` prints what the build prints, and pre-commit takes that for the name of the package.
    assert.equal(npm('config', 'get', 'foreground-scripts').trim(), 'false');
  });
});
