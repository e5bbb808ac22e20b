/** Draws a cluster and some new nodes, and proposes those nodes in four ways. */

import { strict as assert } from 'node:assert';
import * as fc from 'fast-check';
import { changedFiles, type InputFile } from '#core/workspace/files';
import { bundle, configDump, inputFiles, rule, storeDump } from '../../answers/change/written';
import { describedIn, whatIfOn } from '../what-if/tried';

const parts = {
  storesPerZone: fc.integer({ min: 1, max: 3 }),
  tidb: fc.integer({ min: 2, max: 3 }),
  /** PD and TiDB may run on the machines of TiKV, and then use their disks too. */
  sharesMachines: fc.constantFrom(false, false, true),
  isolation: fc.constantFrom('', 'zone', 'host'),
  survive: fc.constantFrom('zone', 'host'),
  /** The plan states its workload, or a mean of each node. It may say over how many nodes. */
  load: fc.constantFrom('workload', 'measured', 'counted'),
  /** The use of the disks and of TiDB's cores, in percent. */
  diskUse: fc.constantFrom(10, 40, 70),
  cpuUse: fc.constantFrom(20, 60, 85),
  growth: fc.constantFrom(0, 30, 150),
  followers: fc.constantFrom(0, 2),
  rules: fc.constantFrom('none', 'zones', 'leader'),
  hasDumps: fc.boolean(),
  addedPerZone: fc.integer({ min: 0, max: 2 }),
  addedTidb: fc.integer({ min: 0, max: 2 }),
};

export const shapes = fc.record(parts).filter(({ addedPerZone, addedTidb }) => addedPerZone + addedTidb > 0);
export type Shape = typeof shapes extends fc.Arbitrary<infer Value> ? Value : never;

interface Machine {
  readonly host: string;
  readonly labels: Readonly<Record<string, string>>;
}

type Machines = Readonly<Record<'tikv' | 'tidb' | 'pd', readonly Machine[]>>;

/** One way to propose the nodes. */
export interface Way {
  /** The files that `check`, `size` and `survive` get, and the path of the proposed cluster among them. */
  readonly files: readonly InputFile[];
  readonly cluster?: string;
  /** The files that `change` and `compare` get as their second side. */
  readonly wanted: readonly InputFile[];
}

const zones = ['z1', 'z2', 'z3'];

function machinesOf({ storesPerZone, tidb, sharesMachines }: Shape): Machines {
  const inZones = (count: number, first: number) =>
    Array.from({ length: count }, (_, index) => {
      const [zone, number] = [(index % 3) + 1, first + Math.floor(index / 3)];
      return { host: `10.0.${zone}.${number}`, labels: { zone: `z${zone}`, host: `h${zone}-${number}` } };
    });
  const [firstPd, firstTidb] = sharesMachines ? [21, 21] : [1, 11];
  return { pd: inZones(3, firstPd), tidb: inZones(tidb, firstTidb), tikv: inZones(3 * storesPerZone, 21) };
}

function sectionsOf(machines: Machines): string {
  const sections = Object.entries(machines).map(([role, list]) => {
    const items = list.map(({ host, labels }) =>
      JSON.stringify({ host, ...(role === 'tikv' && { config: { 'server.labels': labels } }) }),
    );
    return list.length === 0 ? '' : `${role}_servers:\n${items.map((item) => `  - ${item}\n`).join('')}`;
  });
  return sections.join('');
}

function topologyOf({ isolation }: Shape, machines: Machines): string {
  return `server_configs:
  pd:
    replication.location-labels: [zone, host]
    replication.isolation-level: "${isolation}"
${sectionsOf(machines)}`;
}

function hostsOf({ pd, tidb, tikv }: Machines): string {
  const unlabelled = [...pd, ...tidb].filter(({ host }) => tikv.every((store) => store.host !== host));
  const lines = unlabelled.map(({ host, labels }) => `  ${host}: ${JSON.stringify({ labels })}\n`);
  return lines.length === 0 ? '' : `hosts:\n${lines.join('')}`;
}

function planOf(shape: Shape, machines: Machines): string {
  const { load, diskUse, cpuUse, growth, storesPerZone, tidb } = shape;
  const nodes = load === 'counted' ? `, nodes: { tikv: ${3 * storesPerZone}, tidb: ${tidb} }` : '';
  const measured =
    load === 'workload'
      ? `workload: { data: ${diskUse * storesPerZone * 10} GB, qps: ${cpuUse * 400}, growth: ${growth} %/year }`
      : `workload: { growth: ${growth} %/year }
observed: { storeUsed: ${diskUse * 5} GiB, tidbCpu: ${cpuUse} %${nodes} }`;
  return `version: v8.5.0
objectives: { survive: ${shape.survive} }
hardware:
  default: { cpu: 16, memory: 64 GiB, disk: 500 GiB }
${measured}
${hostsOf(machines)}`;
}

/** The rules, policies and dumps of today's cluster. */
function otherFilesOf(shape: Shape): Record<string, string> {
  const rules =
    shape.rules === 'zones'
      ? zones.map((zone) => rule(zone, 1, [zone]))
      : [rule('lead', 1, ['z1'], 'leader'), rule('rest', 2, ['z2', 'z3'])];
  return {
    ...(shape.rules !== 'none' && { 'rules.json': JSON.stringify([bundle(rules)]) }),
    ...(shape.followers > 0 && {
      'policies.sql': `CREATE PLACEMENT POLICY p FOLLOWERS=${shape.followers};\nALTER TABLE d.t PLACEMENT POLICY = p;\n`,
    }),
    ...(shape.hasDumps && {
      'state/store.json': storeDump(machinesOf(shape).tikv),
      'state/config.json': configDump({ 'isolation-level': shape.isolation }),
    }),
  };
}

/** Returns today's files and the four ways. *Apply* chooses the addresses, and the other ways repeat them. */
export function waysOf(shape: Shape) {
  const present = machinesOf(shape);
  const todays = {
    'topology.yaml': topologyOf(shape, present),
    'topology.plan.yaml': planOf(shape, present),
    ...otherFilesOf(shape),
  };
  const today = inputFiles(todays);
  const changes = whatIfOn(today).changes({
    tikv: present.tikv.length + 3 * shape.addedPerZone,
    tidb: shape.tidb + shape.addedTidb,
  });
  assert.ok(changes.ok);
  const applied = changedFiles(today, changes.result);
  const { nodes } = describedIn(applied.filter(({ state }) => !state));
  const addedOf = (role: keyof Machines): Machine[] =>
    nodes
      .filter((node) => node.role === role && present[role].every(({ host }) => host !== node.machineName))
      .map(({ machineName, domains }) => ({
        host: machineName,
        labels: Object.fromEntries(['zone', 'host'].map((key) => [key, domains.get(key) ?? ''])),
      }));
  const added = { pd: [], tidb: addedOf('tidb'), tikv: addedOf('tikv') };
  const all = { ...present, tidb: [...present.tidb, ...added.tidb], tikv: [...present.tikv, ...added.tikv] };
  assert.deepEqual([added.tikv.length, added.tidb.length], [3 * shape.addedPerZone, shape.addedTidb]);

  const scaleOut = inputFiles({
    'more.yaml': sectionsOf(added),
    ...(added.tidb.length > 0 && { 'more.plan.yaml': hostsOf(added) }),
  });
  const second = (comment: string) =>
    inputFiles({ 'next.yaml': comment + topologyOf(shape, all), 'next.plan.yaml': planOf(shape, all) });
  // A user who edits the only topology must also say how many nodes were measured. A quick fix does that.
  const byHand = inputFiles({
    ...todays,
    'topology.yaml': topologyOf(shape, all),
    'topology.plan.yaml':
      shape.load === 'workload'
        ? planOf(shape, all) +
          (shape.hasDumps ? `observed: { nodes: { tikv: ${present.tikv.length} } }\n` : '')
        : planOf({ ...shape, load: 'counted' }, all),
  });
  const ways = {
    scaleOut: { files: [...today, ...scaleOut], wanted: scaleOut },
    second: {
      files: [...today, ...second('# regionwise: base=topology.yaml\n')],
      cluster: 'next.yaml',
      wanted: second(''),
    },
    byHand: { files: byHand, wanted: byHand },
    applied: { files: applied, wanted: applied },
  } satisfies Record<string, Way>;
  return { today, added, ways };
}
