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

/**
 * The maximum number of failed parts, such as zones or machines, that a caption names. If more parts fail, the
 * caption shows only their number.
 */
const maxNamedParts = 3;

/**
 * Matches a first letter that is a capital only because it starts the sentence. It does not match in `PD`, `TiKV` or
 * `Regions`.
 */
const firstCapital = /^(?!Region)[A-Z](?=[a-z]*\b)/;

/** Returns a one-line summary of a simulation, for the lens and the side bar. `run` has the simulation's parameters. */
export function captionOf(
  run: Run,
  { outcome, failedNames }: SimulateResult,
  language: Language,
): RunCaption {
  const format = formatIn(language);
  const { status, headline, short: shortHeadline = headline } = outcome;
  const count = failedNames.length;
  const partsText =
    count > maxNamedParts ? format(messages.many, { count }) : joinList(failedNames, language);
  // If the run has a `--fail` value, name it after the failed parts.
  const name = sanitizeLine(run.fail === undefined ? runName(run) : partsText);
  const verdict = shortHeadline.replace(firstCapital, (letter) => letter.toLowerCase());
  const verdictNamesAllParts =
    count > 0 && run.fail !== undefined && failedNames.every((part) => shortHeadline.includes(part));
  const summary = verdictNamesAllParts
    ? verdict
    : format(takesDown(run) ? messages.down : messages.other, { name, verdict });
  const text = sanitizeLine(format(messages.simulated, { what: summary }));
  return { name, status, text, lens: `${statusMarks[status]} ${text}`, clear: format(messages.clear) };
}
