import type { Connection } from 'vscode-languageserver';
import { type Language, languages } from '#core/base';
import type { Client } from './client';
import type { Companions } from './documents/companions';
import type { Documents } from './documents/documents';
import type { Folders } from './documents/folders';
import type { Watchers } from './documents/watchers';
import type { FailureLog } from './guard';
import type { Host } from './host';
import type { SettingsCache } from './settings';
import type { LongWork } from './work/long-work';

/** The state of the server for one connected client. */
export interface Session {
  readonly connection: Connection;
  readonly host: Host;
  readonly client: Client;
  readonly log: FailureLog;
  readonly documents: Documents;
  readonly companions: Companions;
  readonly folders: Folders;
  /** The folder watchers, or undefined if the side that reads the files cannot watch folders. */
  readonly watchers: Watchers | undefined;
  readonly settings: SettingsCache;
  readonly longWork: LongWork;
  /** True if the workspace is trusted, so that git may be run in it. */
  isTrusted: boolean;
  /** True once the client has pulled diagnostics. From then on, the server never pushes them. */
  clientPulls: boolean;
  /** The URIs of the documents for which the client shows pushed diagnostics. */
  readonly pushed: Set<string>;
  /** True once `warmUp` has started for a long file. */
  isWarm: boolean;
  /** The last status sent for each document, to avoid sending duplicates. */
  readonly statusSent: Map<string, string>;
}

/** Returns the language for a document: its setting, or else the editor's language. */
export function languageOf(session: Session, uri: string): Language {
  const { language } = session.settings.of(uri);
  return languages.find((known) => known === language) ?? session.client.language;
}

/** Returns the language for a request without a document: that of the first open document, or else the editor's. */
export function languageOfAll(session: Session): Language {
  const [first] = session.documents.all();
  return first === undefined ? session.client.language : languageOf(session, first.uri);
}
