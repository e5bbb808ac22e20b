/** Words an option of `size` with its first date, for the headline, the lens and the purchase request. */

import { withFields } from '../../../base/collections/lazy-fields';
import type { SizedRole } from '../../../base/facts/hardware';
import { type Message, message, type Template, tr, verbatim } from '../../../base/messages/message';
import { lastsFor, type Remedy } from '../../../model/results/remedy';
import { dueText } from '../../../model/results/size/dates';
import { roleOf } from '../../../model/sizing/components';
import type { Order } from '../order';
import type { AdditionStep } from '../schedule/steps';
import { orderHeadlines, orderText } from './order-headline';

/** Each of these continues “Needs …”. */
const words = {
  disk: tr('larger disks'),
  diskAndRegions: tr('larger disks and larger Regions'),
  diskAndRegionsInList: tr('larger disks, larger Regions'),
  cpu: tr('more cores'),
  memory: tr('more memory'),
  speed: tr('faster disks'),
  machines: tr('larger machines'),
  setting: tr('another setting'),
  nodes: tr('more nodes'),
};

const messages = {
  youNeed: { ...tr('You need {what}'), short: tr('Needs {what}') },
  youNeedMore: { ...tr('You need {what} and more nodes'), short: tr('Needs {what} and nodes') },
  needs: tr('Needs {what}'),
  needsMore: { ...tr('Needs {what} and more nodes'), short: tr('Needs {what} and nodes') },
  due: { ...tr('{order} {due}'), short: tr('{order} {due}') },
  starting: { ...tr('{order}, starting {due}'), short: tr('{order}') },
  ordered: { ...tr('{order} (order {due})'), short: tr('{order}') },
  firstOrdered: { ...tr('{order}, with the first order {due}'), short: tr('{order}') },
  /** A lens shows only a headline that has a short form. */
  alsoShort: { ...verbatim('{order}'), short: verbatim('{order}') },
  longest: tr('No option is enough. This lasts longest: {order}'),
  noneLasts: { ...tr('No option is enough, and the best {what}'), short: tr('No option is enough') },
  best: tr('needs {what}'),
};

type Shortage = Pick<Order, 'component' | 'short'>;

/** What the headline of a shortage names. Without an `option`, it names the nodes of the first of the `steps`. */
export interface OrderWording {
  readonly steps: readonly AdditionStep[];
  readonly today: string | undefined;
  readonly option?: Remedy | undefined;
  /** The months for which the option must last. */
  readonly horizon?: number;
  /** False if a reason stands below the headline. */
  readonly namesCause?: boolean;
}

/** Returns the headlines for a shortage of nodes, the longest first. */
export function shortageHeadlines(
  orders: readonly Order[],
  { steps, today, option, horizon = 0, namesCause = true }: OrderWording,
): Message[] {
  if (option === undefined || (isJustTheOrder(option, orders) && lastsFor(option, horizon)))
    return orderHeadlines(orders, steps, today, namesCause);
  const title = message(verbatim(option.title));
  if (!lastsFor(option, horizon))
    return [
      message(messages.longest, { order: title }),
      message(messages.noneLasts, { what: message(messages.best, { what: message(wordsFor(option)) }) }),
    ];
  return [
    datedOption(title, option, orders, today),
    ...optionTitles(option, orders, today, true).slice(0, 1),
  ];
}

/** Returns the headline for an option that the user has chosen: its title and its first date. */
export function optionHeadline(
  option: Remedy,
  orders: readonly Shortage[],
  today: string | undefined,
): Message {
  return datedOption(message(verbatim(option.title)), option, orders, today);
}

/** Returns an option in a few words, with its date and without it. A headline `hasSubject`, and a lens has none. */
export function optionTitles(
  option: Remedy,
  orders: readonly Shortage[],
  today: string | undefined,
  hasSubject = false,
): Message[] {
  const addsNodes =
    option.kind !== 'nodes' &&
    option.changes.some(({ key }) => orders.some(({ component }) => component === key));
  const [needs, needsMore] = hasSubject
    ? [messages.youNeed, messages.youNeedMore]
    : [messages.needs, messages.needsMore];
  const what = wordsFor(option);
  const summary = message(addsNodes ? needsMore : needs, {
    what: message(addsNodes && what === words.diskAndRegions ? words.diskAndRegionsInList : what),
  });
  const [first] = option.kind === 'machines' && !addsNodes ? option.purchases : [];
  const hasLeadTime = first !== undefined && first.daysToOrder < first.daysLeft;
  return [
    hasLeadTime
      ? message(messages.alsoShort, { order: orderText(message(what), first, today) })
      : datedOption(summary, option, orders, today),
    summary,
  ];
}

/** Returns an option without the machines and purchases of other roles, for a place that speaks of one role. */
export function partFor(option: Remedy, role: SizedRole): Remedy {
  const isOwn = ({ key }: Remedy['changes'][number]) => key.startsWith(`hardware.${role}.`);
  if (option.kind !== 'machines') return option;
  const purchases = option.purchases.filter(({ component }) => roleOf(component) === role);
  const changes = option.changes.filter((change) => isOwn(change) || !change.key.startsWith('hardware.'));
  return withFields(option, { changes, purchases, kind: changes.some(isOwn) ? 'machines' : 'setting' });
}

/** Adds the first date of an option to its `title`. A setting is due when the shortage begins, and may put off the new nodes. */
export function datedOption(
  title: Message,
  { kind, purchases }: Remedy,
  orders: readonly Shortage[],
  today: string | undefined,
): Message {
  // A decision about the objectives has no date.
  if (kind === 'objective' && purchases.length === 0) return title;
  const shortages = orders.flatMap(({ short }) => short ?? []).sort((a, b) => a.daysLeft - b.daysLeft);
  // With a long delivery, the nodes beside a setting must be ordered before the setting is due.
  const isOrderFirst = (purchases[0]?.daysToOrder ?? Number.NaN) < (shortages[0]?.daysLeft ?? 0);
  const isBought = (kind !== 'setting' && kind !== 'objective') || isOrderFirst;
  const { daysLeft = 0, daysToOrder = 0 } = (isBought ? purchases : shortages)[0] ?? {};
  const isAtOnce = purchases.every((one) => Math.max(0, one.daysLeft) === Math.max(0, daysLeft));
  const [atOnce, inSteps] =
    isBought && daysToOrder < daysLeft
      ? [messages.ordered, messages.firstOrdered]
      : [messages.due, messages.starting];
  return message(isAtOnce ? atOnce : inSteps, {
    order: title,
    due: dueText(isBought ? daysToOrder : daysLeft, today),
  });
}

/** Returns true if the option adds the nodes of these orders, and neither adds others nor enlarges PD. */
function isJustTheOrder({ kind, changes }: Remedy, orders: readonly Order[]): boolean {
  const counts = changes.filter(({ key }) => !key.includes('.'));
  return (
    kind === 'nodes' &&
    !changes.some(({ key }) => key.startsWith('hardware.pd.')) &&
    counts.length === orders.length &&
    orders.every(({ component, count }) =>
      counts.some(({ key, value }) => key === component && value === count.mid),
    )
  );
}

function wordsFor({ kind, changes }: Remedy): Template {
  if (kind === 'setting' || kind === 'nodes') return words[kind];
  if (changes.some(({ key }) => key.endsWith('.type'))) return words.machines;
  const [resource, other] = (['disk', 'cpu', 'memory', 'speed'] as const).filter((name) =>
    changes.some(
      ({ key }) =>
        key.startsWith('hardware.') &&
        (name === 'speed' ? key.includes('.disks.') : key.endsWith(`.${name}`)),
    ),
  );
  if (resource === undefined || other !== undefined) return words.machines;
  const growsRegions = changes.some(({ key }) => key === 'coprocessor.region-split-size');
  return resource === 'disk' && growsRegions ? words.diskAndRegions : words[resource];
}
