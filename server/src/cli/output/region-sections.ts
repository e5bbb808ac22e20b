/** Builds the sections that `simulate --regions` adds to a Markdown page: the steps, the examples and their stories. */

import { formatIn, type Language, printDuration, punctuation, render, tr } from '#core/base';
import type { SimulateResult } from '#core/model';
import {
  hasRegionTable,
  leftColumn,
  regionTable,
  regionWords,
  replicaMarks,
  type Section,
  shownExamples,
  storySpeaker,
} from '#core/present';
import { openingTime } from '../../report/course/steps';

const messages = {
  steps: tr('Step by step'),
  examples: tr('Example Regions after {time}'),
};

export function regionSections(result: SimulateResult, language: Language): Section[] {
  const format = formatIn(language);
  const { colon, sentence: gap } = punctuation(language);
  const timed = (tMs: number, name: string, text: string) =>
    [render(printDuration(tMs), language), name].filter(Boolean).join(' · ') + colon + text;
  const steps = {
    id: 'steps',
    title: format(messages.steps),
    items: result.steps.slice(1).map(({ tMs, name, sentence }) => timed(tMs, name, sentence)),
  };
  if (!hasRegionTable(result)) return [steps];
  const tMs = openingTime(result);
  const { groups, rows, caption } = regionTable(result, tMs, language);
  const stores = groups.flatMap((group) => group.stores.map(({ name }) => `${group.name} ${name}`.trim()));
  const legend = Object.values(replicaMarks).map(({ shape, name }) => `${shape} ${format(name)}`);
  const examples = {
    id: 'examples',
    title: format(messages.examples, { time: printDuration(tMs) }),
    text: caption + gap + legend.join(' · '),
    table: {
      columns: [format(regionWords.share), ...stores, format(regionWords.up)].map(leftColumn),
      rows: rows
        .filter(({ isEarly }) => !isEarly)
        .map(({ share, fate, cells, up }) => [
          `${share} ${fate}`,
          ...cells.map((mark) => (mark ? replicaMarks[mark].shape : '')),
          up,
        ]),
    },
  };
  const stories = shownExamples(result).map(({ fate, log }, index) => ({
    id: 'story',
    title: `${rows[index]?.share} ${rows[index]?.fate} · ${format(regionWords.story)}`,
    items:
      fate === 'unaffected' ? [] : log.map((entry) => timed(entry.tMs, storySpeaker[entry.by], entry.text)),
  }));
  return [steps, examples, ...stories];
}
