/** This module delays a request until the plan, the dumps and the other files of its document have been read. */

import type { CancellationToken } from 'vscode-languageserver';
import type { Session } from './session';

export type Handler<P, R> = (session: Session, params: P, token: CancellationToken) => R | Promise<R>;

/** The requests that may edit a closed file. They reread the file first, because not every change on disk is reported. */
export const editingMethods: ReadonlySet<string> = new Set([
  'codeAction',
  'codeAction/resolve',
  'rename',
  'executeCommand',
  'regionwise/reportAction',
  'regionwise/planQuestions',
  'regionwise/planForm',
  'regionwise/newPlan',
]);

/** The fields in which a request may name its document and position. Lenses and code actions use `data`. */
interface Addressed {
  readonly textDocument?: { readonly uri?: string };
  readonly uri?: string;
  readonly data?: { readonly uri?: string };
  readonly position?: unknown;
  readonly range?: unknown;
}

/**
 * Wraps a request handler so that it waits for the files of its document, or of all open documents if it names none.
 * If the request has a position and the text changes during the wait, `outdated` gives the answer instead.
 */
export function gated<P, R>(
  session: Session,
  method: string,
  outdated: (params: P) => R,
  handle: Handler<P, R>,
): (params: P, token: CancellationToken) => Promise<R> {
  const { documents } = session;
  return async (params, token) => {
    const { textDocument, uri, data, position, range }: Addressed = params ?? {};
    const named = textDocument?.uri ?? uri ?? data?.uri;
    const own = named === undefined ? documents.all() : [documents.get(named) ?? []].flat();
    const revision = own[0]?.revision;
    if (editingMethods.has(method)) for (const document of own) documents.readAgain(document);
    const waiting = own.filter((document) => documents.awaitsFiles(document));
    if (waiting.length > 0) await Promise.all(waiting.map((document) => documents.settled(document)));
    const isAboutPlace = textDocument !== undefined && (position ?? range) !== undefined;
    return isAboutPlace && own[0]?.revision !== revision ? outdated(params) : handle(session, params, token);
  };
}
