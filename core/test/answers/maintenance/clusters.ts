/** Clusters of three zones for planned stops. In zone Z, the machine 10.0.Z.1 has PD, .2 and .3 have TiDB, and those from .11 have TiKV. */

import { strict as assert } from 'node:assert';
import { stringify } from 'yaml';
import { type InputFile, type MaintenanceOptions, type MaintenanceResult, maintenance } from '#core/index';

export interface Layout {
  /** The TiKV of each zone. The default is 4. */
  readonly stores?: number;
  readonly pd?: object;
  /** Sections of the topology that replace or add to the usual ones. */
  readonly sections?: object;
  /** Keys of the plan file, beside the zones of PD and TiDB. */
  readonly plan?: object;
  readonly others?: readonly InputFile[];
}

export const zones = [1, 2, 3];
export const hostsOf = (...hosts: string[]) => hosts.map((host) => ({ host }));
export const inEachZone = (...machines: number[]) =>
  zones.flatMap((zone) => machines.map((machine) => `10.0.${zone}.${machine}`));
const zoneOf = (host: string) => `z${host.split('.')[2]}`;
const storeHosts = (stores = 4) => inEachZone(...Array.from({ length: stores }, (_, index) => 11 + index));

export function filesOf({ stores, pd, sections, plan, others = [] }: Layout = {}): InputFile[] {
  const topology = {
    global: { data_dir: '/data1', deploy_dir: '/data1/deploy' },
    server_configs: { pd: { 'replication.location-labels': ['zone', 'host'], ...pd } },
    pd_servers: hostsOf(...inEachZone(1)),
    tidb_servers: hostsOf(...inEachZone(2, 3)),
    tikv_servers: storeHosts(stores).map((host) => ({
      host,
      config: { 'server.labels': { zone: zoneOf(host), host } },
    })),
    ...sections,
  };
  const located = topology.pd_servers.concat(topology.tidb_servers).filter(({ host }) => /\.\d$/.test(host));
  const hosts = Object.fromEntries(located.map(({ host }) => [host, { labels: { zone: zoneOf(host) } }]));
  return [
    { path: 'topology.yaml', text: stringify(topology) },
    { path: 'topology.plan.yaml', text: stringify({ version: 'v8.5.0', hosts, ...plan }) },
    ...others,
  ];
}

/** Returns the list of the twelve stores. Their ids run from 1, zone by zone. `down` has the Region count of each that is Down. */
export function savedStores(regions: number, down: Readonly<Record<number, number>> = {}): InputFile {
  const stores = storeHosts().map((host, index) => {
    const missing = down[index + 1];
    // The other stores of its zone hold what a Down store has given up.
    const taken = Object.entries(down).flatMap(([id, left]) =>
      Math.ceil(Number(id) / 4) === Math.ceil((index + 1) / 4) ? (regions / 4 - left) / 3 : [],
    );
    const count = missing ?? regions / 4 + (taken[0] ?? 0);
    return {
      store: {
        id: index + 1,
        address: `${host}:20160`,
        state_name: missing === undefined ? 'Up' : 'Down',
        labels: Object.entries({ zone: zoneOf(host), host }).map(([key, value]) => ({ key, value })),
      },
      status: {
        capacity: '2TiB',
        available: '1TiB',
        used_size: '900GiB',
        region_count: count,
        region_size: count * 96,
        leader_count: missing === undefined ? regions / 12 : 0,
      },
    };
  });
  return { path: 'state/store.json', text: JSON.stringify({ count: stores.length, stores }), state: true };
}

/** Returns the 64 Regions that have each combination of one store in each zone. The peers on the store `behind` lag. */
export function savedRegions(behind: number, how: 'pending' | 'down'): InputFile {
  const keyOf = (index: number) =>
    index % 64 === 0 ? '' : index.toString(16).padStart(2, '0').toUpperCase();
  const regions = Array.from({ length: 64 }, (_, index) => {
    const peers = [1 + (index % 4), 5 + ((index >> 2) % 4), 9 + (index >> 4)].map((store_id, at) => ({
      id: 1000 + 3 * index + at,
      store_id,
      role_name: 'Voter',
    }));
    const lagging = peers.filter(({ store_id }) => store_id === behind);
    return {
      id: 100 + index,
      start_key: keyOf(index),
      end_key: keyOf(index + 1),
      peers,
      leader: peers.find(({ store_id }) => store_id !== behind),
      ...(how === 'pending'
        ? { pending_peers: lagging }
        : { down_peers: lagging.map((peer) => ({ peer, down_seconds: 900 })) }),
      approximate_size: 96,
    };
  });
  return { path: 'state/region.json', text: JSON.stringify({ count: regions.length, regions }), state: true };
}

export function planned(files: readonly InputFile[], options: MaintenanceOptions = {}): MaintenanceResult {
  const answer = maintenance(files, options);
  assert.ok(answer.ok, answer.ok ? '' : answer.problem);
  return answer.result;
}
