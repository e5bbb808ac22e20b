import type { CancellationToken } from 'vscode-languageserver';
import { translate } from '#core/base';
import type { ReportPage } from '../../protocol/report-page';
import { type ReportParams, readTab } from '../../protocol/requests';
import type { OpenDocument } from '../documents/document';
import { progressTexts } from '../messages';
import { withProgress } from '../progress';
import { languageOf, type Session } from '../session';
import type { ReportAsked, ReportMade } from '../work/report';
import type { OnShare } from '../work/slices';

/** Answers `regionwise/report` with the report of a document's clusters as one page, or null if there is none. */
export async function report(
  session: Session,
  params: ReportParams,
  token: CancellationToken,
): Promise<ReportPage | null> {
  const document = session.documents.get(params.uri);
  if (document === undefined) return null;
  const title = translate(progressTexts.report, languageOf(session, document.uri));
  const made = await withProgress(session, { title, params, token }, (...waiting) =>
    makeReport(session, document, waiting, { tab: readTab(params.tab) }),
  );
  return made === undefined ? null : pageOf(made, filesOf(session, document));
}

/** Converts a finished report to the answer for the client. `files` comes from `filesOf`. */
export function pageOf(
  { title, html, paths, broken }: ReportMade,
  files: Readonly<Record<string, string>>,
): ReportPage {
  return {
    title,
    html,
    files,
    sources: paths.flatMap((path) => files[path] ?? []),
    ...(broken && { broken }),
  };
}

/** The cancellation token and the progress callback of a request. */
export type Waiting = readonly [token: CancellationToken, onShare: OnShare];

/** Builds the report of the current text, optionally with simulations. Returns undefined for an unrecognised file. */
export async function makeReport(
  session: Session,
  document: OpenDocument,
  [token, onShare]: Waiting,
  runs: Partial<Omit<ReportAsked, 'path' | 'links'>> = {},
): Promise<ReportMade | undefined> {
  if (session.documents.read(document).kind === 'none') return undefined;
  const { path, uri } = document;
  const asked = {
    path,
    language: languageOf(session, uri),
    // A page that the server opens itself is shown in a browser, so it must link to the files by their URIs.
    ...(session.client.runsCommands ? {} : { links: filesOf(session, document) }),
    ...runs,
  };
  return session.longWork.do({ work: 'report', asked, document, token, onShare });
}

/** Returns the URI of each file that a page may link to, by path. */
export function filesOf({ documents }: Session, own: OpenDocument): Readonly<Record<string, string>> {
  const all = [...documents.companions.all(), ...documents.all(), own];
  return Object.fromEntries(all.map(({ path, uri }) => [path, uri]));
}
