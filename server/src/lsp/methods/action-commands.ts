/** Serves clients without `codeActionLiteralSupport`. They take only commands, so a command carries each action's edit. */

import type { CodeAction, CodeActionParams, Command, WorkspaceEdit } from 'vscode-languageserver';
import { applyEdit } from '../documents/workspace-edit';
import type { Session } from '../session';
import { codeActions } from './code-action';

export const applyEditCommand = 'regionwise.applyEdit';

/** Answers `textDocument/codeAction` in the form that the client takes. */
export async function actionsOrCommands(
  session: Session,
  params: CodeActionParams,
): Promise<(CodeAction | Command)[]> {
  const actions = await codeActions(session, params);
  if (session.client.takesActionLiterals) return actions;
  return actions.flatMap(({ title, edit, command }): Command[] => {
    if (edit === undefined) return command === undefined ? [] : [{ ...command, title }];
    return session.client.appliesEdits ? [{ title, command: applyEditCommand, arguments: [edit] }] : [];
  });
}

/** Runs the command of an action, by sending its edit back to the client. */
export async function applyActionEdit(session: Session, [edit]: readonly unknown[]): Promise<void> {
  if (typeof edit === 'object' && edit !== null) await applyEdit(session, edit as WorkspaceEdit);
}
