/** Offers the comments that silence a finding. */

import type { CodeAction, Diagnostic, Range } from 'vscode-languageserver';
import { checkEdits, type Finding, isSql, render, scalarRangeAt, type Template } from '#core/base';
import type { OpenDocument } from '../documents/document';
import { toWorkspaceEdit } from '../documents/workspace-edit';
import { messages } from '../messages';
import { CodeActionKind } from '../protocol-values';
import { languageOf, type Session } from '../session';

/**
 * Returns the actions that silence a finding with a comment, for one line or for the whole file. YAML syntax findings
 * cannot be silenced. JSON has no comments, so its findings have no such actions.
 */
export function suppressActions(
  session: Session,
  document: OpenDocument,
  { code }: Finding,
  range: Range,
  diagnostics: Diagnostic[],
): CodeAction[] {
  if (code.startsWith('yaml/') || /\.jsonc?$/i.test(document.path)) return [];
  const { analysis, lines } = session.documents.read(document);
  // A comment inside a string of several lines would become a part of the string, so it goes above the string.
  const { documents = [] } = analysis.files.find(({ path }) => path === document.path)?.parsed ?? {};
  const scalar = scalarRangeAt(documents, lines.offset({ line: range.start.line, character: 0 }));
  const silencedLine = scalar === undefined ? range.start.line : lines.position(scalar.from).line;
  const indent = /^ */.exec(document.lineText(silencedLine))?.[0] ?? '';
  const commentPrefix = isSql(document.path) ? '--' : '#';
  const action = (template: Template, line: number, comment: string): CodeAction[] => {
    const from = lines.offset({ line, character: 0 });
    const at = { block: { path: document.path, text: document.getText(), start: 0 }, from, to: from };
    const checkResult = checkEdits(
      [{ at, newText: comment + document.lineEnd }],
      analysis.files.map(({ parsed }) => parsed),
    );
    const edit = checkResult.ok ? toWorkspaceEdit(session, checkResult.result) : undefined;
    const title = render({ template, args: { code } }, languageOf(session, document.uri));
    return edit === undefined ? [] : [{ title, kind: CodeActionKind.QuickFix, diagnostics, edit }];
  };
  return [
    ...action(
      messages.suppress,
      silencedLine,
      `${indent}${commentPrefix} regionwise-disable-next-line ${code}`,
    ),
    ...action(messages.suppressFile, 0, `${commentPrefix} regionwise-disable-file ${code}`),
  ];
}
