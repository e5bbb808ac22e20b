/** Words the stated values that an answer does not count: one statement for a first screen, and a list of all of them. */

import { roleName } from '../../base/facts/roles';
import { type Language, message, render, tr, verbatim } from '../../base/messages/message';
import { abbreviatedList } from '../../base/messages/name-lists';
import { paragraph } from '../../base/messages/punctuation';
import type { UncountedValue } from '../../model/results/statements/uncounted';
import type { Section, Statement } from '../summary';

const messages = {
  title: tr('Settings that this answer does not count'),
  setting: tr('{component}’s `{key}`'),
  first: tr('{name} is {value}. This answer does not count the effect of that setting.'),
  firstWithDefault: tr(
    '{name} is {value} instead of {usual}. This answer does not count the effect of that setting.',
  ),
  others: tr('The answer does not count {keys} either.'),
  item: tr('{name} is {value}.'),
  itemWithDefault: tr('{name} is {value} instead of {usual}.'),
};

const code = (key: string) => message(verbatim('`{key}`'), { key });

function argumentsOf({ key, value, component, default: usual = '' }: UncountedValue) {
  const name = component ? message(messages.setting, { component: roleName(component), key }) : code(key);
  return { name, value, usual };
}

/** Returns one statement if a value makes things worse. No limit drops it, because it could reverse the answer. */
export function uncountedStatements(values: readonly UncountedValue[]): Statement[] {
  const [first, ...others] = values.filter(({ isWorse }) => isWorse);
  if (first === undefined) return [];
  const keys = [...new Set(others.map(({ key }) => key))].filter((key) => key !== first.key);
  const text = paragraph([
    message(first.default ? messages.firstWithDefault : messages.first, argumentsOf(first)),
    first.effect,
    ...(keys.length > 0 ? [message(messages.others, { keys: abbreviatedList(keys.map(code), 3) })] : []),
  ]);
  return [{ id: 'uncounted', topic: 'settings:uncounted', part: 'assumed', rank: 'vital', text }];
}

/** Returns the folded section with each value and its effect. */
export function uncountedSection(values: readonly UncountedValue[], language: Language): Section {
  return {
    id: 'uncounted',
    title: render(message(messages.title), language),
    items: values.map((value) =>
      render(
        paragraph([
          message(value.default ? messages.itemWithDefault : messages.item, argumentsOf(value)),
          value.effect,
        ]),
        language,
      ),
    ),
  };
}
