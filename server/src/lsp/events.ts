import type {
  DidChangeTextDocumentParams,
  DidCloseTextDocumentParams,
  DidOpenTextDocumentParams,
  WorkspaceFoldersChangeEvent,
} from 'vscode-languageserver';
import { mayBeOurs } from '#core/input';
import { deliverDiagnostics, refreshPulledDiagnostics, withdrawDiagnostics } from './diagnostics/delivery';
import { readChanges } from './documents/changes';
import { OpenDocument } from './documents/document';
import { isSearched } from './documents/documents';
import { folderUri } from './documents/folders';
import type { NeighbourDocument } from './documents/neighbours';
import { recordLastGood } from './lenses/last-good';
import type { Session } from './session';

/** An event, other than a request, that the server reacts to. The server never polls. */
export type ServerEvent =
  | { readonly kind: 'opened'; readonly params: DidOpenTextDocumentParams }
  | { readonly kind: 'edited'; readonly params: DidChangeTextDocumentParams }
  | { readonly kind: 'closed'; readonly params: DidCloseTextDocumentParams }
  /** The client reports that settings have changed, but not which ones. */
  | { readonly kind: 'settings-changed' }
  | { readonly kind: 'trusted' }
  /** A document's settings have arrived, and differ from those used so far. */
  | { readonly kind: 'settings-arrived'; readonly uri: string }
  | { readonly kind: 'folders-changed'; readonly change: WorkspaceFoldersChangeEvent }
  /** Files were changed, created or deleted. Most of them do not belong to any open document. */
  | { readonly kind: 'files-changed'; readonly uris: readonly string[] }
  /** The text of a related file of an open document has changed. */
  | { readonly kind: 'companion-changed'; readonly neighbour: NeighbourDocument }
  /** A folder has been listed. `leftOut` is the number of its files that are skipped because it has too many. */
  | { readonly kind: 'folder-listed'; readonly folder: string }
  /**
   * The message queue is empty, so an opened or edited document can be analysed. `again` is set if an earlier
   * delivery of its diagnostics asked to be repeated.
   */
  | { readonly kind: 'due'; readonly uri: string; readonly revision: number; readonly again: boolean };

/** Handles an event, and logs any error instead of throwing it. */
export function dispatchEvent(session: Session, event: ServerEvent): void {
  try {
    handle(session, event);
  } catch (error) {
    session.log.report(event.kind, error);
  }
}

function handle(session: Session, event: ServerEvent): void {
  switch (event.kind) {
    case 'opened':
      open(session, event.params);
      break;
    case 'edited':
      edit(session, event.params);
      break;
    case 'closed':
      close(session, event.params.textDocument.uri);
      break;
    case 'settings-changed':
      for (const { uri } of session.documents.all()) fetchSettings(session, uri);
      break;
    case 'trusted':
      session.isTrusted = true;
      refreshClient(session);
      break;
    case 'settings-arrived':
      reanalyse(session, event.uri);
      break;
    case 'folders-changed':
      session.documents.changeFolders(event.change);
      for (const document of session.documents.all()) scheduleAnalysis(session, document);
      refreshClient(session);
      break;
    case 'files-changed':
      for (const uri of event.uris) {
        session.watchers?.forget(uri);
        rereadIfCached(session, uri);
        session.folderListings.relistIfNew(uri);
        session.folderListings.relistBelow(uri);
      }
      // A newly created folder may already contain files.
      for (const folder of updateWatchers(session)) rereadFolder(session, folder);
      break;
    case 'companion-changed':
      relatedFileChanged(session, event.neighbour);
      break;
    case 'folder-listed':
      folderListed(session, event);
      break;
    case 'due':
      deliverIfCurrent(session, event);
      break;
  }
}

function open(session: Session, { textDocument }: DidOpenTextDocumentParams): void {
  const { uri, languageId, version, text } = textDocument;
  const path = session.documents.pathOf(uri);
  const document = new OpenDocument(uri, path, languageId, version, text, session.host.nowMs());
  session.documents.add(document);
  // The lenses come from the worker, which can start while this thread checks the file.
  if (session.client.refreshesCodeLenses && languageId === 'yaml' && mayBeOurs(path, text))
    session.jobRunner.prepare();
  fetchSettings(session, uri);
  scheduleAnalysis(session, document);
  scheduleDependants(session, document);
}

function edit(session: Session, { textDocument, contentChanges }: DidChangeTextDocumentParams): void {
  const document = session.documents.get(textDocument.uri);
  if (document === undefined) return;
  const changes = readChanges(contentChanges);
  recordLastGood(document, changes);
  document.apply(changes, textDocument.version, session.host.nowMs());
  session.bursts.noteEdit();
  scheduleAnalysis(session, document);
  scheduleDependants(session, document);
}

function close(session: Session, uri: string): void {
  const document = session.documents.get(uri);
  withdrawDiagnostics(session, uri);
  session.documents.remove(uri);
  session.settings.forget(uri);
  session.statusSent.delete(uri);
  session.documents.dropUnusedFiles();
  updateWatchers(session);
  if (document === undefined) return;
  // The file on the disk applies again, and it may differ from the editor's last text.
  rereadIfCached(session, uri);
  scheduleDependants(session, document);
}

/** Rereads a file if it is a cached related file of an open document. */
function rereadIfCached(session: Session, uri: string): void {
  const decodedUri = decoded(uri);
  const neighbours = session.documents.all().flatMap((document) => session.documents.neighbours(document));
  const changedFile = neighbours.find((neighbour) => decoded(neighbour.uri) === decodedUri);
  if (changedFile !== undefined && session.relatedFiles.get(changedFile.uri) !== undefined)
    session.relatedFiles.read(changedFile);
}

/** Decodes a URI, so that two spellings that differ only in escaping compare equal. */
function decoded(uri: string): string {
  try {
    return decodeURIComponent(uri);
  } catch {
    return uri;
  }
}

/** Watches the folders where related files of open documents exist or may appear. Returns the newly watched folders. */
function updateWatchers({ documents, watchers }: Session): string[] {
  if (watchers === undefined) return [];
  const recognisedDocuments = documents.all().filter(isSearched);
  const files = recognisedDocuments.flatMap((document) =>
    [...documents.neighbours(document), ...documents.listedFiles(document)].map(({ uri }) => uri),
  );
  return watchers.watchOnly(new Set(files.map(folderUri)));
}

function rereadFolder(session: Session, folder: string): void {
  const neighbours = session.documents.all().flatMap((document) => session.documents.neighbours(document));
  for (const { uri } of neighbours) if (folderUri(uri) === folder) rereadIfCached(session, uri);
}

function relatedFileChanged(session: Session, neighbour: NeighbourDocument): void {
  updateWatchers(session);
  for (const dependant of session.documents.dependants(neighbour)) {
    // The editor saw no edit, so it does not know that its report is outdated. Forget the last status, so that the
    // status is sent again even if it is the same. The editor then refreshes its report.
    session.statusSent.delete(dependant.uri);
    scheduleAnalysis(session, dependant);
  }
  refreshClient(session);
}

function folderListed(session: Session, { folder }: ServerEvent & { kind: 'folder-listed' }): void {
  for (const { uri } of session.documents.loadAfterListing(folder)) reanalyse(session, uri);
  // A folder may have lost its kustomization, and no read tells so if the whole folder was moved.
  for (const document of session.documents.all()) {
    const { latestReading } = document;
    if (
      latestReading?.analysis.layering &&
      !session.documents.isLoading &&
      session.documents.read(document) !== latestReading
    )
      reanalyse(session, document.uri);
  }
  updateWatchers(session);
}

/** Discards the reading of a document and analyses it again. */
function reanalyse(session: Session, uri: string): void {
  const document = session.documents.get(uri);
  if (document === undefined) return;
  document.discardReading();
  scheduleAnalysis(session, document);
  refreshClient(session);
}

/** Asks the client to request diagnostics, lenses and hints again, because they have changed without an edit. */
function refreshClient(session: Session): void {
  refreshPulledDiagnostics(session);
  refreshLensesAndHints(session);
}

/** Asks the client to refresh the lenses and the inlay hints, which depend on the same files. */
function refreshLensesAndHints({ client, connection }: Session): void {
  if (client.refreshesCodeLenses) void connection.sendRequest('workspace/codeLens/refresh');
  if (client.refreshesInlayHints) void connection.sendRequest('workspace/inlayHint/refresh');
}

/** Delivers the diagnostics of a document. Does nothing after a newer edit, which has its own event. */
function deliverIfCurrent(session: Session, event: ServerEvent & { kind: 'due' }): void {
  const document = session.documents.get(event.uri);
  if (document === undefined || document.revision !== event.revision) return;
  if (waitsForLayers(session, document)) {
    session.documents.readWhenLoaded(document).then(
      () => scheduleAnalysis(session, document),
      (error: unknown) => session.log.report('due', error),
    );
    return;
  }
  const waitMs = deliverDiagnostics(session, document, event.again);
  if (waitMs === undefined) return;
  // `defer` lets the server first handle the messages that arrived during the wait.
  const repeatDelivery = () => session.host.defer(() => dispatchEvent(session, { ...event, again: true }));
  session.host.after(waitMs, repeatDelivery);
}

/** A patch and a kustomization look broken until the other files of their overlay have been read. */
function waitsForLayers({ documents }: Session, document: OpenDocument): boolean {
  const mayBePatch = /pingcap\.com\//.test(document.getText());
  return (mayBePatch || document.mayBeKustomized) && documents.startLoading(document);
}

/** Schedules the analysis of the other open documents that may depend on this one. */
function scheduleDependants(session: Session, document: OpenDocument): void {
  const dependants = session.documents.dependants(document);
  for (const dependant of dependants) scheduleAnalysis(session, dependant);
  if (dependants.length > 0) refreshLensesSoon(session, document);
}

/** The debounce delay between an edit and the refresh of the lenses of other documents. */
const lensPauseMs = 300;

/**
 * Schedules a refresh of the lenses. An editor requests a document's lenses again when that document is edited, but
 * not when its plan is edited.
 */
function refreshLensesSoon(session: Session, document: OpenDocument): void {
  const { revision } = document;
  session.host.after(lensPauseMs, () => {
    if (document.revision === revision) refreshLensesAndHints(session);
  });
}

/** Schedules a document's analysis to run after all queued edits. */
function scheduleAnalysis(session: Session, { uri, revision }: OpenDocument): void {
  session.bursts.afterEdits(() => dispatchEvent(session, { kind: 'due', uri, revision, again: false }), uri);
}

function fetchSettings(session: Session, uri: string): void {
  session.settings.fetch(uri).then(
    (changed) => {
      if (changed) dispatchEvent(session, { kind: 'settings-arrived', uri });
    },
    (error: unknown) => session.log.report('workspace/configuration', error),
  );
}
