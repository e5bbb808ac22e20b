/** Writes the files of a small cluster with several sites, for the tests of the network. */

import { strict as assert } from 'node:assert';
import { type Description, describeCluster } from '#core/model/description/describe';
import type { Network } from '#core/model/network/network';
import type { Site } from '#core/model/network/sites';
import { openWorkspace } from '#core/workspace/workspace';

/** A placement rule: its role, its count, and the zones that it may use. */
export type ZoneRule = readonly [role: string, count: number, ...zones: string[]];

export interface Sited {
  /** Each site, as `ZONE` or `REGION/ZONE`. It has a PD, a TiDB and two TiKV. */
  readonly sites: readonly string[];
  /** Lines of the plan file. */
  readonly plan?: string;
  readonly rules?: readonly ZoneRule[];
  /** The zone of PD's leader. */
  readonly pdLeader?: string;
  /** Settings of PD, such as `replication.max-replicas: 5`. */
  readonly pd?: readonly string[];
  readonly version?: string;
  /** True if each TiDB has the label `zone`. */
  readonly knowsZones?: boolean;
}

export function sitedFiles({
  sites,
  plan = '',
  rules,
  pdLeader,
  pd = [],
  version = 'v8.5.0',
  knowsZones,
}: Sited) {
  const levels = sites.some((site) => site.includes('/')) ? ['region', 'zone'] : ['zone'];
  const labelsOf = (site: string) => site.split('/').map((value, depth) => `${levels[depth]}: ${value}`);
  const each = (line: (subnet: string, labels: string, site: string) => string) =>
    sites.map((site, index) => line(`10.0.${index + 1}`, labelsOf(site).join(', '), site)).join('');
  const store = (subnet: string, labels: string, last: number) =>
    `  - { host: ${subnet}.${last}, config: { server.labels: { ${labels}, host: h${subnet}.${last} } } }\n`;
  const topology = `# regionwise: version=${version}
${each((subnet, _, site) => (site.split('/').at(-1) === pdLeader ? `# regionwise: pd-leader=${subnet}.1:2379\n` : ''))}server_configs:
  pd:
    ${[`replication.location-labels: [${levels}, host]`, ...pd].join('\n    ')}
pd_servers:
${each((subnet) => `  - host: ${subnet}.1\n`)}tidb_servers:
${each((subnet, _, site) => `  - host: ${subnet}.2\n${knowsZones ? `    config: { labels: { zone: ${site.split('/').at(-1)} } }\n` : ''}`)}tikv_servers:
${each((subnet, labels) => store(subnet, labels, 11) + store(subnet, labels, 12))}`;
  const hosts = each((subnet, labels) =>
    [1, 2].map((last) => `  ${subnet}.${last}: { labels: { ${labels} } }\n`).join(''),
  );
  const ruleList = rules?.map(([role, count, ...values], index) => ({
    group_id: 'pd',
    id: index === 0 ? 'default' : `rule${index}`,
    start_key: '',
    end_key: '',
    role,
    count,
    label_constraints: [{ key: 'zone', op: 'in', values }],
    location_labels: [...levels, 'host'],
  }));
  return [
    { path: 'topology.yaml', text: topology },
    { path: 'topology.plan.yaml', text: `${plan}\nhosts:\n${hosts}` },
    ...(ruleList ? [{ path: 'rules.json', text: JSON.stringify(ruleList) }] : []),
  ];
}

export function sitedCluster(sited: Sited): Description {
  const { clusters, plans } = openWorkspace(sitedFiles(sited), {});
  assert.ok(clusters[0]);
  return describeCluster(clusters[0], plans.get(clusters[0]));
}

export function sitedNetwork(sited: Sited): Network {
  return sitedCluster(sited).network;
}

export function siteNamed({ sites }: Network, name: string): Site {
  const site = sites.all.find((one) => one.name === name);
  assert.ok(site, `there is no site ${name}`);
  return site;
}
