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
): DocumentDiagnosticReport {
  startPulling(session);
  const document = session.documents.get(params.textDocument.uri);
  if (document === undefined || session.documents.read(document).kind === 'none') return noDiagnostics();
  const { diagnostics } = documentDiagnostics(session, document);
  sendStatus(session, document);
  return { kind: DocumentDiagnosticReportKind.Full, items: [...diagnostics] };
}

export function noDiagnostics(): DocumentDiagnosticReport {
  return { kind: DocumentDiagnosticReportKind.Full, items: [] };
}
