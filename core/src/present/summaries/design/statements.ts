/** Lists the statements of `design`. Those that its JSON holds are remarks, which the search words itself. */

import { waitSentences } from '../../../answers/network/application-waits';
import { groupBy } from '../../../base/collections/maps';
import { message, tr } from '../../../base/messages/message';
import { paragraph } from '../../../base/messages/punctuation';
import { type DesignGuess, type DesignResult, shownDesigns } from '../../../model/results/design-result';
import type { Remark } from '../../../model/results/statements/remark';
import type { Statement } from '../../summary';
import { statementsOf } from '../parts';
import { cacheNotes, costRangeNotes } from './bill';
import { repairNotes } from './disks';
import { type DesignSummaryOptions, designSteps, relaxingSteps } from './steps';

const waitsLabel = tr('Latency');

export function designStatements(
  result: DesignResult,
  remarks: readonly Remark[],
  options: DesignSummaryOptions,
): Statement[] {
  const { language } = options;
  const { expected } = result;
  const [design] = shownDesigns(result);
  // The sentences of one kind of remark belong together.
  const said = [...groupBy(remarks, ({ id }) => id).values()].flatMap((kind) =>
    kind.slice(0, 1).map((first) => ({ ...first, text: paragraph(kind.map(({ text }) => text)) })),
  );
  const facts = said.filter(({ part }) => part !== 'todo');
  if (design === undefined) return [...facts, ...relaxingSteps(result.instead)];
  const { assumes, ...distantSites } = design.distantSites ?? {};
  const waits = design.distantSites ? waitSentences({ ...design, distantSites }, language) : [];
  const cachesAll = (design.computeCache?.share ?? 1) >= 1;
  return [
    ...facts,
    ...designSteps(result, design, said, options),
    ...statementsOf(
      {
        id: 'repair',
        topic: 'repair',
        part: 'also',
        rank: design.repair?.machine === 'rebuilds' ? 'detail' : 'vital',
      },
      ...repairNotes(design, language),
    ),
    ...statementsOf(
      { id: 'waits', topic: 'latency', part: 'figures', rank: 'vital', label: message(waitsLabel) },
      waits.length > 0 && paragraph(waits),
    ),
    ...statementsOf({ id: 'round-trip', topic: 'links', part: 'assumed', rank: 'vital' }, assumes),
    ...statementsOf(
      { id: 'compute-cache', topic: 'data:cache', part: 'also', rank: cachesAll ? 'detail' : 'main' },
      ...cacheNotes(design, language),
    ),
    ...statementsOf(
      {
        id: 'expected',
        topic: 'date:figures',
        part: 'assumed',
        rank: expected?.isAlike ? 'detail' : 'vital',
      },
      expected && paragraph([expected.sentence ?? '', expected.advice ?? '']),
    ),
    ...costlyGuesses(result).flatMap(({ key, sentence }) =>
      statementsOf(
        { id: 'costly-guess', topic: `measurements:${key}`, part: 'assumed', rank: 'main' },
        sentence,
      ),
    ),
    ...costRangeNotes(design, language).flatMap((text, index) =>
      statementsOf({ id: 'cost-range', topic: `cost:${index}`, part: 'assumed', rank: 'main' }, text),
    ),
  ];
}

/** The most guesses that a first screen shows. */
const maxGuesses = 2;

/**
 * Returns the guesses that would raise the bill most, first those for which the design keeps no margin. They are
 * weighed for the recommended design, so they say nothing about another.
 */
export function costlyGuesses({ guesses, written }: DesignResult): DesignGuess[] {
  const lacksMargin = ({ hasNoMargin }: DesignGuess) => Number(hasNoMargin ?? false);
  return guesses
    .filter(({ costPerMonth }) => !written && costPerMonth > 0)
    .sort((a, b) => lacksMargin(b) - lacksMargin(a) || b.costPerMonth - a.costPerMonth)
    .slice(0, maxGuesses);
}
