import type { CancellationToken } from 'vscode-languageserver';
import { translate } from '#core/base';
import { messages } from '../messages';
import { MessageType } from '../protocol-values';
import { languageOfAll, type Session } from '../session';

const types = {
  information: MessageType.Info,
  warning: MessageType.Warning,
  error: MessageType.Error,
} as const;

/**
 * Shows a message as a notification. The LSP library's own functions send a request, which some clients show as a
 * prompt.
 */
export function showMessage({ connection }: Session, type: keyof typeof types, message: string): void {
  void connection.sendNotification('window/showMessage', { type: types[type], message });
}

/**
 * Warns that long work ended without a result, as when a newer request replaced it. Stays silent if the client
 * cancelled.
 */
export function showNoResult(session: Session, token: CancellationToken): undefined {
  if (!token.isCancellationRequested)
    showMessage(session, 'warning', translate(messages.noResult, languageOfAll(session)));
  return undefined;
}
