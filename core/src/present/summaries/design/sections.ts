/** Builds the sections of `design`, which only `--all` and the folds of a page show. */

import { waitSentences } from '../../../answers/network/application-waits';
import { type Format, formatIn, type Language, tr } from '../../../base/messages/message';
import { punctuation } from '../../../base/messages/punctuation';
import { printDuration } from '../../../base/units/print';
import { type Design, type DesignResult, shownDesigns } from '../../../model/results/design-result';
import { partName } from '../../../model/results/names';
import type { Remark } from '../../../model/results/statements/remark';
import { countedName } from '../../../model/sizing/components';
import type { Section } from '../../summary';
import { durationRemark } from '../durations';
import { cacheNotes, priceSourceText, purchaseNotes } from './bill';
import { comparisonSection, designComparisonFigures, designTitle } from './comparison';
import { diskNotes, repairNotes } from './disks';
import { machineTable } from './machines';
import { poolList } from './pools';
import { costlyGuesses } from './statements';

const messages = {
  about: tr('More about this design'),
  options: tr('Further options'),
  objectives: tr('What each objective adds to the cheapest design'),
  prices: tr('Sources of the prices'),
  guesses: tr('Smaller guesses'),
  recommendedGuesses: tr('Guesses of the recommended design'),
  rejected: tr('Rejected'),
  reason: tr('{what}: {reason}.'),
  simulated: tr('In a simulated failure of {failure}, service is back in about {usual}, at most {time}.'),
  limit: tr('{label}: {text}.'),
  five: tr('Five replicas keep their majority if any two machines fail.'),
  margin: tr(
    '{fewer} of the {all} {name} carry the expected load. The rest is margin for the guess at {key}.',
  ),
  plainMargin: tr('{fewer} of the {all} {name} carry the expected load. The rest is margin.'),
};

export function designSections(
  result: DesignResult,
  remarks: readonly Remark[],
  language: Language,
): Section[] {
  const format = formatIn(language);
  const [design, ...others] = shownDesigns(result);
  const rejected = {
    id: 'rejected',
    title: format(messages.rejected),
    items: result.rejected.map((rejection) => format(messages.reason, rejection)),
  };
  if (design === undefined) return [rejected];
  const shownGuesses = costlyGuesses(result);
  return [
    {
      id: 'about',
      title: format(messages.about),
      items: [
        ...(result.written ? [] : marginNotes(design, result, format)),
        ...detailsOf(design, result, language),
      ],
    },
    ...(design.pools ? [{ id: 'pools', ...poolList(design.pools, language) }] : []),
    comparisonSection(result, language),
    ...others.map((other) => otherDesignSection(other, result, language)),
    {
      id: 'options',
      title: format(messages.options),
      items: remarks.flatMap(({ part, rank, text }) => (part === 'todo' && rank === 'detail' ? text : [])),
    },
    {
      id: 'objectives',
      title: format(messages.objectives),
      items: result.objectiveCosts.map(({ text }) => text),
    },
    {
      id: 'guesses',
      title: format(result.written ? messages.recommendedGuesses : messages.guesses),
      items: result.guesses.flatMap((guess) => (shownGuesses.includes(guess) ? [] : guess.sentence)),
    },
    {
      id: 'prices',
      title: format(messages.prices),
      items: result.priceSources.map((source) => format(priceSourceText, { ...source })),
    },
    rejected,
  ];
}

/**
 * Returns a note for each component whose new nodes include a margin. It names the guess that raises the load most. It
 * does not call the lower count a need, because `size` shows no need below the nodes that an estimate is served by.
 */
function marginNotes(
  { nodes, replicas, firstLoad }: Design,
  { guesses }: DesignResult,
  format: Format,
): string[] {
  return nodes.flatMap(({ component, count: all, needed, added, machines }) => {
    // The count for the first load says more about TiKV's margin. One store for each replica would also repair less.
    if (machines === 0 || (component === 'tikv' && (firstLoad || needed <= replicas))) return [];
    const [largest] = guesses
      .filter(({ hasNoMargin }) => !hasNoMargin)
      .flatMap(({ key, loads }) =>
        loads.flatMap((load) => (load.component === component ? { key, ...load } : [])),
      )
      .sort((a, b) => b.factor - a.factor);
    const args = { all, fewer: needed, name: countedName(component, all), key: largest?.key ?? '' };
    return added > 0 && all > needed ? format(largest ? messages.margin : messages.plainMargin, args) : [];
  });
}

function otherDesignSection(design: Design, result: DesignResult, language: Language): Section {
  const format = formatIn(language);
  const waits = waitSentences(design, language).join(punctuation(language).sentence);
  return {
    id: design.name,
    title: designTitle(design, result, format),
    items: [
      ...design.risks,
      ...(waits ? [waits] : []),
      ...repairNotes(design, language),
      ...cacheNotes(design, language),
      ...detailsOf(design, result, language),
      ...(design.replicas === 5 ? [format(messages.five)] : []),
    ],
    table: machineTable(design, language, 'all'),
  };
}

/** Says how a design can be bought in steps, what runs out first, and how long a failure and a restore take. */
function detailsOf(design: Design, result: DesignResult, language: Language): string[] {
  const format = formatIn(language);
  const { label, text } = designComparisonFigures(design, format, result).limit;
  const { simulated } = design;
  return [
    ...diskNotes(design, language),
    ...purchaseNotes(design, language),
    ...(text === '' ? [] : [format(messages.limit, { label, text })]),
    ...(simulated
      ? [
          format(messages.simulated, {
            failure: partName(simulated.failure, { withLevel: true }),
            usual: printDuration(simulated.usualMs),
            time: printDuration(simulated.downtimeMs),
          }),
        ]
      : []),
    ...durationRemark(design.durations, language),
  ];
}
