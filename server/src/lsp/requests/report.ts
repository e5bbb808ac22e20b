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

/** `regionwise/report`: the report of a document's clusters as one page; nothing where there is none. */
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

/** What a client gets of a page. `files`: as `filesOf` gives them. */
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

/** Who waits for it: to be told how far it is, and able to cancel. */
export type Waiting = readonly [token: CancellationToken, onShare: OnShare];

/** The page of the document as it is now, with a failure that was played; nothing for a file that is none of ours. */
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
    // A page that the server shows itself is a file in the browser, and leads to the files by their addresses.
    ...(session.client.runsCommands ? {} : { links: filesOf(session, document) }),
    ...runs,
  };
  return session.longWork.do({ work: 'report', asked, document, token, onShare });
}

/** The URIs of the files that a page leads back to. */
export function filesOf({ documents }: Session, own: OpenDocument): Readonly<Record<string, string>> {
  const all = [...documents.companions.all(), ...documents.all(), own];
  return Object.fromEntries(all.map(({ path, uri }) => [path, uri]));
}
