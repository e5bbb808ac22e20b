import { strict as assert } from 'node:assert';
import { mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { Readable } from 'node:stream';
import { change, check, type InputFile, type Outcome, simulate, size, survive, why } from '#core/index';
import { run } from '#server/cli/run';

const today = '2027-06-30';

function sample(name: string, wanted = /\.(?:yaml|json|sql)$/): InputFile[] {
  return readdirSync(`samples/${name}`, { recursive: true, encoding: 'utf8' })
    .map((path) => path.replaceAll('\\', '/'))
    .filter((path) => wanted.test(path))
    .sort()
    .map((path) => ({ path, text: readFileSync(`samples/${name}/${path}`, 'utf8') }));
}

/** What the command prints in a folder with these files. */
async function printed(line: string, files: readonly InputFile[]): Promise<Outcome<unknown>> {
  const cwd = mkdtempSync(join(tmpdir(), 'regionwise-library-'));
  const [out, err]: [string[], string[]] = [[], []];
  try {
    for (const { path, text } of files) {
      mkdirSync(dirname(join(cwd, path)), { recursive: true });
      writeFileSync(join(cwd, path), text);
    }
    const code = await run([...line.split(' '), '--format', 'json'], {
      cwd,
      env: {},
      interactive: false,
      columns: 120,
      out: (text) => out.push(text),
      err: (text) => err.push(text),
      printFileText: (text) => out.push(text),
      stdin: () => Readable.from([]),
      today: () => today,
      nowMs: () => 0,
    });
    return code === 2
      ? { ok: false, problem: err.join('').replace('regionwise: ', '').trim() }
      : { ok: true, result: JSON.parse(out.join('')) };
  } finally {
    rmSync(cwd, { recursive: true });
  }
}

const small =
  'pd_servers:\n  - host: 10.0.0.1\ntikv_servers:\n  - host: 10.0.0.1\n  - host: 10.0.0.2\n  - host: 10.0.0.3\n';
const withSettings = [
  { path: 'eu/a/t.yaml', text: `\ufeffglobl: {}\n${small}` },
  { path: 'eu2/a/t.yaml', text: small },
  { path: 'eu/.regionwise.yaml', text: 'ignore:\n  - { code: pd/*, path: /a/, why: a test cluster }\n' },
];
const withSecrets = ['old', 'new'].map((name) => ({
  path: `${name}/t.yaml`,
  text: `${small}tiflash_servers:
  - host: 10.0.0.4
    config:
      flash.disaggregated_mode: tiflash_write
      storage.s3.endpoint: s3://user:TOPSECRET@s3.example.com
      storage.s3.secret_access_key: TOPSECRET${name}
`,
}));

const cases: readonly (readonly [string, InputFile[], (files: InputFile[]) => Outcome<unknown>, string?])[] =
  [
    ['check . --lang zh-cn', sample('slip-of-the-hand'), (files) => check(files, { language: 'zh-cn' })],
    ['check topology.yaml', sample('full-disk', /(?:topology|store|config|members)\./), check],
    ['check eu/a/t.yaml eu2/a/t.yaml', withSettings, check],
    ['check old new', withSecrets, check],
    ['survive .', sample('policies'), survive, ' @all'],
    [
      'survive . --down zone=z1 --require host',
      sample('three-zones'),
      (files) => survive(files, { down: ['zone=z1'], require: 'host', top: undefined }),
    ],
    [
      'simulate . --fail machine=10.2.0.1 --for 1min',
      sample('six-stores'),
      (files) => simulate(files, { fail: 'machine=10.2.0.1', healsMs: 60_000 }),
    ],
    [
      'simulate . --fail zone=nowhere',
      sample('three-zones'),
      (files) => simulate(files, { fail: 'zone=nowhere' }),
    ],
    [
      'simulate partition.scenario.yaml',
      sample('scenarios', /^(?:partition|topology)/),
      (files) => simulate(files, { scenario: 'partition.scenario.yaml' }),
      ' @all',
    ],
    [
      'size . --horizon 3y --cluster-version 7.5.0',
      sample('worked-example'),
      (files) => size(files, { horizon: 36, clusterVersion: '7.5.0', today }),
      ' @all',
    ],
    ['why topology.yaml', sample('full-disk', /(?:topology|store|config|members)\./), why],
    ['change old/t.yaml new/t.yaml', withSecrets, (files) => change(files.slice(0, 1), files.slice(1))],
  ];

describe('the library and the command line', () => {
  for (const [line, files, call, tier = ''] of cases) {
    it(`agree on ${line}${tier}`, async () => {
      const outcome = call(files);
      assert.deepEqual(outcome, await printed(line, files));
      assert.equal(outcome.ok, !line.includes('nowhere'));
      assert.doesNotMatch(JSON.stringify(outcome), /TOPSECRET/);
    });
  }
});
