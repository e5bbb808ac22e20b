/** Words a step on the scale of harm, for `compare` and for the hint of an edit. */

import { roleName } from '../../base/facts/roles';
import { type Message, message, type Template, tr, trAs, verbatim } from '../../base/messages/message';
import { levelWord } from '../../model/results/names';
import { statusMarks } from '../../model/results/outcome';
import type { ComparedOption } from '../../model/results/proposal/compare-result';
import type { HarmStep, Harms } from './harm';

/** These hints take their short form if the label also names a wait. */
const levelHint: Template = { ...tr('now survives a lost {level}'), short: tr('survives a {level}') };
const dataHint: Template = {
  ...tr('data now survives a lost {level}'),
  short: tr('data survives a {level}'),
};

/** The first text follows the name of an option. The second stands alone in a hint. */
type Texts = readonly [Template, Template];

const gains = {
  level: [tr('survives the loss of any one {level}'), levelHint],
  data: [tr('keeps its data if one {level} is lost'), dataHint],
  quorums: [tr('keeps its data online if one {level} is lost'), dataHint],
  role: [tr('keeps {role} available if one {level} is lost'), tr('{role} now survives a lost {level}')],
  pair: [tr('survives any two {level}s'), tr('now survives two lost {level}s')],
  pairData: [tr('keeps its data if two {level}s are lost'), tr('data now survives two lost {level}s')],
  stores: [tr('survives any two stores'), tr('now survives two lost stores')],
  repair: [tr('repairs a lost {level} by itself'), tr('now repairs a lost {level}')],
  apart: [
    tr('keeps one replica in each {level} during a repair'),
    tr('repairs keep one replica per {level}'),
  ],
} satisfies Record<string, Texts>;

const losesLevel = tr('no longer survives the loss of one {level}');

const drawbacks: typeof gains = {
  level: [losesLevel, tr('one lost {level} stops service')],
  data: [tr('loses data for good if one {level} is lost'), tr('one lost {level} destroys data')],
  quorums: [tr('has data offline if one {level} is lost'), tr('one lost {level} takes data offline')],
  role: [tr('has no working {role} if one {level} is lost'), tr('one lost {level} stops {role}')],
  pair: [tr('no longer survives the loss of two {level}s'), tr('no longer survives two {level}s')],
  pairData: [tr('loses data for good if two {level}s are lost'), tr('two lost {level}s can lose data')],
  stores: [
    tr('no longer survives the loss of two TiKV {level}s'),
    tr('no longer survives two TiKV {level}s'),
  ],
  repair: [tr('no longer repairs a lost {level}'), tr('cannot repair a lost {level}')],
  apart: [
    tr('can put two replicas into one {level} during a repair'),
    tr('repaired replicas may share a {level}'),
  ],
};

const messages = {
  overload: tr('one lost {level} causes overload'),
  unnamed: tr('no longer survives a lost {level}'),
  probably: trAs('difference', 'probably {difference}'),
  assumed: tr('{hint} (probably)'),
  shared: tr('replicas may share a {level}'),
  crowded: tr('replicas end up less isolated'),
  across: tr('now repairs a lost {level}, across {wider}s'),
  except: { ...tr('{difference} (▲ {warning})'), short: verbatim('{difference}') },
};

/** Returns the words of a step. A gain names the warning in the option's row of the table, or the price of its repair. */
export function harmWords(
  step: HarmStep,
  { losses, harms: { repair } }: Pick<ComparedOption, 'losses'> & { readonly harms: Harms },
): { readonly words: Message; readonly hint: Message; readonly isProbable?: boolean } {
  const { level, count, part, harm, isGain, isProbable } = step;
  const args = { level: levelWord(level), role: roleName(part === 'pd' ? part : 'tidb') };
  const kind = kindOf(step);
  const [text, brief] = (isGain ? gains : drawbacks)[kind];
  const difference = message(text, args);
  const row = losses.find((loss) => loss.level === level && loss.count === count);
  const isCrowded = isGain && kind === 'repair' && repair?.isCrowded;
  const wider = repair?.apart && levelWord(repair.apart.level);
  const warning = isCrowded
    ? message(wider ? messages.shared : messages.crowded, { level: wider ?? '' })
    : isGain &&
      part === 'cluster' &&
      row?.status === 'warning' &&
      row.effect.replace(statusMarks.warning, '').trim();
  const words = isProbable
    ? message(messages.probably, { difference })
    : warning
      ? message(messages.except, { difference, warning })
      : difference;
  if (isGain && kind === 'level' && step.isOfData && (isProbable || harm === 'destroys-data'))
    return { words, hint: message(gains.data[1], args) };
  if (!isGain && kind === 'level' && step.isOfData && !step.lacksLevel)
    return { words, hint: message(drawbacks.quorums[1], args) };
  const special = step.lacksLevel ? messages.unnamed : step.isOverload && count === 1 && messages.overload;
  const hint =
    isCrowded && wider
      ? message(messages.across, { ...args, wider })
      : message((!isGain && special) || brief, args);
  return isProbable ? { words, hint: message(messages.assumed, { hint }), isProbable } : { words, hint };
}

function kindOf({ harm, part, count, isGain, stillStops, lacksLevel }: HarmStep): keyof typeof gains {
  if (harm === 'no-repair') return 'repair';
  if (harm === 'repairs-itself') return 'apart';
  const destroys = harm === 'destroys-data' && (!isGain || stillStops || part === 'quorums');
  if (count === 2) return destroys ? 'pairData' : part === 'cluster' ? 'pair' : 'stores';
  if (destroys) return 'data';
  if (part === 'cluster' || (lacksLevel && !isGain)) return 'level';
  return part === 'quorums' ? part : 'role';
}
