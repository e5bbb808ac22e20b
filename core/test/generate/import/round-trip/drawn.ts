/** Clusters that run, drawn at random: the truth of which each program prints a part. */

import fc from 'fast-check';

export type DrawnRole = 'pd' | 'tidb' | 'tikv' | 'tiflash';

export interface Machine {
  /** Also the name of its Kubernetes Node, and the value of the label `host`. */
  readonly name: string;
  readonly address: string;
  readonly zone: string;
}

export interface DrawnNode {
  readonly role: DrawnRole;
  readonly machine: Machine;
  /** Its number among the nodes of its role: in the cluster, and on its machine. */
  readonly index: number;
  readonly slot: number;
  readonly isDown: boolean;
}

/** How the Pods of TiDB Operator 1 are divided among TidbClusters, and numbered. */
export type Layout = 'one' | 'gaps' | 'heterogeneous' | 'namespaces';

export interface Drawn {
  readonly platform: 'tiup' | 'operator1' | 'operator2';
  readonly layout: Layout;
  /** TiUP before v1.16.1, which prints other ports. */
  readonly isOldTiup: boolean;
  /** Added to every default port. */
  readonly portOffset: number;
  readonly replicas: number;
  /** PD's location labels. Every store has them. */
  readonly levels: readonly ('zone' | 'host')[];
  /** The copies that a placement rule asks of TiFlash. */
  readonly tiflashReplicas: number;
  readonly machines: readonly Machine[];
  readonly nodes: readonly DrawnNode[];
}

export const version = 'v8.5.2';

const mostly = <T>(usual: T, ...rare: T[]) =>
  fc.oneof({ arbitrary: fc.constant(usual), weight: 5 }, { arbitrary: fc.constantFrom(...rare), weight: 1 });

/** These numbers once in so many draws, and else none. */
const seldom = (draws: number, numbers: fc.Arbitrary<number[]>) =>
  fc.oneof({ arbitrary: fc.constant<number[]>([]), weight: draws - 1 }, { arbitrary: numbers, weight: 1 });

/** Nodes stand on the machines in turn, unless a number among `moved` puts one elsewhere. */
const placing = (count: fc.Arbitrary<number>) =>
  fc.record({ count, moved: seldom(6, fc.array(fc.nat(8), { minLength: 1, maxLength: 3 })) });

/** Most are healthy and well spread. The others have dead nodes, one copy, TiFlash, or nodes that share a machine. */
export const drawnClusters: fc.Arbitrary<Drawn> = fc
  .record({
    platform: fc.constantFrom('tiup', 'tiup', 'operator1', 'operator2'),
    layout: fc.constantFrom('one', 'gaps', 'heterogeneous', 'namespaces'),
    isOldTiup: fc.boolean(),
    portOffset: fc.constantFrom(0, 0, 7, 10_000),
    replicas: mostly(3, 1, 5),
    levels: fc.constantFrom<Drawn['levels'][]>(['zone', 'host'], ['zone'], ['host'], []),
    tiflashReplicas: fc.constantFrom(1, 2),
    zones: mostly(3, 1, 2),
    machineCount: fc.constantFrom(3, 4, 6),
    pd: placing(mostly(3, 1, 5)),
    tidb: placing(mostly(2, 1, 3)),
    tikv: placing(fc.constantFrom(3, 4, 6)),
    tiflash: placing(fc.constantFrom(0, 0, 0, 1, 2)),
    dead: seldom(3, fc.array(fc.nat(30), { minLength: 1, maxLength: 2 })),
  })
  .map(({ zones, machineCount, pd, tidb, tikv, tiflash, dead, ...settings }) => {
    const machineAt = (at: number): Machine => ({
      name: `node-${at + 1}`,
      address: `10.0.${(at % zones) + 1}.${at + 1}`,
      zone: `z${(at % zones) + 1}`,
    });
    const placed = (role: DrawnRole, { count, moved }: typeof pd) => {
      const places = Array.from({ length: count }, (_, index) => (moved[index] ?? index) % machineCount);
      return places.map((at, index) => {
        const slot = places.slice(0, index).filter((other) => other === at).length;
        return { role, machine: machineAt(at), index, slot };
      });
    };
    const stores = { ...tikv, count: Math.max(tikv.count, settings.replicas) };
    const all = [
      ...placed('pd', pd),
      ...placed('tidb', tidb),
      ...placed('tikv', stores),
      ...placed('tiflash', tiflash),
    ];
    const down = new Set(dead.map((at) => at % all.length));
    // Without a majority of PD, neither PD nor SQL prints anything.
    const hasQuorum = 2 * [...down].filter((at) => at < pd.count).length < pd.count;
    return {
      ...settings,
      tiflashReplicas: Math.min(settings.tiflashReplicas, tiflash.count),
      machines: Array.from({ length: machineCount }, (_, at) => machineAt(at)),
      nodes: all.map((node, at) => ({ ...node, isDown: down.has(at) && (hasQuorum || node.role !== 'pd') })),
    };
  });

export function ofRole({ nodes }: Drawn, ...roles: readonly DrawnRole[]): DrawnNode[] {
  return nodes.filter(({ role }) => roles.includes(role));
}

export function labelsOf({ levels }: Drawn, { machine }: DrawnNode): Record<string, string> {
  return Object.fromEntries(levels.map((level) => [level, level === 'zone' ? machine.zone : machine.name]));
}

const defaultPorts = {
  pd: { client_port: 2379, peer_port: 2380 },
  tidb: { port: 4000, status_port: 10080 },
  tikv: { port: 20160, status_port: 20180 },
  tiflash: {
    tcp_port: 9000,
    flash_service_port: 3930,
    flash_proxy_port: 20170,
    flash_proxy_status_port: 20292,
    metrics_port: 8234,
    http_port: 8123,
  },
};

/** By TiUP's keys, in the order of a current `display`. */
export function portsOf({ platform, portOffset }: Drawn, { role, slot }: DrawnNode): Record<string, number> {
  const offset = platform === 'tiup' ? portOffset + 2 * slot : 0;
  return Object.fromEntries(Object.entries(defaultPorts[role]).map(([key, port]) => [key, port + offset]));
}

/** The Pod of a node, and the TidbCluster or group that it belongs to. */
export function podOf({ platform, layout }: Drawn, { role, index }: DrawnNode) {
  const pod = (owner: string, end: string | number, namespace = 'db') => ({
    name: `${owner}-${role}-${end}`,
    service: `${owner}-${role}-peer`,
    namespace,
  });
  if (platform === 'operator2') return pod('shop', `k${index}x7qm`);
  if (layout === 'namespaces') return pod('shop', Math.floor(index / 3), `db-${index % 3}`);
  if (layout === 'heterogeneous' && role !== 'pd' && index % 2 === 1) return pod('big', (index - 1) / 2);
  if (layout === 'heterogeneous' && role !== 'pd') return pod('shop', index / 2);
  return pod('shop', layout === 'gaps' && index > 0 ? index + 1 : index);
}

/** As PD and SQL know the node. `key` names another port than that of its service. */
export function addressOf(cluster: Drawn, node: DrawnNode, key?: string): string {
  const ports = portsOf(cluster, node);
  const port = ports[key ?? ''] ?? ports.flash_service_port ?? Object.values(ports)[0];
  if (cluster.platform === 'tiup') return `${node.machine.address}:${port}`;
  const { name, service, namespace } = podOf(cluster, node);
  return `${name}.${service}.${namespace}${cluster.platform === 'operator1' ? '.svc' : ''}:${port}`;
}
