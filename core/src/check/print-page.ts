/**
 * Prints the documentation page of a rule, for the `explain` command and the editor. The page has a wrong and a right
 * example, the findings in the wrong example, and how to silence the rule.
 */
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

const sameOtherFiles = tr('{path}, with the same {files} next to it:');

const silenceByComment = tr('Put this comment on the line above:');

const silenceBySettings = tr(
  'JSON has no comments. Add this to the `.regionwise.yaml` of the folder or of one above:',
);

/** Returns the whole page as Markdown. */
export function printPage(rule: RulePage, language: Language): string {
  const findings = findingsOf(rule);
  const fixes = [
    ...new Set(findings.flatMap((finding) => finding.fixes.map(({ title }) => render(title, language)))),
  ];
  const parts = [
    `# ${translate(rule.title, language)}`,
    `\`${rule.code}\` · ${severityName(rule.severity, language)}`,
    rule.why,
    `## ${translate(headings.bad, language)}`,
    ...exampleBlocks(rule, rule.example.bad),
    `${translate(headings.says, language)}`,
    fenced('text', findings.map((finding) => formatFinding(rule, finding, language)).join('\n')),
  ];
  if (fixes.length > 0) {
    parts.push(translate(headings.fixes, language), fixes.map((title) => `- ${title}`).join('\n'));
  }
  parts.push(`## ${translate(headings.good, language)}`, ...correctedExampleBlocks(rule, language));
  const { liveCheck } = rule;
  if (liveCheck !== undefined)
    parts.push(`## ${translate(headings.live, language)}`, fenced(liveCheck.language, liveCheck.text));
  parts.push(
    `## ${translate(headings.sources, language)}`,
    rule.sources.map((source) => `- ${source}`).join('\n'),
    `## ${translate(headings.silence, language)}`,
    ...silencingParagraphs(rule, language),
  );
  return `${parts.join('\n\n')}\n`;
}

/** Returns the paragraphs on silencing the rule: with a comment, or in the settings file for JSON. */
function silencingParagraphs({ code, example }: RulePage, language: Language): string[] {
  const { path } = example;
  if (path.endsWith('.json'))
    return [
      translate(silenceBySettings, language),
      fenced('yaml', `ignore:\n  - code: ${code}\n    path: ${path}\n`),
    ];
  const [commentPrefix, syntax] = path.endsWith('.sql') ? ['--', 'sql'] : ['#', 'yaml'];
  return [
    translate(silenceByComment, language),
    fenced(syntax, `${commentPrefix} regionwise-disable-next-line ${code}`),
  ];
}

/**
 * Returns the example's files as code blocks, with `text` as the main file. If there are several files, each block is
 * preceded by its file name.
 */
function exampleBlocks({ example }: RulePage, text: string): string[] {
  const otherFiles = Object.entries(example.beside);
  const main = fenced(syntaxOf(example.path), text);
  if (otherFiles.length === 0) return [main];
  const withFileName = (path: string, block: string) => [`\`${path}\`:`, block];
  return [
    ...withFileName(example.path, main),
    ...otherFiles.flatMap(([path, otherText]) => withFileName(path, fenced(syntaxOf(path), otherText))),
  ];
}

/** Returns the corrected file as a code block. The other files are unchanged, so they are only named. */
function correctedExampleBlocks({ example }: RulePage, language: Language): string[] {
  const { path } = example;
  const main = fenced(syntaxOf(path), example.good);
  const otherFiles = Object.keys(example.beside).map((name) => `\`${name}\``);
  if (otherFiles.length === 0) return [main];
  const files = otherFiles.join(punctuation(language).comma);
  return [render(message(sameOtherFiles, { path: `\`${path}\``, files }), language), main];
}

function syntaxOf(path: string): string {
  return /\.(json|sql)$/.exec(path)?.[1] ?? 'yaml';
}

/** Returns the findings with the page's code in the wrong version of the example. */
function findingsOf({ code, example }: RulePage): readonly Finding[] {
  const { byFile } = analyse(exampleFiles(example, example.bad), { language: 'en' });
  return (byFile.get(example.path) ?? []).filter((finding) => finding.code === code);
}

/** Formats a finding as `12:9 error …`. Lines and columns start at 1. */
function formatFinding({ example }: RulePage, finding: Finding, language: Language): string {
  const { line, character } = new LineIndex(example.bad).position(absolute(finding.at).from);
  const severity = severityName(finding.severity, language);
  return `${line + 1}:${character + 1} ${severity}${punctuation(language).colon}${render(finding.message, language)}`;
}

function fenced(syntax: string, text: string): string {
  return `\`\`\`${syntax}\n${text.replace(/\n$/, '')}\n\`\`\``;
}
