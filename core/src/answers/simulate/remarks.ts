/** Builds the remarks on a failure that its figures do not show. */

import { groupBy } from '../../base/collections/maps';
import { sum } from '../../base/collections/sum';
import { type Message, message, tr } from '../../base/messages/message';
import { listOf } from '../../base/messages/punctuation';
import { printShare } from '../../base/units/print';
import { isMachineLevel } from '../../input/cluster/level-names';
import { fullPathsOf } from '../../model/description/failures/failure-domain';
import { domainOf } from '../../model/description/nodes';
import type { SimulatedStore } from '../../model/results/simulation/store-result';
import { repairWords } from '../diagnosis/messages/repair';
import type { Ending } from './ending';
import { limitMessage } from './operations';

const messages = {
  namesakes: tr(
    '{path} names {count} locations, and they all fail. To fail only one, give its path, such as {example}.',
  ),
  outOfSpace: tr(
    'TiKV keeps no reserve here, so a full disk takes it down. It needs free space to start again.',
  ),
  link: tr('The copying is limited by {limit}.'),
  leaders: tr('The leaders end up in {places}.'),
  place: tr('{name} ({share})'),
};

/** `stores` are the stores of the result, with their leaders before and after. */
export function failureRemarks(
  ending: Ending,
  stores: readonly Pick<SimulatedStore, 'address' | 'after'>[],
): Message[] {
  const { cluster } = ending.script;
  const domains = [
    ...new Map(ending.failures.flatMap((one) => one.domains).map((domain) => [domain.path, domain])).values(),
  ];
  const namesakes = domains.flatMap((domain) => {
    const paths = fullPathsOf(cluster, domain);
    return paths.length > 1
      ? message(messages.namesakes, { path: domain.path, count: paths.length, example: paths[0] ?? '' })
      : [];
  });
  const remarks = ending.failures.some(({ isOutOfSpace }) => isOutOfSpace)
    ? [message(messages.outOfSpace), ...namesakes]
    : namesakes;
  // The place of the leaders matters to someone who has chosen it by a rule or a policy.
  const choosesLeaders = cluster.classes.some(({ rules }) =>
    rules.some(({ role }) => role === 'leader' || role === 'follower'),
  );
  const [level] = cluster.levels;
  if (!choosesLeaders || domains.length === 0 || level === undefined || isMachineLevel(level)) return remarks;
  const placeById = new Map(cluster.nodes.map((node) => [node.id, domainOf(node, level)]));
  const leadersOn = (some: typeof stores) => sum(some.map(({ after }) => after.leaders));
  const places = [...groupBy(stores, ({ address }) => placeById.get(address))].flatMap(([name, there]) =>
    name && leadersOn(there) > 0
      ? message(messages.place, { name, share: printShare(leadersOn(there) / leadersOn(stores), 'rough') })
      : [],
  );
  return places.length === 0 ? remarks : [...remarks, message(messages.leaders, { places: listOf(places) })];
}

/** Says how full the disks may be, if the simulation found room only with less data than is otherwise assumed. */
export function loweredFillRemarks(
  { cluster: { data } }: Ending,
  maxSafeFill = data.assumedFill ?? 0,
): Message[] {
  return data.isLowered ? [message(repairWords.room, { fill: printShare(maxSafeFill) })] : [];
}

/** Names the link that limits a repair or an operation. No setting of the cluster lifts that limit. */
export function linkRemarks({ stage, operations }: Ending): Message[] {
  const limits = [stage.pd.pace.limitOf(stage.ledger.repairs), ...operations.map(({ limit }) => limit)];
  const limit = limits.find((one) => one?.link !== undefined);
  return limit === undefined ? [] : [message(messages.link, { limit: limitMessage(limit) })];
}
