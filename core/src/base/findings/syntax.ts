import { jsonFixes, jsonMessages } from '../messages/json';
import { message, type Template } from '../messages/message';
import { syntaxFixes, syntaxMessages, textMessages, yamlFixes } from '../messages/syntax';
import type { ParsedFile, SyntaxProblem } from '../text/tree/node';
import type { Finding, Fix, Severity } from './finding';
import { newFinding } from './finding';

/**
 * What is wrong with the text of a file, as findings in the order of the file's problems. `deployed`: a cluster is made
 * of it, and what could not be read of it was not checked.
 */
export function syntaxFindings(file: ParsedFile, deployed = true): readonly Finding[] {
  const found = file.problems.map(syntaxFinding);
  return deployed ? found : found.map(asOfOthers);
}

/** The bytes were not in UTF-8, and read as what they look like: told where the first of them stands that shows it. */
export function encodingFinding({ path, text }: ParsedFile, encoding: string): Finding {
  const from = Math.max(0, text.search(/[^\0-\x7f]/));
  const at = { block: { path, text, start: 0 }, from, to: Math.min(text.length, from + 1) };
  return newFinding('yaml/binary', 'error', at, textMessages.otherEncoding, { args: { encoding } });
}

/** What lies beyond a limit of ours may be right, and in such a file nothing is passed for it. */
function asOfOthers(finding: Finding): Finding {
  const isLimit = finding.code === 'yaml/too-large' || finding.code === 'yaml/too-deep';
  return isLimit ? { ...finding, severity: 'warning' } : finding;
}

export function syntaxFinding(problem: SyntaxProblem): Finding {
  const related =
    problem.related === undefined ? [] : [{ at: problem.related, message: message(textMessages.firstKey) }];
  return {
    code: problem.code,
    severity: severityOf(problem),
    message: message(templateOf(problem), problem.args),
    at: problem.at,
    related,
    fixes: fixesOf(problem),
  };
}

/** Errors are what the deployers refuse and what nobody checked; a template is fine once rendered. */
function severityOf({ code }: SyntaxProblem): Severity {
  if (code === 'yaml/template') return 'information';
  return code === 'json/duplicate-key' ? 'warning' : 'error';
}

function templateOf(problem: SyntaxProblem): Template {
  switch (problem.code) {
    case 'yaml/syntax':
      return syntaxMessages[reasonIn(syntaxMessages, problem)];
    case 'yaml/binary':
      return binaryTemplate(problem.args.reason);
    case 'yaml/duplicate-key':
      return textMessages.duplicateKey;
    case 'yaml/tab':
      return textMessages.tab;
    case 'yaml/full-width':
      return isSpace(problem) ? textMessages.wideSpace : textMessages.fullWidth;
    case 'yaml/undefined-alias':
      return textMessages.undefinedAlias;
    case 'yaml/alias-expansion':
      return textMessages.aliasExpansion;
    case 'yaml/too-deep':
      return textMessages.tooDeep;
    case 'yaml/too-large':
      return textMessages.tooLarge;
    case 'yaml/template':
      return problem.args.count === 1 ? textMessages.template : textMessages.templates;
    case 'json/syntax':
      return jsonMessages[reasonIn(jsonMessages, problem)];
    case 'json/duplicate-key':
      return textMessages.jsonDuplicateKey;
  }
}

/** The reader shows what cannot be seen by its number. */
function isSpace({ args }: SyntaxProblem): boolean {
  return args.wanted === 'U+0020';
}

function binaryTemplate(reason: string | number | undefined): Template {
  if (reason === 'control') return textMessages.control;
  return reason === 'encoding' ? textMessages.encoding : textMessages.binaryFile;
}

/** The change that the reader made for itself, offered to the user. Safe where only one thing can be meant. */
function fixesOf(problem: SyntaxProblem): readonly Fix[] {
  const { repair } = problem;
  const title = repair === undefined ? undefined : fixTitle(problem);
  if (repair === undefined || title === undefined) return [];
  const safe = problem.code === 'yaml/full-width' || problem.code === 'yaml/tab' || isSafeJson(problem);
  return [{ title: message(title, problem.args), safe, edits: repair }];
}

/** Nothing but the comma or the quotes can be meant; a comment holds what somebody wrote down. */
function isSafeJson(problem: SyntaxProblem): boolean {
  return (
    problem.code === 'json/syntax' &&
    ['trailing-comma', 'single-quotes'].includes(reasonIn(jsonMessages, problem))
  );
}

function fixTitle(problem: SyntaxProblem): Template | undefined {
  if (problem.code === 'yaml/full-width') return isSpace(problem) ? syntaxFixes.blank : syntaxFixes.replace;
  if (problem.code === 'yaml/tab') return syntaxFixes.spaces;
  if (problem.code === 'json/syntax') return jsonFixes[reasonIn(jsonMessages, problem)];
  if (problem.code !== 'yaml/syntax') return undefined;
  return yamlFixes[reasonIn(syntaxMessages, problem)];
}

/** Returns the reason of a problem as a key of the table of its messages. */
function reasonIn<Reason extends string>(
  table: Readonly<Record<Reason | 'unexpected', Template>>,
  { args }: SyntaxProblem,
): Reason | 'unexpected' {
  return (Object.keys(table) as Reason[]).find((reason) => reason === args.reason) ?? 'unexpected';
}
