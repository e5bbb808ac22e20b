/**
 * Defines the keys `version`, `profile`, `formulas`, `observed`, `objectives` and `backups` of a plan. In a key's
 * specification, `fallback` is the default value, and `interval` says whether `{low, mid, high}` may replace a single
 * value.
 */

import { roleName } from '../../../../base/facts/roles';
import { tr } from '../../../../base/messages/message';
import { profiles } from '../../../../engines/formula/catalogue';
import type { KeySpec } from '../../schema/key-spec';
import { measuredRoles, memoryRoles, repairWays } from '../plan';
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

/** The keys for the measured use of CPU, disk and network, and for the QPS during the measurement. */
const utilizationKeys: readonly KeySpec[] = [
  {
    path: 'observed.qps',
    type: quantityUpTo('rate', '1000000000'),
    description: tr('QPS while the CPU use was measured; `workload.qps` if left out.'),
    example: '8000',
  },
  {
    path: 'observed.tidbCpu',
    type: shareType,
    description: tr('CPU use of the TiDB servers: a share of all their cores.'),
    example: '45 %',
  },
  {
    path: 'observed.tikvCpu',
    type: shareType,
    description: tr('CPU use of the TiKV stores: a share of all their cores.'),
    example: '60 %',
  },
  {
    path: 'observed.cpuSkew',
    type: { kind: 'map' },
    description: tr('CPU use of the busiest node, divided by the mean.'),
  },
  ...(['tikv', 'tidb'] as const).map((role) => ({
    path: `observed.cpuSkew.${role}`,
    type: { ...countUpTo('1000'), min: '1', interval: false },
    description: tr('For {name}.', { name: roleName(role) }),
    example: '1.5',
  })),
  {
    path: 'observed.tiflashCpu',
    type: shareType,
    description: tr('CPU use of TiFlash: a share of all its cores. With S3, of the Compute Nodes.'),
    example: '55 %',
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
    description: tr('On how many nodes the measurements were made. Later nodes share that load.'),
  },
  ...measuredRoles.map(
    (role): KeySpec => ({
      path: `observed.nodes.${role}`,
      type: { kind: 'integer', min: 1, max: 100_000 },
      description:
        role === 'tiflash'
          ? tr('Measured TiFlash nodes. With S3, the Compute Nodes.')
          : tr('Measured {name} nodes.', { name: roleName(role) }),
      example: role === 'tikv' ? '6' : '3',
    }),
  ),
  {
    path: 'observed.cores',
    type: { kind: 'map' },
    description: tr('The cores that the measured nodes had, if the hardware has changed since.'),
  },
  ...measuredRoles.map((role) => ({
    path: `observed.cores.${role}`,
    type: { ...countUpTo('10000000'), min: '0.1', interval: false },
    description: tr('Cores of all measured {name} nodes together.', { name: roleName(role) }),
    example: '96',
  })),
  {
    path: 'observed.blockCaches',
    type: { ...bytesUpTo('10 PB'), context: 'memory', interval: false },
    description: tr(
      'All block caches together when `cacheHitRate` was measured, if they have changed since.',
    ),
    example: '130 GiB',
  },
  {
    path: 'observed.replicas',
    type: { ...countUpTo('100'), min: '1', interval: false },
    description: tr('Copies of a Region during the measurements, if that number has changed since.'),
    example: '3',
  },
];

/** The keys for measurements of the running cluster. */
export const observedKeySpecs: readonly KeySpec[] = [
  {
    path: 'observed',
    type: { kind: 'map' },
    description: tr('What was measured on the cluster. It overrides the model.'),
  },
  {
    path: 'observed.regions',
    type: countUpTo('1e12'),
    description: tr('Regions of the cluster.'),
    example: '41000',
  },
  {
    path: 'observed.storeUsed',
    type: { ...bytesUpTo('10 PB'), or: 'share' },
    description: tr('What one TiKV store uses, as the mean over the stores: bytes, or a share of its disk.'),
    example: '610 GiB',
  },
  {
    path: 'observed.ingest',
    type: byteRateType,
    description: tr('Bytes written by the application: one copy, before compression.'),
    example: '40 GB/day',
  },
  {
    path: 'observed.cacheHitRate',
    type: shareType,
    description: tr('Share of the data blocks that TiKV finds in its block cache, at the peak.'),
    example: '97 %',
  },
  ...utilizationKeys,
  ...measuredOnKeys,
  ...memoryRoles.map((role) => ({
    path: `observed.${role}Memory`,
    type: { ...bytesUpTo('1 PB'), context: 'memory' as const, interval: false },
    description: tr(
      'Resident memory of the {name} process that uses most. The sizing says whether that is normal.',
      { name: roleName(role) },
    ),
    example: role === 'tikv' ? '38 GiB' : '4 GiB',
  })),
];

/** Matches the names of failure levels that `objectives.survive` accepts, such as `zone`. */
export const levelPattern = /^[A-Za-z0-9][-A-Za-z0-9_./]*$/;

/** The keys for the objectives that the cluster must meet. */
export const objectiveKeySpecs: readonly KeySpec[] = [
  {
    path: 'objectives',
    type: { kind: 'map' },
    description: tr('What the cluster must keep to.'),
  },
  {
    path: 'objectives.survive',
    type: { kind: 'text', pattern: levelPattern },
    description: tr(
      'The level at which the cluster must survive any one failure: a location label such as `zone`, or `host`.',
    ),
    example: 'zone',
  },
  {
    path: 'objectives.repair',
    type: { kind: 'word', words: repairWays },
    description: tr(
      'With `in-place`, the disks keep room for PD to rebuild the lost copies. With `replace`, you replace what is lost, and no room is kept.',
    ),
    fallback: 'in-place',
    example: 'replace',
  },
  {
    path: 'objectives.rto',
    type: durationUpTo('1 year'),
    description: tr('The longest downtime that applications may see after a failure.'),
    example: '30 s',
  },
  {
    path: 'objectives.rpo',
    type: durationUpTo('1 year'),
    description: tr('Time whose writes may be lost.'),
    example: '0',
  },
  {
    path: 'objectives.restore',
    type: { ...durationUpTo('1 year'), interval: false },
    description: tr('The longest time that the restore of a full snapshot may take.'),
    example: '4 h',
  },
  {
    path: 'objectives.p99',
    type: durationUpTo('1 h'),
    description: tr('Latency of 99 % of the queries.'),
    example: '50 ms',
  },
  {
    path: 'objectives.headroom',
    type: { ...shareType, max: '90 %', interval: false },
    description: tr('Space to keep free on the disks.'),
    fallback: '20 %',
    example: '20 %',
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
      'physical: compression, amplification and reserves as the engines have them. textbook: the factors 1.5 × 1.2 of TiDB’s capacity-planning text. `size --all` prints both.',
    ),
    fallback: 'physical',
    example: 'physical',
  },
  {
    path: 'formulas',
    type: { kind: 'map' },
    description: tr(
      'Formulas of the sizing, overridden by name with a number, an expression or an interval.',
    ),
  },
  {
    path: 'formulas.*',
    type: { kind: 'formula' },
    description: tr('An expression of the formula’s dimension.'),
    example: '1.4',
  },
];

/** The keys for the backups that BR keeps. */
export const backupKeySpecs: readonly KeySpec[] = [
  {
    path: 'backups',
    type: { kind: 'map' },
    description: tr('What BR keeps in object storage. `prices.s3` gives its price.'),
  },
  {
    path: 'backups.snapshots',
    type: { kind: 'integer', min: 1, max: 10_000 },
    description: tr('How many full snapshots are kept.'),
    fallback: '1',
    example: '7',
  },
  {
    path: 'backups.log',
    type: durationUpTo('10 years'),
    description: tr(
      'How long the log backup is kept, for a restore to a point in time. By default there is none.',
    ),
    example: '7 days',
  },
];
