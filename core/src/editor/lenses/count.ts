/** Builds the first lens of a section, which shows whether the nodes are enough and how many are needed. */

import { usualHorizon } from '../../answers/size/count-nodes';
import { dateAfter, monthName } from '../../answers/size/dates';
import { countsOf, noSpareStore } from '../../answers/size/listed';
import { lacksRepairRoom, lossOf, needSentence, type Order } from '../../answers/size/order';
import { replacement, serviceStatus } from '../../answers/size/verdict/out-of-service';
import { message, render, tr } from '../../base/messages/message';
import { printShare } from '../../base/units/print';
import { recommendedShare } from '../../model/results/design-result';
import { shortageMark } from '../../model/results/outcome';
import { resourceNames } from '../../model/results/resource';
import type { Component, OutOfService } from '../../model/results/size-result';
import { isWorse } from '../../model/results/verdict';
import type { LensContext, LensFigure, LensSafeCount } from './figure';

const titles = {
  one: tr('1 is enough'),
  enough: tr('{present} are enough'),
  noSpare: tr('{present} are enough but cannot rebuild a store'),
  safe: tr('{enough} ({safe} to be safe)'),
  doubtful: tr('Needs {count}–{safe}, has {present}'),
  needs: tr('Needs {count}, has {present}'),
  guessed: tr('May need {count}, has {present}'),
  outOfService: tr('{needs} (+{count} out)'),
  inAll: tr('{needs} in all'),
  cores: tr('Needs {cores} cores'),
  tooMany: tr('No count is enough'),
  limited: tr('Limited by {resource}'),
  cpu: tr('CPU {share}'),
};

const notes = {
  repair: tr('no room to repair a lost {lost}'),
  limited: tr('limited by {resource}'),
  afterFailure: tr('limited by {resource} after a failure'),
  failures: tr('too few to survive a failure'),
  from: tr('{reason} from {when}'),
  doubtful: tr('may not last {months} months; {safe} to be safe'),
  out: tr('{count} out of service'),
};

const sentences = {
  waits: tr('{sentence}. Its Regions stay one copy short until it is back.'),
  safe: tr('{safe} are enough in {share} of the sampled futures.'),
  noHelp: tr('One node is limited by {resource}, and more nodes do not help.'),
  assumed: tr('This count rests on an assumption: the hardware or the size of the tables is unknown.'),
};

/** Returns the count lens of a component, or none if no count is known. `here` is the number of nodes in the section. */
export function countFigures(context: LensContext, component: Component, here: number): LensFigure[] {
  const { described, format, language } = context;
  const { problem, orders } = countsOf(described);
  if (problem !== undefined && component === 'tikv')
    return [
      { status: 'failed', titles: [format(titles.tooMany)], explain: () => [render(problem, language)] },
    ];
  const order = orders.find((one) => one.component === component);
  if (order === undefined || (order.because === null && order.short === null)) return [];
  const { outOfService, short, larger } = order;
  if (short === null && larger !== null)
    return [{ status: 'failed', titles: [format(titles.cores, larger)] }];
  const listed = orderFigure(context, order);
  if (listed === undefined) return [];
  const figure = outOfService === undefined ? listed : servingFigure(context, order, outOfService, listed);
  if (here === order.present) return [figure];
  // The component's nodes are in several sections, so the title says that the count is a total.
  const inAll = figure.titles.map((needs) => format(titles.inAll, { needs }));
  return [{ ...figure, titles: [...inAll, ...figure.titles.slice(-1)] }];
}

/**
 * Returns the lens for an order. Returns undefined if the disk size is guessed: the disk lens then names the size to
 * buy.
 */
function orderFigure(context: LensContext, order: Order): LensFigure | undefined {
  const { described, format, language, today, safeCounts = [] } = context;
  const { component, present, because, short } = order;
  const { guesses, uses } = countsOf(described);
  const args = { count: order.count.mid, present };
  const safe = safeCounts.find((one) => one.component === component && one.mid === args.count);
  const explain = () => [
    render(needSentence(order, today), language),
    ...(safe ? [format(sentences.safe, { safe: safe.safe, share: printShare(recommendedShare) })] : []),
  ];
  // A shortage is certain unless its own resource is guessed. "Enough" is uncertain if any resource is guessed.
  const guess = guesses.find((one) => one.component === component && (!short || one.resource === because));
  if (guess?.resource === 'disk-space' && guess.missing === 'hardware') return undefined;
  if (guess !== undefined)
    return {
      status: 'unknown',
      titles: [format(titles.guessed, args)],
      explain: () => [...explain(), format(sentences.assumed)],
    };
  if (short !== null) {
    const note = shortageNote(context, order, short);
    return { status: shortageMark(short.month), titles: [format(titles.needs, args)], note, explain };
  }
  // Memory and disk space have lenses of their own.
  const limit = uses.find(
    ({ resource, month, ...use }) =>
      use.component === component && month !== null && resource !== 'memory' && resource !== 'disk-space',
  );
  if (limit === undefined) return enoughFigure(context, order, safe, explain);
  const resource = message(resourceNames[limit.resource]);
  return {
    status: 'warning',
    titles: [format(titles.limited, { resource })],
    note: format(notes.limited, { resource }),
    explain: () => [format(sentences.noHelp, { resource })],
  };
}

/** Returns the lens for enough nodes. It never suggests fewer, because the design may allow for uncertain growth. */
function enoughFigure(
  { described, format }: LensContext,
  { component, present, count }: Order,
  safeCount: LensSafeCount | undefined,
  explain: () => string[],
): LensFigure {
  const { safe = present, isDoubtful = false } = safeCount ?? {};
  const enough = format(present === 1 ? titles.one : titles.enough, { present });
  const args = { enough, present, safe, count: count.mid, months: usualHorizon };
  if (safe > present && isDoubtful)
    return {
      status: 'warning',
      titles: [format(titles.doubtful, args)],
      note: format(notes.doubtful, args),
      explain,
    };
  const sentence = component === 'tikv' ? noSpareStore(described) : undefined;
  if (sentence === undefined)
    return {
      status: 'ok',
      titles: [...(safe > present ? [format(titles.safe, args)] : []), enough],
      explain,
    };
  return {
    status: 'ok',
    titles: [format(titles.noSpare, args), enough],
    explain: () => [format(sentences.waits, { sentence }), ...explain()],
  };
}

/** Returns the lens that counts only nodes in service. If its status is unknown, returns `listed`, the lens of all nodes. */
function servingFigure(
  { format, language, today }: LensContext,
  order: Order,
  outOfService: OutOfService,
  listed: LensFigure,
): LensFigure {
  const { count } = outOfService;
  const [own, other = 'ok'] = [serviceStatus(outOfService), listed.status];
  const status = isWorse(other, own) ? other : own;
  if (status === 'unknown') return listed;
  const needs = format(titles.needs, { count: order.count.mid, present: order.present - count });
  const due = replacement([order]);
  return {
    status,
    titles: [format(titles.outOfService, { needs, count }), needs],
    note: status === own ? format(notes.out, { count }) : listed.note,
    explain: () => [
      render(needSentence(order, today), language),
      ...(due ? [render(due.sentence, language)] : []),
    ],
  };
}

/** Returns why and from when the nodes are too few. Returns undefined if a formula in the plan sets the count. */
function shortageNote(
  { format, today }: LensContext,
  order: Order,
  { month, allUp }: NonNullable<Order['short']>,
): string | undefined {
  const { because } = order;
  if (because === null) return undefined;
  if (because === 'failures') return format(notes.failures);
  const reason = lacksRepairRoom(order)
    ? format(notes.repair, { lost: lossOf(order) })
    : format(allUp ? notes.limited : notes.afterFailure, { resource: message(resourceNames[because]) });
  const when = monthName({ month, date: dateAfter(today, month) });
  return month === 0 ? reason : format(notes.from, { reason, when });
}

/** Returns the lens of a component's highest CPU use today, with all nodes up. Empty if load or cores are unknown. */
export function cpuFigures({ described, format }: LensContext, component: Component): LensFigure[] {
  const { uses, guesses } = countsOf(described);
  const isCpu = (one: { component: Component; resource: string }) =>
    one.component === component && one.resource === 'cpu';
  const own = guesses.some(isCpu) ? [] : uses.filter(isCpu).map(({ use }) => use);
  if (own.length === 0) return [];
  return [{ titles: [format(titles.cpu, { share: printShare(Math.max(...own), 'rough') })] }];
}
