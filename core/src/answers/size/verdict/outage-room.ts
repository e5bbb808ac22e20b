/**
 * Finds how long an outage the disks have room for. While a store is absent, the others keep the Raft log for it. The
 * writes are those of `simulate --writes`, but they are added up instead of simulated.
 */

import { fewest } from '../../../base/collections/fewest';
import { groupBy } from '../../../base/collections/maps';
import { sum } from '../../../base/collections/sum';
import { type Message, message, tr } from '../../../base/messages/message';
import type { Unrendered } from '../../../base/messages/rendered';
import { printDuration } from '../../../base/units/print';
import type { Description } from '../../../model/description/describe';
import { repairDelayMs } from '../../../model/description/failures/repair-delay';
import type { Node } from '../../../model/description/nodes';
import type { DescribedStore } from '../../../model/description/stores';
import { knowsFill } from '../../../model/disks/account/known-fill';
import { refusesWritesWith, takesNoReplicas } from '../../../model/disks/account/limits';
import { storeDisks, storedSizeOf } from '../../../model/disks/account/store-disks';
import { isMostlyLog, keptLogBytes, logRuleOf, longestOutageMinutes } from '../../../model/disks/kept-log';
import { levelName } from '../../../model/results/names';
import type { OutageRoom } from '../../../model/results/size/outage-room';
import type { IntervalEnd } from '../../../model/sizing/intervals';
import { fileSystemShareOf } from '../../../model/sizing/reserve';
import { Costs } from '../../../simulator/writes/costs';
import { steadyWrites } from '../../../simulator/writes/steady';
import { storeOutages } from '../../judge/store-outages';

const messages = {
  anyOne: tr('If one {level} stays down, the Raft log fills the other disks in {time}.'),
  now: tr('If the absent stores stay down, the Raft log fills the other disks in {time}.'),
  about: tr('about {time}'),
  range: tr('about {time}, at worst {earliest}'),
};

const hourMs = 3_600_000;

/** The earliest time is named if it is below this share of the likely one. */
const notablyEarlier = 0.7;

/** One disk of the remaining stores. `share` is the fraction of all Regions that have a replica on it. */
interface RemainingDisk {
  readonly share: number;
  readonly regionCount: number;
  readonly capacityBytes: number;
  readonly availableBytes: number;
}

/**
 * Returns the shortest time in which the kept log fills a disk, over the losses that the plan must survive. Undefined if
 * the writes or the fill are unknown, if the Regions reach their limits first, or if PD rebuilds the replicas in time.
 */
export function outageRoomOf(described: Description): Unrendered<OutageRoom> | undefined {
  if (!knowsWrites(described) || !knowsFill({ described })) return undefined;
  const shareOf = replicaShares(described);
  const costs = new Costs(described);
  const likely = growthOf(described, costs, 'mid');
  const [shortest] = storeOutages(described, shareOf)
    .flatMap(({ level, absent, keepsQuorums, staysUnrepaired }) => {
      const disks = remainingDisks(described, absent, shareOf);
      // The absent stores hold about this share of each remaining store's Regions.
      const missed = Math.min(1, sum([...absent].map(shareOf)));
      const fullMs = msUntilFull(described, disks, missed, likely);
      if (fullMs === undefined) return [];
      const delayMs = repairDelayMs(described);
      const isTooLate =
        fullMs <= delayMs ||
        disksAfter(disks, missed, likely(delayMs)).every((disk) => takesNoReplicas(described, disk));
      return (isTooLate || staysUnrepaired()) && keepsQuorums() ? { level, disks, missed, fullMs } : [];
    })
    .sort((a, b) => a.fullMs - b.fullMs);
  if (shortest === undefined) return undefined;
  const { level, disks, missed, fullMs } = shortest;
  const earliestMs = msUntilFull(described, disks, missed, growthOf(described, costs, 'high')) ?? fullMs;
  const time = message(earliestMs < notablyEarlier * fullMs ? messages.range : messages.about, {
    time: printRoundedDown(fullMs),
    earliest: printRoundedDown(earliestMs),
  });
  const sentence =
    level === null
      ? message(messages.now, { time })
      : message(messages.anyOne, { level: levelName(level), time });
  return { level, fullMs, earliestMs, sentence };
}

/**
 * Returns a test for whether the kept log fills a disk while some stores are absent for `ms`. It gives the lowest estimate
 * of the writes at which that happens. There is no test if the writes or the fill are unknown.
 */
export function logFillTestOf(
  described: Description,
  ms: number,
): ((absent: ReadonlySet<Node>) => IntervalEnd | undefined) | undefined {
  if (!knowsWrites(described) || !knowsFill({ described })) return undefined;
  const [shareOf, costs] = [replicaShares(described), new Costs(described)];
  const growths = (['low', 'mid'] as const).map((end) => ({
    end,
    growth: growthOf(described, costs, end)(ms),
  }));
  return (absent) => {
    const disks = remainingDisks(described, absent, shareOf).filter((disk) => !isFull(described, disk));
    const missed = Math.min(1, sum([...absent].map(shareOf)));
    const fills = (growth: Growth) =>
      disksAfter(disks, missed, growth).some((disk) => isFull(described, disk));
    return growths.find(({ growth }) => fills(growth) && !fills({ ...growth, logBytes: 0 }))?.end;
  };
}

/** A TiKV without a reserve writes until nothing is left. */
function isFull(described: Description, disk: RemainingDisk): boolean {
  return disk.availableBytes <= 0 || refusesWritesWith(described, disk);
}

/** Prints a limit in whole minutes, hours or days, rounded down. */
function printRoundedDown(ms: number): Message {
  const unitMs = ms < 2 * hourMs ? 60_000 : ms < 72 * hourMs ? hourMs : 24 * hourMs;
  return printDuration(Math.floor(ms / unitMs) * unitMs);
}

/** Returns true if the plan gives the written bytes, or the queries and how many of them write. */
function knowsWrites({ demand: { subject } }: Description): boolean {
  const { plan, workload } = subject;
  return (
    plan?.observed.ingest !== undefined ||
    plan?.formulas.some(({ name }) => name === 'write_rate') === true ||
    (workload.knowsQueries && (plan?.workload.reads ?? plan?.workload.statements) !== undefined)
  );
}

/** Returns a function for the fraction of all Regions that have a replica on a TiKV store. */
function replicaShares({ stores, demand }: Description): (node: Node) => number {
  const sizes = new Map(
    stores.flatMap(({ node, store }) => (node.role === 'tikv' ? [[node, store.regionSizeMib] as const] : [])),
  );
  const copyMib = sum([...sizes.values()]) / demand.subject.copies;
  return (node) => Math.min(1, (sizes.get(node) ?? 0) / copyMib || 0);
}

function remainingDisks(
  described: Description,
  absent: ReadonlySet<Node>,
  shareOf: (node: Node) => number,
): RemainingDisk[] {
  const accounts = storeDisks(described);
  const { includesPlaceholder } = storedSizeOf(described);
  const freeBytes = ({ node }: DescribedStore) => {
    const account = accounts.get(node.id);
    if (account === undefined) return 0;
    const placeholderBytes = includesPlaceholder || account.isMeasured ? 0 : account.placeholderBytes;
    const sizeBytes = account.sizeBytes * (1 - fileSystemShareOf(described.demand.subject));
    return sizeBytes - account.ownBytes - account.otherBytes - placeholderBytes;
  };
  return [...groupBy(described.stores, ({ disk }) => disk).values()].flatMap((stores) => {
    const remaining = stores.filter(({ node }) => node.role === 'tikv' && !absent.has(node));
    const store = remaining[0]?.store;
    if (store === undefined) return [];
    return {
      share: sum(remaining.map(({ node }) => shareOf(node))),
      regionCount: store.regionCount,
      capacityBytes: store.capacityBytes,
      availableBytes: sum(stores.map(freeBytes)),
    };
  });
}

/** What one replica of all Regions has added to the disks, if each of them lacks a replica. */
interface Growth {
  readonly logBytes: number;
  readonly dataBytes: number;
}

/** Returns a function for the growth after some time. `end` selects the estimates of the writes and the compression. */
function growthOf(described: Description, costs: Costs, end: IntervalEnd): (ms: number) => Growth {
  const rule = logRuleOf(described, end);
  const { missedIn, insertRate } = steadyWrites(described, costs);
  const rate = costs.sheet.value('write_rate');
  const pace = rate?.mid ? rate[end] / rate.mid : 1;
  return (ms) => ({
    logBytes: sum(missedIn((pace * ms) / 1000).map((missed) => keptLogBytes(rule, missed))),
    dataBytes: (insertRate * costs.diskPerByte * ms) / 1000,
  });
}

function disksAfter(disks: readonly RemainingDisk[], missed: number, growth: Growth): RemainingDisk[] {
  const bytes = growth.dataBytes + missed * growth.logBytes;
  return disks.map((disk) => ({ ...disk, availableBytes: disk.availableBytes - disk.share * bytes }));
}

/** Returns the last whole minute before a store refuses writes. Undefined if none does, or if the log is not the cause. */
function msUntilFull(
  described: Description,
  disks: readonly RemainingDisk[],
  missed: number,
  growthAfter: (ms: number) => Growth,
): number | undefined {
  const isFullAfter = (minutes: number) =>
    disksAfter(disks, missed, growthAfter(minutes * 60_000)).some((disk) => isFull(described, disk));
  const minutes = isFullAfter(longestOutageMinutes)
    ? fewest(isFullAfter, 24 * 60, longestOutageMinutes)
    : undefined;
  if (!minutes) return undefined;
  const { logBytes, dataBytes } = growthAfter(minutes * 60_000);
  return isMostlyLog(missed * logBytes, missed * logBytes + dataBytes)
    ? Math.max(1, minutes - 1) * 60_000
    : undefined;
}
