/** What was measured written over what the formulas model. */

import type { Interval } from '../../base/units/quantity';
import type { Profile } from '../../engines/formula/catalogue';
import { constant } from '../../engines/formula/formula';
import type { Override } from '../../engines/formula/sheet';
import { replicaOnDisk } from '../../input/formats/plan/other-sizes';
import { sources } from './assumptions';
import type { Subject } from './subject';
import { sourceOf } from './workload';

/** Cores that the queries take, by the use of the CPUs under a load that was measured with it. */
export function measuredCores({ plan, shapes, observedOn }: Subject): Override[] {
  const { qps, tidbCpu, tikvCpu } = plan?.observed ?? {};
  const wanted = plan?.workload.qps;
  // Both loads are known, or the use is that of the planned load.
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
    // Nodes count as equally large in both states unless the cores of both are known.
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

/** The textbook profile models use its own way: it takes only what PD itself counts. */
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
  // Raft's log and old versions are among the bytes that were measured.
  for (const part of ['raft_log', 'mvcc_garbage']) add(part, '0 B', source);
  // PD's figure of the free space already lacks TiKV's placeholder file.
  if (usedBytes?.isCounted && profile === 'physical') add('placeholder_share', '0', source);
  add('stored_data', 'stored_copies', source);
  return overrides;
}
