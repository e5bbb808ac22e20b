import { escapeMarkdown, type Language, type Severity, translate } from '#core/base';
import { type CheckResult, severities, toJson } from '#core/model';
import { sarif } from '#core/present';
import { documented } from '#core/rules';
import { pageOf } from '../../rule-pages/page-of';
import { repository, version } from '../../version';
import { checkedCount, checkText, countOf, notUnderstoodLines, type Print } from './check-text';
import { countFiles, countSeverity, words } from './messages';
import { repeatsLine } from './repeats';

/** The formats of `check`, the default first. */
export const checkFormats = ['text', 'json', 'sarif', 'github', 'markdown'] as const;

export type CheckFormat = (typeof checkFormats)[number];

export function isCheckFormat(word: string): word is CheckFormat {
  return checkFormats.some((format) => format === word);
}

/** Formats the result of `check`. `texts` maps each path to its text, for the source excerpts. */
export function printCheck(
  format: CheckFormat,
  result: CheckResult,
  texts: ReadonlyMap<string, string>,
  print: Print,
): string {
  switch (format) {
    case 'json':
      return toJson(result);
    case 'sarif':
      return toJson(sarif(result, sarifTool(print.language)));
    case 'github':
      return checkGithub(result);
    case 'markdown':
      return checkMarkdown(result, print.language);
    case 'text':
      return checkText(result, texts, print);
  }
}

function sarifTool(language: Language) {
  return {
    version,
    informationUri: repository,
    rules: documented.map((rule) => ({
      code: rule.code,
      severity: rule.severity,
      title: translate(rule.title, language),
      why: pageOf(rule, language).why,
    })),
  };
}

const level: Readonly<Record<Severity, string>> = {
  error: 'error',
  warning: 'warning',
  information: 'notice',
  hint: 'notice',
};

/** Returns one GitHub workflow command per finding. GitHub shows them as annotations in a pull request. */
function checkGithub(result: CheckResult): string {
  return result.files
    .flatMap(({ path, findings }) =>
      findings.map(({ severity, code, message, range: { start, end } }) => {
        // GitHub accepts columns only if the range is on one line.
        const columns =
          start.line === end.line
            ? `,col=${start.character + 1},endColumn=${Math.max(end.character, start.character + 1)}`
            : '';
        const properties =
          `file=${property(path)},line=${start.line + 1},endLine=${end.line + 1}` +
          `${columns},title=${property(code)}`;
        return `::${level[severity]} ${properties}::${data(message)}\n`;
      }),
    )
    .join('');
}

/** Escapes the message of a workflow command, as GitHub's toolkit does. */
function data(text: string): string {
  return text.replaceAll('%', '%25').replaceAll('\r', '%0D').replaceAll('\n', '%0A');
}

function property(text: string): string {
  return data(text).replaceAll(':', '%3A').replaceAll(',', '%2C');
}

/** Returns a summary and one table per file, for a comment on a pull request. */
function checkMarkdown(result: CheckResult, language: Language): string {
  const counts = severities
    .map((severity) => [severity, countOf(result.summary, severity)] as const)
    .filter(([, count]) => count > 0)
    .map(([severity, count]) => countSeverity(count, severity, language));
  const head = counts.length === 0 ? translate(words.clean, language) : counts.join(' · ');
  const notes = notUnderstoodLines(result, language);
  const count = checkedCount(result);
  const summary =
    notes.length > 0 && count === 0
      ? translate(words.nothingChecked, language)
      : `${head} · ${countFiles(count, language)}`;
  const lines = [`**Regionwise**: ${summary}`];
  if (notes.length > 0) lines.push('', ...notes.map((note) => escapeMarkdown(note)));
  for (const { path, findings } of result.files) {
    if (findings.length === 0) continue;
    lines.push('', `### ${escapeMarkdown(path)}`, '', '| | | |', '|---|---|---|');
    for (const finding of findings) {
      const { severity, code, message, range } = finding;
      const at = `${range.start.line + 1}:${range.start.character + 1}`;
      const repeats = repeatsLine(finding, language);
      const more = repeats === undefined ? '' : `<br>${escapeMarkdown(repeats)}`;
      lines.push(`| ${at} | **${severity}** \`${code}\` | ${escapeMarkdown(message)}${more} |`);
    }
  }
  return `${lines.join('\n')}\n`;
}
