import {
  type Language,
  message,
  punctuation,
  type Range,
  render,
  type Severity,
  sanitizeLine,
  trAs,
  translate,
} from '#core/base';
import { severityName } from '#core/check';
import { insteadOf } from '#core/input';
import {
  type CheckResult,
  type CheckSummary,
  type FindingResult,
  type FixedResult,
  severities,
} from '#core/model';
import type { Style } from '../style';
import { excerpt, sourceLines } from '../text/excerpt';
import { countFiles, countSeverity, words } from './messages';
import { repeatsLine } from './repeats';

export interface Print {
  readonly style: Style;
  readonly language: Language;
}

/** The maximum number of related places printed per finding. The JSON has all of them. */
const relatedShown = 4;

/** The code of the finding that data is offline now. It is printed before all other findings. */
const outageCode = 'state/offline-now';

/** Formats the findings for a terminal, file by file. `texts` maps each path to its text, for the source excerpts. */
export function checkText(result: CheckResult, texts: ReadonlyMap<string, string>, print: Print): string {
  const blocks = result.fixed === undefined ? [] : fixedLines(result.fixed, print);
  const outages: string[] = [];
  for (const file of result.files) {
    const lines = file.findings.length === 0 ? [] : sourceLines(file.path, texts.get(file.path) ?? '');
    for (const finding of file.findings) {
      const block = findingLines(file.path, finding, lines, print);
      (finding.code === outageCode ? outages : blocks).push(block.join('\n'));
    }
  }
  const summary = [
    ...summaryLines(result, print),
    ...notUnderstoodLines(result, print.language, texts),
    ...emptyFiles(result, texts, print.language),
  ];
  return `${[...outages, ...blocks, summary.join('\n')].join('\n\n')}\n`;
}

/** Returns lines that name the unrecognised files and list the supported formats. */
export function notUnderstoodLines(
  { notUnderstood = [] }: CheckResult,
  language: Language,
  texts?: ReadonlyMap<string, string>,
): string[] {
  if (notUnderstood.length === 0) return [];
  const count = notUnderstood.length - relatedShown;
  return [
    ...notUnderstood
      .slice(0, relatedShown)
      .map(
        (path) =>
          insteadOf(sanitizeLine(path), texts?.get(path) ?? '') ??
          message(words.notUnderstood, { path: sanitizeLine(path) }),
      ),
    ...(count > 0 ? [message(words.moreNotUnderstood, { count })] : []),
  ]
    .map((line) => render(line, language))
    .concat(translate(words.whatIsRead, language).split('\n'));
}

/** Returns the number of files that were checked, without those that were not understood. */
export function checkedCount({ summary, notUnderstood = [] }: CheckResult): number {
  return summary.files - notUnderstood.length;
}

/** Returns a note for each empty file, because “no findings” alone would hide a failed export. */
function emptyFiles(
  { files }: CheckResult,
  texts: ReadonlyMap<string, string>,
  language: Language,
): readonly string[] {
  const empty = files.filter(
    ({ path }) => !/^[ \t\uFEFF]*(?!#|(?:---|\.\.\.)\s*$)[^\s\uFEFF]/m.test(texts.get(path) ?? 'x'),
  );
  return empty
    .slice(0, relatedShown)
    .map(({ path }) => render(message(words.emptyFile, { path: sanitizeLine(path) }), language));
}

function fixedLines(fixed: readonly FixedResult[], { style, language }: Print): string[] {
  if (fixed.length === 0) return [translate(words.nothingFixed, language)];
  const lines = fixed.map(
    ({ path, range, code, title }) =>
      `${style.strong(where(path, range))}  ${style.good(translate(words.fixed, language))}  ${style.faint(code)}  ${sanitizeLine(title)}`,
  );
  return [lines.join('\n')];
}

/** Returns `path:line:column`, counted from 1, which terminals and editors show as a link. */
export function where(path: string, range: Range): string {
  return `${sanitizeLine(path)}:${range.start.line + 1}:${range.start.character + 1}`;
}

/** Returns one line with the place, severity, code and message of a finding. */
export function findingTitle(path: string, finding: FindingResult, { style, language }: Print): string {
  const { range, severity, code, message: said } = finding;
  const name = style.severity[severity](severityName(severity, language));
  return `${style.strong(where(path, range))}  ${name}  ${style.faint(code)}  ${sanitizeLine(said)}`;
}

/** Returns the title, source line, related places and fixes of a finding. `lines` comes from `sourceLines`. */
export function findingLines(
  path: string,
  finding: FindingResult,
  lines: readonly string[],
  print: Print,
): string[] {
  const { style, language } = print;
  const paint = style.severity[finding.severity];
  const out = [findingTitle(path, finding, print)];
  const shown = excerpt(lines, finding.range);
  if (shown !== undefined)
    out.push(style.faint(shown.source), style.faint(shown.margin) + paint(shown.underline));
  const others = finding.related.filter(({ repeat }) => repeat === undefined);
  for (const related of others.slice(0, relatedShown)) {
    const place = where(related.path, related.range);
    out.push(`        ${translate(words.also, language)} ${place}  ${sanitizeLine(related.message)}`);
  }
  const hidden = others.length - relatedShown;
  if (hidden > 0) out.push(`        ${render(message(words.moreRelated, { count: hidden }), language)}`);
  const repeats = repeatsLine(finding, language);
  if (repeats !== undefined) out.push(`        ${repeats}`);
  const blank = punctuation(language).sentence;
  for (const { title } of finding.fixes) {
    out.push(
      `        ${style.good(translate(words.fix, language) + punctuation(language).colon.trimEnd())}${blank}${sanitizeLine(title)}`,
    );
  }
  return out;
}

/** Returns the closing lines, which count the findings of each severity and the files. */
export function summaryLines(result: CheckResult, { style, language }: Print): string[] {
  const { notUnderstood = [] } = result;
  if (notUnderstood.length > 0 && checkedCount(result) === 0)
    return [translate(words.nothingChecked, language)];
  const counts = severities.flatMap((severity) => {
    const count = countOf(result.summary, severity);
    return count === 0 ? [] : [style.severity[severity](countSeverity(count, severity, language))];
  });
  const foreign =
    result.files.filter(({ kind, findings }) => kind === 'none' && findings.length === 0).length -
    notUnderstood.length;
  const comma = punctuation(language).clause;
  const files = render(message(words.files, { files: countFiles(checkedCount(result), language) }), language);
  const aside = render(message(words.foreign, { files: countFiles(foreign, language) }), language);
  const head = counts.length === 0 ? style.good(translate(words.clean, language)) : counts.join(comma);
  const gap = translate(trAs('between the findings and the files', ' '), language);
  const known = result.summary.silenced;
  const silenced = known === 0 ? '' : comma + render(message(words.silenced, { count: known }), language);
  const sentence = `${head}${gap}${files}${foreign === 0 ? '' : comma + aside}${silenced}`;
  return counts.length === 0 ? [sentence] : [sentence, style.faint(translate(words.explain, language))];
}

export function countOf(summary: CheckSummary, severity: Severity): number {
  switch (severity) {
    case 'error':
      return summary.errors;
    case 'warning':
      return summary.warnings;
    case 'information':
      return summary.information;
    case 'hint':
      return summary.hints;
  }
}
