import type {
  DidChangeTextDocumentParams,
  DidCloseTextDocumentParams,
  DidOpenTextDocumentParams,
  WorkspaceFoldersChangeEvent,
} from 'vscode-languageserver';
import { deliver, refresh, withdraw } from './diagnostics/delivery';
import { readChanges } from './documents/changes';
import { OpenDocument } from './documents/document';
import { folderUri } from './documents/folders';
import type { Neighbour } from './documents/neighbours';
import { keepGood } from './lenses/last-good';
import type { Session } from './session';

/**
 * An event, other than a request, that makes the server work. Requests are listed in `server.ts`. The server never
 * polls. Only the two warm-ups in `warm-up.ts` run without an event.
 */
export type Wakeup =
  | { readonly kind: 'opened'; readonly params: DidOpenTextDocumentParams }
  | { readonly kind: 'edited'; readonly params: DidChangeTextDocumentParams }
  | { readonly kind: 'closed'; readonly params: DidCloseTextDocumentParams }
  /** The client reports that settings have changed, but not which ones. */
  | { readonly kind: 'settings-changed' }
  | { readonly kind: 'trusted' }
  /** A document's settings have arrived, and differ from those that its answers used. */
  | { readonly kind: 'settings-arrived'; readonly uri: string }
  | { readonly kind: 'folders-changed'; readonly change: WorkspaceFoldersChangeEvent }
  /** Files were changed, created or deleted. Most of them do not belong to any open document. */
  | { readonly kind: 'files-changed'; readonly uris: readonly string[] }
  /** The text of a companion file of an open document has changed. */
  | { readonly kind: 'companion-changed'; readonly neighbour: Neighbour }
  /** A folder has been listed. `leftOut` is the number of its files that are not read. */
  | { readonly kind: 'folder-listed'; readonly folder: string; readonly leftOut: number }
  /** The message queue is empty, so an opened or edited document can be analysed. `again` marks a repeated delivery. */
  | { readonly kind: 'due'; readonly uri: string; readonly revision: number; readonly again: boolean };

export function wake(session: Session, wakeup: Wakeup): void {
  try {
    handle(session, wakeup);
  } catch (failure) {
    session.log.report(wakeup.kind, failure);
  }
}

function handle(session: Session, wakeup: Wakeup): void {
  switch (wakeup.kind) {
    case 'opened':
      open(session, wakeup.params);
      break;
    case 'edited':
      edit(session, wakeup.params);
      break;
    case 'closed':
      close(session, wakeup.params.textDocument.uri);
      break;
    case 'settings-changed':
      for (const { uri } of session.documents.all()) fetchSettings(session, uri);
      break;
    case 'trusted':
      session.isTrusted = true;
      refreshClient(session);
      break;
    case 'settings-arrived':
      renew(session, wakeup.uri);
      break;
    case 'folders-changed':
      session.documents.changeFolders(wakeup.change);
      for (const document of session.documents.all()) schedule(session, document);
      refreshClient(session);
      break;
    case 'files-changed':
      for (const uri of wakeup.uris) {
        session.watchers?.forget(uri);
        readAgain(session, uri);
        session.folders.learnFile(uri);
      }
      // A newly created folder may already contain files.
      for (const folder of watchBeside(session)) readFolderAgain(session, folder);
      break;
    case 'companion-changed':
      companionChanged(session, wakeup.neighbour);
      break;
    case 'folder-listed':
      folderListed(session, wakeup);
      break;
    case 'due':
      due(session, wakeup);
      break;
  }
}

function open(session: Session, { textDocument }: DidOpenTextDocumentParams): void {
  const { uri, languageId, version, text } = textDocument;
  const path = session.documents.pathOf(uri);
  const document = new OpenDocument(uri, path, languageId, version, text, session.host.nowMs());
  session.documents.add(document);
  fetchSettings(session, uri);
  schedule(session, document);
  scheduleDependants(session, document);
}

function edit(session: Session, { textDocument, contentChanges }: DidChangeTextDocumentParams): void {
  const document = session.documents.get(textDocument.uri);
  if (document === undefined) return;
  const changes = readChanges(contentChanges);
  keepGood(document, changes);
  document.apply(changes, textDocument.version, session.host.nowMs());
  schedule(session, document);
  scheduleDependants(session, document);
}

function close(session: Session, uri: string): void {
  const document = session.documents.get(uri);
  withdraw(session, uri);
  session.documents.remove(uri);
  session.settings.forget(uri);
  session.statusSent.delete(uri);
  session.documents.forgetOthers();
  watchBeside(session);
  if (document === undefined) return;
  // The file on the disk applies again, and it may differ from the editor's last text.
  readAgain(session, uri);
  scheduleDependants(session, document);
}

/** Rereads a file if it is a cached companion file of an open document. */
function readAgain(session: Session, uri: string): void {
  const same = decoded(uri);
  const neighbours = session.documents.all().flatMap((document) => session.documents.neighbours(document));
  const found = neighbours.find((neighbour) => decoded(neighbour.uri) === same);
  if (found !== undefined && session.companions.get(found.uri) !== undefined) session.companions.read(found);
}

/** Decodes a URI, so that two spellings that differ only in escaping compare equal. */
function decoded(uri: string): string {
  try {
    return decodeURIComponent(uri);
  } catch {
    return uri;
  }
}

/** Watches the folders in which open documents have or may get companion files. Returns the newly watched folders. */
function watchBeside({ documents, watchers }: Session): string[] {
  if (watchers === undefined) return [];
  const ours = documents.all().filter(({ kind }) => kind !== undefined && kind !== 'none');
  const files = ours.flatMap((document) => documents.neighbours(document).map(({ uri }) => uri));
  return watchers.follow(new Set(files.map(folderUri)));
}

function readFolderAgain(session: Session, folder: string): void {
  const neighbours = session.documents.all().flatMap((document) => session.documents.neighbours(document));
  for (const { uri } of neighbours) if (folderUri(uri) === folder) readAgain(session, uri);
}

function companionChanged(session: Session, neighbour: Neighbour): void {
  watchBeside(session);
  for (const dependant of session.documents.dependants(neighbour)) {
    // The editor saw no edit, so send the status again to make it refresh its report.
    session.statusSent.delete(dependant.uri);
    schedule(session, dependant);
  }
  refreshClient(session);
}

function folderListed(session: Session, { folder, leftOut }: Wakeup & { kind: 'folder-listed' }): void {
  session.documents.learnFolder(folder);
  watchBeside(session);
  if (leftOut === 0) return;
  const text = `${folder} has too many files: ${leftOut} of them are not read beside the others.`;
  session.connection.console.info(`${text} \`regionwise check FOLDER\` reads all.`);
}

function renew(session: Session, uri: string): void {
  const document = session.documents.get(uri);
  if (document === undefined) return;
  document.forget();
  schedule(session, document);
  refreshClient(session);
}

/** Asks the client to request diagnostics, lenses and hints again, because they have changed without an edit. */
function refreshClient(session: Session): void {
  refresh(session);
  renewLenses(session);
}

/** Asks the client to refresh the lenses and the inlay hints, which depend on the same files. */
function renewLenses({ client, connection }: Session): void {
  if (client.refreshesCodeLenses) void connection.sendRequest('workspace/codeLens/refresh');
  if (client.refreshesInlayHints) void connection.sendRequest('workspace/inlayHint/refresh');
}

/** Delivers the diagnostics of a document. Does nothing after a newer edit, which has its own wakeup. */
function due(session: Session, wakeup: Wakeup & { kind: 'due' }): void {
  const document = session.documents.get(wakeup.uri);
  if (document === undefined || document.revision !== wakeup.revision) return;
  const waitMs = deliver(session, document, wakeup.again);
  if (waitMs === undefined) return;
  // Handle the messages that arrived during the wait first.
  const comeAgain = () => session.host.defer(() => wake(session, { ...wakeup, again: true }));
  session.host.after(waitMs, comeAgain);
}

function scheduleDependants(session: Session, document: OpenDocument): void {
  const dependants = session.documents.dependants(document);
  for (const dependant of dependants) schedule(session, dependant);
  if (dependants.length > 0) renewLensesSoon(session, document);
}

/** The debounce delay between an edit and the refresh of the lenses of other documents. */
const lensPauseMs = 300;

/** Schedules a refresh of the lenses. An editor requests lenses when their document is edited, but not when its plan is. */
function renewLensesSoon(session: Session, document: OpenDocument): void {
  const { revision } = document;
  session.host.after(lensPauseMs, () => {
    if (document.revision === revision) renewLenses(session);
  });
}

function schedule(session: Session, { uri, revision }: OpenDocument): void {
  session.host.defer(() => wake(session, { kind: 'due', uri, revision, again: false }));
}

function fetchSettings(session: Session, uri: string): void {
  session.settings.learn(uri).then(
    (changed) => {
      if (changed) wake(session, { kind: 'settings-arrived', uri });
    },
    (failure: unknown) => session.log.report('workspace/configuration', failure),
  );
}
