/** Puts an ongoing outage first in every answer, together with its recovery steps. */

import { unhashed } from '../../base/findings/fingerprint';
import { type Message, message, tr } from '../../base/messages/message';
import { paragraph } from '../../base/messages/punctuation';
import type { Unrendered } from '../../base/messages/rendered';
import { printShare } from '../../base/units/print';
import type { Description } from '../../model/description/describe';
import { headlineOf, nowCondition } from '../../model/results/outcome';
import type { Warned } from '../../model/results/results';
import { trouble, withCheck } from '../../model/results/verdict';
import { listed } from '../conditions/name-lists';
import { stepsFrom } from '../diagnosis/advice/reached';
import { type OutageNow, outageNow } from './outage-now';

const headlines = {
  pd: { ...tr('All data is offline now: PD has no majority'), short: tr('Offline now: PD has no majority') },
  exact: {
    ...tr('{share} of the data is offline now: its Regions have no quorum'),
    short: tr('{share} of the data offline now'),
  },
  about: {
    ...tr('About {share} of the data is offline now: its Regions have no quorum'),
    short: tr('About {share} offline now'),
  },
  possible: {
    ...tr('About {share} of the data may be offline now, without a quorum'),
    short: tr('{share} may be offline now'),
  },
};

const causes = {
  pd: tr('Without {members}, PD has no majority. It gives out no timestamps and makes no operators.'),
  exact: tr('Without {stores}, {share} of the Regions have no quorum. PD cannot repair them.'),
  about: tr(
    'Without {stores}, about {share} of the Regions have no quorum. PD cannot repair them. A dump of all Regions gives the exact share.',
  ),
  possible: tr(
    'Without {stores}, about {share} of the Regions have no quorum, unless labels or rules that were not seen keep their copies elsewhere. Dumps of the stores and Regions show it.',
  ),
};

/** The wording of an outage. */
export interface OutageWords {
  readonly isCertain: boolean;
  readonly headline: Message;
  /** The cause, in whole sentences that name the nodes. */
  readonly cause: Message;
}

/** Words an outage. A lost PD provides the headline, because it stops all requests and must be restored first. */
export function outageWords({ unavailable, basis, stores, removed, members }: OutageNow): OutageWords {
  const kind = basis === 'possible' ? basis : basis === 'counted' || unavailable === 1 ? 'exact' : 'about';
  const storeNames = [...stores.map(({ id }) => id), ...removed.map((id) => `store ${id}`)];
  const args = {
    share: unhashed(printShare(unavailable)),
    stores: unhashed(listed(storeNames)),
    members: unhashed(listed(members.map(({ name }) => name))),
  };
  const sentences = [
    ...(members.length > 0 ? [message(causes.pd, args)] : []),
    ...(unavailable > 0 ? [message(causes[kind], args)] : []),
  ];
  return {
    isCertain: members.length > 0 || kind !== 'possible',
    headline: message(headlines[members.length > 0 ? 'pd' : kind], args),
    cause: paragraph(sentences),
  };
}

/** Returns the answer with an ongoing outage as its headline, as a condition and in `now`. Unchanged without an outage. */
export function withOutageFirst<Result extends Unrendered<Warned>>(
  result: Result,
  cluster: Description,
): Result {
  const outage = outageNow(cluster);
  if (outage === undefined) return result;
  const { unavailable, lost, basis, stores, removed, members } = outage;
  const { isCertain, headline, cause } = outageWords(outage);
  const check = { what: nowCondition, trouble: trouble(isCertain ? 'failed' : 'unknown', headline) };
  const outcome = withCheck(result.outcome, check);
  const isPdLost = members.length > 0;
  const service = { pd: isPdLost ? 'lost' : 'quorum', tidb: 1 } as const;
  const reached = {
    cluster,
    domains: [],
    service,
    noQuorum: unavailable,
    lost,
    removed,
    missing: 0,
    obstacles: [],
  };
  return {
    ...result,
    outcome: { ...outcome, ...headlineOf(outcome.status, headline) },
    now: {
      unavailable,
      basis,
      isPdLost,
      down: [...members, ...stores].map(({ id }) => id),
      sentence: cause,
      next: stepsFrom(reached),
    },
  };
}
