import type { DocumentDiagnosticParams, DocumentDiagnosticReport } from 'vscode-languageserver';
import { DocumentDiagnosticReportKind } from '../protocol-values';
import type { Session } from '../session';
import { startPulling } from './delivery';
import { documentDiagnostics } from './document-diagnostics';
import { sendStatus } from './status';

/** Answers `textDocument/diagnostic`. */
export function pullDiagnostics(
  session: Session,
  params: DocumentDiagnosticParams,
): DocumentDiagnosticReport | Promise<DocumentDiagnosticReport> {
  startPulling(session);
  const document = session.documents.get(params.textDocument.uri);
  if (document === undefined) return closedFileDiagnostics(session, params.textDocument.uri);
  if (session.documents.read(document).kind === 'none') return noDiagnostics();
  const { diagnostics } = documentDiagnostics(session, document);
  sendStatus(session, document);
  return { kind: DocumentDiagnosticReportKind.Full, items: [...diagnostics] };
}

/** A client may also ask about a file that it has not opened. That file is read from the disk. */
async function closedFileDiagnostics(session: Session, uri: string): Promise<DocumentDiagnosticReport> {
  const items = await session.documents.withDocument(uri, async (document) =>
    session.documents.read(document).kind === 'none'
      ? []
      : documentDiagnostics(session, document).diagnostics,
  );
  return { kind: DocumentDiagnosticReportKind.Full, items: [...(items ?? [])] };
}

export function noDiagnostics(): DocumentDiagnosticReport {
  return { kind: DocumentDiagnosticReportKind.Full, items: [] };
}
