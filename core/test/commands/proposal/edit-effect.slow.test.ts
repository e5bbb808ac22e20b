import { strict as assert } from 'node:assert';
import fc from 'fast-check';
import { toEnd } from '#core/base/steps';
import { comparingVersions } from '#core/commands/compare/compare';
import { editEffect } from '#core/commands/compare/edit-effect';
import { otherVersion } from '#core/commands/compare/versions';
import { openToday } from '#core/commands/open-proposal';
import { change } from '#core/index';
import type { InputFile } from '#core/workspace/files';
import { runs } from '../../../../tools/mocha/runs';

const options = { language: 'en' } as const;
const start = {
  stores: 9,
  labels: 'zone, host',
  replicas: 3,
  disk: 2000,
  price: 1,
  plan: '',
  pd: 3,
  tidb: 3,
  isolation: '',
  key: 'location-labels',
};
type Shape = typeof start;

function filesOf({
  stores,
  labels,
  replicas,
  disk,
  price,
  plan,
  pd,
  tidb,
  isolation,
  key,
}: Shape): InputFile[] {
  const servers = (last: number, count: number) =>
    [0, 1, 2].slice(0, count).map((zone) => `{ host: 10.${zone}.0.${last} }`);
  const topology = [
    `server_configs: { pd: { replication.${key}: [${labels}], replication.isolation-level: "${isolation}", replication.max-replicas: ${replicas} } }`,
    `pd_servers: [${servers(1, pd)}]\ntidb_servers: [${servers(2, tidb)}]\ntikv_servers:`,
    ...Array.from({ length: stores }, (_, at) => {
      const zone = ['region', 'zone']
        .map((level) => (labels.includes(level) ? `${level}: ${level[0]}${at % 3}, ` : ''))
        .join('');
      return `  - { host: 10.${at % 3}.0.${10 + at}, config: { server.labels: { ${zone}host: h${at} } } }`;
    }),
  ];
  return [
    { path: 'topology.yaml', text: topology.join('\n') },
    {
      path: 'topology.plan.yaml',
      text: `version: v8.5.0\nhardware: { tikv: { disk: ${disk} GB } }\nprices: { node: ${price} USD/h }\n${plan}`,
    },
  ];
}

function effectOf(before: Shape, after: Shape) {
  const [today, edited] = [openToday(filesOf(before), options), openToday(filesOf(after), options)];
  assert.ok(today.ok && edited.ok);
  return toEnd(editEffect(today.result, edited.result, 'en'));
}

function compared(before: Shape, after: Shape) {
  const version = otherVersion(filesOf(before), filesOf(after), 'B', options);
  return toEnd(comparingVersions('A', openToday(filesOf(before), options), [version], options, 'figures'))
    .result;
}

describe('the effect of an edit', () => {
  for (const [edit, reason] of [
    [{ price: 0.5 }, /\bbill\b.* USD/],
    [{ replicas: 1 }, / fails: .* Before: /],
  ] as const)
    it(`has a reason for ${JSON.stringify(edit)}`, () =>
      assert.match(effectOf(start, { ...start, ...edit })?.reasons.join(' ') ?? '', reason));

  // A disk of 2 TB takes 1.48 TB. With room to repair one, 9 disks hold 8 × 1.48 = 11.84 TB, and 6 hold 7.4 TB. Three
  // cannot repair, and hold 4.44 TB. With isolated zones, each zone keeps a disk free: 9 hold 8.88 TB, and 6 hold 4.44 TB.
  const isolated = { isolation: 'zone' };
  const rows: readonly (readonly [before: Partial<Shape>, edit: Partial<Shape>, label?: string])[] = [
    [{}, { disk: 1000 }, '▲ room 11.8 → 5.9 TB on disk'],
    [{ plan: 'workload: { innodbSize: 1 TB }' }, { disk: 1000 }, '▲ 50 % less room'],
    [{}, { key: 'location-label', stores: 6 }, '✕ one lost zone takes data offline'],
    // After the loss of one TiDB, one is left instead of two.
    [{}, { tidb: 2 }, '▲ can serve 50 % fewer QPS'],
    [{ stores: 6 }, { replicas: 5 }, '▲ 40 % less room · now survives two lost stores'],
    [{}, { disk: 2100 }],
    [isolated, { stores: 10 }, '▲ holds no more data'],
    [{}, { stores: 12 }, '✓ room 11.8 → 16.2 TB on disk · costs 20 % more'],
    [{}, { plan: 'formulas: { compression_ratio: 0.2 }' }],
    [{}, { price: 0.5 }, '✓ costs 50 % less'],
    // Two of three leaders are a round trip away. A write takes 3.5 trips to a leader, and one to a majority.
    [{ plan: 'network: { zone: 3 ms }' }, { plan: 'network: { zone: 30 ms }' }, '▲ a write waits 100 ms'],
    [{ plan: 'network: { zone: 30 ms }' }, { plan: 'network: { zone: 3 ms }' }, '✓ a write waits 10 ms'],
    [{}, { plan: 'network: { zone: 30 ms }' }],
    [{ plan: 'network: { zone: 30 ms }' }, { plan: '' }],
    [{}, { labels: 'region, zone, host' }, '✓ data survives a region · a write waits 100 ms'],
    [{}, { labels: 'host' }, '✕ no longer survives a lost zone'],
    [{}, { plan: 'objectives: { repair: replace }' }],
    [{}, { disk: 1000, labels: 'zone, host, a/' }],
    [{ key: 'location-label' }, { key: 'location-labels' }, '✓ data now survives a lost zone'],
    [{}, { replicas: 1 }, '✕ one lost machine destroys data'],
    [{ tidb: 1 }, { replicas: 1 }, '✕ one lost machine destroys data'],
    [{ tidb: 1 }, { replicas: 2 }, '✕ one lost machine takes data offline'],
    [{ tidb: 1 }, { pd: 2 }, '✕ one lost machine stops PD'],
    [{ plan: 'objectives: { survive: zone }' }, { pd: 2 }, '✕ one lost machine stops service'],
    [{}, { pd: 2, stores: 6 }, '✕ one lost machine stops service'],
    [{ stores: 3 }, { stores: 6 }, '✓ room 4.4 → 7.4 TB on disk · costs 33 % more'],
    [{ stores: 6 }, { stores: 3 }, '▲ 40 % less room · cannot repair a lost store'],
    [{ ...isolated, stores: 3 }, { stores: 6 }, '✓ 100 % more room, or automatic repair'],
    [{ ...isolated, stores: 3 }, { stores: 6, disk: 1000 }, '✓ now repairs a lost store · costs 33 % more'],
    [{}, isolated, '▲ room 11.8 → 8.8 TB on disk'],
    [{ plan: 'workload: { sizeOnDisk: 7 TB }' }, { disk: 1000 }, '▲ not enough capacity · 50 % less room'],
    [{ plan: 'workload: { sizeOnDisk: 10 TB }' }, { disk: 1000 }, '▲ not enough capacity · 50 % less room'],
  ];
  for (const [before, edit, label] of rows)
    it(`of ${JSON.stringify(edit)} on ${JSON.stringify(before)} is ${label ?? 'not shown'}`, () =>
      assert.equal(effectOf({ ...start, ...before }, { ...start, ...before, ...edit })?.label, label));

  it('has the gains and drawbacks of compare', () => {
    const values = {
      stores: fc.integer({ min: 6, max: 13 }),
      labels: fc.constantFrom('zone, host', 'host'),
      replicas: fc.constantFrom(3, 5),
      disk: fc.constantFrom(1000, 2000, 2100, 3000),
      price: fc.constantFrom(1, 1.05, 2),
      plan: fc.constantFrom('', 'objectives: { repair: replace }', 'workload: { data: 200 GB }'),
    };
    fc.assert(
      fc.property(fc.record(values), fc.record(values, { requiredKeys: [] }), (drawn, edit) => {
        const before = { ...start, ...drawn };
        const after = { ...before, ...edit };
        const { gains = [], drawbacks = [] } = compared(before, after).options[1] ?? {};
        assert.deepEqual(
          effectOf(before, after)
            ?.differences.filter((one) => !one.includes('holds no more data'))
            .sort() ?? [],
          [...gains, ...drawbacks].map(({ text }) => `The cluster ${text}.`).sort(),
        );
      }),
      runs(40, 2),
    );
  }).timeout(0);
});

describe('one yardstick', () => {
  const plan = 'objectives: { repair: replace }';

  it('judges today by the objectives of the option', () => {
    const held = compared(start, { ...start, stores: 12, plan }).options.map(
      ({ holds }) => holds?.usedBytes ?? 0,
    );
    assert.deepEqual(
      held.map((bytes) => Math.round(bytes / (2e12 * 0.74))),
      [9, 12],
    );
  });

  for (const [text, section] of [
    [plan, 'objectives'],
    ['workload: { data: 1 TB }', 'workload'],
  ] as const)
    it(`says that an option differs only in its ${section}`, () => {
      const {
        outcome,
        options: [, option],
      } = compared(start, { ...start, plan: text });
      assert.match(outcome.headline, new RegExp(`only .*${section}$`));
      assert.deepEqual([option?.gains, option?.drawbacks], [[], []]);
    });

  it('names both rooms if a change loses much of it', () => {
    const answer = change(filesOf(start), filesOf({ ...start, stores: 6 }));
    assert.ok(answer.ok);
    const room = answer.result.outcome.conditions.find(({ what }) => what === 'room');
    assert.match(`${room?.status} ${room?.reason}`, /^unknown .* 8\.8 TB.* 7\.4 TB.* 13\.3 TB.* 11\.8 TB/);
  });
});
