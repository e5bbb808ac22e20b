/** Tables, and what a drawn scenario does to them. */

import type { RandomStream } from '#core/base/random';

const keys = [
  'primary: auto_increment',
  'primary: auto_increment, clustered: false',
  'primary: sequential, partitions: 8',
  'primary: auto_random',
  'primary: shard_row_id',
  'primary: random',
];

/** Lines for each file, and a source of events. */
export function drawWrites(random: RandomStream, regions: number) {
  const pick = <T>(all: readonly T[]) => all[random.below(all.length)];
  const hasTiflash = random.below(4) === 0;
  const names = ['a', 'b', 'c'].slice(random.below(3));
  const tables = names.map(
    (name) =>
      `    - { name: ${name}, rows: ${pick([1, 1e4, 5e6, 1e7, 2e7])}, row: ${pick([40, 300, 1000])} B, indexes: ${random.below(3)}, ${pick(keys)}${hasTiflash ? `, tiflash: ${random.below(2)}` : ''} }`,
  );
  const write = () =>
    `do: write, rate: ${pick([0.01, 1, 20, 500])} MB/s, for: ${pick(['10 s', '20 min', '6 h'])}`;
  const events = [
    write,
    () => `${write()}, table: ${pick(names)}`,
    () => `${write()}, table: ${pick(names)}`,
    () => `do: delete, table: ${pick(names)}, share: ${pick([5, 50, 100])} %`,
    () => `do: drop, table: ${names.pop()}`,
    () => `do: split, table: ${pick(names)}, regions: ${pick([2, 16, 1000])}`,
  ];
  return {
    diskPerByte: 0.5 * 1.2,
    config: pick([
      '',
      '',
      'tikv: { storage.reserve-space: 0MB }, ',
      'tikv: { storage.reserve-space: 20GB }, ',
    ]),
    servers: hasTiflash ? ['tiflash_servers:', '  - host: 10.0.8.1', '  - host: 10.0.8.2'] : [],
    plan: [
      `version: ${pick(['v7.5.4', 'v8.1.0', 'v8.5.1'])}`,
      `hardware: { tikv: { cpu: 8, disks: [{ path: /, size: 200 GB, bandwidth: ${pick([100, 2000])} MB/s }] }, tiflash: { disk: 500 GB } }`,
      'formulas: { compression_ratio: 0.5, space_amplification: 1.2 }',
      'workload:',
      `  growth: ${pick([1, 20, 200])} GB/day`,
      '  tables:',
      ...tables,
    ],
    script: [
      ...(random.below(4) === 0 ? [`state: { fill: ${10 + random.below(75)} %, regions: ${regions} }`] : []),
      ...(random.below(2) === 0 ? ['writes: plan'] : []),
      ...(random.below(2) === 0 ? [`until: ${pick([3, 6])} d`] : []),
    ],
    event: () => (names.length === 0 ? write() : (pick(events)?.() ?? write())),
  };
}
