/** `npm run test:shell`: the commands that Regionwise prints pass shellcheck, and write any secret correctly. It needs that program and shells, so `npm test` leaves it out. */

import { strict as assert } from 'node:assert';
import { spawnSync } from 'node:child_process';
import { mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import * as fc from 'fast-check';
import { parse } from 'yaml';
import { SecretVariables } from '#core/answers/actions/secret-variables';
import { setupLines, sharedSetup } from '#core/answers/actions/setup';
import type { Runbook } from '#core/answers/change/runbook';
import { printedCommands } from '#core/answers/change/step-result';
import { rendered, type Words } from '#core/base/messages/rendered';
import type { Result } from '#core/base/result';
import { parseFile } from '#core/base/text/parse';
import { collect } from '#core/commands/collect';
import { simulate } from '#core/commands/simulate';
import { why } from '#core/commands/why';
import { leaderScriptText } from '#core/generate/new/leader-files';
import type { SimulateResult } from '#core/model/results/results';
import type { WhyResult } from '#core/model/results/why-result';
import { filesOf, pairs, runningFilesOf } from '../../core/test/answers/change/drawn';
import { groups, moves, tidbCluster, zone } from '../../core/test/answers/change/moved-pods';
import { inputFiles, rule, runbookOf } from '../../core/test/answers/change/written';
import { scriptsOf, wavesOf } from '../../core/test/answers/maintenance/waves-of';
import { describedIn, edited } from '../../core/test/generate/reshape/clusters';
import { runs } from '../mocha/runs';

const language = 'en';

/** As POSIX sh, which dash and bash both run. SC2086 is left out: names stand unquoted, as `${CLUSTER}`, and have no blanks. */
function assertClean(scripts: readonly string[]): void {
  assert.ok(scripts.length > 0);
  const folder = mkdtempSync(join(tmpdir(), 'regionwise-shell-'));
  const paths = [...new Set(scripts)].map((script, at) => {
    const path = join(folder, `${at}.sh`);
    writeFileSync(path, script);
    return path;
  });
  const { status, stdout, stderr, error } = spawnSync(
    'shellcheck',
    ['--norc', '--shell=sh', '--exclude=SC2086', ...paths],
    {
      encoding: 'utf8',
    },
  );
  rmSync(folder, { recursive: true });
  assert.equal(status, 0, error?.message ?? stdout + stderr);
}

function scriptOf(lines: readonly string[]): string[] {
  return lines.length === 0 ? [] : [[...lines, ''].join('\n')];
}

/** The steps, and then their rollback. */
function planScript({ steps }: Runbook): string[] {
  const blocks = [
    ...steps,
    ...steps.toReversed().map(({ rollback, access }) => ({ commands: rollback, access })),
  ];
  const { setup, commands } = sharedSetup(
    blocks.map(({ commands, access }) => ({ commands: printedCommands(commands, access), access })),
  );
  return scriptOf(rendered<Words[]>([...setup, ...commands.flat()], language));
}

/** The files of a sample by their paths in it. `isWanted` chooses among them. */
function sample(name: string, isWanted = (_: string) => true): Record<string, string> {
  const paths = readdirSync(`samples/${name}`, { recursive: true, encoding: 'utf8' });
  return Object.fromEntries(
    paths
      .filter((path) => /\.(?:yaml|json|sql)$/.test(path) && isWanted(path))
      .map((path) => [path, readFileSync(`samples/${name}/${path}`, 'utf8')]),
  );
}

function nextScripts(answer: Result<WhyResult | SimulateResult>): string[] {
  if (!answer.ok) return [];
  const { next } = 'next' in answer.result ? answer.result : answer.result.verdict;
  return scriptOf(next.flatMap(({ setup = [], commands }) => [...setup, ...commands]));
}

describe('shellcheck', function () {
  this.timeout(0);
  const drawn = fc.sample(pairs, runs(40, 6));
  const clusters = [
    ...readdirSync('samples')
      .filter((name) => !['README.md', 'changes', 'scenarios'].includes(name))
      .map((name) => sample(name)),
    ...drawn.slice(0, 6).map(([today]) => runningFilesOf(today)),
  ].map(inputFiles);

  it('passes the plans of change, with their rollbacks', () => {
    const side = (name: string) => sample('changes', (path) => path.startsWith(`${name}.`));
    const names = readdirSync('samples/changes').flatMap((path) => /^([\w-]+)\.yaml$/.exec(path)?.[1] ?? []);
    const books = [
      ...names.map((name) => runbookOf(side('today'), side(name))),
      runbookOf(sample('kubernetes'), sample('changes/kubernetes')),
      ...drawn.map(([today, wanted]) => runbookOf(runningFilesOf(today), filesOf(wanted))),
    ];
    assertClean(books.flatMap(planScript));
  });

  it('passes the commands that replace Pods', () => {
    const spread = (tikv: number) =>
      tidbCluster({ tikv, pod: { topologySpreadConstraints: [{ topologyKey: zone }] } });
    assertClean(planScript(runbookOf(spread(6), spread(3))));
    const lost = [
      [spread(6), 'zone=zone-a'],
      [spread(6), 'zone=zone-a,zone=zone-b'],
      [tidbCluster({}), 'store=orders-tikv-0,pd=orders-pd-0'],
      [groups({}), 'store=kv-tikv-0'],
    ] as const;
    assertClean(Object.values(moves).flatMap(([today, wanted]) => planScript(runbookOf(today, wanted))));
    for (const [text, fail] of lost)
      assertClean(nextScripts(simulate(inputFiles(text), { language, fail, seed: 1 })));
  });

  it('passes the way to two cities and back, and leaders.sh', () => {
    const today = sample('three-zones');
    const written = edited(inputFiles(today), 'layout two-cities');
    const wanted = Object.fromEntries(written.map(({ path, text }) => [path, text]));
    const books = [runbookOf(today, wanted), runbookOf(wanted, today)];
    const forPods = leaderScriptText(
      describedIn(
        inputFiles({
          ...sample('kubernetes'),
          'leaders.json': JSON.stringify([rule('leader', 1, ['z1'], 'leader')]),
        }),
      ),
      language,
    );
    assert.match(forPods, /NEAR_PD/);
    assertClean([...books.flatMap(planScript), wanted['leaders.sh'] ?? assert.fail(), forPods]);
  });

  it('passes the waves of maintenance', () => {
    const files = [sample('three-zones'), sample('kubernetes'), tidbCluster({ tiflash: 2 }), groups({})];
    assertClean(files.flatMap((one) => scriptOf(scriptsOf(wavesOf(one, { forMs: 45 * 60_000 })))));
  });

  it('passes the script of collect', () => {
    const answers = [[], ...clusters].map((files) => collect(files, { language, folder: 'my state' }));
    assertClean(answers.flatMap((answer) => (answer.ok ? answer.result.script : [])));
  });

  it('passes the next steps of simulate and why', () => {
    const failures = ['zone=z1', 'zone=z2,zone=z3'];
    assertClean(
      clusters.flatMap((files) => [
        ...nextScripts(why(files, { language })),
        ...failures.flatMap((fail) => [
          ...nextScripts(why(files, { language, fail })),
          ...nextScripts(simulate(files, { language, fail, seed: 1 })),
        ]),
      ]),
    );
  });
});

describe('a secret in a command', () => {
  const access = { platform: 'tiup', cluster: 'shop', version: 'v8.5.2' } as const;
  const signs = [
    '"',
    "'",
    '\\',
    '$',
    '$(id)',
    '`',
    '#',
    ': ',
    '%s',
    '&',
    '\n',
    '\r',
    '\t',
    '\u0001',
    '密',
    'EOF',
    'a',
  ];
  const secrets = fc
    .sample(fc.array(fc.constantFrom(...signs), { minLength: 1 }), 12)
    .map((parts) => parts.join(''));
  const valueWith = (secret: string) => ({
    password: secret,
    args: [`--token=${secret}`, '$HOME `id` \\'],
    config: JSON.stringify({ s3: { secret_key: secret } }),
  });

  const writers: Readonly<Record<string, (variables: SecretVariables) => string>> = {
    'YAML on standard input': (variables) => {
      const root = parseFile('', JSON.stringify(valueWith('word'))).documents[0]?.root;
      return variables.asInput('cat', [variables.yaml('db', root)]);
    },
    'JSON as an argument': (variables) =>
      variables.asArgument('printf %s', variables.json('db', valueWith('word'))),
  };
  for (const [name, write] of Object.entries(writers))
    for (const shell of ['bash', 'dash'])
      it(`keeps ${name} valid for any value, in ${shell}`, () => {
        const variables = new SecretVariables();
        const commands = [write(variables)];
        const script = [
          ...rendered<Words[]>(setupLines({ commands, access }), language),
          ...commands,
          '',
        ].join('\n');
        // In an argument, shellcheck would ask whether the `$HOME` of the value is meant literally.
        if (name.startsWith('YAML')) assertClean([script]);
        for (const secret of [signs.join(''), ...secrets]) {
          const env = Object.fromEntries([...variables.secrets.keys()].map((variable) => [variable, secret]));
          const { stdout } = spawnSync(shell, ['-c', script], {
            env: { ...process.env, ...env },
            encoding: 'utf8',
          });
          const written = name.startsWith('JSON') ? JSON.parse(stdout) : parse(stdout);
          const wanted = valueWith(secret);
          assert.deepEqual(JSON.parse(written.config), JSON.parse(wanted.config));
          assert.deepEqual({ ...written, config: wanted.config }, wanted);
        }
      });
});
