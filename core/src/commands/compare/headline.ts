/** Words the headline of `compare`: the main difference between an option and today. */

import {
  type Arguments,
  type Message,
  message,
  type Template,
  tr,
  verbatim,
} from '../../base/messages/message';
import { listOf } from '../../base/messages/punctuation';
import type { Unrendered } from '../../base/messages/rendered';
import { printNumber } from '../../base/units/print';
import { levelWord } from '../../model/results/names';
import { type Headline, headlineOf } from '../../model/results/outcome';
import type { ComparedOption } from '../../model/results/proposal/compare-result';
import { isWorse } from '../../model/results/verdict';
import { componentNames } from '../../model/sizing/components';

const messages = {
  lastOption: tr('The last option'),
  proposal: tr('The proposal'),
  pending: tr('Working out the answers…'),
  unread: tr('{name} cannot be read'),
  own: tr('{name}: {headline}'),
  losesLevel: tr('{name} no longer survives the loss of one {level}'),
  gainsLevel: tr('{name} also survives the loss of any one {level}'),
  losesPair: tr('{name} no longer survives the loss of two {level}s'),
  gainsPair: tr('{name} also survives the loss of any two {level}s'),
  gainsDomain: tr('{name} also survives the loss of the {level} {domain}'),
  endsShortage: tr('{name} ends the shortage of capacity'),
  lastsLonger: tr('{name} lasts until {until} instead of {before}'),
  lastsUntil: tr('{name} lasts until {until}'),
  lastsYears: tr('{name} lasts {until}'),
  cheaper: tr('{name} costs {cost} {currency} less a month'),
  dearer: tr('{name} costs {cost} {currency} more a month'),
  nodes: tr('{name} has {nodes}'),
  counted: tr('{count} {component} instead of {before}'),
  same: tr('{name} has as many nodes as today, and survives the same'),
};

/** Returns the mark of `last`, with the first of its differences from `today` in the order of their weight. */
export function compareHeadline(today: ComparedOption, last: ComparedOption): Unrendered<Headline> {
  const { status, headline } = last.outcome;
  if (last.isPending || today.isPending) return headlineOf('unknown', message(messages.pending));
  if (last === today) return last.outcome;
  const [template, args] = mainDifference(today, last);
  // A long path gives way to a few words, and the option's own headline may have to stand alone.
  return headlineOf(
    status,
    message(template, { ...args, name: last.edits ? message(messages.proposal) : last.name, headline }),
    template === messages.own
      ? message(verbatim('{headline}'), { headline })
      : message(template, { ...args, name: message(messages.lastOption) }),
  );
}

function mainDifference(today: ComparedOption, last: ComparedOption): readonly [Template, Arguments] {
  if (last.problem !== undefined) return [messages.unread, {}];
  if (today.problem !== undefined) return [messages.own, {}];
  const lost = survivedOnlyBy(today, last);
  if (lost?.count === 1) return [messages.losesLevel, { level: levelWord(lost.level) }];
  // A bad mark needs its reason, unless today has it too.
  const { status } = last.outcome;
  if (status === 'failed' || isWorse(status, today.outcome.status)) return [messages.own, {}];
  if (lost !== undefined) return [messages.losesPair, { level: levelWord(lost.level) }];
  const gained = survivedOnlyBy(last, today, true);
  // Of two cities, only the far one may fail.
  const [domain] = last.losses.flatMap(({ level, domains = [] }) =>
    today.losses.some((loss) => loss.level === level && (loss.domains || loss.status !== 'failed'))
      ? []
      : domains.flatMap(({ name, status: mark }) =>
          mark === 'failed' || mark === 'unknown' ? [] : { level, name },
        ),
  );
  if (domain !== undefined && gained?.count !== 1)
    return [messages.gainsDomain, { level: levelWord(domain.level), domain: domain.name }];
  if (gained !== undefined)
    return [
      gained.count === 1 ? messages.gainsLevel : messages.gainsPair,
      { level: levelWord(gained.level) },
    ];
  const { until, untilMonth, costPerMonth, currency } = last;
  if (today.untilMonth === 0 && untilMonth !== 0 && status === 'ok') return [messages.endsShortage, {}];
  if (until !== '' && until !== today.until)
    return untilMonth !== null && today.untilMonth
      ? [messages.lastsLonger, { until, before: today.until }]
      : [untilMonth === null ? messages.lastsYears : messages.lastsUntil, { until }];
  const isPriced = costPerMonth !== null && today.costPerMonth !== null && currency === today.currency;
  const added = isPriced ? Math.round(costPerMonth) - Math.round(today.costPerMonth) : 0;
  if (added !== 0)
    return [added < 0 ? messages.cheaper : messages.dearer, { cost: printNumber(Math.abs(added)), currency }];
  const nodes = changedCounts(today, last);
  if (nodes.length > 0) return [messages.nodes, { nodes: listOf(nodes) }];
  return [status === today.outcome.status ? messages.same : messages.own, {}];
}

/**
 * Returns the widest loss that `one` survives and `other` does not. With `orLacks`, a level that `other` does not have
 * counts too, as when a cluster in one zone spreads to three.
 */
function survivedOnlyBy(one: ComparedOption, other: ComparedOption, orLacks = false) {
  return one.losses
    .filter(({ level, count, status }) => {
      const same = other.losses.find((loss) => loss.level === level && loss.count === count);
      const fails = same === undefined ? orLacks && level !== 'store' : same.status === 'failed';
      return fails && (status === 'ok' || status === 'warning');
    })
    .sort((a, b) => b.count - a.count)
    .at(-1);
}

function changedCounts(today: ComparedOption, last: ComparedOption): Message[] {
  const components = new Set([...last.nodes, ...today.nodes].map(({ component }) => component));
  return [...components].flatMap((component) => {
    const [before = 0, count = 0] = [today, last].map(
      ({ nodes }) => nodes.find((one) => one.component === component)?.count,
    );
    return count === before
      ? []
      : message(messages.counted, { count, before, component: componentNames[component] });
  });
}
