import type { CodeAction, Diagnostic, Range } from 'vscode-languageserver';
import { checkEdits, type Finding, isSql, render, type Template } from '#core/base';
import type { OpenDocument } from '../documents/document';
import { toWorkspaceEdit } from '../documents/workspace-edit';
import { messages } from '../messages';
import { CodeActionKind } from '../protocol-values';
import { languageOf, type Session } from '../session';

/**
 * The actions that silence a finding by a comment: on the line before it, or at the top for the whole file. What the
 * grammar of the text itself says cannot be silenced, nor can anything in JSON, which has no comments.
 */
export function suppressActions(
  session: Session,
  document: OpenDocument,
  { code }: Finding,
  range: Range,
  diagnostics: Diagnostic[],
): CodeAction[] {
  if (code.startsWith('yaml/') || /\.jsonc?$/i.test(document.path)) return [];
  const indent = /^ */.exec(document.lineText(range.start.line))?.[0] ?? '';
  const sign = isSql(document.path) ? '--' : '#';
  const action = (template: Template, line: number, comment: string): CodeAction[] => {
    const { analysis, lines } = session.documents.read(document);
    const from = lines.offset({ line, character: 0 });
    const at = { block: { path: document.path, text: document.getText(), start: 0 }, from, to: from };
    const checked = checkEdits(
      [{ at, newText: comment + document.lineEnd }],
      analysis.files.map(({ parsed }) => parsed),
    );
    const edit = checked.ok ? toWorkspaceEdit(session, checked.result) : undefined;
    const title = render({ template, args: { code } }, languageOf(session, document.uri));
    return edit === undefined ? [] : [{ title, kind: CodeActionKind.QuickFix, diagnostics, edit }];
  };
  return [
    ...action(messages.suppress, range.start.line, `${indent}${sign} regionwise-disable-next-line ${code}`),
    ...action(messages.suppressFile, 0, `${sign} regionwise-disable-file ${code}`),
  ];
}
