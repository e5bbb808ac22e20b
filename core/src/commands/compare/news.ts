/** Chooses the differences that the verdict on an option names, and gives the option its mark. */

import { type Message, message, tr, type Wording } from '../../base/messages/message';
import { printNumber, printShare, printWait } from '../../base/units/print';
import { levelWord } from '../../model/results/names';
import type { OutcomeStatus } from '../../model/results/outcome';
import { addedCost } from '../../model/results/proposal/added-cost';
import type { ComparedOption, OptionDifference } from '../../model/results/proposal/compare-result';
import {
  hasLikeTrouble,
  hasTroubleToday,
  movesLeaders,
  troubleKindOf,
} from '../../model/results/proposal/option-trouble';
import { unsizedRatio } from '../../model/results/proposal/space-ratio';
import { printFactor } from '../../model/results/size/space-settings';
import { componentNames } from '../../model/sizing/components';
import { isFatalAlone } from './harm';
import { drawbacksToName, revealedWait, waitDifferences } from './latency';
import { unevenLoss } from './uneven-loss';

/** Each text continues a sentence that begins with the option's name. */
const messages = {
  noWay: tr('has no safe change plan'),
  overloaded: tr('cannot carry its load'),
  fewServers: tr('needs {share} of the CPU of the TiDB beside the leaders'),
  enlarges: tr('needs {factor} times the disk space for its data'),
  saves: tr('saves {cost} {currency} a month'),
  costs: tr('costs {cost} {currency} more a month'),
  later: tr('{difference} by month {month}'),
  has: tr('has {nodes}'),
  counted: tr('{count} {component} instead of {before}'),
  replicas: tr('{count} replicas instead of {before}'),
  hasBoth: tr('has {first}, and {second}'),
  replaces: tr('replaces {machines}'),
  exchanges: tr('adds {added} and gives up {removed}'),
  machine: tr('1 machine'),
  machines: tr('{count} machines'),
  objectives: tr('differs from today only in its objectives'),
  workload: tr('differs from today only in its workload'),
  unmodelled: tr('differs in settings whose effect is not modelled'),
  revealed: tr('shows that a write waits {time} on the network'),
  shown: tr('shows that {wait}'),
  proved: tr('is sure to survive the loss of any one {level}'),
  corrected: tr('corrects the errors in today’s files'),
  mended: tr('solves a problem of today’s cluster'),
  same: tr('has as many nodes as today, and survives the same failures'),
  alike: tr('has as many nodes as today'),
  alone: tr('cannot be compared with today’s cluster'),
};

/** The words for each kind of problem: if it is new, and if today's cluster has it too. */
const flaws = {
  memory: [tr('lacks memory'), tr('still lacks memory')],
  capacity: [tr('lacks capacity'), tr('still lacks capacity')],
  survival: [tr('can go down'), tr('can still go down')],
  files: [tr('has errors'), tr('still has errors')],
  other: [tr('has a problem'), tr('still has a problem')],
} as const;

/** Words that follow the name of an option. */
export interface NewsPhrase {
  readonly text: Wording;
  /** Replaces `text` after a gain. */
  readonly clause?: Wording | undefined;
  /** Replaces `text` in a headline that it does not fit. */
  readonly short?: Wording | undefined;
  /** True for a gain whose words do not say that today's cluster lacks it. */
  readonly isNovel?: boolean;
  readonly isDrawback?: boolean;
  readonly isCost?: boolean;
  readonly isWait?: boolean;
}

/** The same phrase may stand in several fields. */
export interface News {
  readonly status: OutcomeStatus;
  /** The main difference. */
  readonly lead: NewsPhrase;
  /** The gain for which the change is probably made, and the drawback that weighs most against it. */
  readonly gain?: NewsPhrase | undefined;
  readonly price?: NewsPhrase | undefined;
  /** Says briefly why the option has a ✕, if `lead` is a gain or only counts the nodes. */
  readonly flaw?: NewsPhrase | undefined;
  /** An automatic repair that comes with the gain. */
  readonly bonus?: NewsPhrase | undefined;
  /** The first of the option's drawbacks. */
  readonly drawback?: NewsPhrase | undefined;
  /** What turns a ✓ into a warning. The option's own verdict does not check it. */
  readonly risk?: NewsPhrase | undefined;
  /** True if the option only makes something worse, which also turns a ✓ into a warning. */
  readonly isInVain?: boolean;
  /** How the option gets to its main difference, such as `has 9 TiKV instead of 6`. */
  readonly means?: Message | undefined;
  /** Set if `lead` names the domains that may not fail. It has the cause, if that is known. */
  readonly uneven?: { readonly cause?: string | undefined } | undefined;
  /** True if `lead` says what the option's own verdict does. */
  readonly isVerdictTold?: boolean;
}

export function newsOf(today: ComparedOption, last: ComparedOption): News {
  const { status, decidedBy } = last.outcome;
  const cost = costPhrase(today, last);
  const uneven = unevenLoss(today, last);
  const named = uneven && { text: uneven.text, short: uneven.short, isDrawback: true };
  const isNamed = ({ loss }: OptionDifference) =>
    loss?.level === uneven?.loss.level && loss?.count === 1 && loss.harm === 'stops-service';
  const phrases = new Map([
    ...last.gains.map((one) => [one, phraseOf(one, last, cost)] as const),
    ...last.drawbacks.map((one) => [one, (isNamed(one) && named) || phraseOf(one, last, cost)] as const),
  ]);
  const phrase = (one: OptionDifference | undefined) => one && phrases.get(one);
  const lost = last.drawbacks.find(
    ({ what, loss }) => what === 'survival' && loss?.harm !== 'repairs-itself',
  );
  const risk = riskOf(today, last, phrase(lost));
  const purpose = purposeOf(today, last);
  // A saving is news however small it is. With today's nodes, it is what another way of reading is tried for.
  const saving = cost?.isDrawback ? undefined : cost;
  const isMinor = purpose === undefined || (purpose.what === 'latency' && last.differsOnlyIn !== undefined);
  const gain = (isMinor && saving) || phrase(purpose);
  const wait = gain && revealedWait(today, last);
  const price: NewsPhrase | undefined =
    phrase(drawbacksToName(last)[0]) ?? (wait && { text: message(messages.shown, { wait }), clause: wait });
  const fatal = last.drawbacks.find(({ loss }) => isFatalAlone(loss));
  // An option that cannot carry its load fails on every level. The load is then the news, and not the widest level.
  const isOverloaded = decidedBy === 'load' && last.survives.every((one) => one.status === 'failed');
  const overload = hasLikeTrouble(today, last)
    ? undefined
    : { text: message(messages.overloaded), isDrawback: true };
  const isNewShortage = status === 'failed' && last.shortage && !hasLikeTrouble(today, last);
  const shortage =
    isNewShortage && !today.problem ? { text: last.shortage.text, isDrawback: true } : undefined;
  const means = meansOf(today, last);
  const difference =
    (isOverloaded ? overload : phrase(fatal ?? lost)) ?? shortage ?? named ?? gain ?? price ?? risk ?? cost;
  const lead =
    difference ??
    (means ? { text: means } : (provedSurvival(today, last) ?? { text: neutralWords(today, last) }));
  // The shortage or the overload says more than "too little capacity" does.
  const [first] = last.drawbacks;
  const isImplied = (one: NewsPhrase | undefined) =>
    (lead === shortage || lead === overload) &&
    first?.what === 'capacity' &&
    last.untilMonth === 0 &&
    one === phrase(first);
  const isInVain = status === 'ok' && !risk && !gain && isOnlyWorse(today, last);
  const isMarkNamed = lead === phrase(fatal) || (lead === named && uneven?.loss.isPlanned === true);
  return {
    status: status === 'ok' && (risk || isInVain) ? 'warning' : status,
    isInVain,
    lead,
    gain,
    flaw: status === 'failed' && (lead === gain || lead.text === means) ? flawOf(today, last) : undefined,
    bonus:
      last.gains[0] !== purpose && last.gains[0]?.loss?.harm === 'no-repair'
        ? phrase(last.gains[0])
        : undefined,
    price: isImplied(price) ? undefined : price,
    drawback: isImplied(phrase(first)) ? undefined : phrase(first),
    risk,
    means: difference && means,
    uneven: lead === named ? uneven?.loss : undefined,
    isVerdictTold:
      lead === shortage ||
      (isMarkNamed && troubleKindOf(last) === 'survival' && !hasLikeTrouble(today, last)),
  };
}

/** Names the kind of problem that gives an option its ✕. The reason has the details. */
function flawOf(today: ComparedOption, last: ComparedOption): NewsPhrase {
  const [fresh, old] =
    flaws[last.outcome.decidedBy === 'memory' ? 'memory' : (troubleKindOf(last) ?? 'other')];
  return { text: message(hasTroubleToday(today, last) ? old : fresh) };
}

/**
 * Returns true if an option without a gain has a drawback, and gives nothing back for it. Less hardware and fewer replicas
 * are a saving even without prices. A higher bill alone may buy what no model weighs, and a larger workload is a question.
 */
function isOnlyWorse(today: ComparedOption, last: ComparedOption): boolean {
  const isLeaner = last.savesHardware || (last.replicas ?? 0) < (today.replicas ?? 0);
  // Of the keys of a workload, only those that route the requests change the waits.
  const isQuestion = last.differsOnlyIn !== undefined && waitDifferences(today, last).length === 0;
  return !isLeaner && !isQuestion && last.drawbacks.some(({ what }) => what !== 'cost');
}

function phraseOf(
  difference: OptionDifference,
  { drawbacks }: ComparedOption,
  cost: NewsPhrase | undefined,
): NewsPhrase {
  const { what, text, short } = difference;
  if (what === 'cost' && cost) return cost;
  const isDrawback = drawbacks.includes(difference);
  const isNovel = !isDrawback && what === 'survival';
  return { text, isDrawback, isNovel, ...(what === 'latency' ? { clause: short, isWait: true } : { short }) };
}

function riskOf(
  today: ComparedOption,
  option: ComparedOption,
  lost: NewsPhrase | undefined,
): NewsPhrase | undefined {
  if (option.change?.ok === false) return { text: message(messages.noWay), isDrawback: true };
  if (option.waitsNeedCpu && !lost) {
    const share = printShare(option.waitsNeedCpu, 'rough');
    return { text: message(messages.fewServers, { share }), isDrawback: true };
  }
  const factor = unsizedRatio(today, option);
  const text = message(messages.enlarges, { factor: printFactor(factor) });
  return lost ?? (factor > 1 ? { text, isDrawback: true } : undefined);
}

/**
 * Returns the gain for which the change is probably made. Replicas that stay apart during a repair are a side effect, and
 * so is the room for a repair if today's cluster is short.
 */
function purposeOf(today: ComparedOption, { gains, edits }: ComparedOption): OptionDifference | undefined {
  const wait = edits?.some(movesLeaders) && gains.find(({ what }) => what === 'latency');
  if (wait) return wait;
  const harm = gains[0]?.loss?.harm;
  const isSideEffect = harm === 'repairs-itself' || (harm === 'no-repair' && today.untilMonth === 0);
  return (isSideEffect && gains.find(({ what }) => what === 'capacity' || what === 'component')) || gains[0];
}

/** Words the difference of the bills. If it changes with the load, it is that of the last planned month. */
function costPhrase(today: ComparedOption, last: ComparedOption): NewsPhrase | undefined {
  const cost = addedCost(today, last, 'whole');
  if (!cost) return undefined;
  const atPresent = (option: ComparedOption) => ({
    ...option,
    costPerMonth: option.bill?.today ?? option.costPerMonth,
  });
  const moves = Math.abs((addedCost(atPresent(today), atPresent(last), 'whole') ?? cost) - cost) > 1;
  const month = moves && (last.bill ?? today.bill)?.months;
  const difference = message(cost > 0 ? messages.costs : messages.saves, {
    cost: printNumber(Math.abs(cost)),
    currency: last.currency,
  });
  return {
    text: month ? message(messages.later, { difference, month }) : difference,
    isDrawback: cost > 0,
    isCost: true,
  };
}

function meansOf(today: ComparedOption, last: ComparedOption): Message | undefined {
  if (today.problem !== undefined) return undefined;
  const components = new Set([...last.nodes, ...today.nodes].map(({ component }) => component));
  const counts = [...components].flatMap((component) => {
    const [before = 0, count = 0] = [today, last].map(
      ({ nodes }) => nodes.find((one) => one.component === component)?.count,
    );
    // A component that comes or goes as a whole is a difference of its own.
    return count === before || count * before === 0
      ? []
      : message(messages.counted, { count, before, component: componentNames[component] });
  });
  const replicas =
    last.replicas && today.replicas && last.replicas !== today.replicas
      ? [message(messages.replicas, { count: last.replicas, before: today.replicas })]
      : [];
  // The table has every count, and a sentence with more than two is hard to read.
  const [first, second] = [...replicas, ...counts];
  const machines = (count: number) => message(count === 1 ? messages.machine : messages.machines, { count });
  const { added, removed } = last;
  // If most machines are exchanged, one more node explains nothing.
  const isRebuilt = replicas.length === 0 && 2 * removed > (today.machines ?? 0);
  if (first && !(isRebuilt && added > 0))
    return second ? message(messages.hasBoth, { first, second }) : message(messages.has, { nodes: first });
  if (added > 0 && removed > 0)
    return added === removed
      ? message(messages.replaces, { machines: machines(added) })
      : message(messages.exchanges, { added: machines(added), removed: machines(removed) });
  return last.differsOnlyIn && message(messages[last.differsOnlyIn]);
}

/** Names the loss that today's files leave open, and that the option survives. */
function provedSurvival(today: ComparedOption, last: ComparedOption): NewsPhrase | undefined {
  const isOpen = (level: string) =>
    today.survives.some((one) => one.level === level && one.status === 'unknown');
  const proved = last.survives.find(({ level, status }) => status === 'ok' && isOpen(level));
  if (!proved || last.outcome.status !== 'ok' || today.outcome.status === 'ok') return undefined;
  return { text: message(messages.proved, { level: levelWord(proved.level) }), isNovel: true };
}

/** Says how an option differs if it has today's nodes, and neither a gain nor a drawback. */
function neutralWords(today: ComparedOption, last: ComparedOption): Message {
  if (today.problem !== undefined) return message(messages.alone);
  if (today.outcome.status !== 'ok' && last.outcome.status === 'ok')
    return message(troubleKindOf(today) === 'files' && !last.errors ? messages.corrected : messages.mended);
  if (last.revealsDistances && last.distantSites && last.waits)
    return message(messages.revealed, { time: printWait(last.waits.writeMs) });
  if (last.unmodelled) return message(messages.unmodelled);
  return message(today.outcome.status === last.outcome.status ? messages.same : messages.alike);
}
