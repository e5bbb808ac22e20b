import type { DocumentDiagnosticParams, DocumentDiagnosticReport } from 'vscode-languageserver';
import { DocumentDiagnosticReportKind } from '../protocol-values';
import type { Session } from '../session';
import { startPulling } from './delivery';
import { documentDiagnostics } from './document-diagnostics';
import { completeReading } from './slow-findings';
import { sendStatus } from './status';

/** Answers `textDocument/diagnostic`. */
export async function pullDiagnostics(
  session: Session,
  params: DocumentDiagnosticParams,
): Promise<DocumentDiagnosticReport> {
  startPulling(session);
  const document = session.documents.get(params.textDocument.uri);
  if (document === undefined) return closedFileDiagnostics(session, params.textDocument.uri);
  if (session.documents.read(document).kind === 'none') return noDiagnostics();
  // A client that can be asked to pull again does not wait for the slow rules.
  if (!session.client.pullsDiagnostics) {
    await completeReading(session, document);
    if (!session.documents.has(document)) return noDiagnostics();
  }
  const { diagnostics } = documentDiagnostics(session, document);
  sendStatus(session, document);
  return { kind: DocumentDiagnosticReportKind.Full, items: [...diagnostics] };
}

/** A client may also ask about a file that it has not opened. That file is read from the disk. */
async function closedFileDiagnostics(session: Session, uri: string): Promise<DocumentDiagnosticReport> {
  const items = await session.documents.withDocument(uri, async (document) =>
    (await completeReading(session, document)).kind === 'none'
      ? []
      : documentDiagnostics(session, document).diagnostics,
  );
  return { kind: DocumentDiagnosticReportKind.Full, items: [...(items ?? [])] };
}

export function noDiagnostics(): DocumentDiagnosticReport {
  return { kind: DocumentDiagnosticReportKind.Full, items: [] };
}
