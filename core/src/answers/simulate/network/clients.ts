/** Finds what the clients of each site see at the end of a simulation, and whether requests have become slower. */

import { groupBy } from '../../../base/collections/maps';
import { message, tr } from '../../../base/messages/message';
import { paragraph } from '../../../base/messages/punctuation';
import type { Unrendered } from '../../../base/messages/rendered';
import { printWait } from '../../../base/units/print';
import type { Reach } from '../../../model/network/reach';
import { byName } from '../../../model/network/sites';
import { differsNoticeably, isServing, meanWaitsOf, type Waits } from '../../../model/network/waits';
import { waitsFrom } from '../../../model/network/waits-after-cut';
import type { BySite, Slowdown } from '../../../model/results/network/cut-result';
import { stopsService } from '../../../model/results/service';
import { mayDiskBeFull } from '../../../simulator/simulation/client';
import { alsoFailing } from '../../cuts/site-reach';
import type { Ending } from '../ending';

const messages = {
  write: tr('After the failure, a write waits {after} on the network instead of {before}.'),
  read: tr('Afterwards a read waits {after} on the network instead of {before}.'),
  writeMeanwhile: tr('Meanwhile a write waits {after} on the network instead of {before}.'),
  readMeanwhile: tr('Meanwhile a read waits {after} on the network instead of {before}.'),
};

/** Returns each site that has a TiDB which runs. `offline` is the share of the Regions without a majority at the end. */
export function siteClientsOf(run: Ending, offline: number): Unrendered<BySite> {
  const { stage, lastPeriod } = run;
  const reach = reachAtEnd(run);
  const isStopped = stopsService(lastPeriod.service);
  const refused = lastPeriod.unsynced + (mayDiskBeFull(stage) ? lastPeriod.refused : 0);
  const sites = [...groupBy(reach.origins, ({ site }) => site.name)]
    .sort(([a], [b]) => byName(a, b))
    .map(([site, origins]) => {
      const isCut = reach.situation.cuts.length > 0 || origins.some(({ isCutOff }) => isCutOff);
      const byCut = isCut ? reach.failingAt(origins) : { low: 0, mid: 0, high: 0 };
      return {
        site,
        failing: alsoFailing(alsoFailing(byCut, isStopped ? 1 : offline), refused),
        waits: isStopped || offline === 1 ? null : waitsFrom(reach, origins),
      };
    });
  const slowdown = isStopped || offline === 1 ? undefined : slowdownOf(run, reach);
  return { sites, ...(slowdown && { slowdown }) };
}

/** Once PD has rebuilt every replica, the stores that are down no longer count for any majority. */
function reachAtEnd({ stage, lastPeriod }: Ending): Reach {
  const { ledger, reaches } = stage;
  const isRepaired = ledger.repairs.length > 0 && ledger.lacking().length === 0 && lastPeriod.noQuorum === 0;
  const serving = new Set(lastPeriod.serving);
  const members = lastPeriod.members.filter(
    (node) => !isRepaired || node.role !== 'tikv' || serving.has(node),
  );
  return reaches.atEnd(lastPeriod, members);
}

function slowdownOf({ stage, worstPeriod }: Ending, atEnd: Reach): Unrendered<Slowdown> | undefined {
  const { network } = stage.reaches;
  if (network.sites.all.length < 2 || !isServing(network)) return undefined;
  const before = meanWaitsOf(network);
  const slower = (reach: Reach, lasts: boolean) => {
    const after =
      reach.failing.high > 0
        ? null
        : waitsFrom(
            reach,
            reach.origins.filter(({ isUsed }) => isUsed),
          );
    const isLonger = (key: keyof Waits) =>
      after !== null && after[key] > before[key] && differsNoticeably(after[key], before[key]);
    const key = (['writeMs', 'readMs'] as const).find(isLonger);
    if (after === null || key === undefined) return undefined;
    const [lasting, passing] =
      key === 'writeMs' ? [messages.write, messages.writeMeanwhile] : [messages.read, messages.readMeanwhile];
    const sentence = message(lasts ? lasting : passing, {
      after: printWait(after[key]),
      before: printWait(before[key]),
    });
    return { before, after, lasts, sentence };
  };
  const lastCut = stage.periods.findLast(({ reach }) => reach)?.reach;
  const isDisturbed =
    worstPeriod.domains.length > 0 && worstPeriod.noQuorum === 0 && !stopsService(worstPeriod.service);
  const meanwhile = lastCut ?? (isDisturbed ? stage.reaches.without(worstPeriod) : undefined);
  const [lasting, passing] = [slower(atEnd, true), meanwhile && slower(meanwhile, false)];
  if (lasting === undefined || passing === undefined) return lasting ?? passing;
  // Before a repair has ended, writes may be slower still.
  const [atFirst, atLast] = [passing.after.writeMs, lasting.after.writeMs];
  return atFirst > atLast && differsNoticeably(atFirst, atLast)
    ? { ...lasting, sentence: paragraph([passing.sentence, lasting.sentence]) }
    : lasting;
}
