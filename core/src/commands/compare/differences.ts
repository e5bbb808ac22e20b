/** Weighs the figures of an option against today's, and lists its gains and its drawbacks. */

import {
  type Arguments,
  formatIn,
  type Language,
  message,
  type Template,
  tr,
  trAs,
} from '../../base/messages/message';
import { printDuration, printShare } from '../../base/units/print';
import { maxLimitSearchMonths } from '../../model/capacity/limit/deciding';
import { levelWord } from '../../model/results/names';
import { statusMarks } from '../../model/results/outcome';
import type { ComparedOption, OptionDifference } from '../../model/results/proposal/compare-result';
import { notableShare, roomFigure, roomText } from '../../model/results/proposal/room-text';
import { componentNames, roleOf } from '../../model/sizing/components';
import type { OptionFigures } from './option';

/** Each text continues a sentence that begins with the option's name. A lens takes the short form. */
const messages = {
  gainsLevel: tr('also survives any one {level}'),
  gainsPair: tr('also survives any two {level}s'),
  losesLevel: tr('no longer survives the loss of one {level}'),
  losesPair: tr('no longer survives the loss of two {level}s'),
  probably: trAs('difference', 'probably {difference}'),
  except: tr('{difference} (▲ {warning})'),
  holds: tr('holds {room} instead of {before}'),
  gainsComponent: tr('also has {component}'),
  losesComponent: tr('has no {component} left'),
  endsShortage: { ...tr('ends the shortage of capacity'), short: tr('enough capacity') },
  isShort: { ...tr('has too little capacity today'), short: tr('not enough capacity') },
  longer: tr('lasts {months} months longer'),
  shorter: tr('lasts {months} months less'),
  forYears: tr('lasts {until}'),
  onlyUntil: { ...tr('lasts only until {until}'), short: tr('runs short in month {month}') },
  moreQps: tr('can serve {share} more QPS'),
  fewerQps: tr('can serve {share} fewer QPS'),
  write: tr('writes in {time} instead of {before}'),
  read: tr('reads in {time} instead of {before}'),
  cheaper: tr('costs {share} less'),
  dearer: tr('costs {share} more'),
};

/** Smaller differences are within the error of the estimates. */
const least = { share: notableShare, months: 3 };

interface Weighed {
  readonly what: OptionDifference['what'];
  readonly isGain: boolean;
  readonly template: Template;
  readonly args: Arguments;
  /** The larger of the two figures, divided by the smaller one. */
  readonly ratio?: number;
}

/** Returns both lists. Survival comes first in each, then a shortage, then a component, and then the largest ratio. */
export function differencesOf(
  today: OptionFigures,
  option: OptionFigures,
  language: Language,
): Pick<ComparedOption, 'gains' | 'drawbacks'> {
  if ([today, option].some(({ problem, isPending }) => problem !== undefined || isPending))
    return { gains: [], drawbacks: [] };
  const lasting = lastingDifference(today, option, option.outcome.status === 'ok');
  const hasDates =
    [today, option].every(({ until }) => until !== '') && (today.untilMonth ?? option.untilMonth) !== null;
  const figures = [
    ...(lasting ? [lasting] : [hasDates ? undefined : room(today, option), throughput(today, option)]),
    componentsOnlyIn(option, today, true),
    componentsOnlyIn(today, option, false),
    latency(today, option),
    cost(today, option),
  ];
  const all = [
    ...survivedOnlyBy(option, today, true),
    ...survivedOnlyBy(today, option, false),
    ...figures.flatMap((one) => one ?? []).sort((a, b) => (b.ratio ?? 0) - (a.ratio ?? 0)),
  ];
  const listOf = (areGains: boolean) =>
    all.flatMap(({ what, isGain, template, args }) =>
      isGain === areGains ? { what, text: formatIn(language)(template, args) } : [],
    );
  return { gains: listOf(true), drawbacks: listOf(false) };
}

/** Returns the components that only `one` has. */
function componentsOnlyIn(one: OptionFigures, other: OptionFigures, isGain: boolean): Weighed[] {
  return one.nodes.flatMap(({ component }): Weighed | [] => {
    // TiFlash on S3 takes the place of coupled TiFlash. Nothing is lost with that change, and it is the least of the gains.
    const relatives = other.nodes.filter((node) => roleOf(node.component) === roleOf(component));
    if (relatives.some((node) => !isGain || node.component === component)) return [];
    return {
      what: 'component',
      isGain,
      template: isGain ? messages.gainsComponent : messages.losesComponent,
      args: { component: componentNames[component] },
      ratio: relatives.length > 0 ? 1 : Number.MAX_SAFE_INTEGER,
    };
  });
}

type Loss = OptionFigures['losses'][number];

/** Returns the losses that only `one` survives, the widest first. */
function survivedOnlyBy(one: OptionFigures, other: OptionFigures, isGain: boolean): Weighed[] {
  const inOther = ({ level, count }: Loss) =>
    other.losses.find((loss) => loss.level === level && loss.count === count);
  // The losses of one domain are listed from the finest level to the widest.
  return one.losses
    .filter((loss, index) => {
      if (!['ok', 'warning'].includes(loss.likely ?? loss.status)) return false;
      const same = inOther(loss);
      // To state a location that was only guessed is no gain.
      if (same?.likely === 'failed') return !isGain || loss.likely !== undefined;
      if (same !== undefined) return same.status === 'failed';
      // A cluster that lacks a level is in one domain of it, unless that level lies inside one that it may survive.
      const isInside = one.losses
        .slice(index + 1)
        .some((wider) => wider.count === 1 && (inOther(wider)?.status ?? 'failed') !== 'failed');
      return !isInside && !['store', 'machine', 'Pod'].includes(loss.level);
    })
    .reverse()
    .sort((a, b) => a.count - b.count)
    .map((loss) => ({
      what: 'survival',
      isGain,
      ...survivalWords(loss, isGain ? loss : inOther(loss), isGain),
    }));
}

/** Words a gained or lost survival. `inOption` is the option's own row, whose doubt or warning is named. */
function survivalWords(
  { level, count }: Loss,
  inOption: Loss | undefined,
  isGain: boolean,
): Pick<Weighed, 'template' | 'args'> {
  const [single, pair] = isGain
    ? [messages.gainsLevel, messages.gainsPair]
    : [messages.losesLevel, messages.losesPair];
  const difference = message(count === 1 ? single : pair, { level: levelWord(level) });
  if (inOption?.likely) return message(messages.probably, { difference });
  if (inOption?.status !== 'warning') return difference;
  return message(messages.except, {
    difference,
    warning: inOption.effect.replace(statusMarks.warning, '').trim(),
  });
}

type Dated = Pick<OptionFigures, 'untilMonth' | 'until'>;

/** Weighs how long two versions last. With `isEnough`, the end of today's shortage is named instead of the months. */
export function lastingDifference(today: Dated, option: Dated, isEnough: boolean): Weighed | undefined {
  const [before, after] = [today, option].map(
    ({ untilMonth, until }) => untilMonth ?? (until === '' ? undefined : maxLimitSearchMonths),
  );
  const what = 'capacity';
  // A shortage outweighs every ratio. Without growth, a cluster that is enough has no date.
  const shortage = { what, args: {}, ratio: Number.MAX_VALUE } as const;
  if (after === 0 && before !== 0) return { ...shortage, isGain: false, template: messages.isShort };
  if (before === 0 && after !== 0 && isEnough)
    return { ...shortage, isGain: true, template: messages.endsShortage };
  if (before === undefined || after === undefined || Math.abs(after - before) < least.months)
    return undefined;
  const isGain = after > before;
  const [ifGain, ifDrawback] =
    today.untilMonth === null || option.untilMonth === null
      ? [messages.forYears, messages.onlyUntil]
      : [messages.longer, messages.shorter];
  return {
    ...{ what, isGain, template: isGain ? ifGain : ifDrawback },
    args: { months: Math.abs(after - before), month: after, until: option.until },
    ratio: Math.max(before, after) / Math.max(1, Math.min(before, after)),
  };
}

/** Returns how a figure moves, or undefined if a side is unknown or the difference is too small. */
function movement(before: number | null | undefined, after: number | null | undefined) {
  if (!before || !after) return undefined;
  const share = Math.abs(after - before) / before;
  const ratio = Math.max(after / before, before / after);
  return share < least.share
    ? undefined
    : { rises: after > before, ratio, args: { share: printShare(Math.round(100 * share) / 100) } };
}

/** Weighs the most data that the nodes hold. */
function room(today: OptionFigures, option: OptionFigures): Weighed | undefined {
  if (!today.holds?.data || !option.holds?.data) return undefined;
  // A cluster may hold nothing at all, which `movement` would take for an unknown figure.
  const moved = movement(today.holds.data.mid || 1, option.holds.data.mid || 1);
  if (moved === undefined) return undefined;
  const unit = { family: today.byteFamily ?? 'decimal', inMysql: today.replicas !== option.replicas };
  // The estimate of the data also moves with the compression and the Raft logs, while the space on disk stays the same.
  const spaceRatio = (option.holds.usedBytes || 1) / (today.holds.usedBytes || 1);
  if (!unit.inMysql && (moved.rises ? spaceRatio : 1 / spaceRatio) < 1 + least.share / 2) return undefined;
  const args = { room: roomText(option.holds, unit), before: roomFigure(today.holds, unit) };
  return { what: 'capacity', isGain: moved.rises, ratio: moved.ratio, template: messages.holds, args };
}

function throughput(today: OptionFigures, option: OptionFigures): Weighed | undefined {
  const moved = movement(today.mostQps, option.mostQps);
  return (
    moved && {
      ...moved,
      what: 'capacity',
      isGain: moved.rises,
      template: moved.rises ? messages.moreQps : messages.fewerQps,
    }
  );
}

function cost(today: OptionFigures, option: OptionFigures): Weighed | undefined {
  const moved =
    today.currency === option.currency ? movement(today.costPerMonth, option.costPerMonth) : undefined;
  return (
    moved && {
      ...moved,
      what: 'cost',
      isGain: !moved.rises,
      template: moved.rises ? messages.dearer : messages.cheaper,
    }
  );
}

/** Reads are named only if they do not move with the writes. */
function latency(today: OptionFigures, option: OptionFigures): Weighed[] {
  const [write, read] = (['write', 'read'] as const).map((kind): Weighed | undefined => {
    const [before = 0, after = 0] = [today, option].map((one) => one[`${kind}Ms`]?.mid);
    const moved = movement(before, after);
    const args = { time: printDuration(after), before: printDuration(before) };
    return (
      moved && { what: 'latency', isGain: !moved.rises, ratio: moved.ratio, template: messages[kind], args }
    );
  });
  return [write ?? [], read && read.isGain !== write?.isGain ? read : []].flat();
}
