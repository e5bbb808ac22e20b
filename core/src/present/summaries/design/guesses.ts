/** The guesses of a design: the largest on the first screen, and the rest in a section. */

import { type Format, tr } from '../../../base/messages/message';
import type { DesignResult } from '../../../model/results/design-result';
import type { Section } from '../../summary';

const messages = {
  guess: tr('Guess: {sentence}'),
  title: tr('Smaller guesses'),
  contents: tr('smaller guesses'),
};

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
