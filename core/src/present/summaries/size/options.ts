/** Lists the options of `size`: the recommended one as an action, and the others as its alternatives. */

import { priceAfterOrder } from '../../../answers/size/prices/bill';
import { withFields } from '../../../base/collections/lazy-fields';
import { type Language, type Message, message, type Template, tr } from '../../../base/messages/message';
import { asClause, paragraph } from '../../../base/messages/punctuation';
import { printHardwareBytes, printNumber } from '../../../base/units/print';
import {
  chosenRemedy,
  type Remedy,
  type RemedyChoice,
  shownRemedies,
  triedFirst,
} from '../../../model/results/remedy';
import type { SizeResult } from '../../../model/results/size-result';
import { componentNames } from '../../../model/sizing/components';
import type { Statement } from '../../summary';
import { statementsOf } from '../parts';
import { remedyNote, remedyPrice } from '../remedies';
import { sentenceOf } from './heads';
import { hasSchedule, ordersTable } from './orders';

const messages = {
  placed: tr('{title}, placed as follows: {places}'),
  inSteps: tr('{title} in all, in the steps below'),
  equipped: tr('{title}, each with {cores} cores and {memory} of memory'),
  oneEquipped: tr('{title}, with {cores} cores and {memory} of memory'),
  ifConfirmed: tr('If the measurement confirms the guess, {action}.'),
  otherGuess: tr('The other shortage rests on a guess. If a measurement confirms it, {action}.'),
  forBoth: tr('To end both shortages, you could instead {action}.'),
  instead: tr('You could instead {action}.'),
  orElse: tr('Or {action}.'),
  lasts: tr('That is enough {until}.'),
  nextLimit: tr('After that, {name} runs short first.'),
  costs: tr('That costs {price}.'),
  costsAndLasts: tr('That costs {price}, and is enough {until}.'),
  bill: tr('The whole bill is then {cost} {currency} a month.'),
  manySettings: tr(
    'That takes several settings of TiKV and PD, in a fixed order.<cli> --all lists them.</cli>',
  ),
  regionSettings: tr('To make the Regions larger, change these settings. {settings}'),
  dates: tr('The order has these dates:'),
};

export function optionStatements(result: SizeResult & RemedyChoice, language: Language): Statement[] {
  const { purchases = [] } = result.additions.length > 0 ? (chosenRemedy(result) ?? {}) : {};
  const table = hasSchedule(purchases)
    ? () => ordersTable(purchases, result, language) ?? { columns: [], rows: [] }
    : undefined;
  // The headline and the reason have the dates of a single order, unless it is for an event.
  const isTableNews = purchases.length > 1 || purchases.some(({ event, until }) => event ?? until);
  const early = result[triedFirst];
  const known = shownRemedies({ remedies: (early ?? result).remedies, recommended: result.recommended });
  const remedies = early ? known.slice(0, 1) : known;
  const [first] = remedies;
  const memory = first?.parts?.memory;
  const memoryStep = statementsOf(
    { id: 'option', topic: 'memory:cure', part: 'todo', rank: 'vital' },
    memory && paragraph([sentenceOf(memory.title) ?? '', remedyNote({ ...memory, remains: [] }, language)]),
  );
  // An option that has the same cure for the memory does not repeat it.
  const ownPart = (remedy: Remedy) => {
    const { parts } = remedy;
    return parts && parts.memory.settings === memory?.settings
      ? withFields(remedy, { settings: '', ...parts.rest })
      : remedy;
  };
  const frameOf = (remedy: Remedy, index: number) => {
    if (index > 0 && memory && ownPart(remedy) === remedy && remedy.remains.length === 0)
      return messages.forBoth;
    if (index > 0) return index === 1 ? messages.instead : messages.orElse;
    if (result.outcome.guess) return messages.ifConfirmed;
    const isGuessed = result.outcome.conditions.some(({ what, guess }) => what === 'nodes' && guess);
    return memory && isOfMemory && isGuessed ? messages.otherGuess : undefined;
  };
  const isOfMemory = result.outcome.decidedBy === 'memory';
  const statementOf = (remedy: Remedy, index: number): Statement => ({
    id: 'option',
    topic: `option:${remedy.kind}`,
    part: 'todo',
    // Giving up safety is no advice, so it is offered only if nothing else is.
    rank: index > 0 && remedy.givesUpSafety ? 'detail' : 'main',
    isAlternative: index > 0,
    text: optionText(ownPart(remedy), index, frameOf(remedy, index), result, language),
    table: index === 0 && isTableNews ? table : undefined,
  });
  const alternatives: Statement = {
    id: 'option',
    topic: 'option',
    part: 'todo',
    isAlternative: true,
    text: '',
    // A first screen shows no alternative that gives up safety. It tries those only to place a safe one among them.
    standsFor: (isWhole) =>
      !isWhole && early?.hasAllSafe && known.length === 1
        ? undefined
        : [
            ...shownRemedies(result).map(statementOf).slice(1),
            ...(remedies.some(growsRegions) ? [] : regionSettings(shownRemedies(result))),
          ],
  };
  return [
    ...(isOfMemory ? memoryStep : []),
    ...remedies.map(statementOf),
    ...(early ? [alternatives] : []),
    ...(isOfMemory ? [] : memoryStep),
    ...regionSettings(remedies),
    ...statementsOf(
      { id: 'order-dates', topic: 'date:orders', part: 'why', table },
      table && !isTableNews && message(messages.dates),
    ),
  ];
}

function growsRegions({ changes }: Remedy): boolean {
  return changes.some(({ key }) => key === 'coprocessor.region-split-size');
}

/** The settings of the Region size would fill a first screen, so they wait for `--all`. */
function regionSettings(remedies: readonly Remedy[]): Statement[] {
  const settings = remedies.find(growsRegions)?.settings;
  return statementsOf(
    { id: 'region-settings', topic: 'regions:settings', part: 'todo' },
    settings && message(messages.regionSettings, { settings }),
  );
}

function optionText(
  remedy: Remedy,
  index: number,
  frame: Template | undefined,
  result: SizeResult,
  language: Language,
): Message {
  const { title, until, untilMonth, untilComponent } = remedy;
  const { currency = 'USD' } = result;
  const price = remedyPrice(remedy, currency, language);
  // Without growth or within eight years, there is no date to name.
  const hasDate = Boolean(untilMonth) && until !== '';
  const terms = price ? (hasDate ? messages.costsAndLasts : messages.costs) : hasDate && messages.lasts;
  const bill =
    index === 0 && price && remedy.kind === result.recommended ? priceAfterOrder(result) : undefined;
  // Without this, the date would read as that of the new nodes.
  const isOtherLimit =
    index === 0 &&
    hasDate &&
    remedy.kind === 'nodes' &&
    remedy.purchases.every(({ component }) => component !== untilComponent);
  const wordsFor = (start: string) => (index === 0 && withHow(start, remedy, result)) || start;
  return paragraph([
    (frame ? message(frame, { action: wordsFor(asClause(title)) }) : sentenceOf(wordsFor(title))) ?? '',
    terms ? message(terms, { price: price ?? '', until }) : '',
    isOtherLimit && untilComponent
      ? message(messages.nextLimit, { name: componentNames[untilComponent] })
      : '',
    bill === undefined ? '' : message(messages.bill, { cost: printNumber(bill), currency }),
    growsRegions(remedy) ? message(messages.manySettings) : '',
    remedyNote(growsRegions(remedy) ? withFields(remedy, { settings: '' }) : remedy, language),
  ]);
}

/** Adds the places or the hardware to an order for one role, which would otherwise only repeat the headline. */
function withHow(title: string, { kind, changes, purchases }: Remedy, { needs }: SizeResult) {
  const [first, later] = purchases;
  const each = needs.find(({ component }) => component === first?.component)?.each;
  if (kind !== 'nodes' || changes.length > 1 || !first || !each) return undefined;
  if (later && hasSchedule(purchases)) return message(messages.inSteps, { title });
  // The note of an order for TiKV has its places.
  if (first.places && first.component === 'tikv') return undefined;
  return first.places && !later
    ? message(messages.placed, { title, places: first.places })
    : message(first.count === 1 && !later ? messages.oneEquipped : messages.equipped, {
        title,
        cores: printNumber(each.cores),
        memory: printHardwareBytes(each.memoryBytes),
      });
}
