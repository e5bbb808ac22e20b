/** Collects the inputs of the storage formulas from the topology and the plan. */

import { sum } from '../../base/collections/sum';
import type { SizedRole } from '../../base/facts/hardware';
import { message, type Template, tr } from '../../base/messages/message';
import { printShare } from '../../base/units/print';
import { sources } from './assumptions';
import { instancesOf } from './components';
import { engineOf } from './engine';
import { type GivenInputs, givenValue } from './given';
import { fileSystemShareOf, minReserveShare, raisedReserveShare } from './reserve';
import { diskSpeed } from './store-speeds';
import type { Subject } from './subject';
import { computeCacheBytes } from './tiflash/compute-cache';

const messages = {
  settings: tr('TiKV’s settings'),
  model: tr('model of RocksDB with TiKV’s settings'),
  titan: tr(
    'Titan holds {share} of the data. A cluster that was created before v7.6.0 uses Titan only if rocksdb.titan.enabled is set.',
  ),
};

export function storageInputs(subject: Subject): GivenInputs {
  const { diskIops, diskBytesPerSecond } = subject.shapes.tikv;
  // The engine is the model of how much RocksDB and Raft Engine write and store for each byte of data.
  const engine = engineOf(subject);
  const { cluster } = subject;
  const countOf = (roles: readonly SizedRole[]) => sum(roles.map((role) => subject.shapes[role].count));
  // Each entry is the name of an input, its value if that is known, and the source of the value.
  const candidates: readonly (readonly [string, number | undefined, Template])[] = [
    ['block_caches', subject.blockCacheBytes, sources.topology],
    ['tikv_disk_iops', diskIops, sources.plan],
    ['tikv_disk_bandwidth', diskBytesPerSecond, sources.plan],
    [
      'reserve_share',
      raisedReserveShare(cluster, subject.shapes.tikv.diskBytes) ?? minReserveShare,
      messages.settings,
    ],
    ['file_system_share', fileSystemShareOf(subject), sources.assumption],
    ['log_work', engine.logBytes, messages.settings],
    ['flush_work', engine.flushBytes, messages.model],
    ['random_compaction_work', engine.compactionBytes, messages.model],
    ['steady_space', engine.space, messages.model],
    ['codec_loss', engine.codecLoss, messages.settings],
    ['purge_setting', engine.purgeBytes, messages.settings],
    ['log_file_size', engine.logFileBytes, messages.settings],
    ['compute_caches', computeCaches(subject), sources.topology],
    ['write_nodes', instancesOf(cluster, 'tiflash-write').length, sources.topology],
    ['changefeed_nodes', countOf(['ticdc']), sources.topology],
    ['monitored_processes', countOf(['pd', 'tidb', 'tikv', 'tiflash', 'ticdc', 'tiproxy']), sources.topology],
    ['monitored_stores', countOf(['tikv', 'tiflash']), sources.topology],
    // IOPS alone would overestimate the speed.
    ['disk_write_speed', diskBytesPerSecond && diskSpeed(diskBytesPerSecond, diskIops), sources.plan],
  ];
  return {
    given: candidates.flatMap(([name, amount, source]) =>
      amount === undefined ? [] : [[name, givenValue(amount, source)] as const],
    ),
    assumptions:
      engine.titanShare > 0 ? [message(messages.titan, { share: printShare(engine.titanShare) })] : [],
  };
}

/**
 * Returns the total cache of all Compute Nodes in bytes. If the plan varies the number of nodes by a schedule, uses the
 * peak number.
 */
function computeCaches({ cluster, plan }: Subject): number | undefined {
  const nodes = instancesOf(cluster, 'tiflash-compute');
  if (nodes.length === 0) return undefined;
  const caches = nodes.map((node) => computeCacheBytes(cluster, node));
  const scheduledCounts = plan?.computeNodes.map(({ replicas }) => replicas) ?? [];
  return sum(caches) * (scheduledCounts.length === 0 ? 1 : Math.max(...scheduledCounts) / nodes.length);
}
