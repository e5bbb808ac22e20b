/** Tells a maintenance outside the report: on the lines of the files, in the first lens and in the status bar. */

import { formatIn, type Language, printDuration, sanitizeLine, tr, trAs } from '#core/base';
import type { Analysis } from '#core/check';
import { type WaveLine, waveLines } from '#core/editor';
import { formatOutcome, formatShortOutcome, statusMarks, width } from '#core/model';
import { headlineClause, inlineMarkdown } from '#core/present';
import type { OutcomeLine } from '../../../protocol/requests';
import type { RunCaption } from '../../../protocol/run-caption';
import type { RunStory } from '../../../protocol/run-story';
import { type InFile, spansIn } from './in-files';
import type { PlannedMaintenance } from './maintenance';

const messages = {
  name: trAs('name of a run', 'the maintenance'),
  caption: tr('Maintenance: {verdict}'),
  oneWave: tr('1 wave, about {time}'),
  waves: tr('{count} waves, about {time}'),
  clear: tr('Clear'),
};

/** The width that the first lens leaves to the verdict. */
const lensColumns = 60;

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
  const { outcome, waves, totalMs } = result;
  const { status } = outcome;
  const { lines, whileStopped } = waveLines(result, cluster.instances, language);
  const placed = ({ head, entry, state, text, details }: WaveLine) =>
    spansIn(analysis, head, entry).map(({ lastLine, ...start }) => ({
      ...start,
      text,
      state,
      hover: details.map(inlineMarkdown).join('  \n'),
      ...(entry && { lastLine }),
    }));
  const headline = sanitizeLine(formatOutcome(outcome));
  const effort = format(waves.length === 1 ? messages.oneWave : messages.waves, {
    count: waves.length,
    time: printDuration(totalMs),
  });
  const verdict = status === 'ok' && waves.length > 0 ? effort : headlineClause(outcome);
  const text = sanitizeLine(format(messages.caption, { verdict }));
  const statusLine = `${statusMarks[status]} ${text}`;
  const lens =
    status === 'ok'
      ? statusLine
      : width(headline) > lensColumns
        ? sanitizeLine(formatShortOutcome(outcome))
        : headline;
  return {
    caption: { name: format(messages.name), status, text, lens: statusLine, clear: format(messages.clear) },
    story: { status, headline, statusLine, lens, hints: [], steps: [], keepsLines: true },
    lines: lines.flatMap(placed),
    stepLines: whileStopped.map((own) => own.flatMap(placed)),
  };
}
