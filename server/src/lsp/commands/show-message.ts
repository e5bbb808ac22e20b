import { MessageType } from '../protocol-values';
import type { Session } from '../session';

const types = {
  information: MessageType.Info,
  warning: MessageType.Warning,
  error: MessageType.Error,
} as const;

/** Shows a message. The library's own functions send a question without answers, which some clients make a prompt of. */
export function showMessage({ connection }: Session, type: keyof typeof types, message: string): void {
  void connection.sendNotification('window/showMessage', { type: types[type], message });
}
