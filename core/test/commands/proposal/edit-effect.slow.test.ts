import { strict as assert } from 'node:assert';
import fc from 'fast-check';
import { toEnd } from '#core/base/steps';
import { comparingVersions } from '#core/commands/compare/compare';
import { editEffect } from '#core/commands/compare/edit-effect';
import { otherVersion } from '#core/commands/compare/versions';
import { openToday } from '#core/commands/open-proposal';
import { change } from '#core/index';
import type { InputFile } from '#core/workspace/files';
import { partOf, runs } from '../../../../tools/mocha/runs';

const options = { language: 'en' } as const;
const start = { stores: 9, labels: 'zone, host', replicas: 3, disk: 2000, price: 1, plan: '' };
type Shape = typeof start;

function filesOf({ stores, labels, replicas, disk, price, plan }: Shape): InputFile[] {
  const servers = (last: number) => [0, 1, 2].map((zone) => `{ host: 10.${zone}.0.${last} }`);
  const topology = [
    `server_configs: { pd: { replication.location-labels: [${labels}], replication.max-replicas: ${replicas} } }`,
    `pd_servers: [${servers(1)}]\ntidb_servers: [${servers(2)}]\ntikv_servers:`,
    ...Array.from({ length: stores }, (_, at) => {
      const zone = labels.includes('zone') ? `zone: z${at % 3}, ` : '';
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

function labelOf(before: Shape, after: Shape): string | undefined {
  const [today, edited] = [openToday(filesOf(before), options), openToday(filesOf(after), options)];
  assert.ok(today.ok && edited.ok);
  return toEnd(editEffect(today.result, edited.result, 'en'))?.label;
}

function compared(before: Shape, after: Shape) {
  const version = otherVersion(filesOf(before), filesOf(after), 'B', options);
  return toEnd(comparingVersions('A', openToday(filesOf(before), options), [version], options, 'figures'))
    .result;
}

describe('the effect of an edit', () => {
  // Two stores must hold a zone's replica at 79 %, so nine disks of 2 TB hold 3 × 2 × 2 × 0.79 = 9.48 TB.
  for (const [edit, label] of partOf(
    [
      [{ disk: 1000 }, '▲ holds 4.7 TB on disk instead of 9.4 TB'],
      [{ disk: 2100 }, undefined],
      [{ stores: 10 }, 'holds no more data'],
      [{ stores: 12 }, 'holds 14.2 TB on disk instead of 9.4 TB · ▲ costs 20 % more'],
      [{ plan: 'formulas: { compression_ratio: 0.2 }' }, undefined],
      [{ price: 0.5 }, 'costs 50 % less'],
      [
        { labels: 'host' },
        'holds 12.6 TB on disk instead of 9.4 TB · ▲ no longer survives the loss of one zone',
      ],
      [{ plan: 'objectives: { repair: replace }' }, undefined],
      [{ disk: 1000, labels: 'zone, host, a/' }, undefined],
    ] as const,
    2,
  ))
    it(`of ${JSON.stringify(edit)} is ${label ?? 'not shown'}`, () =>
      assert.equal(labelOf(start, { ...start, ...edit }), label));

  it('names the first gain and the first drawback of compare', () => {
    const values = {
      stores: fc.integer({ min: 6, max: 13 }),
      labels: fc.constantFrom('zone, host', 'host'),
      replicas: fc.constantFrom(3, 5),
      disk: fc.constantFrom(1000, 2000, 2100, 3000),
      price: fc.constantFrom(1, 1.05, 2),
      plan: fc.constantFrom('', 'objectives: { repair: replace }', 'workload: { data: 200 GB }'),
    };
    fc.assert(
      fc.property(fc.record(values), fc.record(values, { requiredKeys: [] }), (before, edit) => {
        const after = { ...before, ...edit };
        const { gains = [], drawbacks = [] } = compared(before, after).options[1] ?? {};
        assert.deepEqual(
          labelOf(before, after)
            ?.split(' · ')
            .filter((part) => part !== 'holds no more data') ?? [],
          [gains[0]?.text ?? [], drawbacks[0] ? `▲ ${drawbacks[0].text}` : []].flat(),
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
      held.map((bytes) => Math.round(bytes / (2e12 * 0.79))),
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
      assert.deepEqual(
        [outcome.headline, option?.gains, option?.drawbacks],
        [`B differs only in its ${section}`, [], []],
      );
    });

  it('names both rooms if a change loses much of it', () => {
    const answer = change(filesOf(start), filesOf({ ...start, stores: 6 }));
    assert.ok(answer.ok);
    const room = answer.result.outcome.conditions.find(({ what }) => what === 'room');
    assert.match(`${room?.status} ${room?.reason}`, /^unknown .*fits in 9\.4 TB on disk \(was 14\.2 TB\)/);
  });
});
