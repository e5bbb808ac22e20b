/**
 * Turns the shortfalls of the capacity model into missed or unknown objectives. A shortfall is a resource whose `use`
 * exceeds its `limit`; both are fractions of the capacity. Its `failure` names the domain that must fail for the
 * shortfall to occur, and is undefined if it occurs with all nodes up.
 */

import { type Message, message, tr, trAs } from '../../base/messages/message';
import { printShare } from '../../base/units/print';
import { placedFleetOf } from '../../model/capacity/assumed-domains';
import { isHardLimit } from '../../model/capacity/hard-limits';
import type { Capacity, Shortfall } from '../../model/capacity/judge';
import { needsNodes } from '../../model/capacity/judge';
import type { Usage } from '../../model/capacity/usage';
import type { Description } from '../../model/description/describe';
import { levelWord, partName } from '../../model/results/names';
import { resourceNames } from '../../model/results/resource';
import { componentNames, roleOf, scopeName } from '../../model/sizing/components';
import type { ObjectiveJudgement } from './judgement';

const afterFailure = tr('After a failure, {scope} needs {use} of its {resource}');

const messages = {
  allUp: tr('{scope} needs {use} of its {resource} (limit {limit})'),
  failed: {
    ...tr('If {failure} fails, {scope} needs {use} of its {resource} (limit {limit})'),
    short: afterFailure,
  },
  // The limit of the disks is the fill that leaves room for a repair, so the part that data may fill has another name.
  diskAllUp: tr('{scope} needs {use} of its {resource} (data may fill {limit})'),
  diskFailed: {
    ...tr('If {failure} fails, {scope} needs {use} of its {resource} (data may fill {limit})'),
    short: afterFailure,
  },
  later: tr('{sentence} in month {month}'),
  anyDomain: trAs('any one', 'one {level}'),
  hardware: tr('The {resource} of {name} is unknown'),
  shares: tr('The amount of data under each placement rule is unknown'),
  data: tr('The amount of data is unknown'),
  free: tr('{share} of the fullest disk stays free'),
};

/** Returns true if requests fail or the data does not fit. Any other shortfall only eats into the safety margin. */
export function isOverload(shortfall: Shortfall): boolean {
  const { use, resource, failure } = shortfall;
  return use > 1 && (isHardLimit(shortfall) || (resource === 'disk-space' && failure === undefined));
}

/**
 * Returns a `missed` judgement for the first shortfall that does not rest on a guess. A shortfall with all nodes up
 * is preferred. Returns an `unknown` judgement if all shortfalls rest on a guess, and undefined if there are no
 * shortfalls.
 */
export function judgeShortfalls(
  described: Description,
  shortfalls: readonly Shortfall[],
  month: number,
): ObjectiveJudgement | undefined {
  const certain = shortfalls.filter((candidate) => unknownIfGuessed(described, candidate) === undefined);
  const shortfall = certain.find(({ failure }) => failure === undefined) ?? certain[0];
  if (shortfall === undefined) return shortfalls[0] && unknownIfGuessed(described, shortfalls[0]);
  const sentence = shortfallMessage(described, shortfall);
  return {
    status: 'missed',
    cause: 'capacity',
    shortfall,
    failure: shortfall.failure,
    message: month === 0 ? sentence : message(messages.later, { sentence, month }),
  };
}

/**
 * Judges `objectives.headroom`, the fraction of each disk that must stay free. Every other resource must keep its
 * default reserve.
 */
export function judgeReserve(
  described: Description,
  { usages, shortfalls: allShortfalls }: Capacity,
  month: number,
): ObjectiveJudgement {
  // A repair that fills one disk and then goes on elsewhere is a warning of its own, and misses no objective.
  const shortfalls = allShortfalls.filter(({ isFirstTarget }) => !isFirstTarget);
  const isDisk = ({ resource }: Usage) => resource === 'disk-space';
  // A slow restore is judged by its own objective.
  const nodeShortfalls = shortfalls.filter(
    (shortfall) => needsNodes(shortfall) && shortfall.resource !== 'restore',
  );
  const judgements = [shortfalls.filter(isDisk), nodeShortfalls].flatMap(
    (someShortfalls) => judgeShortfalls(described, someShortfalls, month) ?? [],
  );
  const disks = usages.filter(isDisk);
  const unmet =
    judgements.find(({ status }) => status === 'missed') ??
    judgements[0] ??
    disks.flatMap((disk) => unknownIfGuessed(described, disk) ?? [])[0];
  if (unmet !== undefined) return unmet;
  if (disks.length === 0) return { status: 'unknown', missing: 'workload', message: message(messages.data) };
  const share = printShare(1 - Math.max(...disks.map(({ use }) => use)));
  return { status: 'met', message: message(messages.free, { share }) };
}

/** Returns an `unknown` judgement if the usage rests on a guess, and otherwise undefined. */
export function unknownIfGuessed(
  described: Description,
  { isAssumed, component, resource, mean, limit }: Usage,
): ObjectiveJudgement | undefined {
  const args = { name: componentNames[component], resource: message(resourceNames[resource]) };
  // `isAssumed` is true if the capacity of the busiest node is a guess. CPU capacity counts as known if a file gives
  // the number of cores.
  const areCoresKnown =
    resource === 'cpu' && described.demand.subject.shapes[roleOf(component)].cpuCores !== undefined;
  if (isAssumed && !areCoresKnown)
    return { status: 'unknown', missing: 'hardware', message: message(messages.hardware, args) };
  // The result is unknown if the split of the data among the placement rules is a guess, and the mean use over all
  // nodes is within the limit. Another split could then fit.
  if (
    described.areSharesAssumed &&
    described.demand.subject.cluster.placement !== undefined &&
    component === 'tikv' &&
    mean <= limit
  )
    return { status: 'unknown', missing: 'workload', message: message(messages.shares) };
  return undefined;
}

function shortfallMessage(
  described: Description,
  { scope, use, limit, resource, failure }: Shortfall,
): Message {
  const args = {
    scope: scopeName(scope),
    use: printShare(use),
    limit: printShare(limit),
    resource: message(resourceNames[resource]),
  };
  const isDisk = resource === 'disk-space';
  if (failure === undefined) return message(isDisk ? messages.diskAllUp : messages.allUp, args);

  // The last key is the level whose failure the cluster must tolerate.
  const level = levelWord(placedFleetOf(described).tolerance.keys.at(-1) ?? 'host');
  return message(isDisk ? messages.diskFailed : messages.failed, {
    ...args,
    // An empty `failure` stands for any one domain of the level.
    failure: failure === '' ? message(messages.anyDomain, { level }) : partName(failure),
  });
}
