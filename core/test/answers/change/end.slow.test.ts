import { strict as assert } from 'node:assert';
import fc from 'fast-check';
import { render } from '#core/base/messages/message';
import type { Result } from '#core/base/result';
import { change } from '#core/commands/change';
import { survive } from '#core/commands/survive';
import type { OutcomeStatus } from '#core/model/results/outcome';
import type { ChangeResult } from '#core/model/results/proposal/change-result';
import { isWorse } from '#core/model/results/verdict';
import type { InputFile } from '#core/workspace/files';
import { costlyRuns, someOf } from '../../../../tools/mocha/runs';
import { size } from '../../lazy-size/command';
import { filesOf, type Realistic, realistic, usual as usualCluster } from '../agreement/realistic';

const options = { language: 'en' } as const;

const usual: Realistic = { ...usualCluster, isolation: true, fill: 0.3, cpu: { tidb: 0.3, tikv: 0.3 } };

/** Replaces text in the files of a cluster. */
type Edit = (text: string) => string;

const unedited: Edit = (text) => text;

const replace =
  (from: string | RegExp, to: string): Edit =>
  (text) =>
    text.replace(from, to);

/** Sets `section.name` of a component, in a topology or in a manifest. */
const set =
  (role: string, section: string, name: string, value: string | number | boolean): Edit =>
  (text) => {
    const json = JSON.stringify(value);
    if (text.includes('kind: TidbCluster'))
      return text.replace(
        new RegExp(`(  ${role}:[^]*?)config: (?:""|\\|)`),
        `$1config: |\n      [${section}]\n      ${name} = ${json}`,
      );
    const line = `${section}.${name}: ${json}`;
    if (role === 'tikv') return text.replace(/( {2}tikv: \{ storage.*) \}/, `$1, ${line} }`);
    return role === 'pd'
      ? text.replace('  pd:\n', `  pd:\n    ${line}\n`)
      : text.replace('  tikv: { storage', `  ${role}: { ${line} }\n$&`);
  };

const cache =
  (gib: number): Edit =>
  (text) =>
    text.includes('kind: TidbCluster')
      ? set('tikv', 'storage.block-cache', 'capacity', `${gib}GiB`)(text)
      : text.replace('capacity: 16GiB', `capacity: ${gib}GiB`);

const podCores = (role: string, cores: number) =>
  replace(new RegExp(`(  ${role}:[^]*?)cpu: 16([^]*?)cpu: 16`), `$1cpu: ${cores}$2cpu: ${cores}`);

const quota = (percent: number) =>
  replace('server_configs:', `global: { resource_control: { cpu_quota: ${percent}% } }\n$&`);

const logLevel = (role: string) => set(role, 'log', 'level', 'warn');

const all =
  (...edits: readonly Edit[]): Edit =>
  (text) =>
    edits.reduce((edited, edit) => edit(edited), text);

const connections = replace('objectives:', 'workload: { connections: 3000 }\n$&');

const atV81 = replace('v8.5.1', 'v8.1.2');

/** A cluster: how it differs from `usual`, and an edit of its files. */
type State = Partial<Realistic> & { readonly edit?: Edit };

function filesIn({ edit = unedited, ...parts }: State): InputFile[] {
  return filesOf({ ...usual, ...parts }).map((file) => ({ ...file, text: edit(file.text) }));
}

function resultOf<T>(answer: Result<T>): T {
  assert.ok(answer.ok, answer.ok ? '' : render(answer.problem, 'en'));
  return answer.result;
}

function planOf(today: State, changed: State): ChangeResult {
  const wanted = filesIn({ ...today, ...changed, dump: undefined });
  return resultOf(change({ today: filesIn(today), wanted }, options));
}

const full: State = { fill: 0.63, dump: { other: 0.2, last: 'Up' } };
const nine = (fill: number): State => ({ zones: [3, 3, 3], fill });
const six: State = { zones: [2, 2, 2] };
const lonely: State = { objective: undefined, tiproxy: [0] };

/** The wanted state has all of today's that it does not name. `says` is looked for in the verdict, refusals, risks and steps. */
type Row = readonly [name: string, today: State, changed: State, status: OutcomeStatus, says: RegExp];

const onBoth: readonly Row[] = [
  ['a cache beyond the memory', {}, { edit: cache(125) }, 'failed', /memory/],
  [
    'an upgrade drops a key of PD and adds one',
    { edit: all(atV81, set('pd', 'pd-server', 'trace-region-flow', true)) },
    { edit: unedited, setting: 'patrol-region-worker-count: 2' },
    'warning',
    /Set pd-server.trace-region-flow.*Upgrade from.*Set schedule.patrol/,
  ],
  [
    'an upgrade drops a key of TiDB and adds one',
    { edit: all(atV81, set('tidb', 'binlog', 'ignore-error', true)) },
    { edit: set('tidb', 'tikv-client', 'batch-policy', 'basic') },
    'warning',
    /Change binlog.ignore-error,.*Upgrade from.*Change tikv-client.batch-policy/,
  ],
];

/** The platform hardly matters for these, so a landing tries them only on TiUP. */
const judgedAlike: readonly Row[] = [
  ['a cache that fits', {}, { edit: cache(24) }, 'ok', /no downtime/],
  [
    'fewer connections than the peak',
    { edit: connections },
    { edit: all(connections, set('tidb', 'instance', 'max_connections', 500)) },
    'failed',
    /\b200 %.* connections/,
  ],
  ['a scale-in to 30 % full', nine(0.2), six, 'ok', /no downtime/],
  ['a scale-in to 74 % full', nine(0.49), six, 'warning', /no room.* repair/],
  ['a scale-in to 90 % full', nine(0.6), six, 'failed', /\b12 TiKV/],
  ['no more repair', {}, { setting: 'replica-schedule-limit: 0' }, 'warning', /all repair/],
  [
    'a restart where repair is off already',
    { setting: 'replica-schedule-limit: 0' },
    { edit: logLevel('tidb') },
    'ok',
    /no downtime/,
  ],
  ['one TiDB is left', {}, { tidb: [0] }, 'failed', /no TiDB.* another zone/],
  [
    'too few TiDB for the objective',
    { cpu: { tidb: 0.45, tikv: 0.2 } },
    { tidb: [0, 1] },
    'failed',
    /\b135 %.* CPU/,
  ],
  [
    'too few TiDB without an objective',
    { cpu: { tidb: 0.45, tikv: 0.2 }, objective: undefined },
    { tidb: [0, 1] },
    'warning',
    /\b135 %.* CPU/,
  ],
  [
    'a restart leaves the others busy',
    { cpu: { tidb: 0.6, tikv: 0.2 } },
    { edit: logLevel('tidb') },
    'warning',
    /step 1\b.* TiDB .*\b90 %/,
  ],
];

const onTiup: readonly Row[] = [
  ['a CPU quota below the use', {}, { edit: quota(800) }, 'failed', /\b120 %.* CPU/],
  ['full disks, and a log level', full, { edit: logLevel('tidb') }, 'ok', /no downtime/],
  ['full disks, and another TiDB', full, { tidb: [0, 1, 2, 0] }, 'ok', /Add 1 TiDB/],
  ['full disks, and another store', full, { zones: [3, 2, 2] }, 'warning', /adds no room.*Add 1 TiKV/],
  ['full disks, and three more stores', full, { zones: [3, 3, 3] }, 'ok', /no downtime/],
  ['full disks, and a store fewer', full, { zones: [2, 2, 1] }, 'failed', /disk space/],
  ['a zone goes', { isolation: false }, { zones: [3, 3] }, 'failed', /each zone.* half/],
  [
    'the objective is still missed',
    { isolation: false, zones: [2, 2] },
    { tidb: [0, 1, 2, 1] },
    'warning',
    /After the change/,
  ],
  [
    'the only TiProxy restarts',
    lonely,
    { edit: logLevel('tiproxy') },
    'warning',
    /with downtime.*no TiProxy/,
  ],
  ['one of two TiProxy restarts', { tiproxy: [0, 1] }, { edit: logLevel('tiproxy') }, 'ok', /no downtime/],
  [
    'the only TiFlash restarts',
    { tiflash: [0], objective: undefined, edit: replace('tiflash: 2', 'tiflash: 1') },
    { edit: all(replace('tiflash: 2', 'tiflash: 1'), set('tiflash', 'logger', 'level', 'warn')) },
    'warning',
    /TiFlash queries fail/,
  ],
  [
    'one of two TiFlash restarts',
    { tiflash: [0, 1] },
    { edit: set('tiflash', 'logger', 'level', 'warn') },
    'ok',
    /replica fewer/,
  ],
  [
    'the isolation level gets another name',
    { objective: undefined },
    { edit: replace(/(?<=\[|\{ |level: )zone/g, 'az') },
    'ok',
    /6 steps.*no downtime/,
  ],
];

const onKubernetes: readonly Row[] = [
  ['a CPU limit below the use', {}, { edit: podCores('tikv', 4) }, 'failed', /TiKV .*\b120 %.* CPU/],
  ['a CPU limit above the use', {}, { edit: podCores('tikv', 12) }, 'ok', /no downtime/],
  [
    'TiKV with 4 GiB',
    {},
    { edit: replace(/( {2}tikv:.*?)64Gi(.*?)64Gi/s, '$14Gi$24Gi') },
    'warning',
    /TiKV .*too small/,
  ],
  [
    'the only TiProxy restarts',
    lonely,
    { edit: podCores('tiproxy', 20) },
    'warning',
    /with downtime.*no TiProxy/,
  ],
];

for (const [platform, rows, tag] of [
  ['tiup', [...onBoth, ...judgedAlike, ...onTiup], ''],
  ['kubernetes', [...onBoth, ...onKubernetes], ''],
  ['kubernetes', someOf(judgedAlike, 3), ' @all'],
] as const)
  describe(`the end of a change on ${platform}${tag}`, () => {
    for (const [name, today, changed, status, says] of rows)
      it(`${name}: ${status}`, () => {
        const { outcome, refused, risks, steps } = planOf({ ...today, platform }, changed);
        const text = [
          outcome.headline,
          ...outcome.conditions.flatMap(({ reason }) => reason ?? []),
          ...refused.flatMap(({ reason, instead }) => [reason, instead]),
          ...risks,
          ...steps.flatMap(({ title, effect }) => [title, effect.sentence]),
        ].join(' ');
        assert.equal(outcome.status, status, text);
        assert.match(text, says);
      });
  });

const changes: fc.Arbitrary<State> = fc.oneof(
  realistic.map(({ zones }) => ({ zones })),
  realistic.map(({ tidb }) => ({ tidb })),
  realistic.map(({ tiproxy }) => ({ tiproxy })),
  realistic.map(({ replicas, isolation }) => ({ replicas, isolation })),
  realistic.map(({ setting }) => ({ setting })),
  fc.constantFrom(24, 48, 58, 100).map((gib) => ({ edit: cache(gib) })),
);

/** Returns the files of the end, with today's measurements converted by hand: the same bytes and cores on other nodes. */
function measuredAnew(today: Realistic, changed: State): InputFile[] {
  const end = { ...today, ...changed };
  const stores = ({ platform, zones, storesPerMachine }: Realistic) =>
    platform === 'kubernetes' ? 3 * (zones[0] ?? 1) : storesPerMachine * zones.reduce((a, b) => a + b);
  const copies = (one: Realistic) =>
    Math.min(
      one.replicas,
      stores(one),
      one.isolation ? (one.platform === 'tiup' ? one.zones.length : 3) : stores(one),
    );
  const perStore = stores(today) / stores(end);
  const cpu = {
    tidb: (today.cpu.tidb * today.tidb.length) / end.tidb.length,
    // Fewer copies are fewer writes. The share of writes is not known here, so this is the least CPU that the end can need.
    tikv: today.cpu.tikv * perStore * Math.min(1, copies(end) / copies(today)),
  };
  return filesIn({ ...end, cpu, fill: (today.fill * perStore * copies(end)) / copies(today) });
}

describe('a ✓ for a change', () => {
  it('means that the change makes no condition of size or survive worse', () => {
    const conditionsOf = (files: readonly InputFile[]) =>
      Object.entries({
        size: resultOf(size(files, options)),
        survive: resultOf(survive(files, options)),
      }).flatMap(([command, { outcome }]) =>
        outcome.conditions.map(({ what, status }) => [`${command} ${what}`, status] as const),
      );
    fc.assert(
      fc.property(realistic, changes, (drawn, changed) => {
        // Nobody has a dump of the end to ask the other commands with.
        const today = { ...drawn, dump: undefined, largeMachine: undefined };
        const { outcome, steps } = planOf(today, changed);
        fc.pre(outcome.status === 'ok' && steps.length > 0);
        const before = new Map(conditionsOf(filesIn(today)));
        // Where nodes are ordered, `lasts` is not judged: the order is the worse form of the same fault.
        const nodes = before.get('size nodes') ?? 'ok';
        if (nodes !== 'ok') before.set('size lasts', nodes);
        const worse = conditionsOf(measuredAnew(today, changed)).filter(([name, status]) =>
          isWorse(status, before.get(name) ?? 'ok'),
        );
        assert.deepEqual(worse, []);
      }),
      // After this scale-in, a repair within the zone fills a disk to 23 % × 3 = 69 %, just below PD's limit.
      { ...costlyRuns(40, 2), endOnFailure: true, examples: [[{ ...usual, ...nine(0.23) }, six]] },
    );
  }).timeout(0);
});
