import type { CodeAction, Diagnostic } from 'vscode-languageserver';
import { type Finding, render } from '#core/base';
import { findDocumentedRule } from '#core/rules';
import { commands } from '../../protocol/requests';
import type { OpenDocument } from '../documents/document';
import { messages } from '../messages';
import { CodeActionKind } from '../protocol-values';
import { languageOf, type Session } from '../session';

/** Returns the action that opens the page of a finding's rule. */
export function ruleAction(
  session: Session,
  document: OpenDocument,
  { code }: Finding,
  diagnostics: Diagnostic[],
): CodeAction[] {
  if (findDocumentedRule(code) === undefined) return [];
  const title = render({ template: messages.openRule, args: { code } }, languageOf(session, document.uri));
  const command = { title, command: commands.explainRule, arguments: [code] };
  return [{ title, kind: CodeActionKind.QuickFix, diagnostics, command }];
}
