/** One cluster in three zones, whose fill is stated in five ways. */

import type { InputFile } from '#core/workspace/files';
import { threeZones } from '../../three-zones';

export const ways = ['dump', 'share', 'bytes', 'sizeOnDisk', 'share without a size'] as const;
export type Way = (typeof ways)[number];

const diskGb = 2000;

/** Returns the files of `3 × perZone` stores of 2 TB that are `percent` full. `more` are further lines of the plan file. */
export function filledTo(percent: number, way: Way, perZone = 2, more = ''): InputFile[] {
  const usedGb = (diskGb * percent) / 100;
  const used = { share: `${percent} %`, 'share without a size': `${percent} %`, bytes: `${usedGb} GB` };
  const plan = [
    'version: v8.5.1',
    `workload: { qps: 1000${way === 'sizeOnDisk' ? `, sizeOnDisk: ${usedGb * 3 * perZone} GB` : ''} }`,
    ...(way === 'dump' || way === 'sizeOnDisk' ? [] : [`observed: { storeUsed: ${used[way]} }`]),
    'hardware:',
    '  default: { cpu: 16, memory: 64 GiB }',
    `  tikv: { cpu: 16, memory: 64 GiB${way === 'share without a size' ? '' : `, disk: ${diskGb} GB`} }`,
    more,
  ];
  const files = threeZones(plan.join('\n'), perZone);
  return way === 'dump' ? [...files, dumpOf(usedGb, perZone)] : files;
}

function dumpOf(usedGb: number, perZone: number): InputFile {
  const inGib = (gb: number) => `${((gb * 1e9) / 2 ** 30).toFixed(2)}GiB`;
  const regions = Math.round(usedGb * 10);
  const stores = Array.from({ length: 3 * perZone }, (_, index) => {
    const [zone, at] = [Math.floor(index / perZone) + 1, index % perZone];
    const labels = [
      { key: 'zone', value: `z${zone}` },
      { key: 'host', value: `h${zone}-${at}` },
    ];
    return {
      store: { id: index + 1, address: `10.0.${zone}.${at + 11}:20160`, state_name: 'Up', labels },
      status: {
        capacity: inGib(diskGb),
        available: inGib(diskGb - usedGb),
        used_size: inGib(usedGb),
        region_count: regions,
        region_size: regions * 256,
        leader_count: Math.round(regions / 3),
      },
    };
  });
  return { path: 'state/store.json', text: JSON.stringify({ count: stores.length, stores }), state: true };
}
