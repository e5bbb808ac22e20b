/** Stores on machines and in zones of their own, and a plan beside them. */
import { byZone, exampleTopology, grid } from '../example';

/** Three zones with so many machines each, one TiKV a machine. */
export function storesIn(machines: number, settings = ''): string {
  return `server_configs:
  pd:
    replication.location-labels: [zone]
${settings}${exampleTopology({ tikv: grid(byZone, 3, machines) })}`;
}

export function planned(data: string, disk: string, more = ''): Readonly<Record<string, string>> {
  const plan = `version: v8.5.0\nworkload:\n  data: ${data}\n${more}hardware:\n  tikv: { disk: ${disk} }\n`;
  return { 'topology.plan.yaml': plan };
}

export const storageSources = [
  'tikv/pd: pkg/core/store.go, IsLowSpace',
  'https://docs.pingcap.com/tidb/stable/pd-configuration-file',
  'https://github.com/pingcap/tidb-map/blob/master/maps/diagnose-case-study/case801.md',
];

/** Three TiKV whose processes TiUP limits, with a block cache. */
export function cachesWithin(limit: string, cache: string): string {
  return `global:
  resource_control: { memory_limit: ${limit} }
${exampleTopology({ tikvConfig: [`storage.block-cache.capacity: ${cache}`] })}`;
}
