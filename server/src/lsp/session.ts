import type { Connection } from 'vscode-languageserver';
import { type BaseLanguage, editorVariantOf, type Language, languages } from '#core/base';
import type { ClientFeatures } from './client';
import type { Documents } from './documents/documents';
import type { EditBursts } from './documents/edit-bursts';
import type { FolderListingCache } from './documents/folders';
import type { RelatedFileCache } from './documents/related-files';
import type { Watchers } from './documents/watchers';
import type { ErrorLog } from './guard';
import type { Host } from './host';
import type { SettingsCache } from './settings';
import type { JobRunner } from './work/job-runner';

/** The state of the server for one connected client. */
export interface Session {
  readonly connection: Connection;
  /** The services of the runtime: timers, files, git and threads. */
  readonly host: Host;
  readonly client: ClientFeatures;
  readonly log: ErrorLog;
  readonly documents: Documents;
  readonly bursts: EditBursts;
  /** The closed files that are analysed together with open documents, such as plans and dumps. */
  readonly relatedFiles: RelatedFileCache;
  readonly folderListings: FolderListingCache;
  /** The folder watchers. Undefined if the side that reads the files (client or host) cannot watch folders. */
  readonly watchers: Watchers | undefined;
  readonly settings: SettingsCache;
  /** Runs slow jobs, such as simulations, on a worker thread. */
  readonly jobRunner: JobRunner;
  /** True if the workspace is trusted, so that git may be run in it. */
  isTrusted: boolean;
  /** True once the client has requested (pulled) diagnostics. From then on, the server never sends (pushes) them unasked. */
  hasClientPulled: boolean;
  /** The URIs of the documents for which the client shows pushed diagnostics. */
  readonly pushedUris: Set<string>;
  /** True once the server has started to warm up the JIT compiler on a long file, which it does only once. */
  hasStartedWarmUp: boolean;
  /** The JSON of the last `regionwise/status` notification for each document, to avoid sending duplicates. */
  readonly statusSent: Map<string, string>;
}

/** Returns the language for a document: its setting, or else the editor's language. */
export function languageOf(session: Session, uri: string): Language {
  const { language } = session.settings.of(uri);
  return variantFor(session, languages.find((known) => known === language) ?? session.client.language);
}

/** Returns the language for a request without a document: that of the first open document, or else the editor's. */
export function sessionLanguage(session: Session): Language {
  const [first] = session.documents.all();
  return first === undefined ? variantFor(session, session.client.language) : languageOf(session, first.uri);
}

/** Our extension does not install the command line. Other editors start the server as `regionwise lsp`, so they have it. */
function variantFor({ client }: Session, language: BaseLanguage): Language {
  return client.runsCommands ? editorVariantOf(language) : language;
}
