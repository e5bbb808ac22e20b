import { escapeMarkdown, type Language, type Severity, translate } from '#core/base';
import { type CheckResult, severities, toJson } from '#core/model';
import { sarif } from '#core/present';
import { documentedRules } from '#core/rules';
import { rulePageOf } from '../../rule-pages/page-of';
import { repository, version } from '../../version';
import {
  checkedFileCount,
  checkText,
  findingCountOf,
  notUnderstoodLines,
  type PrintOptions,
} from './check-text';
import { formatFileCount, formatSeverityCount, outputMessages } from './messages';
import { repeatsLine } from './repeats';

/** The formats of `check`, the default first. */
export const checkFormats = ['text', 'json', 'sarif', 'github', 'markdown'] as const;

export type CheckFormat = (typeof checkFormats)[number];

export function isCheckFormat(word: string): word is CheckFormat {
  return checkFormats.some((format) => format === word);
}

/** Formats the result of `check`. `texts` maps each path to its text, for the source excerpts. */
export function formatCheckResult(
  format: CheckFormat,
  result: CheckResult,
  texts: ReadonlyMap<string, string>,
  print: PrintOptions,
): string {
  switch (format) {
    case 'json':
      return toJson(result);
    case 'sarif':
      return toJson(sarif(result, sarifTool(print.language)));
    case 'github':
      return checkGithub(result);
    case 'markdown':
      return checkMarkdown(result, print);
    case 'text':
      return checkText(result, texts, print);
  }
}

/** Returns the description of Regionwise and of its rules for a SARIF log. */
function sarifTool(language: Language) {
  return {
    version,
    informationUri: repository,
    rules: documentedRules.map((rule) => ({
      code: rule.code,
      severity: rule.severity,
      title: translate(rule.title, language),
      why: rulePageOf(rule, language).why,
    })),
  };
}

/** The GitHub workflow command for each severity. */
const githubCommandOf: Readonly<Record<Severity, string>> = {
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
          `file=${escapeGithubProperty(path)},line=${start.line + 1},endLine=${end.line + 1}` +
          `${columns},title=${escapeGithubProperty(code)}`;
        return `::${githubCommandOf[severity]} ${properties}::${escapeGithubMessage(message)}\n`;
      }),
    )
    .join('');
}

/** Escapes the message of a workflow command, as GitHub's toolkit does. */
function escapeGithubMessage(text: string): string {
  return text.replaceAll('%', '%25').replaceAll('\r', '%0D').replaceAll('\n', '%0A');
}

/** Escapes the value of a property of a workflow command, such as `file=`. */
function escapeGithubProperty(text: string): string {
  return escapeGithubMessage(text).replaceAll(':', '%3A').replaceAll(',', '%2C');
}

/** Returns a summary and one table per file, for a comment on a pull request. */
function checkMarkdown(result: CheckResult, { language, isIncomplete }: PrintOptions): string {
  const counts = severities
    .map((severity) => [severity, findingCountOf(result.summary, severity)] as const)
    .filter(([, count]) => count > 0)
    .map(([severity, count]) => formatSeverityCount(count, severity, language));
  const findingsText =
    counts.length === 0
      ? translate(isIncomplete ? outputMessages.incomplete : outputMessages.clean, language)
      : counts.join(' · ');
  const notes = notUnderstoodLines(result, language);
  const fileCount = checkedFileCount(result);
  const summary =
    notes.length > 0 && fileCount === 0
      ? translate(outputMessages.nothingChecked, language)
      : `${findingsText} · ${formatFileCount(fileCount, language)}`;
  const lines = [`**Regionwise**: ${summary}`];
  if (notes.length > 0) lines.push('', ...notes.map((note) => escapeMarkdown(note)));
  for (const { path, findings } of result.files) {
    if (findings.length === 0) continue;
    lines.push('', `### ${escapeMarkdown(path)}`, '', '| | | |', '|---|---|---|');
    for (const finding of findings) {
      const { severity, code, message, range } = finding;
      const position = `${range.start.line + 1}:${range.start.character + 1}`;
      const repeats = repeatsLine(finding, language);
      const repeatsHtml = repeats === undefined ? '' : `<br>${escapeMarkdown(repeats)}`;
      lines.push(`| ${position} | **${severity}** \`${code}\` | ${escapeMarkdown(message)}${repeatsHtml} |`);
    }
  }
  return `${lines.join('\n')}\n`;
}
