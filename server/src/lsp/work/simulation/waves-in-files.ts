/** Tells a maintenance outside the report: on the lines of the files, in the first lens and in the status bar. */

import { formatIn, type Language, sanitizeLine, type Template, tr, trAs } from '#core/base';
import type { Analysis } from '#core/check';
import { type WaveLine, waveLines } from '#core/editor';
import { formatOutcome, type OutcomeStatus, statusMarks, width } from '#core/model';
import { headlineClause, inlineMarkdown } from '#core/present';
import type { OutcomeLine } from '../../../protocol/requests';
import type { RunCaption } from '../../../protocol/run-caption';
import type { RunStory } from '../../../protocol/run-story';
import { type InFile, spansIn } from './in-files';
import type { PlannedMaintenance } from './maintenance';

const messages = {
  name: trAs('name of a run', 'the maintenance'),
  caption: tr('Maintenance: {verdict}'),
  clear: tr('Clear'),
};

/** The lens has these words if the headline would push *Clear* out of view. */
const briefVerdicts: Readonly<Record<OutcomeStatus, Template>> = {
  ok: tr('The stop is safe'),
  warning: tr('The stop is safe, but has a price'),
  failed: tr('The stop is not safe'),
  unknown: tr('Cannot tell whether the stop is safe'),
};

/** The width that the first lens leaves to the verdict. */
const lensColumns = 58;

export interface WavesInFiles {
  readonly caption: RunCaption;
  readonly story: RunStory;
  readonly lines: readonly InFile<OutcomeLine>[];
  /** For each wave, the lines that differ while it is stopped. */
  readonly stepLines: readonly (readonly InFile<OutcomeLine>[])[];
}

export function wavesInFiles(
  analysis: Analysis,
  { cluster, result }: PlannedMaintenance,
  language: Language,
): WavesInFiles {
  const format = formatIn(language);
  const { outcome } = result;
  const { status } = outcome;
  const { lines, whileStopped } = waveLines(result, cluster.instances, language);
  const placed = ({ head, entry, state, text, details }: WaveLine) =>
    spansIn(analysis, cluster, head, entry).map(({ lastLine, ...start }) => ({
      ...start,
      text,
      state,
      hover: details.map(inlineMarkdown).join('  \n'),
      ...(entry && { lastLine }),
    }));
  const headline = sanitizeLine(formatOutcome(outcome));
  const text = sanitizeLine(format(messages.caption, { verdict: headlineClause(outcome) }));
  const statusLine = `${statusMarks[status]} ${text}`;
  const lens =
    width(headline) > lensColumns ? `${statusMarks[status]} ${format(briefVerdicts[status])}` : headline;
  return {
    caption: { name: format(messages.name), status, text, lens: statusLine, clear: format(messages.clear) },
    story: { status, headline, statusLine, lens, hints: [], steps: [], keepsLines: true },
    lines: lines.flatMap(placed),
    stepLines: whileStopped.map((own) => own.flatMap(placed)),
  };
}
