/** Adds up the plan's writes at today's rates, for answers that do not run a simulation. */

import { sum } from '../../base/collections/sum';
import type { Description } from '../../model/description/describe';
import type { MissedWrites } from '../../model/disks/kept-log';
import type { Costs } from './costs';
import { partsOf, randomKeys } from './parts';
import { emptyRange } from './pieces';
import { planStreams, writesNewKeys } from './streams';

export interface SteadyWrites {
  /** The bytes per second by which one copy of the data grows, before compression. */
  readonly insertRate: number;
  /** Returns the writes of so many seconds, with the Regions that take them. */
  readonly missedIn: (seconds: number) => MissedWrites[];
}

const dayMs = 86_400_000;

/** Returns the writes with which a simulation of the plan starts. No limit is assumed to refuse any. */
export function steadyWrites(described: Description, costs: Costs): SteadyWrites {
  const ranges = partsOf(described, costs, new Set(), false).map((part) => ({
    ...emptyRange(part, described.view.config.regionLimits),
    bytes: part.bytes,
  }));
  const rates = new Map(ranges.map((range) => [range.part, { toTails: 0, even: 0, evenInserts: 0 }]));
  const { streams } = planStreams(described, [0, dayMs], { ranges }, costs);
  for (const stream of streams)
    for (const { range, share } of stream.targets) {
      const rate = rates.get(range.part);
      if (rate === undefined) continue;
      const isToTails = writesNewKeys(stream) && range.part.tails !== randomKeys;
      rate[isToTails ? 'toTails' : 'even'] += stream.offered * share;
      if (!isToTails && stream.kind === 'insert') rate.evenInserts += stream.offered * share;
    }
  return {
    insertRate: sum(streams.map(({ kind, offered }) => (kind === 'insert' ? offered : 0))),
    missedIn: (seconds) =>
      ranges.flatMap(({ part, splitBytes }) => {
        const { toTails = 0, even = 0, evenInserts = 0 } = rates.get(part) ?? {};
        const { entryBytes, tails, regions } = part;
        return [
          { bytes: even * seconds, regions: regions + (evenInserts * seconds) / splitBytes, entryBytes },
          ...(toTails > 0 ? [{ bytes: toTails * seconds, regions: tails, entryBytes }] : []),
        ];
      }),
  };
}
