/**
 * Defines every key of a scenario file. In a `path`, `*` is any key and `[]` is any item of a list. `fallback` is a
 * key's default value.
 */
import { type Template, tr } from '../../../base/messages/message';
import type { DimensionName } from '../../../base/units/dimension';
import { type KeySpec, keyTree, type QuantityType } from '../schema/key-spec';
import { writeKeys, writeMetrics } from './write-keys';

const durationType: QuantityType = {
  kind: 'quantity',
  dimension: 'duration',
  min: '0',
  max: '10 years',
  interval: false,
};

const failureKinds = [
  'crash',
  'hang',
  'pause',
  'power',
  'partition',
  'slowDisk',
  'fullDisk',
  'clock',
] as const;
/** The operations that an event's `do` may name. */
export const scenarioOperations = [
  'set',
  'scaleIn',
  'scaleOut',
  'evictLeader',
  'restart',
  'apply',
  'recover',
  'write',
  'delete',
  'drop',
  'split',
] as const;

/** The metrics that `expect` may name. Each is a key in the result of `simulate`, or a shorthand for such a key. */
export const scenarioMetrics: readonly {
  readonly name: string;
  readonly dimension: DimensionName;
  readonly description: Template;
}[] = [
  {
    name: 'downtime',
    dimension: 'duration',
    description: tr(
      'The longest interruption that applications see. `objectives.rto` in the plan file limits the same time.',
    ),
  },
  {
    name: 'rto',
    dimension: 'duration',
    description: tr(
      'The longest time that a Region is without a leader. Applications wait longer: see `downtime`.',
    ),
  },
  {
    name: 'unavailable',
    dimension: 'share',
    description: tr('Share of Regions without a quorum.'),
  },
  {
    name: 'lost',
    dimension: 'share',
    description: tr('Share of Regions without any replica.'),
  },
  {
    name: 'degraded',
    dimension: 'share',
    description: tr('Share of Regions with fewer replicas than configured.'),
  },
  {
    name: 'usedShare',
    dimension: 'share',
    description: tr('Disk usage of the store that `store` names.'),
  },
  {
    name: 'repair.startsMs',
    dimension: 'duration',
    description: tr('When repair starts.'),
  },
  {
    name: 'repair.endsMs',
    dimension: 'duration',
    description: tr('When repair is done.'),
  },
  {
    name: 'repair.bytes',
    dimension: 'bytes',
    description: tr('Bytes that repair copies.'),
  },
  ...writeMetrics,
];

const eventKeys: readonly KeySpec[] = [
  {
    path: 'events',
    type: { kind: 'list' },
    description: tr('What happens, and when.'),
  },
  {
    path: 'events[]',
    type: { kind: 'map' },
    description: tr('One event: a failure, the end of a failure, or an operation.'),
  },
  {
    path: 'events[].at',
    type: durationType,
    description: tr('The time of the event, counted from the start of the simulation.'),
    example: '45 min',
  },
  {
    path: 'events[].fail',
    type: { kind: 'text' },
    description: tr(
      'The failure domain that fails: its path or its unique name, or several with commas. `link=z1:z2` cuts the link between two sites. `s3` is TiFlash’s bucket.',
    ),
    example: 'zone=z3',
  },
  {
    path: 'events[].how',
    type: { kind: 'word-or-map', words: failureKinds },
    description: tr(
      'How it fails. `hang` is a stuck raftstore with open connections, and `pause` a process that stands still.',
    ),
    fallback: 'crash',
    example: 'crash',
  },
  ...failureKinds.map(
    (kind): KeySpec => ({
      path: `events[].how.${kind}`,
      type: { kind: 'map' },
      description: tr('How it fails, with details.'),
    }),
  ),
  {
    path: 'events[].how.partition.from',
    type: { kind: 'text' },
    description: tr('One side of the partition.'),
    example: 'zone=z1',
  },
  {
    path: 'events[].how.partition.to',
    type: { kind: 'text' },
    description: tr('The other side of the partition.'),
    example: 'zone=z2',
  },
  {
    path: 'events[].how.partition.oneWay',
    type: { kind: 'boolean' },
    description: tr('Only what goes from `from` to `to` is lost.'),
    fallback: 'false',
    example: 'true',
  },
  {
    path: 'events[].how.slowDisk.factor',
    type: { kind: 'quantity', dimension: 'factor', min: '1', max: '1000000', interval: false },
    description: tr('How many times slower the disk is.'),
    fallback: '1000',
    example: '10',
  },
  {
    path: 'events[].how.clock.by',
    type: { ...durationType, min: '-1 year', max: '1 year' },
    description: tr('How far the clock jumps.'),
    example: '5 s',
  },
  {
    path: 'events[].heal',
    type: { kind: 'text' },
    description: tr('The failure domain that is back, a link such as `link=z1:z2`, or `s3`.'),
    example: 'zone=z3',
  },
  {
    path: 'events[].do',
    type: { kind: 'word', words: scenarioOperations },
    description: tr('The operation to perform.'),
    example: 'set',
  },
  {
    path: 'events[].config',
    type: { kind: 'map' },
    description: tr('Settings of PD, or `tidb_gc_life_time`, for `do: set`.'),
  },
  {
    path: 'events[].config.*',
    type: { kind: 'any' },
    description: tr('A setting by its path.'),
    example: '2h',
  },
  {
    path: 'events[].store',
    type: { kind: 'text' },
    description: tr(
      'The store that is scaled in or restarted, or whose leaders are evicted. For `recover`: all lost stores, with commas.',
    ),
    example: '10.0.1.1:20160',
  },
  {
    path: 'events[].topology',
    type: { kind: 'text' },
    description: tr('The topology file for `apply` or `scaleOut`.'),
    example: 'scale-out.yaml',
  },
];

/** An example expectation for each dimension. Durations use `< 30 s`. */
const comparisonExamples: Partial<Record<DimensionName, string>> = {
  share: '= 0',
  bytes: '< 1 TB',
  byteRate: '> 10 MB/s',
  count: '< 100000',
};

/** The examples for the shares that nobody expects to be zero. */
const shareExamples: Partial<Record<string, string>> = {
  usedShare: '< 80 %',
  accepted: '> 99 %',
  hottest: '< 50 %',
};

const expectationKeys: readonly KeySpec[] = [
  {
    path: 'expect',
    type: { kind: 'list' },
    description: tr('The expectations to check. The command fails if one is not met.'),
  },
  {
    path: 'expect[]',
    type: { kind: 'map' },
    description: tr('A key of the result and what it must be.'),
  },
  ...scenarioMetrics.map(
    ({ name, dimension, description }): KeySpec => ({
      // Escape the dots, which are part of the metric's name and do not separate keys.
      path: `expect[].${name.replaceAll('.', '\\.')}`,
      type: { kind: 'comparison', dimension },
      description,
      example: shareExamples[name] ?? comparisonExamples[dimension] ?? '< 30 s',
    }),
  ),
  {
    path: 'expect[].percentile',
    type: { kind: 'quantity', dimension: 'count', min: '0', max: '100', interval: false },
    description: tr('The percentile of `rto`, over the Regions that lost their leader.'),
    example: '99',
  },
  {
    path: 'expect[].from',
    type: durationType,
    description: tr('The time from which the expectation must hold.'),
    example: '30 s',
  },
  {
    path: 'expect[].at',
    type: { kind: 'text', pattern: /^(end|[0-9].*)$/ },
    description: tr('When the expectation must hold: a time, or `end`.'),
    example: 'end',
  },
  {
    path: 'expect[].store',
    type: { kind: 'text' },
    description: tr('The store to which `usedShare` refers.'),
    example: 'tikv-7',
  },
];

const scenarioKeys: readonly KeySpec[] = [
  {
    path: 'topology',
    type: { kind: 'text' },
    description: tr('The topology to simulate, relative to this file’s folder.'),
    example: 'topology.yaml',
  },
  {
    path: 'seed',
    type: { kind: 'integer', min: 0, max: 4_294_967_295 },
    description: tr('Seed of the random numbers: the same seed, the same run.'),
    fallback: '1',
    example: '1',
  },
  {
    path: 'state',
    type: { kind: 'map' },
    description: tr(
      'The state of the cluster at the start. By default, it comes from the plan file or the saved pd-ctl output.',
    ),
  },
  {
    path: 'state.fill',
    type: { kind: 'quantity', dimension: 'share', min: '0', max: '100 %', interval: false },
    description: tr(
      'How full the disks are. By default, the plan file decides. Without an amount of data there, up to 60 % is assumed.',
    ),
    example: '60 %',
  },
  {
    path: 'state.regions',
    type: { kind: 'quantity', dimension: 'count', min: '1', max: '1e10', interval: false },
    description: tr('The number of Regions in the cluster.'),
    example: '20000',
  },
  ...eventKeys,
  ...writeKeys,
  {
    path: 'until',
    type: durationType,
    description: tr(
      'How long to simulate: at most 30 days, or 10 years with writes. Default: 10 min after the last event.',
    ),
    example: '6 h',
  },
  ...expectationKeys,
];

export const scenarioTree = keyTree(scenarioKeys);
