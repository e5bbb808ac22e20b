/** Gives the likely answer for a loss that is undecided only because zones are guessed from subnets. Marks never change. */

import { type Message, message, tr } from '../../base/messages/message';
import { listOf } from '../../base/messages/punctuation';
import type { Description } from '../../model/description/describe';
import { partName } from '../../model/results/names';
import { type AfterLoss, type Breach, breachesOf, isOutage, worstBreachFirst } from './breaches';

const messages = {
  any: { ...tr('Probably survives the loss of any one {level}'), short: tr('Probably survives a {level}') },
  survives: tr('Probably survives the loss of {failure}'),
  stops: { ...tr('Probably stops when {failure} is lost'), short: tr('Probably stops without {failure}') },
  overloaded: tr('Probably overloaded when {failure} is lost'),
  but: tr('{headline}, but {why}'),
  bySubnet: { ...tr('{headline}, if the zones follow the subnets'), short: tr('{headline} (assumed)') },
};

/** The outcome of some losses if every machine is in the zone of its subnet. */
export interface Likely {
  /** The worst breach. Undefined if all conditions hold. */
  readonly breach: Breach | undefined;
  /** The paths of the failure domains whose loss causes this outcome. */
  readonly paths: readonly string[];
}

/** Returns the worst likely outcome of the undecided losses. Undefined if there are none, or if the subnets do not decide them. */
export function likelyOf(cluster: Description, losses: readonly AfterLoss[]): Likely | undefined {
  if (!losses.some(({ likely }) => likely)) return undefined;
  const open = losses.filter((after) =>
    breachesOf(cluster, after).some(({ status }) => status === 'unknown'),
  );
  if (!open.every(({ likely }) => likely)) return undefined;
  const states = open.flatMap(({ likely }) => likely?.() ?? []);
  const [worst] = states
    .flatMap(({ after, paths }) => breachesOf(cluster, after).map((breach) => ({ breach, paths })))
    .sort((a, b) => worstBreachFirst(a.breach, b.breach));
  if (states[0] === undefined || worst?.breach.status === 'unknown') return undefined;
  return worst ?? { breach: undefined, paths: states[0].paths };
}

/** Returns true if the service probably continues. */
export function probablyHolds({ breach }: Likely): boolean {
  return breach?.status !== 'failed';
}

/** Returns the headlines of a likely outcome, longest first. With `level`, they refer to any one domain of that level. */
export function likelyHeadlines({ breach, paths }: Likely, level?: string): Message[] {
  const failure = listOf([
    ...new Set(paths.map((path) => partName(path, { withLevel: paths.length === 1 }))),
  ]);
  if (breach?.status === 'failed')
    return [message(isOutage(breach) ? messages.stops : messages.overloaded, { failure })];
  const headline =
    level === undefined ? message(messages.survives, { failure }) : message(messages.any, { level });
  return [...(breach ? [message(messages.but, { headline, why: breach.why })] : []), headline];
}

/** Returns a headline that holds only with the guessed zones. */
export function ifBySubnet(headline: Message | string): Message {
  return message(messages.bySubnet, { headline });
}
