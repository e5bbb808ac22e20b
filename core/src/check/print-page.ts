/** Prints the page of a rule for `explain` and the editor, with the example's findings and how to silence them. */
import { type Language, message, render, type Template, tr, translate } from '../base/messages/message';
import { punctuation } from '../base/messages/punctuation';
import { LineIndex } from '../base/text/tree/lines';
import { absolute } from '../base/text/tree/place';
import type { Finding, Severity } from '../rules/rule';
import { analyse } from './analyse';
import { exampleFiles } from './example-files';
import type { RulePage } from './read-page';

const severities: Readonly<Record<Severity, Template>> = {
  error: tr('error'),
  warning: tr('warning'),
  information: tr('information'),
  hint: tr('hint'),
};

export function severityName(severity: Severity, language: Language): string {
  return translate(severities[severity], language);
}

const headings = {
  bad: tr('Wrong'),
  says: tr('Regionwise says:'),
  fixes: tr('Quick fixes:'),
  good: tr('Right'),
  live: tr('On a running cluster'),
  sources: tr('Sources'),
  silence: tr('Silence it'),
};

const same = tr('{path}, with the same {files} next to it:');

const silenced = tr('Put this comment on the line above:');

const ignored = tr('JSON has no comments. Add this to the `.regionwise.yaml` of the folder or of one above:');

/** Returns the whole page as Markdown. */
export function printPage(rule: RulePage, language: Language): string {
  const findings = findingsOf(rule);
  const fixes = [
    ...new Set(findings.flatMap((found) => found.fixes.map(({ title }) => render(title, language)))),
  ];
  const parts = [
    `# ${translate(rule.title, language)}`,
    `\`${rule.code}\` · ${severityName(rule.severity, language)}`,
    rule.why,
    `## ${translate(headings.bad, language)}`,
    ...filesOf(rule, rule.example.bad),
    `${translate(headings.says, language)}`,
    fenced('text', findings.map((found) => line(rule, found, language)).join('\n')),
  ];
  if (fixes.length > 0) {
    parts.push(translate(headings.fixes, language), fixes.map((title) => `- ${title}`).join('\n'));
  }
  parts.push(`## ${translate(headings.good, language)}`, ...goodFileOf(rule, language));
  const { liveCheck } = rule;
  if (liveCheck !== undefined)
    parts.push(`## ${translate(headings.live, language)}`, fenced(liveCheck.language, liveCheck.text));
  parts.push(
    `## ${translate(headings.sources, language)}`,
    rule.sources.map((source) => `- ${source}`).join('\n'),
    `## ${translate(headings.silence, language)}`,
    ...silencing(rule, language),
  );
  return `${parts.join('\n\n')}\n`;
}

/** Returns the paragraphs on silencing the rule: with a comment, or in the settings file for JSON. */
function silencing({ code, example }: RulePage, language: Language): string[] {
  const { path } = example;
  if (path.endsWith('.json'))
    return [translate(ignored, language), fenced('yaml', `ignore:\n  - code: ${code}\n    path: ${path}\n`)];
  const [sign, kind] = path.endsWith('.sql') ? ['--', 'sql'] : ['#', 'yaml'];
  return [translate(silenced, language), fenced(kind, `${sign} regionwise-disable-next-line ${code}`)];
}

/** Returns the example's files as code blocks. If there are several, each is preceded by its name. */
function filesOf({ example }: RulePage, text: string): string[] {
  const beside = Object.entries(example.beside);
  const main = fenced(kindOf(example.path), text);
  if (beside.length === 0) return [main];
  const named = (path: string, block: string) => [`\`${path}\`:`, block];
  return [
    ...named(example.path, main),
    ...beside.flatMap(([path, other]) => named(path, fenced(kindOf(path), other))),
  ];
}

/** Returns the corrected file as a code block. The other files are unchanged, so they are only named. */
function goodFileOf({ example }: RulePage, language: Language): string[] {
  const { path } = example;
  const main = fenced(kindOf(path), example.good);
  const beside = Object.keys(example.beside).map((name) => `\`${name}\``);
  if (beside.length === 0) return [main];
  const files = beside.join(punctuation(language).comma);
  return [render(message(same, { path: `\`${path}\``, files }), language), main];
}

function kindOf(path: string): string {
  return /\.(json|sql)$/.exec(path)?.[1] ?? 'yaml';
}

/** Returns the findings with the page's code in the wrong version of the example. */
function findingsOf({ code, example }: RulePage): readonly Finding[] {
  const { byFile } = analyse(exampleFiles(example, example.bad), { language: 'en' });
  return (byFile.get(example.path) ?? []).filter((found) => found.code === code);
}

/** Formats a finding as `12:9 error …`. Lines and columns start at 1. */
function line({ example }: RulePage, found: Finding, language: Language): string {
  const { line: row, character } = new LineIndex(example.bad).position(absolute(found.at).from);
  const severity = severityName(found.severity, language);
  return `${row + 1}:${character + 1} ${severity}${punctuation(language).colon}${render(found.message, language)}`;
}

function fenced(language: string, text: string): string {
  return `\`\`\`${language}\n${text.replace(/\n$/, '')}\n\`\`\``;
}
