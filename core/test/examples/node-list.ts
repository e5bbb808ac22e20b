/** Writes the output of `kubectl get nodes -o json` for pools of equal Nodes. */

export interface NodePool {
  readonly name: string;
  /** The number of Nodes in each zone. The second Node of the pool `tikv` in zone b is `tikv-b2`. */
  readonly zones: Readonly<Record<string, number>>;
  readonly cpu?: number | string;
  readonly memory?: string;
  readonly labels?: Readonly<Record<string, string>>;
  /** A `NoSchedule` taint, as `key=value`. */
  readonly taint?: string;
}

export function nodeList(pools: readonly NodePool[]): { path: string; text: string } {
  const items = pools.flatMap(({ name: pool, zones, cpu = 32, memory = '128Gi', labels, taint }) =>
    Object.entries(zones).flatMap(([zone, count]) =>
      Array.from({ length: count }, (_, at) => {
        const [name, [key, value] = []] = [`${pool}-${zone}${at + 1}`, taint?.split('=')];
        const standard = {
          'topology.kubernetes.io/region': 'r1',
          'topology.kubernetes.io/zone': zone,
          'kubernetes.io/hostname': name,
        };
        return {
          apiVersion: 'v1',
          kind: 'Node',
          metadata: { name, labels: { ...standard, ...labels } },
          spec: taint ? { taints: [{ key, value, effect: 'NoSchedule' }] } : {},
          status: { allocatable: { cpu: `${cpu}`, memory }, conditions: [{ type: 'Ready', status: 'True' }] },
        };
      }),
    ),
  );
  return {
    path: 'nodes.json',
    text: JSON.stringify({ apiVersion: 'v1', items, kind: 'List' }, undefined, 4),
  };
}
