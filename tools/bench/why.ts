import { spawnSync } from 'node:child_process';
import type { Build } from './builds';
import type { Figure } from './figures';

/** Measures `why -` on the list of 1,000 stores in three zones, of which one has no leaders. */
export function measureWhy(build: Build): Figure[] {
  const stores = Array.from({ length: 1000 }, (_, at) => ({
    store: {
      ...{
        id: at + 1,
        address: `10.${at % 3}.${at >> 7}.${(at % 128) + 1}:20160`,
        version: '8.5.0',
        state_name: 'Up',
      },
      labels: [
        { key: 'zone', value: `z${at % 3}` },
        { key: 'host', value: `h${at}` },
      ],
    },
    status: {
      ...{ capacity: '2TiB', available: '1.2TiB', used_size: '800GiB', uptime: '900h0m0s' },
      ...{ leader_count: at === 7 ? 0 : 6000, region_count: 18_000, region_size: 1_728_000 },
    },
  }));
  const input = JSON.stringify({ count: stores.length, stores }, null, 2);
  const values = Array.from({ length: 3 }, () => {
    const from = performance.now();
    const { status, stderr } = spawnSync(process.execPath, [build.command, 'why', '-'], { input });
    if (status !== 0 && status !== 1) throw new Error(`why gave no answer: ${stderr}`);
    return performance.now() - from;
  });
  return [{ name: 'why, a list of 1,000 stores', unit: 'ms', values }];
}
