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

/** Shows a message. The library's own functions send a question without answers, which some clients make a prompt of. */
export function showMessage({ connection }: Session, type: keyof typeof types, message: string): void {
  void connection.sendNotification('window/showMessage', { type: types[type], message });
}

/** Says that long work ended without an answer, as when a newer request replaced it. A client that cancelled knows that. */
export function showNoResult(session: Session, token: CancellationToken): undefined {
  if (!token.isCancellationRequested)
    showMessage(session, 'warning', translate(messages.noResult, languageOfAll(session)));
  return undefined;
}
