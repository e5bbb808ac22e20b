/** How often something fails in a cluster, by the plan's failures of one machine, rack, zone, region or disk. */

import type { Interval } from '../../base/units/quantity';
import type { GivenValue } from '../../engines/formula/sheet';
import { rankOf } from '../../input/cluster/level-names';
import { standings } from '../../input/cluster/location';
import { sources } from './assumptions';
import { add, times } from './intervals';
import type { Subject } from './subject';

/** Nothing where the plan says nothing of failures, or none of what it names is there. */
export function failureInputs({ cluster, plan }: Subject): [string, GivenValue][] {
  const { levels, repair } = plan?.failures ?? {};
  const rates = [...(levels ?? [])].map(([level, rate]): Interval => {
    const count = countOf(cluster, level);
    return times(rate.value, { low: count, mid: count, high: count });
  });
  const all = add(rates);
  if (all.high <= 0) return [];
  const given = (value: Interval): GivenValue => ({ value, source: sources.plan });
  const hours = ({ low, mid, high }: Interval) => times({ low, mid, high }, perMs);
  return [
    ['failures_of_all', given(all)],
    ...(repair === undefined ? [] : [['repair_time', given(hours(repair.value))] as [string, GivenValue]]),
  ];
}

const perMs: Interval = { low: 1 / 3_600_000, mid: 1 / 3_600_000, high: 1 / 3_600_000 };

function countOf(cluster: Subject['cluster'], level: string): number {
  const { instances, replication } = cluster;
  if (level === 'disk') return instances.filter(({ role }) => role === 'tikv' || role === 'tiflash').length;
  const where = [...standings(cluster).values()];
  if (level === 'host') return new Set(where.map(({ machine }) => machine)).size;
  const label = replication.locationLabels.value.find((name) => rankOf(name) === rankOf(level));
  if (label === undefined) return 0;
  return new Set(where.flatMap(({ value }) => value(label) ?? [])).size;
}
