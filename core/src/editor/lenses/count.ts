/** The first lens of a section: how many nodes it needs, and how many it has. */

import { dateAfter, monthName } from '../../answers/size/dates';
import { countsOf, noSpareStore } from '../../answers/size/listed';
import { needSentence, type Order } from '../../answers/size/order';
import { replacement, serviceStatus } from '../../answers/size/verdict/out-of-service';
import { type Message, message, render, tr } from '../../base/messages/message';
import { printShare } from '../../base/units/print';
import { recommendedShare } from '../../model/results/design-result';
import { shortageMark } from '../../model/results/outcome';
import { resourceNames } from '../../model/results/resource';
import type { Component, OutOfService } from '../../model/results/size-result';
import { isWorse } from '../../model/results/verdict';
import type { LensContext, LensFigure } from './figure';

const messages = {
  outOfService: tr('{needs} (+{count} out)'),
  has: tr('Has {present}'),
  noLoad: tr('Has {present}, load unknown'),
  noDisks: tr('Has {present}, disks unknown'),
  needs: tr('Needs {count}, has {present}'),
  noSpare: tr('{needs}: cannot rebuild a store'),
  waits: tr('{sentence}. Its Regions stay one copy short until it is back.'),
  safe: tr('{count} ({safe} to be safe)'),
  safeMeans: tr('{safe} are enough in {share} of the sampled futures.'),
  guessed: tr('May need {count}, has {present}'),
  later: tr('Needs {count} by {when}, has {present}'),
  inAll: tr('{needs} in all'),
  limited: tr('{needs}: limited by {resource}'),
  larger: tr('Needs machines with {cores} cores'),
  cores: tr('Needs {cores} cores'),
  tooMany: tr('No count is enough'),
  noHelp: tr('One node is limited by {resource}, and more nodes do not help.'),
  fillIn: tr('Give the data and the QPS in the plan to see how many are needed.'),
  changes: tr('Give the changed rows as workload.cdc in the plan to see how many are needed.'),
  assumed: tr('This count rests on an assumption: the hardware or the size of the tables is unknown.'),
  cpu: tr('CPU {share}'),
};

/** `here` nodes stand in the section. A component whose need is never counted is `undefined`. */
export function countFigure(
  context: LensContext,
  component: Component | undefined,
  here: number,
): LensFigure {
  const { described, format, language } = context;
  const { problem, orders } = countsOf(described);
  const has = format(messages.has, { present: here });
  if (component === undefined) return { titles: [has] };
  if (problem !== undefined)
    return component === 'tikv'
      ? { status: 'failed', titles: [format(messages.tooMany)], explain: () => [render(problem, language)] }
      : { status: 'unknown', titles: [has] };
  const order = orders.find((one) => one.component === component);
  if (order === undefined || (order.because === null && order.short === null)) {
    const titles = [format(messages.noLoad, { present: here }), has];
    return {
      status: 'unknown',
      titles,
      explain: () => [format(component === 'ticdc' ? messages.changes : messages.fillIn)],
    };
  }
  const { outOfService } = order;
  const listed = withSafeCount(context, order);
  const figure = outOfService === undefined ? listed : servingFigure(context, order, outOfService, listed);
  if (here === order.present || order.larger !== null) return figure;
  // Several sections share the component.
  const inAll = figure.titles.map((needs) => format(messages.inAll, { needs }));
  return { ...figure, titles: [...inAll, ...figure.titles.slice(-1)] };
}

/** Names the safe count too, where it is known for this middle count and the line has room. */
function withSafeCount(context: LensContext, order: Order): LensFigure {
  const { safeCounts = [], format } = context;
  const { component, count } = order;
  const plain = orderFigure(context, order, count.mid);
  const safe = safeCounts.find((one) => one.component === component && one.mid === count.mid)?.safe;
  if (safe === undefined) return plain;
  const { titles } = orderFigure(context, order, format(messages.safe, { count: count.mid, safe }));
  const meaning = format(messages.safeMeans, { safe, share: printShare(recommendedShare) });
  return {
    ...plain,
    titles: [...new Set([...titles, ...plain.titles.slice(-1)])],
    explain: () => [...(plain.explain?.() ?? []), meaning],
  };
}

function orderFigure(context: LensContext, order: Order, count: number | string): LensFigure {
  const { described, format, language } = context;
  const { component, present, because, short, larger } = order;
  if (short === null && larger !== null)
    return { status: 'failed', titles: [format(messages.larger, larger), format(messages.cores, larger)] };
  const { guesses, uses } = countsOf(described);
  const args = { count, present };
  const explain = () => [render(needSentence(order, context.today), language)];
  // A shortage stands whatever else is guessed. "Enough" does not.
  const guess = guesses.find((one) => one.component === component && (!short || one.resource === because));
  if (guess?.resource === 'disk-space' && guess.missing === 'hardware')
    return { status: 'unknown', titles: [format(messages.noDisks, args), format(messages.has, args)] };
  if (guess !== undefined)
    return {
      status: 'unknown',
      titles: [format(messages.guessed, args)],
      explain: () => [...explain(), format(messages.assumed)],
    };
  const plain = format(messages.needs, args);
  if (short !== null)
    return { status: shortageMark(short.month), titles: shortTitles(context, args, short.month), explain };
  // Memory and disk space have lenses of their own.
  const limit = uses.find(
    ({ resource, month, ...use }) =>
      use.component === component && month !== null && resource !== 'memory' && resource !== 'disk-space',
  );
  if (limit === undefined) {
    const sentence = component === 'tikv' ? noSpareStore(described) : undefined;
    if (sentence === undefined) return { status: 'ok', titles: [plain] };
    const titles = [format(messages.noSpare, { needs: plain }), plain];
    return { status: 'ok', titles, explain: () => [format(messages.waits, { sentence })] };
  }
  const resource = message(resourceNames[limit.resource]);
  return {
    status: 'warning',
    titles: [format(messages.limited, { needs: plain, resource }), plain],
    explain: () => [format(messages.noHelp, { resource })],
  };
}

/** Only the nodes in service count. `listed`: the lens for all nodes, which stands where it is unknown or no count helps. */
function servingFigure(
  { format, language, today }: LensContext,
  order: Order,
  outOfService: OutOfService,
  listed: LensFigure,
): LensFigure {
  const { count } = outOfService;
  const [own, other = 'ok'] = [serviceStatus(outOfService), listed.status];
  const status = isWorse(other, own) ? other : own;
  if (status === 'unknown' || (order.short === null && order.larger !== null)) return listed;
  const needs = format(messages.needs, { count: order.count.mid, present: order.present - count });
  const due = replacement([order]);
  return {
    status,
    titles: [format(messages.outOfService, { needs, count }), needs],
    explain: () => [
      render(needSentence(order, today), language),
      ...(due ? [render(due.sentence, language)] : []),
    ],
  };
}

function shortTitles(
  { format, language, today }: LensContext,
  args: Message['args'],
  month: number,
): string[] {
  const plain = format(messages.needs, args);
  // Three letters of an English month are enough.
  const when = render(monthName({ month, date: dateAfter(today, month) }), language).replace(
    /^([A-Z]..)\w*/,
    '$1',
  );
  return month === 0 ? [plain] : [format(messages.later, { ...args, when }), plain];
}

/** The busiest CPU of a component today, with all nodes up. Nothing where its load or its cores are unknown. */
export function cpuFigures({ described, format }: LensContext, component: Component): LensFigure[] {
  const { uses, guesses } = countsOf(described);
  const isCpu = (one: { component: Component; resource: string }) =>
    one.component === component && one.resource === 'cpu';
  const own = guesses.some(isCpu) ? [] : uses.filter(isCpu).map(({ use }) => use);
  if (own.length === 0) return [];
  return [{ titles: [format(messages.cpu, { share: printShare(Math.max(...own), 'rough') })] }];
}
