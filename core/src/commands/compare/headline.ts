/** Words the headline of `compare`: the purpose of an option, and the cause of its mark or else its largest drawback. */

import {
  type Language,
  type Message,
  message,
  render,
  tr,
  trAs,
  verbatim,
} from '../../base/messages/message';
import { listOf } from '../../base/messages/punctuation';
import type { Unrendered } from '../../base/messages/rendered';
import { printWait } from '../../base/units/print';
import { type Headline, headlineOf } from '../../model/results/outcome';
import type { ComparedOption, OptionDifference } from '../../model/results/proposal/compare-result';
import { unsizedRatio } from '../../model/results/proposal/space-ratio';
import { printFactor } from '../../model/results/size/space-settings';
import { componentNames } from '../../model/sizing/components';
import { isFatalAlone } from './harm';
import { drawbacksToName, revealedWait } from './latency';

const messages = {
  lastOption: tr('The last option'),
  proposal: tr('The proposal'),
  pending: tr('Working out the answers…'),
  unread: tr('{name} cannot be read'),
  own: tr('{name}: {headline}'),
  likeToday: tr('{name}, like today: {headline}'),
  andOwn: tr('{difference}. {headline}'),
  it: trAs('option', 'It'),
  one: tr('{name} {difference}'),
  both: tr('{name} {gain}, but {drawback}'),
  noWay: tr('has no safe change plan'),
  enlarges: tr('needs {factor} times the disk space for its data'),
  twoDrawbacks: tr('{name} {drawback}, and {cause}'),
  nodes: tr('{name} has {nodes}'),
  counted: tr('{count} {component} instead of {before}'),
  objectives: tr('{name} differs only in its objectives'),
  workload: tr('{name} differs only in its workload'),
  unmodelled: tr('{name} differs in settings whose effect is not modelled'),
  revealed: tr('{name} shows that a write waits {time} on the network'),
  shown: tr('shows that {wait}'),
  same: tr('{name} has as many nodes as today, and survives the same failures'),
};

type Text = string | Message;

/** Words that follow the name of an option. `clause` replaces them after a gain. */
interface Phrase {
  readonly text: Text;
  readonly short?: Text | undefined;
  readonly clause?: Text | undefined;
}

/** One way to word the headline, for any name of the option. */
type Wording = (name: Text) => Message;

/** Returns the mark of `last`, with the longest wording that fits. */
export function compareHeadline(today: ComparedOption, last: ComparedOption): Unrendered<Headline> {
  if (last.isPending || today.isPending) return headlineOf('unknown', message(messages.pending));
  if (last === today) return last.outcome;
  const name = last.edits ? message(messages.proposal) : last.name;
  // A long path gives way to a few words. The option's own verdict fits without any name.
  const names = [name, ...(last.edits ? [] : [message(messages.lastOption)]), message(messages.it)];
  const { wordings, own } = wordingsOf(today, last);
  return headlineOf(
    statusOf(today, last),
    ...wordings.flatMap((wording) => names.map(wording)),
    ...(own ? [own(name), message(verbatim('{headline}'), { headline: last.outcome.headline })] : []),
  );
}

/** Returns the same verdict for a list of several options. It always has the option's `name`, however long that is. */
export function optionVerdict(
  today: ComparedOption,
  option: ComparedOption,
  name: string,
  language: Language,
): Headline {
  const { wordings, own } = wordingsOf(today, option);
  const longest = (wordings[0] ?? own)?.(name);
  return { status: statusOf(today, option), headline: longest ? render(longest, language) : name };
}

function statusOf(today: ComparedOption, option: ComparedOption): Headline['status'] {
  const { status } = option.outcome;
  return status === 'ok' && riskOf(today, option) ? 'warning' : status;
}

/** Returns what turns a tick into a warning. The option's own verdict checks none of these. */
function riskOf(today: ComparedOption, option: ComparedOption): Phrase | undefined {
  if (option.change?.ok === false) return { text: message(messages.noWay) };
  const factor = unsizedRatio(today, option);
  return (
    option.drawbacks.find(({ what, loss }) => what === 'survival' && loss?.harm !== 'repairs-itself') ??
    (factor > 1 ? { text: message(messages.enlarges, { factor: printFactor(factor) }) } : undefined)
  );
}

/** Returns the gain for which the change is probably made. Replicas that stay apart during a repair are a side effect. */
function purposeOf({ gains }: ComparedOption): OptionDifference | undefined {
  const isSideEffect = gains[0]?.loss?.harm === 'repairs-itself';
  return (isSideEffect && gains.find(({ what }) => what === 'capacity' || what === 'component')) || gains[0];
}

/**
 * Returns the wordings, longest first. If the mark is no tick, each of them names its cause. `own` is set if that cause
 * is the option's own verdict, and gives only that.
 */
function wordingsOf(today: ComparedOption, last: ComparedOption): { wordings: Wording[]; own?: Wording } {
  if (last.problem !== undefined) return { wordings: [(name) => message(messages.unread, { name })] };
  const { status, headline, short, decidedBy } = last.outcome;
  const isNew = headline !== today.outcome.headline;
  const own: Wording = (name) => message(isNew ? messages.own : messages.likeToday, { name, headline });
  // An option that cannot carry its load fails on every level. The load is then the news, and not the widest level.
  const isOverloaded = decidedBy === 'load' && last.survives.every((one) => one.status === 'failed');
  if (today.problem !== undefined || isOverloaded) return { wordings: [], own };
  const drawbacks = last.differsOnlyIn ? [] : drawbacksToName(last);
  const fatal = drawbacks.find(({ loss }) => isFatalAlone(loss));
  const gain = fatal || last.differsOnlyIn ? undefined : purposeOf(last);
  const mark = statusOf(today, last);
  // A price beside a bad mark would be read as its cause.
  const worst = fatal ?? drawbacks.find(({ what }) => mark === 'ok' || what !== 'cost');
  const wait = gain && revealedWait(today, last);
  const drawback: Phrase | undefined = worst
    ? { text: worst.text, ...(worst.what === 'latency' ? { clause: worst.short } : { short: worst.short }) }
    : wait && { text: message(messages.shown, { wait }), clause: wait };
  const changes = gain || drawback ? beside(gain, drawback) : [neutralWording(today, last)];
  const isMended = today.outcome.status !== 'ok' && !last.differsOnlyIn && !gain && !drawback;
  if (mark === 'ok')
    return isMended && changedCounts(today, last).length === 0
      ? { wordings: [], own }
      : { wordings: changes };
  const { shortage } = last;
  const failsByLoss = status === 'failed' && !shortage && decidedBy !== 'files';
  if (fatal && (mark === 'warning' || failsByLoss)) return { wordings: beside(undefined, fatal) };
  const cause = (mark === 'warning' && riskOf(today, last)) || shortage;
  if (cause) {
    // A shortage says more than the smaller room or the lost repair that come with it.
    const isImplied = cause === shortage && !fatal && ['capacity', 'survival'].includes(worst?.what ?? '');
    const other = cause === worst || isImplied ? undefined : worst;
    const withOther = forms(other && { text: other.text }, cause).map(
      ([first, second]): Wording =>
        (name) =>
          message(messages.twoDrawbacks, { name, drawback: first, cause: second }),
    );
    return { wordings: [...withOther, ...beside(gain, cause)] };
  }
  const isNewFailure = isNew && status === 'failed' && !fatal;
  const standsAlone = !last.differsOnlyIn && (isNewFailure || !(gain || drawback));
  // The wait between distant sites also stands directly below the headline, so it gives way to the purpose.
  const purpose = gain && drawback?.clause && last.distantSites ? beside(gain, undefined) : [];
  const fitted = [...changes.slice(0, -1), ...purpose, ...changes.slice(-1)];
  const wordings = (standsAlone ? [] : fitted).flatMap((change) =>
    [headline, short ?? []].flat().map(
      (verdict): Wording =>
        (name) =>
          message(messages.andOwn, { difference: change(name), headline: verdict }),
    ),
  );
  return { wordings, own };
}

/** Returns the wordings of a gain and a drawback, longest first. The gain gives way before the drawback does. */
function beside(gain: Phrase | undefined, drawback: Phrase | undefined): Wording[] {
  const alone = drawback ?? gain;
  return [
    ...forms(gain, drawback?.clause ? { text: drawback.clause } : drawback).map(
      ([first, second]): Wording =>
        (name) =>
          message(messages.both, { name, gain: first, drawback: second }),
    ),
    ...[alone?.text, alone?.short].flatMap((difference): Wording[] =>
      difference ? [(name) => message(messages.one, { name, difference })] : [],
    ),
  ];
}

/** Returns the texts of two phrases, longest first. The first phrase is shortened before the second. */
function forms(first: Phrase | undefined, second: Phrase | undefined): (readonly [Text, Text])[] {
  if (!first || !second) return [];
  const brief = first.short ?? first.text;
  return [
    [first.text, second.text],
    [brief, second.text],
    [brief, second.short ?? second.text],
  ];
}

/** Says how an option differs if it has neither a gain nor a drawback to name. */
function neutralWording(today: ComparedOption, last: ComparedOption): Wording {
  const nodes = changedCounts(today, last);
  return (name) => {
    if (last.differsOnlyIn !== undefined) return message(messages[last.differsOnlyIn], { name });
    if (nodes.length > 0) return message(messages.nodes, { name, nodes: listOf(nodes) });
    if (last.revealsDistances && last.distantSites && last.waits)
      return message(messages.revealed, { name, time: printWait(last.waits.writeMs) });
    return message(last.unmodelled ? messages.unmodelled : messages.same, { name });
  };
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
