import { jsonFixes, jsonMessages } from '../messages/json';
import { message, type Template } from '../messages/message';
import { syntaxFixes, syntaxMessages, textMessages, yamlFixes } from '../messages/syntax';
import type { ParsedFile, SyntaxProblem } from '../text/tree/node';
import type { Finding, Fix, Severity } from './finding';
import { newFinding } from './finding';

/**
 * Returns a file's syntax problems as findings, in the same order. `deployed` is true if the file describes a
 * cluster. An exceeded parser limit is then an error, because a part of the cluster was not checked.
 */
export function syntaxFindings(file: ParsedFile, deployed = true): readonly Finding[] {
  const found = file.problems.map(syntaxFinding);
  return deployed ? found : found.map(downgradeLimit);
}

/** Returns the finding for a file that is not in UTF-8. It points at the first non-ASCII character. */
export function encodingFinding({ path, text }: ParsedFile, encoding: string): Finding {
  const from = Math.max(0, text.search(/[^\0-\x7f]/));
  const at = { block: { path, text, start: 0 }, from, to: Math.min(text.length, from + 1) };
  return newFinding('yaml/binary', 'error', at, textMessages.otherEncoding, { args: { encoding } });
}

/** Downgrades an exceeded parser limit to a warning. The file may be valid, and no verdict depends on it. */
function downgradeLimit(finding: Finding): Finding {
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

/** Returns `error` for text that deployment tools reject or that was not checked. A template is valid once rendered. */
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

/** Returns whether the expected character is a space. The parser reports invisible characters by code point. */
function isSpace({ args }: SyntaxProblem): boolean {
  return args.wanted === 'U+0020';
}

function binaryTemplate(reason: string | number | undefined): Template {
  if (reason === 'control') return textMessages.control;
  return reason === 'encoding' ? textMessages.encoding : textMessages.binaryFile;
}

/** Returns the parser's own repair as a fix. The fix is safe if the text can have only one meaning. */
function fixesOf(problem: SyntaxProblem): readonly Fix[] {
  const { repair } = problem;
  const title = repair === undefined ? undefined : fixTitle(problem);
  if (repair === undefined || title === undefined) return [];
  const safe = problem.code === 'yaml/full-width' || problem.code === 'yaml/tab' || isSafeJson(problem);
  return [{ title: message(title, problem.args), safe, edits: repair }];
}

/** Returns whether a JSON repair is safe. Removing a comment is not, because that loses what the user wrote. */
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
