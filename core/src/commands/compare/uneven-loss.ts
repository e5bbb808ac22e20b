/** Words a level of which some domains may fail and others may not, such as a main city and a far one. */

import { survivalModels } from '../../answers/judge/model';
import { sum } from '../../base/collections/sum';
import { type Language, type Message, message, render, tr } from '../../base/messages/message';
import { listOf } from '../../base/messages/punctuation';
import { levelNamed } from '../../input/cluster/level-names';
import type { Description } from '../../model/description/describe';
import { domainOf, type Node } from '../../model/description/nodes';
import { levelWord } from '../../model/results/names';
import type { ComparedOption } from '../../model/results/proposal/compare-result';

const messages = {
  uneven: tr('survives the loss of {level} {safe}, but not of {fatal}'),
  some: tr('does not survive the loss of every {level}'),
  noLonger: tr('no longer survives the loss of {level} {fatal}'),
  domain: tr('The {level} {name} has {shares}, so its loss stops the cluster.'),
  replicas: tr('{count} of the {all} replicas'),
  pd: tr('{count} of the {all} PD'),
};

type Loss = ComparedOption['losses'][number];

/** A name says little about one of many machines. */
const unnamedLevels = ['store', 'machine', 'Pod'];

function fatalNames({ level, domains = [] }: Loss): string[] {
  if (unnamedLevels.includes(level) || domains.some(({ status }) => status === 'unknown')) return [];
  return domains.flatMap(({ name, status }) => (status === 'failed' ? name : []));
}

/** Adds the cause to a loss that only one domain makes fatal, if that domain has a majority of the replicas or of PD. */
export function withCause(loss: Loss, described: Description, language: Language): Loss {
  const [name, other] = fatalNames(loss);
  if (name === undefined || other !== undefined) return loss;
  const key = levelNamed(described.levels, loss.level) ?? loss.level;
  const isOutside = (node: Node | undefined) => !node || domainOf(node, key) !== name;
  const { ruleParts, byRole, replicas } = survivalModels(described).main;
  // A store takes one replica of a Region, so the domain has all that the stores outside it cannot take.
  const inside = ruleParts.map(({ votes, placed, members }) =>
    votes ? Math.max(0, placed - [...members].filter((index) => isOutside(byRole.stores[index])).length) : 0,
  );
  const pd = described.nodes.filter(({ role }) => role === 'pd');
  const shares = (
    [
      [messages.replicas, sum(inside), replicas],
      [messages.pd, pd.length - pd.filter(isOutside).length, pd.length],
    ] as const
  ).flatMap(([template, count, all]) =>
    count > 0 && 2 * count >= all ? message(template, { count, all }) : [],
  );
  if (shares.length === 0) return loss;
  const level = levelWord(loss.level);
  return {
    ...loss,
    cause: render(message(messages.domain, { level, name, shares: listOf(shares) }), language),
  };
}

export interface UnevenLoss {
  readonly loss: Loss;
  /** Words that follow the name of the option, and a form without the names of the domains. */
  readonly text: Message;
  readonly short: Message;
}

/** Returns the level of an option that fails only with some domains, if today's cluster lacks that level or survives it. */
export function unevenLoss(today: ComparedOption, option: ComparedOption): UnevenLoss | undefined {
  if (today.losses.length === 0) return undefined;
  const todays = ({ level }: Loss) => today.losses.find((one) => one.level === level && one.count === 1);
  const loss = option.losses.find(
    (one) => fatalNames(one).length > 0 && (todays(one)?.status ?? 'ok') === 'ok',
  );
  if (loss === undefined) return undefined;
  const fatal = fatalNames(loss);
  const safe = (loss.domains ?? []).flatMap(({ name }) => (fatal.includes(name) ? [] : name));
  const args = { level: levelWord(loss.level), safe: listOf(safe, 'or'), fatal: listOf(fatal, 'or') };
  return {
    loss,
    text: message(todays(loss) && fatal.length === 1 ? messages.noLonger : messages.uneven, args),
    short: message(messages.some, args),
  };
}
