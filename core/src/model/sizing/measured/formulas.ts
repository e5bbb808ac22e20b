/**
 * Overrides the modelled formulas with measurements. An override has the name of a formula, and a new expression for
 * that formula as text.
 */

import { compressedShare } from '../../../base/facts/compression';
import type { Interval } from '../../../base/units/quantity';
import type { Profile } from '../../../engines/formula/catalogue';
import { constantExpression } from '../../../engines/formula/formula';
import type { Override } from '../../../engines/formula/sheet';
import { replicaOnDisk } from '../../../input/formats/plan/other-sizes';
import { sources } from '../assumptions';
import { growsByBytes } from '../forecast/rates';
import { placeholderBytesOn } from '../reserve';
import { usesObservedSize } from '../stored-copies';
import type { Subject } from '../subject';
import { sourceOf } from '../workload';

/**
 * Returns overrides for the cores that the queries need. They are based on the measured CPU use, and on the QPS during
 * that measurement.
 */
export function measuredCores({ plan, shapes, measuredOn }: Subject): Override[] {
  const { qps, tidbCpu, tikvCpu } = plan?.observed ?? {};
  const plannedQps = plan?.workload.qps;
  // The measured use is scaled only if the planned and the measured QPS are both known and differ. Otherwise it is
  // assumed to belong to the planned QPS.
  const isScaled =
    plannedQps !== undefined &&
    qps !== undefined &&
    qps.value.mid > 0 &&
    (plannedQps.value.low !== qps.value.low || plannedQps.value.high !== qps.value.high);
  const scalingTerm = (role: string) =>
    isScaled ? ` * qps * 1 s / ${qps.value.mid} * ${role}_load_error` : '';
  const coresOverride = (
    role: 'tidb' | 'tikv',
    cpuUse: typeof tidbCpu,
    countInputName: string,
  ): Override[] => {
    if (cpuUse === undefined) return [];
    // `shapes` has the number of nodes and the cores of a typical node, as they are now.
    const { count, cpuCores } = shapes[role];
    const { count: measuredCount, cores } = measuredOn[role];
    // If the cores are unknown then or now, assume that a node has as many as it had.
    const areCoresTypical =
      cpuCores === undefined || cores === undefined || cores === measuredCount * cpuCores;
    const coresTerm = areCoresTypical
      ? `${measuredCount === count ? countInputName : measuredCount} * ${role}_node_cores`
      : cores;
    const expressionAt = (end: keyof Interval) =>
      `${cpuUse.value[end]} * ${coresTerm} / cpu_limit${scalingTerm(role)}`;
    return [
      {
        name: `${role}_cores_needed`,
        expression:
          cpuUse.value.low === cpuUse.value.high
            ? expressionAt('mid')
            : { low: expressionAt('low'), mid: expressionAt('mid'), high: expressionAt('high') },
        source: sources.measured,
      },
    ];
  };
  return [...coresOverride('tidb', tidbCpu, 'tidb_servers'), ...coresOverride('tikv', tikvCpu, 'stores')];
}

/**
 * Returns overrides for the observed amounts of data. An amount is *counted* if it comes from a dump of PD, and
 * *measured* if the plan states it.
 */
export function measuredFormulas(subject: Subject, profile: Profile): Override[] {
  const { plan, measured, stores } = subject;
  const { regions, peers, usedBytes, tiflashBytes } = measured;
  const { data, dataFrom } = plan?.workload ?? {};
  const ingest = plan?.observed.ingest?.value;
  const replicaBytes = data && dataFrom === 'sizeOnDisk' ? replicaOnDisk(data.value) : undefined;
  const overrides: Override[] = [];
  const add = (name: string, expression: Override['expression'], source: Override['source']) =>
    overrides.push({ name, expression, source });
  if (regions !== undefined) {
    add('regions_count', constantExpression(regions.value), sourceOf(regions));
    // A Region that has just split is half full. Regions beyond that number are those of empty or small tables.
    add('growing_regions', 'data / (region_size * 50 %) + extra_regions', sourceOf(regions));
  }
  if (peers !== undefined) add('peers_per_store', `${peers / stores}`, sources.counted);
  if (profile === 'physical' && ingest !== undefined) {
    add('write_rate', constantExpression(ingest, 'B/s'), sources.measured);
  }
  if (tiflashBytes !== undefined) {
    for (const name of ['tiflash_storage', 'tiflash_live_data'])
      add(name, `${tiflashBytes.value.mid} B`, sourceOf(tiflashBytes));
  }
  const storedExpression = usedBytes
    ? constantExpression(usedBytes.value, 'B')
    : replicaBytes && constantExpression(replicaBytes, 'B * replicas');
  if (storedExpression === undefined || !usesObservedSize(measured, profile)) return overrides;
  const source = usedBytes ? sourceOf(usedBytes) : sources.measured;
  add('storage_provisioned', storedExpression, source);
  add('disk_per_byte', 'storage_provisioned / (data * replicas)', source);
  // The measured bytes already include Raft's log and old versions.
  for (const part of ['raft_log', 'mvcc_garbage']) add(part, '0 B', source);
  // TiKV reserves space with a placeholder file. PD's free space already excludes that file, so it must not be
  // subtracted again.
  const isFromDump = usedBytes && (usedBytes.isCounted || subject.cluster.otherBytes?.size);
  if (isFromDump && profile === 'physical') add('placeholder_share', '0', source);
  add('stored_data', 'stored_copies', source);
  if (profile === 'physical') add('growing_copies', growingCopies(subject), source);
  return overrides;
}

/** Returns the expression for the measured bytes that grow with the data. The placeholder files in them do not. */
function growingCopies({ cluster, plan, measured, measuredOn, workload }: Subject): string {
  const { usedBytes } = measured;
  // If the data is only known from the used bytes, then all of them count as data.
  if (usedBytes === undefined || workload.isDataFromUse) return 'stored_copies';
  // A size on disk includes the placeholders too, so a growth in bytes is a share of all used bytes.
  if (growsByBytes(plan) && plan?.workload.dataFrom === 'sizeOnDisk')
    return 'min(stored_copies, data * replicas)';
  const { count } = measuredOn.tikv;
  const placeholders = count * placeholderBytesOn(cluster, (measuredOn.diskBytes ?? 0) / (count || 1));
  // The placeholders are only estimated, so a small remainder says little about the data. It yields to the model.
  // A larger one counts, but data seldom shrinks below the low end of the range.
  const isSmall = usedBytes.value.mid < 1.25 * placeholders;
  const leastShare = isSmall ? 'compression_ratio * space_amplification' : compressedShare.low;
  const leastBytes = `min(stored_copies, data * replicas * ${leastShare})`;
  // The disks have no placeholders if they hold less than those.
  const withoutPlaceholders =
    usedBytes.value.mid > placeholders
      ? `max(stored_copies - ${placeholders} B, ${leastBytes})`
      : 'stored_copies';
  // A growth in bytes takes no more room than without compression, whatever else fills the disks today.
  return growsByBytes(plan) ? `min(${withoutPlaceholders}, data * replicas)` : withoutPlaceholders;
}
