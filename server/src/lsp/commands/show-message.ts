import type { CancellationToken } from 'vscode-languageserver';
import { translate } from '#core/base';
import { messages } from '../messages';
import { MessageType } from '../protocol-values';
import { type Session, sessionLanguage } from '../session';

const messageTypes = {
  information: MessageType.Info,
  warning: MessageType.Warning,
  error: MessageType.Error,
} as const;

/**
 * Shows a message by sending an LSP notification. It avoids the LSP library's own functions for messages, because
 * they send a request, which some clients show as a prompt.
 */
export function showMessage({ connection }: Session, type: keyof typeof messageTypes, message: string): void {
  void connection.sendNotification('window/showMessage', { type: messageTypes[type], message });
}

/**
 * Warns that a slow job ended without a result, as when a newer request replaced it. Stays silent if the client
 * cancelled.
 */
export function showNoResult(session: Session, token: CancellationToken): undefined {
  if (!token.isCancellationRequested)
    showMessage(session, 'warning', translate(messages.noResult, sessionLanguage(session)));
  return undefined;
}
