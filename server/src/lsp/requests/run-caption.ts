import { formatIn, joinList, type Language, sanitizeLine, tr } from '#core/base';
import { type SimulateResult, statusMarks } from '#core/model';
import type { Run } from '../../protocol/requests';
import type { RunCaption } from '../../protocol/run-caption';
import { runName, takesDown } from '../../protocol/run-name';

const messages = {
  simulated: tr('Simulated: {what}'),
  down: tr('{name} down · {verdict}'),
  other: tr('{name} · {verdict}'),
  many: tr('{count} parts'),
  clear: tr('Clear'),
};

/** The maximum number of failed parts that are named. Above this, only their number is shown. */
const namedMost = 3;

/** Matches a capital letter that only starts a sentence, unlike those of `PD`, `TiKV` and `Regions`. */
const firstCapital = /^(?!Region)[A-Z](?=[a-z]*\b)/;

/** Returns a one-line summary of a simulation, for the lens and the side bar. */
export function captionOf(
  run: Run,
  { outcome, failedNames }: SimulateResult,
  language: Language,
): RunCaption {
  const format = formatIn(language);
  const { status, headline, short = headline } = outcome;
  const count = failedNames.length;
  const parts = count > namedMost ? format(messages.many, { count }) : joinList(failedNames, language);
  const name = sanitizeLine(run.fail === undefined ? runName(run) : parts);
  const verdict = short.replace(firstCapital, (letter) => letter.toLowerCase());
  const isNamed = count > 0 && run.fail !== undefined && failedNames.every((part) => short.includes(part));
  const what = isNamed ? verdict : format(takesDown(run) ? messages.down : messages.other, { name, verdict });
  const text = sanitizeLine(format(messages.simulated, { what }));
  return { name, status, text, lens: `${statusMarks[status]} ${text}`, clear: format(messages.clear) };
}
