/** Words what is wrong with an option of `compare`, and tells whether two options have the same problem. */

import { roleName } from '../../../base/facts/roles';
import {
  type Message,
  message,
  type Template,
  tr,
  trAs,
  type Wording,
  wordingKey,
} from '../../../base/messages/message';
import { asClause } from '../../../base/messages/punctuation';
import { levelWord } from '../names';
import { type ConditionName, hasSameCause } from '../outcome';
import type { ComparedOption } from './compare-result';

const messages = {
  cluster: trAs('clause', 'the cluster {difference}'),
  survives: tr('the cluster survives the loss of any one {level}'),
  open: tr('the files leave open whether the cluster survives the loss of one {level}'),
  unplaced: tr('the files do not say where each {role} runs, so losing one {level} may stop the cluster'),
  guessed: tr('the files do not give the zone of every machine, so losing one {level} may stop the cluster'),
  noRoom: tr('the disks have no room to repair a lost {level}'),
  change: tr('this change'),
  option: tr('option {name}'),
  today: tr('Today, {verdict}.'),
  with: tr('With {option}, {verdict}.'),
};

export type TroubleKind = 'survival' | 'capacity' | 'files';

const kinds: Partial<Record<ConditionName, TroubleKind>> = {
  quorums: 'survival',
  pd: 'survival',
  tidb: 'survival',
  tiproxy: 'survival',
  zones: 'survival',
  load: 'capacity',
  nodes: 'capacity',
  disks: 'capacity',
  memory: 'capacity',
  files: 'files',
};

/** Returns what the problem that gives an option its mark is about, if another command has more on it. */
export function troubleKindOf({ outcome: { decidedBy } }: ComparedOption): TroubleKind | undefined {
  return decidedBy && kinds[decidedBy];
}

/** Returns the verdict of an option with its cause, to stand inside a sentence. */
export function verdictClause(option: ComparedOption): Wording {
  const { shortage, cause, outcome } = option;
  if (shortage) return message(messages.cluster, { difference: shortage.text });
  return survivalClause(option) ?? asClause(cause ?? outcome.headline);
}

/** The headlines on survival are made for a lens, and most have no subject. */
export function survivalClause(option: ComparedOption): Message | undefined {
  const { outcome, survives, repairs } = option;
  const clause = (template: Template, about: { readonly level: string } | undefined) =>
    about && message(template, { level: levelWord(about.level) });
  const widest = survives.find(({ status }) => status === outcome.status);
  if (outcome.status === 'ok') return clause(messages.survives, widest);
  if (outcome.status === 'unknown' && troubleKindOf(option) === 'survival') {
    if (option.losses.some(({ likely }) => likely)) return clause(messages.guessed, widest);
    const role = (['pd', 'tidb', 'tiproxy'] as const).find((one) => one === outcome.decidedBy);
    return role && widest
      ? message(messages.unplaced, { role: roleName(role), level: levelWord(widest.level) })
      : clause(messages.open, widest);
  }
  const full = repairs?.find(({ status }) => status === 'warning');
  return outcome.decidedBy === 'repair' ? clause(messages.noRoom, full) : undefined;
}

export const thisChange = message(messages.change);

/** Returns the name of an option as it follows "with". */
export function changeName({ edits, name }: Pick<ComparedOption, 'edits' | 'name'>): Wording {
  return !edits && hasKind(name) ? name : message(edits ? messages.change : messages.option, { name });
}

/** Returns true if a name such as `option-b` says by itself what it is. */
export function hasKind(name: string): boolean {
  return /^option/i.test(name);
}

export function movesLeaders(edit: string): boolean {
  return /^\s*leaders\b/i.test(edit);
}

export function todaysVerdict(today: ComparedOption): Message {
  return message(messages.today, { verdict: verdictClause(today) });
}

/** Returns a sentence such as `With this change, the cluster has too few TiKV.` */
export function verdictWith(option: ComparedOption, name: Wording = thisChange): Message {
  return message(messages.with, { option: name, verdict: verdictClause(option) });
}

/** Returns true if both options have the same problem, with the same figures and dates. */
export function hasEqualTrouble(one: ComparedOption, other: ComparedOption): boolean {
  return hasLikeTrouble(one, other) && troubleKey(one) === troubleKey(other);
}

/** Returns true if today's cluster has the option's problem, even if another one gives today's verdict. */
export function hasTroubleToday(today: ComparedOption, option: ComparedOption): boolean {
  const { status, decidedBy } = option.outcome;
  // A shortage may be that of another component.
  const isHidden =
    status === 'failed' && !option.shortage && today.failedSizing?.some((what) => what === decidedBy);
  return isHidden === true || hasLikeTrouble(today, option);
}

/** Returns the facts that `verdictClause` states. Those of a rarer problem exist only in its verdict. */
function troubleKey(option: ComparedOption): string {
  const { shortage } = option;
  return shortage
    ? [shortage.resource, shortage.due, shortage.isProbable].join()
    : wordingKey(survivalClause(option) ?? option.cause ?? option.outcome.headline);
}

/** Returns true if both options have the same problem, perhaps to another degree. */
export function hasLikeTrouble(one: ComparedOption, other: ComparedOption): boolean {
  const survivesAlike = one.survives.every(({ level, status }) =>
    other.survives.every((same) => same.level !== level || same.status === status),
  );
  return (
    one.outcome.status !== 'ok' &&
    one.problem === undefined &&
    other.problem === undefined &&
    hasSameCause(one.outcome, other.outcome) &&
    one.shortage?.component === other.shortage?.component &&
    (survivesAlike || (troubleKindOf(one) !== 'survival' && one.outcome.decidedBy !== 'load'))
  );
}
