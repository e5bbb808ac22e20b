/** This module prints the keys of a plan file, for `help plan` and `explain KEY`. */

import { shellWord } from '#core/answers';
import { formatIn, groupBy, joinList, type Language, tr } from '#core/base';
import { type KeyEntry, type KeyHelp, listPlanKeys } from '#core/input';
import { wrapped } from '#core/model';
import { maxLineWidth, twoColumnLines } from '../help';
import type { Style } from '../style';

const messages = {
  about: tr(
    'A plan file states the workload, the hardware and the objectives of a cluster. For topology.yaml, it is topology.plan.yaml in the same folder.',
  ),
  notation: tr(
    'A dot separates nested keys, [] is an item of a list, and * is a name of your choice. Each component of `hardware` and each machine of `hosts` takes the keys of `hardware.default`.',
  ),
  more: tr(
    '`regionwise explain KEY` describes one key, with an example. --set KEY=VALUE sets it for one run.',
  ),
  values: tr('It accepts {values}.'),
  otherValues: tr('It also accepts {values}.'),
  range: tr('An uncertain value can be a range with the keys low, mid and high.'),
  fallback: tr('The default is {value}.'),
  inFile: tr('Example in a plan file'),
  asFlag: tr('Example on the command line'),
};

/** Returns the text of `regionwise help plan`. */
export function planHelp(style: Style, language: Language): string {
  const format = formatIn(language);
  const sections = groupBy(listPlanKeys(language), ({ key }) => /^\w+/.exec(key)?.[0]);
  return paragraphs([
    wrapped(format(messages.about), maxLineWidth),
    wrapped(format(messages.notation), maxLineWidth),
    ...[...sections.values()].map(([section, ...keys]) => [...headLines(section, style), ...keyLines(keys)]),
    wrapped(format(messages.more), maxLineWidth),
  ]);
}

/** Returns the text of `regionwise explain KEY`. */
export function keyText(help: KeyHelp, style: Style, language: Language): string {
  const format = formatIn(language);
  const values = joinList(help.values, language, 'or');
  const facts = [
    ...(help.values.length > 0
      ? [format(help.type === 'word' ? messages.values : messages.otherValues, { values })]
      : []),
    ...(help.default === null ? [] : [format(messages.fallback, { value: help.default })]),
    ...(help.takesRange ? [format(messages.range)] : []),
  ];
  return paragraphs([
    [...headLines(help, style), ...facts.flatMap(indented)],
    keyLines(help.keys),
    [style.strong(format(messages.inFile)), help.example.trimEnd().replace(/^/gm, '  ')],
    [style.strong(format(messages.asFlag)), `  --set ${shellWord(help.set)}`],
  ]);
}

function headLines({ key, description }: KeyEntry, style: Style): string[] {
  return [style.strong(key), ...indented(description)];
}

function keyLines(keys: readonly KeyEntry[]): string[] {
  return twoColumnLines(keys.map(({ key, description }) => [key, description]));
}

function indented(text: string): string[] {
  return wrapped(text, maxLineWidth - 2).map((line) => `  ${line}`);
}

function paragraphs(groups: readonly (readonly string[])[]): string {
  return groups.flatMap((lines) => (lines.length === 0 ? [] : `${lines.join('\n')}\n`)).join('\n');
}
