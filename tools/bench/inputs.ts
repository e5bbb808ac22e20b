import { spawnSync } from 'node:child_process';
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import type { Figure } from './figures';
import { topology } from './topologies';

const instances = [10, 100, 1000, 10_000];
const commands = ['check', 'size', 'survive', 'simulate --fail zone=z1'];

/** Beyond 64 MiB a dump is read piece by piece. */
const regions = 200_000;
const stores = 24;
const dumpCommands = ['check', 'survive', 'why'];

/** The command line on topologies with a plan that names every host, and on a dump of Regions: processor time and memory. */
export function measureInputs(): Figure[] {
  const folder = mkdtempSync(join(tmpdir(), 'regionwise-bench-'));
  try {
    const sized = instances.flatMap((count) => {
      writeCluster(folder, count);
      return commands.flatMap((command) =>
        measure(`${command}, ${count} instances`, folder, command.split(' ')),
      );
    });
    writeDumps(folder, writeCluster(folder, 30).slice(-stores));
    const dumped = dumpCommands.flatMap((command) =>
      measure(`${command} --state, ${regions} Regions`, folder, [command, '--state', 'state']),
    );
    return [...sized, ...dumped];
  } finally {
    rmSync(folder, { recursive: true, force: true });
  }
}

/** A script that runs the built command, and writes its processor time in ms and its memory in MiB to descriptor 3. */
export function measuringScript(args: readonly string[]): string {
  const argv = JSON.stringify(['node', 'regionwise', ...args]);
  return `process.on('exit', () => {
    const { userCPUTime, systemCPUTime, maxRSS } = process.resourceUsage();
    require('node:fs').writeSync(3, JSON.stringify([(userCPUTime + systemCPUTime) / 1000, maxRSS / 1024]));
  });
  process.argv = ${argv};
  require(${JSON.stringify(resolve('dist/cli.cjs'))});`;
}

/** Runs the built command in a process of its own. */
function measure(name: string, cwd: string, args: readonly string[]): Figure[] {
  const script = measuringScript([...args, 'topology.yaml']);
  const stdio = ['ignore', 'ignore', 'ignore', 'pipe'] as const;
  const { output } = spawnSync(process.execPath, ['-e', script], { cwd, stdio: [...stdio] });
  const [ms = Number.NaN, mib = Number.NaN] = JSON.parse(String(output[3])) as number[];
  return [
    { name, unit: 'ms', values: [ms] },
    { name: `${name}: memory`, unit: 'MiB', values: [mib] },
  ];
}

/** A tenth are TiDB, the rest TiKV, which come last. Gives the hosts. */
function writeCluster(folder: string, count: number): readonly string[] {
  const pd = count < 100 ? 3 : 5;
  const tidb = Math.max(2, Math.floor(count / 10));
  const text = topology({ pd, tidb, tikv: count - pd - tidb }, -1);
  const hosts = [...text.matchAll(/host: (\d\S+)/g)].map(([, host = '']) => host);
  const hardware = '{ cpu: 16, memory: 64 GB, disks: [{ path: /tidb-data, size: 1.5 TB }] }';
  const rows = hosts.map((host) => `  ${host}: ${hardware}`);
  const plan = ['workload:', `  data: ${count * 150} GB`, 'hosts:', ...rows, ''];
  writeFileSync(join(folder, 'topology.yaml'), text);
  writeFileSync(join(folder, 'topology.plan.yaml'), plan.join('\n'));
  return hosts;
}

/** Of stores in three zones, with the fields that PD prints. */
function writeDumps(folder: string, hosts: readonly string[]): void {
  const state = join(folder, 'state');
  mkdirSync(state);
  const listed = hosts.map((host, at) => ({
    store: {
      id: at + 1,
      address: `${host}:20160`,
      state_name: 'Up',
      labels: [{ key: 'zone', value: `z${(at + 2) % 3}` }],
    },
    status: { capacity: '4TiB', available: '2TiB', region_count: (regions * 3) / stores },
  }));
  writeFileSync(join(state, 'store.json'), JSON.stringify({ count: stores, stores: listed }));
  const rows = Array.from({ length: regions }, (_, at) => {
    const first = 3 * (at % (stores / 3));
    const peers = [0, 1, 2].map((zone) => ({
      id: at * 4 + zone + 11,
      store_id: ((first + zone * (1 + 3 * (at % 5))) % stores) + 1,
      role_name: 'Voter',
    }));
    return JSON.stringify({
      id: at * 4 + 10,
      start_key: `7480000000${at.toString(16).padStart(26, '0')}`,
      end_key: `7480000000${(at + 1).toString(16).padStart(26, '0')}`,
      epoch: { conf_ver: 5, version: 60 },
      peers,
      leader: peers[0],
      written_bytes: 0,
      read_bytes: 0,
      written_keys: 0,
      read_keys: 0,
      approximate_size: 96,
      approximate_keys: 900_000,
    });
  });
  writeFileSync(join(state, 'region.json'), `{"count": ${regions}, "regions": [\n${rows.join(',\n')}\n]}\n`);
}
