/** The guesses of a design: the largest on the first screen, and the rest in a section. */

import type { Format, Template } from '../../../base/messages/message';
import type { DesignResult } from '../../../model/results/design-result';
import type { Section } from '../../summary';

const messages = {
  guess: { en: 'Guess: {sentence}', 'zh-cn': '关键假设：{sentence}' },
  title: { en: 'Smaller guesses', 'zh-cn': '影响较小的假设' },
  contents: { en: 'smaller guesses', 'zh-cn': '影响较小的假设' },
} satisfies Record<string, Template>;

const shownFirst = 3;

export function largestGuesses({ guesses }: DesignResult, format: Format): string[] {
  return guesses.slice(0, shownFirst).map(({ sentence }) => format(messages.guess, { sentence }));
}

export function smallerGuesses({ guesses }: DesignResult, format: Format): Section {
  return {
    id: 'guesses',
    title: format(messages.title),
    contents: format(messages.contents),
    items: guesses.slice(shownFirst).map(({ sentence }) => sentence),
  };
}
