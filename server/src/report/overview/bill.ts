/** Draws the fold of *Overview* with the cost today and later, and the items of the bill. */

import { priceAfterOrder } from '#core/answers';
import { formatIn, joinList, printNumber, punctuation, tr, trAs } from '#core/base';
import { chosenRemedy, componentNames, type SizeResult } from '#core/model';
import { componentName, leftColumn, rightColumn, serviceCosts } from '#core/present';
import type { View } from '../links';
import { html, type Markup, prose } from '../markup';
import { periodName } from '../request/bill';
import { collapsedSection } from '../screen/folds';
import { tableBlock } from '../screen/values';

const messages = {
  bill: tr('Bill'),
  price: tr('{cost} {currency} a month'),
  once: tr('{cost} {currency} once'),
  priceWithOption: tr('{price}. In {period}, with the recommended option: {cost}'),
  priceWithOrder: tr('{price}. In {period}, with {nodes}: {cost}'),
  priceLater: tr('{price}. In {period}: {cost}'),
  billAtEnd: tr('This is the bill at the load in {period}, before any order.'),
  more: tr('{more} more {name}'),
  item: trAs('line of a bill', 'Item'),
  perMonth: tr('{currency} a month'),
};

/** Returns the fold, or undefined without prices. */
export function billFold(size: SizeResult, view: View): Markup | undefined {
  if (size.costPerMonth === null && size.oneTimeCost === undefined) return undefined;
  const { id, language } = view;
  const format = formatIn(language);
  const { currency = 'USD', costPerMonth, billToday, oneTimeCost, priceSource } = size;
  const today = billToday?.total ?? costPerMonth;
  const price = joinList(
    [
      ...(oneTimeCost === undefined
        ? []
        : [format(messages.once, { cost: printNumber(oneTimeCost), currency })]),
      ...(today === null ? [] : [format(messages.price, { cost: printNumber(today), currency })]),
    ],
    language,
  );
  const costAfterOrder = priceAfterOrder(size);
  const addedNodes = size.needs.flatMap(({ component, present, count, short: shortage }) =>
    shortage === null
      ? []
      : format(messages.more, { more: count.mid - present, name: componentNames[component] }),
  );
  const period = periodName(size, language);
  const followsLoad = printNumber(today ?? 0) !== printNumber(costPerMonth ?? 0);
  const addsNodes = (chosenRemedy(size)?.kind ?? 'nodes') === 'nodes';
  const later =
    costAfterOrder === undefined
      ? messages.priceLater
      : addsNodes
        ? messages.priceWithOrder
        : messages.priceWithOption;
  const cost = printNumber(costAfterOrder ?? costPerMonth ?? 0);
  const text =
    costAfterOrder !== undefined || followsLoad
      ? format(later, { price, period, nodes: joinList(addedNodes, language), cost })
      : price;
  const machineRows = size.needs.flatMap(({ component, present }) =>
    size.bill
      .filter(({ what, costPerMonth }) => what === component && costPerMonth.mid > 0)
      .map(({ costPerMonth }) => [
        `${componentName(component, language)} × ${present}`,
        printNumber(costPerMonth.mid),
      ]),
  );
  const serviceRows = serviceCosts(size, format).map(({ name, range, cost }) => [
    range === '' ? name : name + punctuation(language).remark(range),
    cost,
  ]);
  const bill = {
    columns: [leftColumn(format(messages.item)), rightColumn(format(messages.perMonth, { currency }))],
    rows: [...machineRows, ...serviceRows],
  };
  const body = html`<p>${prose(text)}</p>${costPerMonth === null ? undefined : tableBlock(bill, view)}<p><small>${followsLoad ? format(messages.billAtEnd, { period }) + punctuation(language).sentence : undefined}${priceSource}</small></p>`;
  return collapsedSection(`${id}-bill`, format(messages.bill), undefined, body);
}
