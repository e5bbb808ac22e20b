/** A nearly full cluster in five racks, with two sizes of disk, a plan file and saved `pd-ctl` output. */

/** Returns the texts by their paths. The data fills about `fill` of each disk. */
export function nearlyFull(
  count: number,
  fill: number,
): Readonly<Record<'topology.yaml' | 'topology.plan.yaml' | 'state/store.json', string>> {
  const stores = Array.from({ length: count }, (_, index) => {
    const [rack, number] = [(index % 5) + 1, Math.floor(index / 5) + 1];
    const labels = { rack: `r${rack}`, host: `h${rack}-${number}` };
    return { host: `10.${rack}.0.${number}`, labels, gib: index < 0.6 * count ? 1760 : 3520 };
  });
  const inThreeRacks = (last: number) => [1, 2, 3].map((rack) => ({ host: `10.${rack}.9.${last}`, rack }));
  const [pd, tidb] = [inThreeRacks(1), [2, 3, 4].flatMap(inThreeRacks)];
  const saved = stores.map(({ host, labels, gib }, index) => {
    // Real stores differ a little, so no two of them can be judged as one.
    const used = Math.round(gib * fill * (0.97 + ((index * 7) % 13) / 200));
    return {
      store: {
        id: index + 1,
        address: `${host}:20160`,
        labels: Object.entries(labels).map(([key, value]) => ({ key, value })),
        version: '8.5.0',
        state_name: 'Up',
      },
      status: {
        capacity: `${gib}GiB`,
        available: `${0.95 * gib - used}GiB`,
        used_size: `${used}GiB`,
        leader_count: 3 * used,
        region_count: 9 * used,
        region_size: 2304 * used,
      },
    };
  });
  const listed = (nodes: readonly { host: string }[]) =>
    nodes.map(({ host }) => `  - host: ${host}\n`).join('');
  return {
    'topology.yaml': [
      'server_configs:\n  tidb:\n    log.slow-threshold: 300\n  pd:\n    replication.location-labels: [rack, host]\n',
      `pd_servers:\n${listed(pd)}tidb_servers:\n${listed(tidb)}tikv_servers:\n`,
      ...stores.map(
        ({ host, labels }) =>
          `  - host: ${host}\n    config:\n      server.labels: { rack: ${labels.rack}, host: ${labels.host} }\n`,
      ),
    ].join(''),
    'topology.plan.yaml': [
      `version: v8.5.0\nworkload:\n  growth: 30 %/year\n  qps: ${1200 * count}\nobjectives:\n  survive: rack\n  rebuild: rack\n`,
      'hardware: { default: { cpu: 16, memory: 64 GiB, disk: 3520 GiB } }\nhosts:\n',
      ...[...pd, ...tidb].map(({ host, rack }) => `  ${host}: { labels: { rack: r${rack} } }\n`),
      ...stores.map(({ host, gib }) => `  ${host}: { disk: ${gib} GiB }\n`),
    ].join(''),
    'state/store.json': JSON.stringify({ count, stores: saved }, null, 2),
  };
}
