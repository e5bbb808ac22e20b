/** Builds the table of all figures of `size`. */

import { lazyFields, withFields } from '../../base/collections/lazy-fields';
import { formatIn, type Language, tr, trAs } from '../../base/messages/message';
import type { Figure, SizeResult } from '../../model/results/size-result';
import type { Section, Table } from '../summary';
import { leftColumn, rightColumn } from './parts';

const messages = {
  figures: tr('All figures'),
  someFigures: tr('all figures'),
  explain: tr('`--explain FIGURE` shows how a figure is calculated.'),
  figure: tr('Figure'),
  scope: trAs('scope', 'Of'),
  value: tr('Value'),
  byProfile: tr('By {profile}'),
  meaning: tr('Meaning'),
};

/** Returns the section of all figures. They are derived only if its table is shown. */
export function figureSection(result: SizeResult, language: Language): Section {
  const format = formatIn(language);
  return withFields(
    {
      id: 'figures',
      title: format(messages.figures),
      contents: format(messages.someFigures),
      text: format(messages.explain),
    },
    lazyFields({ table: () => figureTable(result.figures, language) }),
  );
}

/**
 * Returns the table of all figures, with their values under both profiles. The other profile's figures are named
 * `name@profile`.
 */
function figureTable(figures: readonly Figure[], language: Language): Table {
  const format = formatIn(language);
  const chosenProfileFigures = figures.filter(({ name }) => !name.includes('@'));
  const otherProfile = figures.find(({ name }) => name.includes('@'))?.name.split('@')[1] ?? '';
  const texts = new Map(figures.map(({ name, scope, text }) => [`${name} ${scope}`, text]));
  return {
    columns: [
      leftColumn(format(messages.figure)),
      leftColumn(format(messages.scope)),
      rightColumn(format(messages.value)),
      rightColumn(format(messages.byProfile, { profile: otherProfile })),
      leftColumn(format(messages.meaning)),
    ],
    rows: chosenProfileFigures.map(({ name, scope, text, title }) => [
      name,
      scope,
      text,
      texts.get(`${name}@${otherProfile} ${scope}`) ?? '',
      title,
    ]),
  };
}
