import type { CodeAction, Diagnostic } from 'vscode-languageserver';
import type { Finding } from '#core/base/findings/finding';
import { render } from '#core/base/messages/message';
import { describedBy } from '#core/rules/documented';
import { commands } from '../protocol/requests';
import type { OpenDocument } from './document';
import { CodeActionKind } from './protocol-values';
import { languageOf, type Session } from './session';
import { texts } from './texts';

/** Leads to the page of the rule. */
export function ruleAction(
  session: Session,
  document: OpenDocument,
  { code }: Finding,
  diagnostics: Diagnostic[],
): CodeAction[] {
  if (describedBy(code) === undefined) return [];
  const title = render({ template: texts.openRule, args: { code } }, languageOf(session, document.uri));
  const command = { title, command: commands.explainRule, arguments: [code] };
  return [{ title, kind: CodeActionKind.QuickFix, diagnostics, command }];
}
