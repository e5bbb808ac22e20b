import { escapeMarkdown, type Language, translate } from '#core/base';
import { type CheckResult, severities } from '#core/model';
import { checkedCount, countOf, notUnderstoodLines } from './check-text';
import { countFiles, countSeverity, words } from './messages';
import { repeatsLine } from './repeats';

/** A summary and one table a file, for a comment below a pull request. */
export function checkMarkdown(result: CheckResult, language: Language): string {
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
