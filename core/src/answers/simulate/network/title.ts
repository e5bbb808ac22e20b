/** Names the failures of a simulation in which something is cut, because a part that is cut off does not fail. */

import { type Message, message, type Template, tr } from '../../../base/messages/message';
import { listOf } from '../../../base/messages/punctuation';
import { linkPath } from '../../../model/description/failures/partitions';
import type { Node } from '../../../model/description/nodes';
import { linkTitle, partNames } from '../../../model/results/names';
import { type Failure, hitSide } from '../../../simulator/simulation/script/script';

const messages = {
  fails: [tr('{failure} fails'), tr('{failure} fail')],
  cutOff: [tr('{failure} is cut off'), tr('{failure} are cut off')],
  link: [tr('the link {failure} is cut'), tr('the links {failure} are cut')],
  so: tr('{cause}, so {effect}'),
} as const;

/** Returns the failures as `--fail` takes them. */
export function failureExpression(failures: readonly Failure[]): string {
  return [...new Set(failures.flatMap(({ links, subject }) => links?.map(linkPath) ?? subject))].join(',');
}

/** Returns the readable names of what a failure hits. For a partition, that is the side that does not continue. */
export function failureNames(failure: Failure, among: readonly Node[]): string[] {
  return partNames(hitSide(failure).subject, { among });
}

/** Returns a clause such as `z3 fails and the link z1–z2 is cut`. */
export function cutTitle(failures: readonly Failure[], among: readonly Node[]): Message {
  const partitions = failures.filter(({ how }) => how.kind === 'partition');
  const clause = ([one, several]: readonly [Template, Template], all: readonly string[]) => {
    const names = [...new Set(all)];
    return names.length === 0
      ? []
      : [message(names.length === 1 ? one : several, { failure: listOf(names) })];
  };
  const namesOf = (some: readonly Failure[]) => some.flatMap((failure) => failureNames(failure, among));
  const links = clause(
    messages.link,
    partitions.flatMap((failure) => cutNames(failure, among)),
  );
  const splits = partitions.filter(({ cut }) => cut === undefined);
  const cutOff = clause(messages.cutOff, namesOf(splits));
  const others = clause(messages.fails, namesOf(failures.filter((failure) => !partitions.includes(failure))));
  const isConsequence = splits.length > 0 && splits.every((failure) => failure.links);
  const network = isConsequence
    ? [message(messages.so, { cause: listOf(links), effect: listOf(cutOff) })]
    : [...links, ...cutOff];
  return listOf([...others, ...network]);
}

/** Returns the names of the links that a failure cuts. A scenario may cut between any two sides. */
export function cutNames({ how, cut, links, subject }: Failure, among: readonly Node[]): string[] {
  if (links) return links.map(({ between }) => linkTitle(between));
  if (how.kind !== 'partition' || cut === undefined) return [];
  const nameOf = (side = subject) => partNames(side, { among }).join(' + ');
  return [linkTitle([nameOf(how.from), nameOf(how.to)])];
}
