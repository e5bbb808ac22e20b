import type { Diagnostic } from 'vscode-languageserver';
import { analyse } from '#core/check';
import { catalogue } from '#core/rules';
import { type OpenDocument, toReading } from '../documents/document';
import type { Session } from '../session';
import { toDiagnostics } from './document-diagnostics';

/** The number of lines that are analysed first: one screen, with room to scroll. */
const screenLines = 200;
/** The number of lines from which a file counts as long. */
const minLinesOfLongFile = 800;

/**
 * Returns the diagnostics for the first lines of a long TiUP topology, so that they appear before the rest is analysed.
 * Returns undefined for other files. The rules' findings are left out, because they depend on the whole cluster.
 */
export function firstScreenDiagnostics(session: Session, document: OpenDocument): Diagnostic[] | undefined {
  const beginning = beginningOf(document.getText());
  if (beginning === undefined) return undefined;
  const reading = toReading(
    analyse([{ path: document.path, text: beginning }], { language: 'en', withoutRules: true }),
    document.path,
  );
  if (reading.kind !== 'tiup' || reading.hasSyntaxError) return undefined;
  const ruleCodes = new Set(catalogue.map(({ code }) => code));
  const findings = reading.findings.filter(({ code }) => !ruleCodes.has(code));
  return toDiagnostics(session, document, reading, findings);
}

/** Returns true if a text is so long that analysing it causes a noticeable delay. */
export function isLong(text: string): boolean {
  return text.split('\n', minLinesOfLongFile).length === minLinesOfLongFile;
}

/** Returns the first lines of a long text, cut before a top-level key or a list item. Returns undefined for a short text. */
function beginningOf(text: string): string | undefined {
  if (!isLong(text)) return undefined;
  const lines = text.split('\n', screenLines + 1);
  let end = screenLines;
  while (end > 0 && !/^(?:\w| *- )/.test(lines[end] ?? '')) end--;
  return end === 0 ? undefined : `${lines.slice(0, end).join('\n')}\n`;
}
