/** Says why the cluster keeps serving during a failure, and why requests are disturbed all the same. */

import { sum } from '../../base/collections/sum';
import { type Message, message, tr } from '../../base/messages/message';
import { paragraph } from '../../base/messages/punctuation';
import type { Unrendered } from '../../base/messages/rendered';
import { printShare } from '../../base/units/print';
import type { Description } from '../../model/description/describe';
import type { SimulateResult } from '../../model/results/results';
import { stopsService } from '../../model/results/service';
import { hasOnlySlowDisks } from '../../model/results/simulation/downtime';
import { lastingErrors } from '../../model/results/simulation/lasting';
import { pdLosses } from '../../simulator/simulation/pd-leader';
import { nodesIn } from '../../simulator/simulation/script/script';
import type { Ending } from './ending';

const survival = {
  twoOfThree: tr('Every Region keeps two of its three replicas.'),
  atLeastTwo: tr('Every Region keeps at least two of its three replicas.'),
  majority: tr('Every Region keeps a majority of its replicas.'),
  pd: tr('PD keeps its majority, and no TiKV fails.'),
  tidb: tr('The other TiDB take the connections, and no TiKV or PD fails.'),
  untouched: tr('No TiKV, PD or TiDB fails.'),
  quorums: tr('No Region loses its quorum.'),
};

const downtime = {
  share: tr('{share} of the requests'),
  all: tr('All requests'),
  unknownShare: tr('Requests'),
  wait: tr('{requests} wait'),
  waitOrFail: tr('{requests} wait or fail'),
  both: tr('{disturbed} while the Regions and PD elect new leaders.'),
  regions: tr('{disturbed} while the Regions that lost their leader elect a new one.'),
  pd: tr('{disturbed} while PD elects a new leader.'),
  tidb: tr('{disturbed} until their clients have connected to another TiDB.'),
  slow: tr('{disturbed} for the slow disk.'),
  other: tr('{disturbed} during the downtime.'),
  pdLeader: tr('All requests are affected if PD’s leader is among the failed nodes.'),
  hibernating: tr('Idle Regions hibernate, so they take much longer to notice that their leader hangs.'),
};

/** Says what keeps the cluster serving. It is undefined if something stops it, or may. */
export function survivalMessage({ stage: { periods }, script }: Ending): Message | undefined {
  const isInDoubt = periods.some(
    ({ service, noQuorum }) => noQuorum > 0 || stopsService(service) || service.pd === 'unknown',
  );
  if (isInDoubt) return undefined;
  const roles = new Set(periods.flatMap(({ domains }) => nodesIn(domains).map(({ role }) => role)));
  if (roles.size === 0 || (!roles.has('tikv') && periods.some(({ degraded }) => degraded > 0)))
    return message(survival.quorums);
  if (!roles.has('tikv'))
    return message(roles.has('pd') ? survival.pd : roles.has('tidb') ? survival.tidb : survival.untouched);
  if (!hasThreeVoters(script.start) || script.described.shortfall) return message(survival.majority);
  return message(
    periods.some(({ degraded }) => degraded > 0.999) ? survival.twoOfThree : survival.atLeastTwo,
  );
}

function hasThreeVoters({ classes }: Description): boolean {
  return classes.every(
    ({ rules }) => sum(rules.map(({ role, count }) => (role === 'learner' ? 0 : count))) === 3,
  );
}

type Figures = Pick<
  Unrendered<SimulateResult>,
  'client' | 'rtoMs' | 'absences' | 'unavailable' | 'stores' | 'outage' | 'cut' | 'writes'
>;

/** Says how many requests a downtime hits, and what they wait for. It is undefined unless there is one that ends. */
export function downtimeMessage(
  { stage, failures, operations }: Ending,
  figures: Figures,
): Message | undefined {
  const { client, rtoMs, outage, cut, writes } = figures;
  const { errors, longestMs, isWaiting, isPdLeaderAssumed } = client;
  if (!longestMs || stage.periods.at(-1)?.noQuorum) return undefined;
  const lasting = lastingErrors(errors);
  const share = lasting?.share ?? errors.reduce((most, one) => Math.max(most, one.share), 0);
  const isSlow = hasOnlySlowDisks(figures);
  const dependsOnPd = isPdLeaderAssumed && lasting === undefined;
  const requests = message(dependsOnPd ? downtime.unknownShare : share >= 1 ? downtime.all : downtime.share, {
    share: printShare(share, 'rough'),
  });
  const disturbed = message(isWaiting || isSlow ? downtime.wait : downtime.waitOrFail, { requests });
  const electsPd = pdLosses(stage).some(({ hit }) => hit === 'leader' || hit === 'assumed');
  const losesTidb = failures.some(({ domains }) => nodesIn(domains).some(({ role }) => role === 'tidb'));
  const hasOtherCause =
    outage !== undefined ||
    Boolean(cut?.links.length) ||
    typeof writes?.fullMs === 'number' ||
    operations.some(({ operation }) => operation.what === 'restart') ||
    stage.periods.some(({ refused }) => refused > 0);
  const ofElections = rtoMs
    ? electsPd
      ? 'both'
      : 'regions'
    : electsPd
      ? 'pd'
      : losesTidb
        ? 'tidb'
        : 'other';
  return paragraph([
    message(downtime[isSlow ? 'slow' : hasOtherCause ? 'other' : ofElections], { disturbed }),
    ...(dependsOnPd ? [message(downtime.pdLeader)] : []),
    ...(rtoMs && failures.some(({ how }) => how.kind === 'hang') ? [message(downtime.hibernating)] : []),
  ]);
}
