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
 * Everything besides a request that wakes the server; requests are listed in `server.ts`. There is nothing
 * else, but for what `warm-up.ts` does twice in a session: no poll, no timer that runs by itself.
 */
export type Wakeup =
  | { readonly kind: 'opened'; readonly params: DidOpenTextDocumentParams }
  | { readonly kind: 'edited'; readonly params: DidChangeTextDocumentParams }
  | { readonly kind: 'closed'; readonly params: DidCloseTextDocumentParams }
  /** The client says that settings changed, not which. */
  | { readonly kind: 'settings-changed' }
  | { readonly kind: 'trusted' }
  /** A document's settings are others than those that its answers were made with. */
  | { readonly kind: 'settings-arrived'; readonly uri: string }
  | { readonly kind: 'folders-changed'; readonly change: WorkspaceFoldersChangeEvent }
  /** Files were written, made or deleted; most are nobody's neighbours. */
  | { readonly kind: 'files-changed'; readonly uris: readonly string[] }
  /** A file beside open documents has another text than it was known to have. */
  | { readonly kind: 'companion-changed'; readonly neighbour: Neighbour }
  /** The files of a folder are known; so many more are in it than we read. */
  | { readonly kind: 'folder-listed'; readonly folder: string; readonly leftOut: number }
  /** No further message waits: the time to analyse what was opened or edited last, or to look at it `again`. */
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
      showAnew(session);
      break;
    case 'settings-arrived':
      renew(session, wakeup.uri);
      break;
    case 'folders-changed':
      session.documents.changeFolders(wakeup.change);
      for (const document of session.documents.all()) schedule(session, document);
      showAnew(session);
      break;
    case 'files-changed':
      for (const uri of wakeup.uris) {
        session.watchers?.forget(uri);
        readAgain(session, uri);
        session.folders.learnFile(uri);
      }
      // A folder may be new, with what is in it.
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
  // The file counts again, and the editor may have left it as it was.
  readAgain(session, uri);
  scheduleDependants(session, document);
}

/** Reads a file anew that an open document is read beside. */
function readAgain(session: Session, uri: string): void {
  const same = decoded(uri);
  const neighbours = session.documents.all().flatMap((document) => session.documents.neighbours(document));
  const found = neighbours.find((neighbour) => decoded(neighbour.uri) === same);
  if (found !== undefined && session.companions.get(found.uri) !== undefined) session.companions.read(found);
}

/** Two spellings of one URI differ in what is escaped. */
function decoded(uri: string): string {
  try {
    return decodeURIComponent(uri);
  } catch {
    return uri;
  }
}

/** Has the folders watched in which there is, or may come to be, what open documents are read beside; gives the new ones. */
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
    // The editor saw no edit, so only a status makes it renew its report.
    session.statusSent.delete(dependant.uri);
    schedule(session, dependant);
  }
  showAnew(session);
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
  showAnew(session);
}

/** Has a client that asks do so again, since answers have changed without an edit. */
function showAnew(session: Session): void {
  refresh(session);
  renewLenses(session);
}

/** The inlay hints too: they rest on the same files. */
function renewLenses({ client, connection }: Session): void {
  if (client.refreshesCodeLenses) void connection.sendRequest('workspace/codeLens/refresh');
  if (client.refreshesInlayHints) void connection.sendRequest('workspace/inlayHint/refresh');
}

/** An edit that came meanwhile has its own wake-up; the older one then has nothing to do. */
function due(session: Session, wakeup: Wakeup & { kind: 'due' }): void {
  const document = session.documents.get(wakeup.uri);
  if (document === undefined || document.revision !== wakeup.revision) return;
  const waitMs = deliver(session, document, wakeup.again);
  if (waitMs === undefined) return;
  // Messages that arrived during the wait are taken up first.
  const comeAgain = () => session.host.defer(() => wake(session, { ...wakeup, again: true }));
  session.host.after(waitMs, comeAgain);
}

function scheduleDependants(session: Session, document: OpenDocument): void {
  const dependants = session.documents.dependants(document);
  for (const dependant of dependants) schedule(session, dependant);
  if (dependants.length > 0) renewLensesSoon(session, document);
}

/** So long a text must rest before the lenses of other documents follow it. */
const lensPauseMs = 300;

/** An editor asks for the lenses of a document when that is edited, not when its plan is. */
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
