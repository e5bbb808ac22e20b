import type { Diagnostic } from 'vscode-languageserver';
import type { OpenDocument } from '../documents/document';
import type { Session } from '../session';
import { warmUp } from '../warm-up';
import { documentDiagnostics } from './document-diagnostics';
import { firstScreen } from './first-screen';
import { sendStatus } from './status';

/**
 * The time that a client with pull support has to request the diagnostics of a newly opened document. After this time
 * the server pushes them, so that a faulty file never stays unmarked.
 */
const graceMs = 25;

/**
 * Analyses a document and pushes its diagnostics and status. A client that pulls diagnostics is not sent them.
 * Returns the delay in milliseconds after which to call this again with `again` set, or undefined if no work is left.
 */
export function deliver(session: Session, document: OpenDocument, again: boolean): number | undefined {
  const { client, clientPulls, host, pushed } = session;
  const isFirst = !again && !pushed.has(document.uri);
  if (isFirst && !client.pullsDiagnostics && document.kind === undefined) {
    const screen = firstScreen(session, document);
    if (screen !== undefined) {
      send(session, document, screen);
      return 0;
    }
  }
  const shown = documentDiagnostics(session, document);
  if (clientPulls) {
    if (again && document.lastGood?.brokenAtMs !== undefined) refresh(session);
  } else if (isFirst && client.pullsDiagnostics) {
    return Math.max(0, document.openedAtMs + graceMs - host.nowMs());
  } else {
    publish(session, document, shown.diagnostics);
  }
  sendStatus(session, document);
  if (document.kind !== 'none') warmUp(session, document);
  return shown.againAfterMs;
}

/** Asks a pulling client to request diagnostics again, because they have changed without an edit. */
export function refresh(session: Session): void {
  const { client, connection, clientPulls } = session;
  if (clientPulls && client.pullsDiagnostics) void connection.languages.diagnostics.refresh();
}

/** Switches to pull mode, and clears the pushed diagnostics so that the client does not show duplicates. */
export function startPulling(session: Session): void {
  if (session.clientPulls) return;
  session.clientPulls = true;
  for (const uri of [...session.pushed]) withdraw(session, uri);
}

/** Clears the diagnostics that were pushed for a document. */
export function withdraw(session: Session, uri: string): void {
  if (!session.pushed.delete(uri)) return;
  void session.connection.sendDiagnostics({ uri, diagnostics: [] });
}

/** Pushes diagnostics. For a file that Regionwise does not recognise, only clears what was pushed before. */
function publish(session: Session, document: OpenDocument, diagnostics: readonly Diagnostic[]): void {
  if (session.documents.read(document).kind === 'none') withdraw(session, document.uri);
  else send(session, document, diagnostics);
}

function send(session: Session, { uri, version }: OpenDocument, diagnostics: readonly Diagnostic[]): void {
  session.pushed.add(uri);
  void session.connection.sendDiagnostics({ uri, version, diagnostics: [...diagnostics] });
}
