import { strict as assert } from 'node:assert';
import { sum } from '#core/base/collections/sum';
import { change } from '#core/commands/change';
import { filesToWrite } from '#core/commands/compare/files-to-write';
import { withEdits } from '#core/commands/compare/versions';
import { openProposal, openToday } from '#core/commands/open-proposal';
import { table } from './table';
import { type Files, inputFiles, opened, storeDump } from './written';

const options = { language: 'en' } as const;

/** Returns a cluster with its stores in the subnet `net`. They take the `zones` in turn, and each has the `fields`. */
function cluster({
  net = 1,
  stores = 3,
  zones = 'abc',
  fields = '',
  settings = '',
  disk = '1 TB',
  memory = '',
} = {}) {
  const store = (_: unknown, at: number) => [
    `  - host: 10.0.${net}.${at + 1}`,
    ...(fields ? fields.split(', ').map((field) => `    ${field}`) : []),
    ...(zones
      ? [`    config: { server.labels: { zone: ${zones[at % zones.length]}, host: h${net}${at} } }`]
      : []),
  ];
  return {
    'topology.yaml': [
      '# regionwise: version=v8.5.0',
      `server_configs: { tikv: { ${settings} }, pd: { ${zones && 'replication.location-labels: [zone, host]'} } }`,
      'pd_servers: [{ host: 10.0.0.1 }]',
      'tidb_servers: [{ host: 10.0.0.2 }]',
      'tikv_servers:',
      ...Array.from({ length: stores }, store).flat(),
      '',
    ].join('\n'),
    'topology.plan.yaml': `workload: { data: 600 GB }\nobserved: { regions: 270 }\nhardware: { tikv: { disk: ${disk}${memory && `, memory: ${memory}`} } }\n`,
  };
}

function planned(today: Files, wanted: Files) {
  const answer = change({ today: inputFiles(today), wanted: inputFiles(wanted) }, options);
  assert.ok(answer.ok);
  return answer.result;
}

const dumped = (state = 'Up') => ({
  ...cluster(),
  'state/store.json': storeDump(
    [...'abc'].map((zone, at) => ({
      host: `10.0.1.${at + 1}`,
      labels: { zone, host: `h1${at}` },
      state: at === 2 ? state : 'Up',
    })),
  ).replace('"region_count"', '"leader_weight":2,"region_weight":0.5,"region_count"'),
});

table('the steps that replace stores', [
  [
    'add, drain and remove together, and swap the weights in the rollback',
    cluster(),
    cluster({ net: 2 }),
    [
      'tiup scale-out',
      '10.0.1.3:20160)" 1 0',
      'stores_have region_weight 0',
      'until_drained',
      'scale-in -N 10.0.1.1:20160,10.0.1.2:20160,10.0.1.3:20160',
      'stores_have state_name',
      'tiup prune',
      'rollback: stores_have state_name Up',
      '10.0.1.3:20160)" 1 1',
      '10.0.2.3:20160)" 1 0',
      'rollback: until_drained',
      'rollback: tiup scale-in',
    ],
  ],
  [
    'keep and restore the weights of a dump',
    dumped(),
    cluster({ net: 2 }),
    [
      'store weight 1 2 0',
      'rollback: pd-ctl store weight 1 2 0.5',
      'store weight 2 1 1',
      'region_weight 0.5 1',
    ],
    ['assume 1'],
  ],
  ...['Down', 'Offline'].map(
    (state) =>
      [
        `remove a store that is ${state} first, without a weight`,
        dumped(state),
        cluster({ net: 2 }),
        ['10.0.1.3:20160 is Tombstone', 'until_drained 1 2'],
        ['store weight 3'],
      ] as const,
  ),
  [
    'give no weight to a zone without a successor',
    cluster(),
    cluster({ net: 2, zones: 'ab' }),
    [
      'until_drained 10.0.1.1:20160 10.0.1.2:20160\n',
      'scale-in -N 10.0.1.1:20160,10.0.1.2:20160,10.0.1.3:20160',
    ],
  ],
  [
    'drain the only zone if it moves',
    cluster({ zones: 'a' }),
    cluster({ net: 2, zones: 'x' }),
    ['until_drained', 'scale-in'],
  ],
  ['are not those of a plain scale-in', cluster({ stores: 6 }), cluster(), ['scale-in'], ['weight']],
]);

describe('nine stores for nine', () => {
  for (const [from, to, tag] of [
    ['abc', 'abc', ''],
    ['abc', 'xyz', ' @all'],
  ] as const)
    it(`copy the data once, from the zones “${from}” to “${to}”${tag}`, () => {
      const { steps } = planned(
        cluster({ stores: 9, zones: from }),
        cluster({ stores: 9, zones: to, net: 2 }),
      );
      const copied = sum(steps.map(({ effect }) => effect.bytesMoved));
      const { data } = opened({
        today: inputFiles(cluster({ stores: 9 })),
        wanted: inputFiles(cluster({ stores: 9 })),
      }).sides.today.described;
      const ratio = copied / (3 * data.regions * data.copyBytes);
      assert.ok(ratio > 0.99 && ratio <= 1.05, `${ratio}`);
    });
});

describe('a replacement', () => {
  const fields = 'data_dir: /nvme/tikv';
  const [memory, small] = ['64 GiB', 'storage.block-cache.capacity: 14.4GiB'];
  const written = 'deploy_dir: /opt/kv, log_dir: /opt/kv/log, status_port: 20161';
  const [wal, large] = ['raft-engine.dir: /wal', 'storage.block-cache.capacity: 40GiB'];
  for (const [name, today, wanted, expected] of [
    [
      'takes free ports for a new data_dir',
      {},
      { fields },
      /^Add Move Remove Prune .*port: 20161, status_port: 20181.*your file.* memory/,
    ],
    [
      'keeps written folders apart',
      { fields: written },
      { fields: `${written}, ${fields}` },
      /^Add Move .*port: 20162, status_port: 20163, deploy_dir: \/opt\/kv-20162, log_dir: \/opt\/kv-20162\/log/,
    ],
    [
      'keeps the user’s ports @all',
      {},
      { fields: `${fields}, port: 20170, status_port: 20190` },
      /^Add Move (?!.*your file)/,
    ],
    // Each default cache is 45 % of 64 GiB.
    [
      'is refused if two stores exceed the memory',
      { memory },
      { memory, fields },
      /^While .* has 64 GiB.* 57.6 GiB.* to 14.4 GiB/,
    ],
    [
      'works with the advised cache @all',
      { memory, settings: small },
      { memory, settings: small, fields },
      /^Add Move/,
    ],
    [
      'counts the cache with which the old store runs',
      { memory, settings: large },
      { memory, settings: small, fields },
      /^While .* 54.4 GiB/,
    ],
    [
      'goes one by one if only that fits',
      { memory, stores: 4, zones: '' },
      { memory, stores: 4, zones: '', fields },
      /^Remove Prune Add .*twice.* has 64 GiB/,
    ],
    [
      'is refused if two stores share a folder',
      { settings: wal },
      { settings: wal, fields },
      /^The old .* both use \/wal/,
    ],
    [
      'is refused if the data does not fit @all',
      {},
      { net: 2, disk: '200 GB' },
      /^(?!Add).*139 % .*disk space.* \d+ TiKV/,
    ],
    ['is refused if the data exceeds low-space-ratio', {}, { net: 2, disk: '330 GB' }, /^(?!Add).*\d GB/],
  ] as const)
    it(name, () => {
      const { steps, risks, refused } = planned(cluster(today), cluster(wanted));
      const words = [
        ...steps.map(({ title }) => title.split(' ')[0]),
        ...risks,
        ...refused.flatMap(({ reason, instead }) => [reason, instead]),
      ];
      assert.match(words.join(' '), expected);
    });

  it('points at the lines of the user’s file, which lacks the other ports', () => {
    assert.deepEqual(
      planned(cluster(), cluster({ fields })).steps[0]?.lines.map(({ line }) => line),
      [5, 8, 11],
    );
  });
});

describe('a topology without any of today’s nodes', () => {
  const text = cluster({ zones: 'a' })['topology.yaml'].replaceAll('10.0.0.', '10.0.1.');
  const today = inputFiles(text);

  it('is the same cluster after an edit, there and back', () => {
    const start = openToday(today, options);
    assert.ok(start.ok);
    const edited = withEdits(start.result, ['move zone=a zone=x'], 'en');
    assert.ok(edited.ok);
    assert.ok(edited.result.cluster.instances.every(({ id }) => !id.startsWith('10.0.1.')));
    const files = filesToWrite(start.result, edited.result, 'en');
    assert.ok(openProposal({ today, wanted: files }, options).ok);
    assert.ok(openProposal({ today: files, wanted: today }, options).ok);
    assert.ok(
      !openProposal({ today: inputFiles(text.replaceAll('10.0.', '10.9.')), wanted: files }, options).ok,
    );
  });

  it('gets a plan if none of its machines exists yet', () => {
    assert.ok(planned(text, text.replace(/10\.0\.1\.(\d)/g, 'new-tikv-$1.invalid')).ok);
  });
});
