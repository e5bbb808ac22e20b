/** Draws clusters at several sites, for the laws of a cut link. */

import fc from 'fast-check';
import { stringify } from 'yaml';
import type { InputFile } from '#core/workspace/files';
import { bare, bareFilesOf } from '../bare';
import { kubernetesFiles } from '../layouts';

export interface Linked {
  /** The number of sites. They are named `z1`, `z2` and so on. */
  readonly sites: number;
  /** With regions, each has two sites, and the last may have one. */
  readonly hasRegions: boolean;
  readonly replicas: number;
  /** The numbers of PD members and TiDB servers. They go to the sites in turn. */
  readonly pd: number;
  readonly tidb: number;
  /** How the sites of PD and TiDB are known: from the plan, from their subnets, or not at all. */
  readonly zones: 'stated' | 'guessed' | 'unknown';
  /** `kept` keeps the leaders at `z1`. DR auto-sync has only two sites, of which `z1` is the primary. */
  readonly placement: 'free' | 'kept' | 'dr-auto-sync';
  /** The site of `workload.zone`, counted from 0. */
  readonly application: number | undefined;
  readonly forwards: boolean;
  /** Further lines of the plan file. */
  readonly plan?: object;
}

/** A cluster that tests vary by hand. */
export const threeSites: Linked = {
  sites: 3,
  hasRegions: false,
  replicas: 3,
  pd: 3,
  tidb: 3,
  zones: 'stated',
  placement: 'free',
  application: undefined,
  forwards: false,
};

export const linked: fc.Arbitrary<Linked> = fc
  .record({
    sites: fc.constantFrom(3, 3, 2, 4, 5),
    hasRegions: fc.boolean(),
    replicas: fc.constantFrom(3, 5),
    pd: fc.constantFrom(3, 3, 5),
    tidb: fc.constantFrom(3, 2, 5),
    zones: fc.constantFrom('stated', 'stated', 'guessed', 'unknown'),
    placement: fc.constantFrom('free', 'free', 'kept', 'dr-auto-sync'),
    application: fc.constantFrom(undefined, undefined, 0, 1),
    forwards: fc.boolean(),
  })
  .map((drawn) => (drawn.placement === 'dr-auto-sync' ? { ...drawn, sites: 2, replicas: 3 } : drawn));

/** The files of a cluster at several sites: a topology with a plan, a bare topology, or a manifest. */
export const linkedFiles: fc.Arbitrary<InputFile[]> = fc.oneof(
  { weight: 5, arbitrary: linked.map(linkedFilesOf) },
  bare.map((drawn) =>
    bareFilesOf({
      ...drawn,
      platform: 'tiup',
      levels: ['zone', 'host'],
      counts: { ...drawn.counts, tikv: 6 },
    }),
  ),
  fc
    .record({
      zones: fc.constantFrom([1, 1, 1], [2, 2], [2, 2, 2]),
      tidb: fc.constantFrom(2, 3),
      hasPlan: fc.boolean(),
    })
    .map(({ hasPlan, ...layout }) => kubernetesFiles(layout).slice(0, hasPlan ? 2 : 1)),
);

const upTo = (count: number) => Array.from({ length: count }, (_, at) => at);

export function linkedFilesOf(drawn: Linked): InputFile[] {
  const { sites, hasRegions, replicas, zones, placement, application, forwards } = drawn;
  const levels = [...(hasRegions ? ['region'] : []), 'zone', 'host'];
  const machines = (count: number, first: number, hasSubnet: boolean) =>
    upTo(count).map((at) => {
      const site = at % sites;
      const labels = { ...(hasRegions && { region: `r${(site >> 1) + 1}` }), zone: `z${site + 1}` };
      return { host: `10.0.${hasSubnet ? site + 1 : 99}.${first + at}`, labels };
    });
  const [pd, tidb] = [
    machines(drawn.pd, 10, zones !== 'unknown'),
    machines(drawn.tidb, 20, zones !== 'unknown'),
  ];
  const stores = machines(sites * Math.ceil(replicas / sites), 30, true);
  const sync = { 'label-key': 'zone', primary: 'z1', dr: 'z2', 'primary-replicas': 2, 'dr-replicas': 1 };
  const topology = {
    server_configs: {
      pd: {
        replication: { 'location-labels': levels, 'max-replicas': replicas },
        ...(placement === 'dr-auto-sync' && {
          'replication-mode': { 'replication-mode': 'dr-auto-sync', 'dr-auto-sync': sync },
        }),
      },
      tidb: { 'enable-forwarding': forwards },
    },
    pd_servers: pd.map(({ host }) => ({ host })),
    tidb_servers: tidb.map(({ host }) => ({ host })),
    tikv_servers: stores.map(({ host, labels }, at) => ({
      host,
      config: { 'server.labels': { ...labels, host: `kv${at}` } },
    })),
  };
  const plan = {
    version: 'v8.5.1',
    // A simulation moves each Region, so it takes a fraction of the time with so few.
    observed: { regions: 120 },
    ...(application !== undefined && { workload: { zone: `z${application + 1}` } }),
    ...(zones === 'stated' && {
      hosts: Object.fromEntries([...pd, ...tidb].map(({ host, labels }) => [host, { labels }])),
    }),
    ...drawn.plan,
  };
  const rule = (id: string, role: string, count: number, op: string) => ({
    group_id: 'pd',
    id,
    start_key: '',
    end_key: '',
    role,
    count,
    label_constraints: [{ key: 'zone', op, values: ['z1'] }],
    location_labels: levels,
  });
  const rules = {
    free: undefined,
    kept: [rule('near', 'leader', 1, 'in'), rule('default', 'voter', replicas - 1, 'notIn')],
    'dr-auto-sync': [rule('primary', 'voter', 2, 'in'), rule('default', 'follower', 1, 'notIn')],
  }[placement];
  return [
    { path: 'topology.yaml', text: stringify(topology, { aliasDuplicateObjects: false }) },
    { path: 'topology.plan.yaml', text: stringify(plan, { aliasDuplicateObjects: false }) },
    ...(rules ? [{ path: 'rules.json', text: JSON.stringify(rules) }] : []),
  ];
}
