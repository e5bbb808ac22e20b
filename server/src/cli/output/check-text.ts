/** This module formats the result of the `check` command as text for a terminal. */

import {
  isEmptyYaml,
  type Language,
  message,
  punctuation,
  render,
  type Severity,
  sanitizeLine,
  type TextRange,
  trAs,
  translate,
} from '#core/base';
import { severityName } from '#core/check';
import { adviceForUnreadableFile } from '#core/input';
import {
  atLeast,
  type CheckResult,
  type CheckSummary,
  type FindingResult,
  type FixedResult,
  figureDaysText,
  severities,
} from '#core/model';
import type { Style } from '../style';
import { excerpt, sourceLines } from '../text/excerpt';
import { formatFileCount, formatSeverityCount, outputMessages } from './messages';
import { repeatsLine } from './repeats';

/** The colours and the language of printed text. */
export interface PrintOptions {
  readonly style: Style;
  readonly language: Language;
  /** True if notes and hints are only counted. */
  readonly countsNotes?: boolean;
  /** True if `--fix` could not write a file. Its error then says why fixes are left. */
  readonly hasUnwrittenFixes?: boolean | undefined;
  /** True if a file could not be read, so that the lack of findings proves nothing. */
  readonly isIncomplete?: boolean;
}

/**
 * The maximum length of a printed list: the related places of a finding, the unrecognised files or the empty files.
 * The JSON has no such limit.
 */
const maxListedItems = 4;

/** The code of the finding “data is offline now”, which is printed before all other findings. */
const outageCode = 'state/offline-now';

/** This finding can be a note only because limits set by SQL are not seen. It predicts a crash, so it is always printed. */
const memoryCode = 'resources/memory-on-machine';

function isShown({ severity, code }: FindingResult, countsNotes: boolean | undefined): boolean {
  return !countsNotes || atLeast(severity, 'warning') || code === memoryCode;
}

/** Formats the findings for a terminal, file by file. `texts` maps each path to its text, for the source excerpts. */
export function checkText(
  result: CheckResult,
  texts: ReadonlyMap<string, string>,
  print: PrintOptions,
): string {
  const paragraphs = result.fixed === undefined ? [] : fixedLines(result.fixed, print);
  const leavesFixes = result.files.some(({ findings }) =>
    findings.some((finding) => isShown(finding, print.countsNotes) && finding.fixes.length > 0),
  );
  if (result.fixed !== undefined && leavesFixes && !print.hasUnwrittenFixes)
    paragraphs.push(translate(outputMessages.fixesLeft, print.language));
  const outageParagraphs: string[] = [];
  for (const file of result.files) {
    const shown = file.findings.filter((finding) => isShown(finding, print.countsNotes));
    const lines = shown.length === 0 ? [] : sourceLines(file.path, texts.get(file.path) ?? '');
    for (const finding of shown) {
      const paragraphLines = findingLines(file.path, finding, lines, print);
      (finding.code === outageCode ? outageParagraphs : paragraphs).push(paragraphLines.join('\n'));
    }
  }
  const summary = [
    ...summaryLines(result, print),
    ...notUnderstoodLines(result, print.language, texts),
    ...emptyFileNotes(result, texts, print.language),
  ];
  return `${[...outageParagraphs, ...paragraphs, summary.join('\n')].join('\n\n')}\n`;
}

/**
 * Returns lines that name the unrecognised files and list the supported formats. For Helm values,
 * `adviceForUnreadableFile` gives specific advice.
 */
export function notUnderstoodLines(
  { notUnderstood = [] }: CheckResult,
  language: Language,
  texts?: ReadonlyMap<string, string>,
): string[] {
  if (notUnderstood.length === 0) return [];
  const unlistedCount = notUnderstood.length - maxListedItems;
  return [
    ...notUnderstood
      .slice(0, maxListedItems)
      .map(
        (path) =>
          adviceForUnreadableFile(sanitizeLine(path), texts?.get(path) ?? '') ??
          message(outputMessages.notUnderstood, { path: sanitizeLine(path) }),
      ),
    ...(unlistedCount > 0 ? [message(outputMessages.moreNotUnderstood, { count: unlistedCount })] : []),
  ]
    .map((line) => render(line, language))
    .concat(translate(outputMessages.supportedFormats, language).split('\n'));
}

/** Returns the number of files that were checked, without those in none of our formats. */
export function checkedFileCount({ files }: CheckResult): number {
  return files.filter(({ kind, findings }) => kind !== 'none' || findings.length > 0).length;
}

/** Returns a note for each empty file, because “no findings” alone would hide a failed export. */
function emptyFileNotes(
  { files }: CheckResult,
  texts: ReadonlyMap<string, string>,
  language: Language,
): readonly string[] {
  const empty = files.filter(
    ({ path, findings }) => findings.length === 0 && texts.has(path) && isEmptyYaml(texts.get(path) ?? ''),
  );
  return empty
    .slice(0, maxListedItems)
    .map(({ path }) => render(message(outputMessages.emptyFile, { path: sanitizeLine(path) }), language));
}

function fixedLines(
  fixed: readonly FixedResult[],
  { style, language, hasUnwrittenFixes }: PrintOptions,
): string[] {
  if (fixed.length === 0) return hasUnwrittenFixes ? [] : [translate(outputMessages.nothingFixed, language)];
  const lines = fixed.map(
    ({ path, range, code, title }) =>
      `${style.strong(formatPosition(path, range))}  ${style.good(translate(outputMessages.fixed, language))}  ${style.faint(code)}  ${sanitizeLine(title)}`,
  );
  return [lines.join('\n')];
}

/** Returns `path:line:column`, counted from 1, which terminals and editors show as a link. */
export function formatPosition(path: string, range: TextRange): string {
  return `${sanitizeLine(path)}:${range.start.line + 1}:${range.start.character + 1}`;
}

/** Returns one line with the place, severity, code and message of a finding. */
export function findingTitle(
  path: string,
  finding: FindingResult,
  { style, language }: PrintOptions,
): string {
  const { range, severity, code, message: text } = finding;
  const severityLabel = style.severity[severity](severityName(severity, language));
  return `${style.strong(formatPosition(path, range))}  ${severityLabel}  ${style.faint(code)}  ${sanitizeLine(text)}`;
}

/**
 * Returns the title, source line, related places and fixes of a finding. `fileLines` are the lines of its file, as
 * `sourceLines` returns them.
 */
export function findingLines(
  path: string,
  finding: FindingResult,
  fileLines: readonly string[],
  print: PrintOptions,
): string[] {
  const { style, language } = print;
  const colourize = style.severity[finding.severity];
  const lines = [findingTitle(path, finding, print)];
  const sourceExcerpt = excerpt(path, fileLines, finding.range);
  if (sourceExcerpt !== undefined)
    lines.push(
      style.faint(sourceExcerpt.source),
      style.faint(sourceExcerpt.margin) + colourize(sourceExcerpt.underline),
    );
  // A related place with `repeat` is another occurrence of the same finding. `repeatsLine` sums those up below.
  const relatedPlaces = finding.related.filter(({ repeat }) => repeat === undefined);
  for (const related of relatedPlaces.slice(0, maxListedItems)) {
    const place = formatPosition(related.path, related.range);
    lines.push(
      `        ${translate(outputMessages.also, language)} ${place}  ${sanitizeLine(related.message)}`,
    );
  }
  const unlistedCount = relatedPlaces.length - maxListedItems;
  if (unlistedCount > 0)
    lines.push(`        ${render(message(outputMessages.moreRelated, { count: unlistedCount }), language)}`);
  const repeats = repeatsLine(finding, language);
  if (repeats !== undefined) lines.push(`        ${repeats}`);
  const spaceAfterColon = punctuation(language).sentence;
  for (const { title } of finding.fixes) {
    lines.push(
      `        ${style.good(translate(outputMessages.fix, language) + punctuation(language).colon.trimEnd())}${spaceAfterColon}${sanitizeLine(title)}`,
    );
  }
  return lines;
}

/** Returns the closing lines, which count the findings of each severity and the files. */
export function summaryLines(
  result: CheckResult,
  { style, language, countsNotes, isIncomplete }: PrintOptions,
): string[] {
  const { notUnderstood = [] } = result;
  if (result.files.every(({ kind, findings }) => kind === 'none' && findings.length === 0))
    return [
      translate(
        notUnderstood.length > 0 ? outputMessages.nothingChecked : outputMessages.noCluster,
        language,
      ),
    ];
  const counts = severities.flatMap((severity) => {
    const count = findingCountOf(result.summary, severity);
    return count === 0 ? [] : [style.severity[severity](formatSeverityCount(count, severity, language))];
  });
  if (isIncomplete && counts.length === 0) return [translate(outputMessages.incomplete, language)];
  const comma = punctuation(language).clause;
  const checkedFilesText = render(
    message(outputMessages.files, { files: formatFileCount(checkedFileCount(result), language) }),
    language,
  );
  const findingsText =
    counts.length === 0 ? style.good(translate(outputMessages.clean, language)) : counts.join(comma);
  const gap = translate(trAs('between the findings and the files', ' '), language);
  const silencedCount = result.summary.silenced;
  const silencedText =
    silencedCount === 0
      ? ''
      : comma + render(message(outputMessages.silenced, { count: silencedCount }), language);
  const sentence = `${findingsText}${gap}${checkedFilesText}${silencedText}`;
  const parts = (result.fragments ?? [])
    .slice(0, maxListedItems)
    .map((path) => render(message(outputMessages.fragment, { path: sanitizeLine(path) }), language));
  const findings = result.files.flatMap((file) => file.findings);
  const hasUnshown = findings.some((finding) => !isShown(finding, countsNotes));
  const hasShown = findings.some((finding) => isShown(finding, countsNotes));
  const footer = [
    ...(hasUnshown ? [outputMessages.allNotes] : []),
    ...(hasShown ? [outputMessages.explain] : []),
  ];
  const days = (result.datedPlans ?? [])
    .slice(0, maxListedItems)
    .flatMap((plan) =>
      figureDaysText(plan).map(
        (text) => sanitizeLine(plan.path) + punctuation(language).colon + render(text, language),
      ),
    );
  return [sentence, ...parts, ...days, ...footer.map((line) => style.faint(translate(line, language)))];
}

export function findingCountOf(summary: CheckSummary, severity: Severity): number {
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
