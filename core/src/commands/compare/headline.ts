/** Words the headline of `compare`: the main difference between an option and today. */

import {
  type Arguments,
  formatIn,
  type Language,
  type Message,
  message,
  type Template,
  tr,
  trAs,
  verbatim,
} from '../../base/messages/message';
import { listOf } from '../../base/messages/punctuation';
import type { Unrendered } from '../../base/messages/rendered';
import { printWait } from '../../base/units/print';
import { type Headline, headlineOf } from '../../model/results/outcome';
import type { ComparedOption } from '../../model/results/proposal/compare-result';
import { unsizedRatio } from '../../model/results/proposal/space-ratio';
import { isWorse } from '../../model/results/verdict';
import { componentNames } from '../../model/sizing/components';
import { isFatalAlone } from './harm';
import { drawbacksToName, revealedWait } from './latency';

const messages = {
  lastOption: tr('The last option'),
  proposal: tr('The proposal'),
  pending: tr('Working out the answers…'),
  unread: tr('{name} cannot be read'),
  own: tr('{name}: {headline}'),
  it: trAs('option', 'It'),
  one: tr('{name} {difference}'),
  both: tr('{name} {gain}, but {drawback}'),
  noWay: tr('has no safe change plan'),
  twoDrawbacks: tr('{name} {drawback}, and has no safe change plan'),
  nodes: tr('{name} has {nodes}'),
  counted: tr('{count} {component} instead of {before}'),
  objectives: tr('{name} differs only in its objectives'),
  workload: tr('{name} differs only in its workload'),
  unmodelled: tr('{name} differs in settings whose effect is not modelled'),
  revealed: tr('{name} shows that a write waits {time} on the network'),
  shown: tr('shows that {wait}'),
  same: tr('{name} has as many nodes as today, and survives the same failures'),
};

/** Returns the mark of `last`, with its largest gain and its largest drawback. */
export function compareHeadline(today: ComparedOption, last: ComparedOption): Unrendered<Headline> {
  const { headline } = last.outcome;
  if (last.isPending || today.isPending) return headlineOf('unknown', message(messages.pending));
  if (last === today) return last.outcome;
  const [template, args] = mainDifference(today, last);
  // A long path gives way to a few words. One difference or the option's own headline may have to stand alone.
  const names = [messages.lastOption, messages.it].slice(last.edits ? 1 : 0).map((name) => message(name));
  const it = message(messages.it);
  const [gain, drawback] = [last.gains[0], drawbacksToName(last)[0]];
  const shortGain = { ...args, name: it, gain: gain?.short ?? gain?.text ?? '' };
  const shortDrawback = drawback?.text === args.drawback && drawback?.short;
  // The gain gives way before the drawback does.
  const shorter = [
    template === messages.both && message(template, shortGain),
    template === messages.both &&
      shortDrawback &&
      message(template, { ...shortGain, drawback: shortDrawback }),
    args.drawback && message(messages.one, { name: it, difference: args.alone ?? args.drawback }),
  ];
  return headlineOf(
    statusOf(today, last),
    message(template, { ...args, name: last.edits ? message(messages.proposal) : last.name, headline }),
    ...(template === messages.own
      ? [message(verbatim('{headline}'), { headline })]
      : names.map((name) => message(template, { ...args, name }))),
    ...shorter.flatMap((one) => one || []),
  );
}

/** Returns the same verdict for a list of several options. It always has the option's `name`, however long that is. */
export function optionVerdict(
  today: ComparedOption,
  option: ComparedOption,
  name: string,
  language: Language,
): Headline {
  const [template, args] = mainDifference(today, option);
  const headline = formatIn(language)(template, { ...args, name, headline: option.outcome.headline });
  return { status: statusOf(today, option), headline };
}

function statusOf(today: ComparedOption, option: ComparedOption): Headline['status'] {
  const { outcome, change, drawbacks } = option;
  const losesSafety = drawbacks.some(
    ({ what, loss }) => what === 'survival' && loss?.harm !== 'repairs-itself',
  );
  // The option's own verdict has not checked a measured size that its settings enlarge.
  const isRisky = change?.ok === false || losesSafety || unsizedRatio(today, option) > 1;
  return outcome.status === 'ok' && isRisky ? 'warning' : outcome.status;
}

function mainDifference(today: ComparedOption, last: ComparedOption): readonly [Template, Arguments] {
  if (last.problem !== undefined) return [messages.unread, {}];
  if (today.problem !== undefined) return [messages.own, {}];
  if (last.differsOnlyIn !== undefined) return [messages[last.differsOnlyIn], {}];
  const { status } = last.outcome;
  const [worst] = drawbacksToName(last);
  // An option that cannot carry its load fails on every level. The load is then the news, and not the widest level.
  if (last.outcome.decidedBy === 'load' && last.survives.every((one) => one.status === 'failed'))
    return [messages.own, {}];
  if (worst && isFatalAlone(worst.loss)) return [messages.one, { difference: worst.text }];
  // A bad mark needs its reason. That also stands below the table, so it gives way to a drawback, unless it is a new
  // failure or says more of the same shortage.
  const isNew = last.outcome.headline !== today.outcome.headline;
  const saysMore = status === 'failed' || (status === 'warning' && worst?.what === 'capacity');
  if ((status === 'failed' || isWorse(status, today.outcome.status)) && (!worst || (isNew && saysMore)))
    return [messages.own, {}];
  const gain = last.gains[0]?.text;
  const drawback = last.change?.ok === false ? message(messages.noWay) : worst?.text;
  if (worst && last.change?.ok === false) return [messages.twoDrawbacks, { drawback: worst.text }];
  if (gain && worst?.what === 'latency')
    return [messages.both, { gain, drawback: worst.short ?? worst.text, alone: worst.text }];
  if (gain && drawback) return [messages.both, { gain, drawback }];
  const wait = gain && revealedWait(today, last);
  if (gain && wait)
    return [messages.both, { gain, drawback: wait, alone: message(messages.shown, { wait }) }];
  const difference = gain ?? drawback;
  if (difference) return [messages.one, { difference }];
  const nodes = changedCounts(today, last);
  if (nodes.length > 0) return [messages.nodes, { nodes: listOf(nodes) }];
  if (status !== today.outcome.status) return [messages.own, {}];
  if (last.revealsDistances && last.distantSites && last.waits)
    return [messages.revealed, { time: printWait(last.waits.writeMs) }];
  return [last.unmodelled ? messages.unmodelled : messages.same, {}];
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
