/**
 * PD's schedulers as a table: their names, and which versions run them without being asked.
 * Source: tikv/pd pkg/schedule/types/type.go and config/config.go DefaultSchedulers.
 */
import { atLeast, broughtBy } from '../../../base/facts/versions';

/** Versions by which PD runs a scheduler without being asked: `DefaultSchedulers` at the tags v5.0.0 to v8.5.7. */
export interface DefaultVersions {
  readonly since: string;
  /** The first that do not, as `broughtBy` reads them. */
  readonly until?: readonly string[];
}

export interface SchedulerRow {
  /** As `schedulers-v2` of PD's configuration spells it. */
  readonly type: string;
  /** As `pd-ctl scheduler show` and the operators spell it. */
  readonly name: string;
  readonly defaults?: DefaultVersions;
}

const always: DefaultVersions = { since: 'v2.0.0' };
const ofWitnesses: DefaultVersions = { since: 'v6.6.0', until: ['v7.5.5', 'v8.0.0'] };

function row(type: string, defaults?: DefaultVersions): SchedulerRow {
  return { type, name: `${type}-scheduler`, ...(defaults && { defaults }) };
}

export const schedulerCatalogue: readonly SchedulerRow[] = [
  row('balance-region', always),
  row('balance-leader', always),
  { ...row('hot-region', always), name: 'balance-hot-region-scheduler' },
  row('evict-slow-store', { since: 'v7.6.0' }),
  row('evict-stopping-store', { since: 'v8.5.5' }),
  row('balance-witness', ofWitnesses),
  row('transfer-witness-leader', ofWitnesses),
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

export function schedulerOf(type: string): SchedulerRow | undefined {
  return schedulerCatalogue.find((found) => found.type === type);
}

/** The schedulers that PD of this version runs though nobody asked for them. */
export function defaultSchedulersOf(version: string): readonly SchedulerRow[] {
  return schedulerCatalogue.filter(
    ({ defaults }) =>
      defaults !== undefined &&
      atLeast(version, defaults.since) &&
      broughtBy(version, defaults.until ?? []) === undefined,
  );
}
