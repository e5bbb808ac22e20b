const zones = [1, 2, 3];

const address = (zone: number, number: number) => `10.5.${zone}.${number}`;

/** Stores on machines of their own, whose plan has five events. Thirty of them with 40 TB need several orders. */
export function plannedFiles(
  terabytes: number,
  today: string,
  storesPerZone = 10,
): { name: string; text: string }[] {
  const inMonths = (months: number, days = 0) =>
    new Date(Date.parse(today) + (months * 30 + days) * 86_400_000).toISOString().slice(0, 10);
  const servers = (numbers: readonly number[]) =>
    zones.flatMap((zone) => numbers.map((number) => `  - host: ${address(zone, number)}\n`)).join('');
  const stores = zones.flatMap((zone) =>
    Array.from(
      { length: storesPerZone },
      (_, index) =>
        `  - { host: ${address(zone, 11 + index)}, config: { server.labels: { zone: z${zone}, host: h${zone}-${index} } } }\n`,
    ),
  );
  const hosts = zones.flatMap((zone) =>
    [1, 2, 3].map((number) => `  ${address(zone, number)}: { labels: { zone: z${zone} } }\n`),
  );
  const topology = `server_configs:
  pd: { replication.location-labels: [zone, host] }
pd_servers:
${servers([1])}tidb_servers:
${servers([2, 3])}tikv_servers:
${stores.join('')}`;
  const plan = `asOf: ${today}
workload:
  sizeOnDisk: ${terabytes} TB
  growth: { low: 10 %/year, mid: 15 %/year, high: 20 %/year }
  qps: 40000
  events:
    - { name: Archive, from: ${inMonths(3)}, sizeOnDisk: 4 TB }
    - { name: Sale, from: ${inMonths(10)}, until: ${inMonths(10, 1)}, qps: 2x }
    - { name: New tenant, from: ${inMonths(14)}, sizeOnDisk: 3 TB, qps: 5000 }
    - { name: Old orders go, from: ${inMonths(18)}, sizeOnDisk: -3 TB }
    - { name: Next sale, from: ${inMonths(22)}, until: ${inMonths(22, 1)}, qps: 2x }
observed: { qps: 40000, tidbCpu: 40 %, tikvCpu: 15 % }
objectives: { survive: zone, leadTime: 6 weeks }
hardware: { default: { cpu: 16, memory: 64 GiB, disk: 2 TB } }
prices: { list: aws }
hosts:
${hosts.join('')}`;
  return [
    { name: 'topology.yaml', text: topology },
    { name: 'topology.plan.yaml', text: plan },
  ];
}
