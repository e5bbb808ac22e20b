/**
 * This module gets diagnostics to the client. Either the client requests (*pulls*) them, or the server sends
 * (*pushes*) them. `client.pullsDiagnostics` says that the client is able to pull, and `session.hasClientPulled` that
 * it has done so.
 */

import type { Diagnostic } from 'vscode-languageserver';
import type { OpenDocument } from '../documents/document';
import { prepareCosts } from '../hover/finding-costs';
import { verdictFirst } from '../idle-answer';
import type { Session } from '../session';
import { warmUpOnLongFile } from '../warm-up';
import { documentDiagnostics } from './document-diagnostics';
import { firstScreenDiagnostics } from './first-screen';
import { completeReading } from './slow-findings';
import { sendStatus } from './status';

/**
 * How long the server waits for the client to pull the diagnostics of a newly opened document. After this time the
 * server pushes them, so that a faulty file never stays unmarked.
 */
const graceMs = 25;

/**
 * Analyses a document, sends its status, and pushes its diagnostics unless the client pulls them. Returns the delay
 * in milliseconds after which to call this again with `isRepeat` set, or undefined if nothing is left to do.
 */
export function deliverDiagnostics(
  session: Session,
  document: OpenDocument,
  isRepeat: boolean,
): number | undefined {
  const { client, hasClientPulled, host, pushedUris } = session;
  const isFirstDelivery = !isRepeat && !pushedUris.has(document.uri);
  const isUnanalysed = document.kind === undefined;
  // For a long file, push the diagnostics of its first lines now, and the rest in the next call.
  if (isFirstDelivery && !client.pullsDiagnostics && isUnanalysed) {
    const firstDiagnostics = firstScreenDiagnostics(session, document);
    if (firstDiagnostics !== undefined) {
      push(session, document, firstDiagnostics);
      return 0;
    }
  }
  const current = documentDiagnostics(session, document);
  if (hasClientPulled) {
    // After a syntax error, the last good diagnostics stay visible for a while. The repeat call comes when they expire,
    // so ask for a new pull.
    if (isRepeat && document.lastGood?.brokenAtMs !== undefined) refreshPulledDiagnostics(session);
  } else if (isFirstDelivery && client.pullsDiagnostics) {
    return Math.max(0, document.openedAtMs + graceMs - host.nowMs());
  } else {
    pushOrWithdraw(session, document, current.diagnostics);
  }
  sendStatus(session, document);
  completeAfterPause(session, document);
  prepareCosts(session, document);
  if (document.kind !== 'none') warmUpOnLongFile(session, document);
  return current.expiresInMs;
}

/** The slow rules start once no edit has come for this long. */
const typingPauseMs = 300;

/** The analysis of a large file can use up that pause. Edits that were typed meanwhile arrive within this time. */
const leastPauseMs = 50;

/** Each delivery of a document's diagnostics replaces the wait of the one before. */
const latestWaits = new WeakMap<OpenDocument, object>();

/** Runs the slow rules once the user stops typing, and delivers the diagnostics again if they have changed. */
function completeAfterPause(session: Session, document: OpenDocument): void {
  const { documents, host } = session;
  const reading = documents.read(document);
  if (reading.pending === undefined) return;
  const { diagnostics: shown } = documentDiagnostics(session, document);
  const wait = { revision: document.revision };
  latestWaits.set(document, wait);
  const isCurrent = () =>
    documents.has(document) && latestWaits.get(document) === wait && document.revision === wait.revision;
  const complete = async () => {
    if (isCurrent()) await verdictFirst(session, document);
    if (isCurrent()) await completeReading(session, document);
    if (!isCurrent()) return;
    const { diagnostics } = documentDiagnostics(session, document);
    if (JSON.stringify(diagnostics) === JSON.stringify(shown)) return;
    if (session.hasClientPulled) refreshPulledDiagnostics(session);
    else push(session, document, diagnostics);
    sendStatus(session, document);
  };
  // The edit may have been in another document, such as the plan.
  const editedAtMs = Math.max(...documents.all().map((one) => one.editedAtMs));
  host.after(
    Math.max(document.lastEdit ? leastPauseMs : 0, editedAtMs + typingPauseMs - host.nowMs()),
    () => {
      complete().catch((error: unknown) => session.log.report('slowRules', error));
    },
  );
}

/** Asks a pulling client to request diagnostics again, because they have changed without an edit. */
export function refreshPulledDiagnostics(session: Session): void {
  const { client, connection, hasClientPulled } = session;
  if (hasClientPulled && client.pullsDiagnostics) void connection.languages.diagnostics.refresh();
}

/** Switches to pull mode, and clears the pushed diagnostics so that the client does not show duplicates. */
export function startPulling(session: Session): void {
  if (session.hasClientPulled) return;
  session.hasClientPulled = true;
  for (const uri of [...session.pushedUris]) withdrawDiagnostics(session, uri);
}

/** Clears the diagnostics that were pushed for a document. */
export function withdrawDiagnostics(session: Session, uri: string): void {
  if (!session.pushedUris.delete(uri)) return;
  void session.connection.sendDiagnostics({ uri, diagnostics: [] });
}

/** Pushes diagnostics. For a file that Regionwise does not recognise, only clears what was pushed before. */
function pushOrWithdraw(session: Session, document: OpenDocument, diagnostics: readonly Diagnostic[]): void {
  if (session.documents.read(document).kind === 'none') withdrawDiagnostics(session, document.uri);
  else push(session, document, diagnostics);
}

function push(session: Session, { uri, version }: OpenDocument, diagnostics: readonly Diagnostic[]): void {
  session.pushedUris.add(uri);
  void session.connection.sendDiagnostics({ uri, version, diagnostics: [...diagnostics] });
}
