/**
 * Lists PD's schedulers, and the versions that run each by default. Source: tikv/pd pkg/schedule/types/type.go and
 * config/config.go DefaultSchedulers.
 */
import { atLeast, introducingRelease } from '../../../base/facts/versions';

/** The versions in which a scheduler runs by default, from `DefaultSchedulers` at the tags v5.0.0 to v8.5.7. */
export interface DefaultVersions {
  readonly since: string;
  /**
   * The releases that dropped the scheduler from the defaults, one for each release branch. The last entry also covers
   * all later branches.
   */
  readonly until?: readonly string[];
}

export interface SchedulerRow {
  /** The name in `schedulers-v2` of PD's configuration. */
  readonly type: string;
  /** The name in `pd-ctl scheduler show` and in operators. */
  readonly name: string;
  readonly defaults?: DefaultVersions;
}

const sinceEarliestVersion: DefaultVersions = { since: 'v2.0.0' };
const witnessVersions: DefaultVersions = { since: 'v6.6.0', until: ['v7.5.5', 'v8.0.0'] };

function row(type: string, defaults?: DefaultVersions): SchedulerRow {
  return { type, name: `${type}-scheduler`, ...(defaults && { defaults }) };
}

export const schedulerCatalogue: readonly SchedulerRow[] = [
  row('balance-region', sinceEarliestVersion),
  row('balance-leader', sinceEarliestVersion),
  { ...row('hot-region', sinceEarliestVersion), name: 'balance-hot-region-scheduler' },
  row('evict-slow-store', { since: 'v7.6.0' }),
  row('evict-stopping-store', { since: 'v8.5.5' }),
  row('balance-witness', witnessVersions),
  row('transfer-witness-leader', witnessVersions),
  row('split-bucket', { since: 'v6.1.0', until: ['v7.1.0'] }),
  row('label', { since: 'v2.1.0', until: ['v5.2.0'] }),
  row('evict-leader'),
  row('grant-leader'),
  row('evict-slow-trend'),
  row('grant-hot-region'),
  row('shuffle-leader'),
  row('shuffle-region'),
  row('shuffle-hot-region'),
  row('random-merge'),
  row('scatter-range'),
  row('balance-range'),
];

function isNoLongerDefault(version: string, { until = [] }: DefaultVersions): boolean {
  return introducingRelease(version, until) !== undefined;
}

export function schedulerOf(type: string): SchedulerRow | undefined {
  return schedulerCatalogue.find((scheduler) => scheduler.type === type);
}

/** Returns the schedulers that this version of PD runs by default. */
export function defaultSchedulersOf(version: string): readonly SchedulerRow[] {
  return schedulerCatalogue.filter(
    ({ defaults }) =>
      defaults !== undefined && atLeast(version, defaults.since) && !isNoLongerDefault(version, defaults),
  );
}
