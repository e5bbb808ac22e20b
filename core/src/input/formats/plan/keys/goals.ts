/**
 * Defines the keys `version`, `profile`, `formulas`, `observed`, `objectives` and `backups` of a plan. In a key's
 * specification, `fallback` is the default value, and `interval` says whether `{low, mid, high}` may replace a single
 * value.
 */

import { roleName } from '../../../../base/facts/roles';
import { tr } from '../../../../base/messages/message';
import { profiles } from '../../../../engines/formula/catalogue';
import type { KeySpec } from '../../schema/key-spec';
import { type MeasuredRole, meansByRole, measuredRoles, memoryRoles, repairWays } from '../plan';
import {
  byteRateType,
  bytesUpTo,
  countUpTo,
  durationUpTo,
  nodePriceType,
  quantityUpTo,
  shareType,
} from './types';

export const versionKeySpecs: readonly KeySpec[] = [
  {
    path: 'version',
    type: { kind: 'text', pattern: /^v?\d+\.\d+\.\d+([-+].*)?$|^nightly$/ },
    description: tr('Version of TiDB that the cluster runs or will run.'),
    example: 'v8.5.0',
  },
];

/** The keys that are measured together, and are meaningful only as a set. */
const cpuKeys = ['observed.qps', 'observed.tidbCpu', 'observed.tikvCpu'];
const ofCpuUse = { decides: 'load', panel: 'Overview › System Info › CPU Usage' } as const;
const anyMeanOf = (role: MeasuredRole) => meansByRole[role].map((key) => `observed.${key}`).join('|');
const memoryPanels: Readonly<Record<string, string>> = {
  tikv: 'TiKV-Details › Cluster › Memory',
  tidb: 'TiDB › Server › Memory Usage',
};

/** The keys for the measured use of CPU, disk and network, and for the QPS during the measurement. */
const utilizationKeys: readonly KeySpec[] = [
  {
    path: 'observed.qps',
    type: quantityUpTo('rate', '1000000000'),
    description: tr('The QPS at the time when the CPU use was measured. The default is `workload.qps`.'),
    example: '8000',
    decides: 'load',
    tiedTo: cpuKeys,
  },
  {
    path: 'observed.tidbCpu',
    type: shareType,
    description: tr('Measured CPU use of the TiDB servers, as a percentage of all their cores.'),
    example: '45 %',
    ...ofCpuUse,
    moves: ['tidb.count', 'tidb.use'],
    tiedTo: [...cpuKeys, 'observed.nodes.tidb', 'observed.cores.tidb'],
  },
  {
    path: 'observed.tikvCpu',
    type: shareType,
    description: tr('Measured CPU use of the TiKV stores, as a percentage of all their cores.'),
    example: '60 %',
    ...ofCpuUse,
    moves: ['tikv.cpuUse'],
    tiedTo: [...cpuKeys, 'observed.nodes.tikv', 'observed.cores.tikv', 'observed.replicas'],
  },
  {
    path: 'observed.cpuSkew',
    type: { kind: 'map' },
    description: tr('CPU use of the busiest node of each component, divided by the mean of its nodes.'),
  },
  ...(['tikv', 'tidb'] as const).map((role) => ({
    path: `observed.cpuSkew.${role}`,
    type: { ...countUpTo('1000'), min: '1', interval: false },
    description: tr('CPU use of the busiest {name} node, divided by the mean of that component’s nodes.', {
      name: roleName(role),
    }),
    example: '1.5',
  })),
  {
    path: 'observed.tiflashCpu',
    type: shareType,
    description: tr(
      'Measured CPU use of TiFlash, as a percentage of all its cores. In disaggregated mode, count only the Compute Nodes.',
    ),
    example: '55 %',
    ...ofCpuUse,
  },
  {
    path: 'observed.tiflashDiskBandwidth',
    type: shareType,
    description: tr('Use of TiFlash’s disk bandwidth, the mean over the nodes that run queries.'),
    example: '30 %',
  },
  {
    path: 'observed.tiflashNetwork',
    type: shareType,
    description: tr('Use of TiFlash’s network bandwidth, the mean over the nodes that run queries.'),
    example: '20 %',
  },
];

/** The keys that describe the cluster at the time of the measurements. */
const measuredOnKeys: readonly KeySpec[] = [
  {
    path: 'observed.nodes',
    type: { kind: 'map' },
    description: tr(
      'The number of nodes when the values in `observed` were measured. Nodes that are added later share that load.',
    ),
  },
  ...measuredRoles.map(
    (role): KeySpec => ({
      path: `observed.nodes.${role}`,
      type: { kind: 'integer', min: 1, max: 100_000 },
      description:
        role === 'tiflash'
          ? tr(
              'The number of TiFlash nodes during the measurements. In disaggregated mode, count only the Compute Nodes.',
            )
          : tr('The number of {name} nodes during the measurements.', { name: roleName(role) }),
      example: role === 'tikv' ? '6' : '3',
      needs: [`observed.${role}Cpu|${anyMeanOf(role)}`],
    }),
  ),
  {
    path: 'observed.cores',
    type: { kind: 'map' },
    description: tr(
      'The total cores of each component during the measurements. Set this if the hardware has changed since.',
    ),
  },
  ...measuredRoles.map((role) => ({
    path: `observed.cores.${role}`,
    type: { ...countUpTo('10000000'), min: '0.1', interval: false },
    description: tr('The total cores of all {name} nodes during the measurements.', { name: roleName(role) }),
    example: '96',
    needs: [`observed.${role}Cpu`],
  })),
  {
    path: 'observed.blockCaches',
    type: { ...bytesUpTo('10 PB'), context: 'memory', interval: false },
    description: tr(
      'The total size of all block caches when `cacheHitRate` was measured. Set this if it has changed since.',
    ),
    example: '130 GiB',
    needs: ['observed.cacheHitRate'],
  },
  {
    path: 'observed.replicas',
    type: { ...countUpTo('100'), min: '1', interval: false },
    description: tr(
      'The number of replicas of a Region during the measurements. Set this if it has changed since.',
    ),
    example: '3',
    needs: [anyMeanOf('tikv')],
  },
];

/** The keys for measurements of the running cluster. */
export const observedKeySpecs: readonly KeySpec[] = [
  {
    path: 'observed',
    type: { kind: 'map' },
    description: tr('Values measured on the running cluster. They replace the model’s estimates.'),
    decides: 'capacity',
  },
  {
    path: 'observed.regions',
    type: countUpTo('1e12'),
    description: tr('The number of Regions in the cluster.'),
    example: '41000',
  },
  {
    path: 'observed.storeUsed',
    type: { ...bytesUpTo('10 PB'), or: 'share' },
    description: tr('The mean disk space that a TiKV store uses, in bytes or as a percentage of its disk.'),
    example: '610 GiB',
    moves: ['storage.provisioned', 'tikv.diskUse'],
    tiedTo: ['observed.nodes.tikv', 'observed.replicas'],
    panel: 'TiKV-Details › Cluster › Store size',
  },
  {
    path: 'observed.otherFiles',
    type: { ...bytesUpTo('10 PB'), interval: false },
    description: tr(
      'The mean space that other files, such as logs and backups, take on the disk of a TiKV store: its capacity minus its available and its used size. They come on top of `storeUsed` and `sizeOnDisk`, and include the file system’s reserve. Without this key, ext4’s 5 % are assumed.',
    ),
    example: '120 GiB',
    needs: ['observed.storeUsed|workload.data'],
    moves: ['tikv.diskUse'],
  },
  {
    path: 'observed.tiflashUsed',
    type: { ...bytesUpTo('10 PB'), interval: false },
    description: tr(
      'The disk space that all TiFlash nodes use together. It replaces the estimate from the tables, which still give the number of replicas. It does not count in disaggregated mode.',
    ),
    example: '360 GiB',
  },
  {
    path: 'observed.ingest',
    type: byteRateType,
    description: tr('The rate at which the application writes data, for one replica before compression.'),
    example: '40 GB/day',
  },
  {
    path: 'observed.cacheHitRate',
    type: shareType,
    description: tr('The hit rate of TiKV’s block cache for data blocks, at peak load.'),
    example: '97 %',
    needs: ['workload.qps'],
    tiedTo: ['observed.blockCaches'],
    panel: 'TiKV-Details › RocksDB - kv › Block cache hit › data',
  },
  ...utilizationKeys,
  ...measuredOnKeys,
  ...memoryRoles.map((role) => ({
    path: `observed.${role}Memory`,
    type: { ...bytesUpTo('1 PB'), context: 'memory' as const, interval: false },
    description: tr(
      'Resident memory of the {name} process that uses the most. `size` says whether that is normal.',
      { name: roleName(role) },
    ),
    example: role === 'tikv' ? '38 GiB' : '4 GiB',
    decides: 'memory' as const,
    ...(memoryPanels[role] && { panel: memoryPanels[role] }),
  })),
];

/** Matches the names of failure levels that `objectives.survive` accepts, such as `zone`. */
export const levelPattern = /^[A-Za-z0-9][-A-Za-z0-9_./]*$/;

/** The keys for the objectives that the cluster must meet. */
export const objectiveKeySpecs: readonly KeySpec[] = [
  {
    path: 'objectives',
    type: { kind: 'map' },
    description: tr(
      'The objectives that the cluster must meet, such as the failure to survive and the longest downtime.',
    ),
  },
  {
    path: 'objectives.survive',
    type: { kind: 'text', pattern: levelPattern },
    description: tr(
      'The kind of failure domain whose loss the cluster must survive: a location label such as `zone`, or `host`.',
    ),
    example: 'zone',
    decides: 'service',
  },
  {
    path: 'objectives.rebuild',
    type: { kind: 'text', pattern: levelPattern },
    description: tr(
      'The largest loss whose replicas the other disks must have room to rebuild: `host`, a location label such as `zone`, or `none`. The cluster must also survive it. With `repair: in-place`, the default is `objectives.survive`.',
    ),
    fallback: 'host',
    example: 'zone',
    decides: 'capacity',
  },
  {
    path: 'objectives.repair',
    type: { kind: 'word', words: repairWays },
    description: tr(
      'How much room the disks keep for the repair of a loss. With `anywhere`, PD can finish the repair on any store that its rules allow, also in another zone. With `in-place`, no disk reaches PD’s limit, so the replicas stay as far apart as before. With `replace`, you replace the failed machines, and no room is kept.',
    ),
    fallback: 'anywhere',
    example: 'replace',
    decides: 'capacity',
  },
  {
    path: 'objectives.rto',
    type: durationUpTo('1 year'),
    description: tr('The longest downtime that applications may see after a failure.'),
    example: '30 s',
    decides: 'rto',
  },
  {
    path: 'objectives.rpo',
    type: durationUpTo('1 year'),
    description: tr('The longest period of recent writes that may be lost in a failure.'),
    example: '0',
    decides: 'rpo',
  },
  {
    path: 'objectives.restore',
    type: { ...durationUpTo('1 year'), interval: false },
    description: tr('The longest time that the restore of a full snapshot may take.'),
    example: '4 h',
    moves: ['restore.time'],
    decides: 'nodes',
  },
  {
    path: 'objectives.p99',
    type: durationUpTo('1 h'),
    description: tr('The latency within which 99 % of the queries must finish.'),
    example: '50 ms',
    decides: 'p99',
  },
  {
    path: 'objectives.headroom',
    type: { ...shareType, max: '90 %', interval: false },
    description: tr('The percentage of disk space to keep free.'),
    fallback: '20 %',
    example: '20 %',
    moves: ['storage.usable', 'tikv.diskUse'],
    decides: 'capacity',
    assumption: tr('Headroom of 20 % is assumed.'),
  },
  {
    path: 'objectives.budget',
    type: { ...nodePriceType, max: '1000000 USD/h', interval: false },
    description: tr('The most that a designed cluster may cost. It needs a `catalogue` with prices.'),
    example: '20000 USD/month',
  },
];

/** The keys that choose how sizes are computed. */
export const sizingMethodKeySpecs: readonly KeySpec[] = [
  {
    path: 'profile',
    type: { kind: 'word', words: [...profiles].reverse() },
    description: tr(
      'The set of sizing formulas. `physical` models the compression, amplification and reserves of the storage engines. `textbook` uses the factors 1.5 × 1.2 of TiDB’s capacity-planning text. The JSON of `size` has both.',
    ),
    fallback: 'physical',
    example: 'physical',
    decides: 'capacity',
  },
  {
    path: 'formulas',
    type: { kind: 'map' },
    description: tr('Overrides sizing formulas by name, each with a number, an expression or an interval.'),
    decides: 'capacity',
  },
  {
    path: 'formulas.*',
    type: { kind: 'formula' },
    description: tr(
      'The number, expression or interval that replaces the sizing formula of this name. It must be the same kind of quantity.',
    ),
    example: '1.4',
  },
];

/** The keys for the backups that BR keeps. */
export const backupKeySpecs: readonly KeySpec[] = [
  {
    path: 'backups',
    type: { kind: 'map' },
    description: tr(
      'The backups that BR keeps in object storage. `prices.s3` gives the price of that storage.',
    ),
    moves: ['backup.storage', 'backup.time'],
  },
  {
    path: 'backups.snapshots',
    type: { kind: 'integer', min: 1, max: 10_000 },
    description: tr('How many full snapshot backups are kept.'),
    fallback: '1',
    example: '7',
    needs: ['workload.data'],
  },
  {
    path: 'backups.log',
    type: durationUpTo('10 years'),
    description: tr(
      'How long the log backup is kept, for a restore to a point in time. By default there is none.',
    ),
    example: '7 days',
    needs: ['workload.qps|observed.ingest', 'workload.data'],
  },
];
