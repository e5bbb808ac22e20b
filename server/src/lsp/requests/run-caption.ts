import { formatIn, joinList, type Language, sanitizeLine, tr } from '#core/base';
import { partName, type SimulateResult, statusMarks } from '#core/model';
import type { Run } from '../../protocol/requests';
import type { RunCaption } from '../../protocol/run-caption';
import { failedParts, isLink, runName, takesDown } from '../../protocol/run-name';

const messages = {
  simulated: tr('Simulated: {what}'),
  down: tr('{name} down · {verdict}'),
  other: tr('{name} · {verdict}'),
  link: tr('the link {name}'),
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
  { outcome, failedNames, cut }: SimulateResult,
  language: Language,
): RunCaption {
  const format = formatIn(language);
  const { status, headline, short: shortHeadline = headline } = outcome;
  const parts = failedParts(run);
  const nameOf = (path: string) =>
    isLink(path) ? format(messages.link, { name: partName(path) }) : partName(path);
  // If links isolate a site, the result names that site instead.
  const names = parts.some(isLink) ? parts.map(nameOf) : failedNames;
  const count = names.length;
  const partsText = count > maxNamedParts ? format(messages.many, { count }) : joinList(names, language);
  // If the run has a `--fail` value, name it after the failed parts.
  const name = sanitizeLine(run.fail === undefined ? runName(run) : partsText);
  const verdict = shortHeadline.replace(firstCapital, (letter) => letter.toLowerCase());
  const verdictNamesAllParts =
    count > 0 && run.fail !== undefined && failedNames.every((part) => shortHeadline.includes(part));
  // What is cut or cut off is not down, so the title of the cut says what happened.
  const summary = cut
    ? format(messages.other, {
        name: run.fail === undefined || count > maxNamedParts ? name : cut.title,
        verdict,
      })
    : verdictNamesAllParts
      ? verdict
      : format(takesDown(run) ? messages.down : messages.other, { name, verdict });
  const text = sanitizeLine(format(messages.simulated, { what: summary }));
  return { name, status, text, lens: `${statusMarks[status]} ${text}`, clear: format(messages.clear) };
}
