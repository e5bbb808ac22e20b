/** Turns the problems that the YAML and JSON parsers report into findings with messages and fixes. */

import { jsonFixes, jsonMessages } from '../messages/json';
import { message, type Template } from '../messages/message';
import { syntaxFixes, syntaxMessages, textMessages, yamlFixes } from '../messages/syntax';
import { firstBadByte } from '../text/bad-bytes';
import type { ParsedFile, SyntaxProblem } from '../text/tree/node';
import type { Finding, Fix, Severity } from './finding';
import { newFinding } from './finding';

/**
 * Returns a file's syntax problems as findings, in the same order. Exceeding the parser's limit of size or depth is
 * an error if the file describes a cluster, because a part of the cluster was not checked. Otherwise it is a warning.
 */
export function syntaxFindings(file: ParsedFile, describesCluster = true): readonly Finding[] {
  const findings = file.problems.map(syntaxFinding);
  return describesCluster ? findings : findings.map(downgradeLimit);
}

/** Returns a warning if a file that is deployed has bad bytes only in comments, where they change no answer. */
export function encodedCommentFindings({ path, text, problems }: ParsedFile): Finding[] {
  const bad = problems.some(({ code }) => code === 'yaml/binary') ? undefined : firstBadByte(text);
  if (bad === undefined) return [];
  const at = { block: { path, text, start: 0 }, from: bad.offset, to: bad.offset + 1 };
  return [
    newFinding('yaml/binary', 'warning', at, textMessages.encodedComment, { args: { problem: bad.problem } }),
  ];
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

/**
 * Returns `error` if deployment tools would reject the text, or if it could not be checked. A template, such as a Helm
 * chart, only gets `information`, because it may be valid once rendered.
 */
function severityOf({ code }: SyntaxProblem): Severity {
  if (code === 'yaml/template') return 'information';
  return code === 'json/duplicate-key' ? 'warning' : 'error';
}

function templateOf(problem: SyntaxProblem): Template {
  switch (problem.code) {
    case 'yaml/syntax':
      return syntaxMessages[reasonKeyIn(syntaxMessages, problem)];
    case 'yaml/binary':
      return binaryTemplate(problem.args.reason);
    case 'yaml/duplicate-key':
      return textMessages.duplicateKey;
    case 'yaml/tab':
      return textMessages.tab;
    case 'yaml/full-width':
      return expectsSpace(problem) ? textMessages.wideSpace : textMessages.fullWidth;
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
      return jsonMessages[reasonKeyIn(jsonMessages, problem)];
    case 'json/duplicate-key':
      return textMessages.jsonDuplicateKey;
  }
}

/** Returns whether a look-alike character stands where a space is needed. The parser names a space by its code point. */
function expectsSpace({ args }: SyntaxProblem): boolean {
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
  const safe = problem.code === 'yaml/full-width' || problem.code === 'yaml/tab' || isSafeJsonRepair(problem);
  return [{ title: message(title, problem.args), safe, edits: repair }];
}

/** Returns whether a JSON repair is safe. Removing a comment is not, because that loses what the user wrote. */
function isSafeJsonRepair(problem: SyntaxProblem): boolean {
  return (
    problem.code === 'json/syntax' &&
    ['trailing-comma', 'single-quotes'].includes(reasonKeyIn(jsonMessages, problem))
  );
}

function fixTitle(problem: SyntaxProblem): Template | undefined {
  if (problem.code === 'yaml/full-width')
    return expectsSpace(problem) ? syntaxFixes.blank : syntaxFixes.replace;
  if (problem.code === 'yaml/tab') return syntaxFixes.spaces;
  if (problem.code === 'json/syntax') return jsonFixes[reasonKeyIn(jsonMessages, problem)];
  if (problem.code !== 'yaml/syntax') return undefined;
  return yamlFixes[reasonKeyIn(syntaxMessages, problem)];
}

/** Returns the problem's `reason` if `table` has a message for it, and `unexpected` otherwise. */
function reasonKeyIn<Reason extends string>(
  table: Readonly<Record<Reason | 'unexpected', Template>>,
  { args }: SyntaxProblem,
): Reason | 'unexpected' {
  return (Object.keys(table) as Reason[]).find((reason) => reason === args.reason) ?? 'unexpected';
}
