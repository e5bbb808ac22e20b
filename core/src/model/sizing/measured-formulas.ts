/** Overrides the modelled formulas with measurements. */

import type { Interval } from '../../base/units/quantity';
import type { Profile } from '../../engines/formula/catalogue';
import { constant } from '../../engines/formula/formula';
import type { Override } from '../../engines/formula/sheet';
import { replicaOnDisk } from '../../input/formats/plan/other-sizes';
import { sources } from './assumptions';
import type { Subject } from './subject';
import { sourceOf } from './workload';

/** Returns overrides for the cores that the queries need, from the measured CPU use and the load during that measurement. */
export function measuredCores({ plan, shapes, observedOn }: Subject): Override[] {
  const { qps, tidbCpu, tikvCpu } = plan?.observed ?? {};
  const wanted = plan?.workload.qps;
  // Scale only if both loads are known and differ. Otherwise the use is assumed to belong to the planned load.
  const isScaled =
    wanted !== undefined &&
    qps !== undefined &&
    qps.value.mid > 0 &&
    (wanted.value.low !== qps.value.low || wanted.value.high !== qps.value.high);
  const scale = (role: string) => (isScaled ? ` * qps * 1 s / ${qps.value.mid} * ${role}_load_error` : '');
  const cores = (role: 'tidb' | 'tikv', use: typeof tidbCpu, counted: string): Override[] => {
    if (use === undefined) return [];
    const { count, usualNodes, cpuCores } = (observedOn?.shapes ?? shapes)[role];
    const nodes = count === usualNodes && observedOn === undefined ? counted : usualNodes;
    // The nodes count as equally large before and after a change, unless the cores of both states are known.
    const each = (observedOn && shapes[role].cpuCores && cpuCores) ?? `${role}_node_cores`;
    const at = (end: keyof Interval) => `${use.value[end]} * ${nodes} * ${each} / cpu_limit${scale(role)}`;
    return [
      {
        name: `${role}_cores_needed`,
        expression:
          use.value.low === use.value.high ? at('mid') : { low: at('low'), mid: at('mid'), high: at('high') },
        source: sources.measured,
      },
    ];
  };
  return [...cores('tidb', tidbCpu, 'tidb_servers'), ...cores('tikv', tikvCpu, 'stores')];
}

/**
 * Returns overrides for the measured data. The textbook profile has its own model of disk use, so it takes only PD's
 * figure for that.
 */
export function measuredFormulas({ plan, measured, stores }: Subject, profile: Profile): Override[] {
  const { regions, peers, usedBytes, tiflashBytes } = measured;
  const { data, dataFrom } = plan?.workload ?? {};
  const ingest = plan?.observed.ingest?.value;
  const replicaBytes = data && dataFrom === 'sizeOnDisk' ? replicaOnDisk(data.value) : undefined;
  const overrides: Override[] = [];
  const add = (name: string, expression: Override['expression'], source: Override['source']) =>
    overrides.push({ name, expression, source });
  if (regions !== undefined) add('regions_count', constant(regions.value), sourceOf(regions));
  if (peers !== undefined) add('peers_per_store', `${peers / stores}`, sources.counted);
  if (profile === 'physical' && ingest !== undefined) {
    add('write_rate', constant(ingest, 'B/s'), sources.measured);
  }
  if (tiflashBytes !== undefined) {
    for (const name of ['tiflash_storage', 'tiflash_live_data'])
      add(name, `${tiflashBytes} B`, sources.counted);
  }
  const stored = usedBytes
    ? constant(usedBytes.value, 'B')
    : replicaBytes && constant(replicaBytes, 'B * replicas');
  if (stored === undefined || (profile === 'textbook' && !usedBytes?.isCounted)) return overrides;
  const source = usedBytes ? sourceOf(usedBytes) : sources.measured;
  add('storage_provisioned', stored, source);
  add('disk_per_byte', 'storage_provisioned / (data * replicas)', source);
  // The measured bytes already include Raft's log and old versions.
  for (const part of ['raft_log', 'mvcc_garbage']) add(part, '0 B', source);
  // PD's figure for the free space already excludes TiKV's placeholder file.
  if (usedBytes?.isCounted && profile === 'physical') add('placeholder_share', '0', source);
  add('stored_data', 'stored_copies', source);
  return overrides;
}
