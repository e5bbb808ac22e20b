import type { CancellationToken } from 'vscode-languageserver';
import { readPlace, tabOf } from '../../protocol/report-place';
import { withNonce } from '../../report/page';
import type { OpenDocument } from '../documents/document';
import { reportOf } from '../requests/report';
import type { Session } from '../session';
import { showNoResult } from './show-message';
import { fileStem, type PageVerdict, showPage } from './show-page';
import { topologyForCommand } from './topology';

/** Runs `regionwise.showReport [uri, place]`, which opens the report of a cluster in the browser, on that place's tab. */
export async function showReport(
  session: Session,
  [uri, wanted]: readonly unknown[],
  token: CancellationToken,
): Promise<void> {
  const place = readPlace(wanted);
  const show = async (document: OpenDocument) => {
    const answer = await reportOf(
      session,
      document,
      { uri: document.uri, tab: place && tabOf(place) },
      token,
    );
    await (answer === null ? showNoResult(session, token) : showReportPage(session, document, answer.html));
  };
  // The lens of a base names an overlay, which need not be open.
  if (typeof uri === 'string' && !session.documents.get(uri) && session.relatedFiles.get(uri)?.getText())
    return session.documents.withDocument(uri, show);
  const document = await topologyForCommand(session, uri);
  if (document !== undefined) await show(document);
}

/** Opens a finished report in the browser. */
export async function showReportPage(
  session: Session,
  { path }: OpenDocument,
  html: string,
  verdict?: PageVerdict,
): Promise<void> {
  const text = withNonce(html, crypto.randomUUID());
  await showPage(session, { name: `${fileStem(path)}.html`, text, external: true, verdict });
}
