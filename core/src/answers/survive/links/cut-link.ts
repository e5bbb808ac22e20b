/** Judges what the cut of one link does to the application. A cut that isolates a site is the partition of that site. */

import { withFields } from '../../../base/collections/lazy-fields';
import { roleName } from '../../../base/facts/roles';
import { type Message, message, tr } from '../../../base/messages/message';
import { listOf } from '../../../base/messages/punctuation';
import type { Unrendered } from '../../../base/messages/rendered';
import { printDuration, printShare } from '../../../base/units/print';
import { asLikely, type FailedDomain } from '../../../model/description/failures/failed-domain';
import { toFailureDomain } from '../../../model/description/failures/levels';
import {
  cutOfLink,
  type PartitionSide,
  sideOfSites,
  sitesCutOffBy,
} from '../../../model/description/failures/partitions';
import { isInDr } from '../../../model/network/centres';
import type { Cut } from '../../../model/network/cuts';
import { type Link, linkName } from '../../../model/network/links';
import { isCutAffecting, type Reach, reachOf, reachStatus } from '../../../model/network/reach';
import type { LinkSurvival } from '../../../model/results/network/link-survival';
import { asyncPauseOf } from '../../../simulator/simulation/client';
import { breachesBeforeRepair, worstBreachFirst } from '../../conditions/breaches';
import { worstTiflash } from '../../conditions/tiflash';
import { busyDetourOf } from '../../cuts/forwarding';
import { alsoFailing } from '../../cuts/site-reach';
import { tiflashBehindCuts } from '../../cuts/tiflash';
import { afterLoss, type Models } from '../../judge/after-loss';
import { placedDataIn } from '../../judge/kinds/placed-data';

export interface JudgedLink {
  readonly link: Link;
  readonly result: Unrendered<LinkSurvival>;
  /** The reason why the status is not `ok`, as a clause. */
  readonly why: Message | undefined;
  /** The sentences that explain the status, if `why` does not say enough. */
  readonly details?: Message | undefined;
  /** True if service returns, but later than `objectives.rto` allows. */
  readonly isLate?: boolean;
  /** Who reaches whom if the guessed locations are right. */
  readonly reach: Reach;
}

/** The reason why no cut is proved if no file names the zones. */
export const zonesAreAssumed = tr('the zones are only assumed');

const messages = {
  up: tr('stays up'),
  pauses: tr('writes pause for {time}'),
  late: tr('writes pause for {time}, too long for your goal of {wanted}'),
  untilAsync: tr('Writes pause for about {time}, until PD has changed DR auto-sync to async.'),
  unknown: tr('unknown'),
  likelyUp: tr('probably stays up'),
  likelyFail: tr('queries probably fail'),
  all: tr('all queries fail'),
  some: tr('some queries fail'),
  orMore: tr('{share} or more of the queries fail'),
  cutOff: tr('the application is cut off from the majority'),
  unlocated: tr('the location of {roles} is unknown'),
};

/** Judges one link. `models` must already count the `down` domains as failed. */
export function judgeLink(models: Models, down: readonly FailedDomain[], link: Link): JudgedLink {
  const [{ described, byRole }] = models;
  const isolated = sideOfSites(described, sitesCutOffBy(described, [link]));
  const cuts = isolated.length === 0 ? [cutOfLink(described, link).cut] : [];
  const lost = isolated.map((domain) => toFailureDomain(byRole, domain));
  const after = afterLoss(models, lost, [lost], true);
  const known = reachWith(models, cuts, down, isolated);
  const reach = [...down, ...isolated].some(({ likely }) => likely)
    ? reachWith(
        models,
        cuts,
        down.map(asLikely),
        sideOfSites(described, sitesCutOffBy(described, [link], 'likely')).map(asLikely),
      )
    : known;
  const tiflash = worstTiflash([after.tiflash, tiflashBehindCuts(described, byRole.tiflash, known)]);
  const breaches = breachesBeforeRepair(described, withFields(after, { tiflash })).sort(worstBreachFirst);
  // Service returns even if TiFlash, the load or a link's traffic is in doubt.
  const breach = breaches.find(
    ({ what, status }) =>
      status === 'failed' ||
      (status === 'unknown' && what !== 'load' && what !== 'links' && what !== 'tiflash'),
  );
  const drawback = breaches.find(({ status }) => status === 'warning');
  const failing = alsoFailing(alsoFailing(reach.failing, reach.offline), after.quorums.offline);
  const judged = (status: LinkSurvival['status'], effect: Message, why?: Message): JudgedLink => ({
    link,
    result: { between: linkName(link), status, failing, effect },
    why,
    reach,
  });
  const ofReach = isCutAffecting(known) ? reachStatus(known) : 'ok';
  if (breach?.status === 'failed') return judged('failed', breach.why, breach.why);
  if (ofReach === 'failed') {
    // Leaders drift, so only the lower end is named.
    const byShare = failing.low === 1 ? messages.all : failing.low > 0 ? messages.orMore : messages.some;
    const why = message(known.isApplicationCutOff ? messages.cutOff : byShare, {
      share: printShare(failing.low),
    });
    return judged('failed', why, why);
  }
  if (breach === undefined && ofReach === 'ok') {
    const pause = pausesWrites(known) ? asyncPauseOf(described) : undefined;
    const time = printDuration(pause?.mid ?? 0);
    const details = pause && message(messages.untilAsync, { time });
    const rto = described.demand.subject.plan?.objectives.rto?.value.mid;
    if (pause && rto !== undefined && pause.high > rto) {
      const why = message(messages.late, {
        time: printDuration(pause.mid > rto ? pause.mid : pause.high),
        wanted: printDuration(rto),
      });
      return { ...judged('failed', message(messages.pauses, { time }), why), details, isLate: true };
    }
    if (drawback) return { ...judged('warning', drawback.why, drawback.why), details };
    const detour = busyDetourOf(described, known);
    if (detour) return { ...judged('warning', detour.why, detour.why), details: detour.sentence };
    return { ...judged('ok', message(pause ? messages.pauses : messages.up, { time })), details };
  }
  const likely = failing.high > 0 ? messages.likelyFail : messages.likelyUp;
  return judged(
    'unknown',
    message(known.isAllGuessed || failing.low > 0 ? likely : messages.unknown),
    breach?.why ??
      (described.hasUnnamedZones
        ? message(zonesAreAssumed)
        : message(messages.unlocated, { roles: listOf(known.uncertainRoles.map(roleName)) })),
  );
}

/** Returns true if writes wait until DR auto-sync has changed to `async`. They also do if the whole DR centre is cut off. */
function pausesWrites({ network, situation, pausedCommits }: Reach): boolean {
  if (network.facts.drAutoSync === undefined) return false;
  const inDr = network.facts.nodes.filter((node) => node.role === 'tikv' && isInDr(network, node));
  const isCutOff = inDr.some(({ id }) => situation.cutOff.has(id)) && inDr.every(({ isDown }) => isDown);
  return isCutOff || pausedCommits() > 0;
}

function reachWith(
  models: Models,
  cuts: readonly Cut[],
  down: PartitionSide,
  isolated: PartitionSide,
): Reach {
  const { network, requests } = models[0].described;
  const data = cuts.length > 0 ? placedDataIn(models) : undefined;
  const idsIn = (side: PartitionSide) =>
    side.flatMap(({ nodes }) => nodes.flatMap(({ id, isDown }) => (isDown ? [] : id)));
  const stopped = new Set(idsIn(down));
  const cutOff = new Set(idsIn(isolated).filter((id) => !stopped.has(id)));
  const silent = new Set([...stopped, ...cutOff]);
  return reachOf(network, { ...requests, cuts, silent, cutOff, pdLeader: undefined, data });
}
