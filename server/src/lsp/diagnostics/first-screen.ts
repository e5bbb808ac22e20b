import type { Diagnostic } from 'vscode-languageserver';
import { analyse } from '#core/check';
import { catalogue } from '#core/rules';
import { type OpenDocument, toReading } from '../documents/document';
import type { Session } from '../session';
import { toDiagnostics } from './document-diagnostics';

/** The number of lines in the first screen, with room to scroll, and the number from which a file counts as long. */
const screenLines = 200;
const longLines = 800;

/**
 * Returns the diagnostics of the first lines of a long TiUP topology, so that they appear before the rest is
 * analysed. Rules are skipped, because their findings depend on the whole cluster. Returns undefined for other files.
 */
export function firstScreen(session: Session, document: OpenDocument): Diagnostic[] | undefined {
  const head = headOf(document.getText());
  if (head === undefined) return undefined;
  const reading = toReading(
    analyse([{ path: document.path, text: head }], { language: 'en', withoutRules: true }),
    document.path,
  );
  if (reading.kind !== 'tiup' || reading.broken) return undefined;
  const isOfRule = new Set(catalogue.map(({ code }) => code));
  const findings = reading.findings.filter(({ code }) => !isOfRule.has(code));
  return toDiagnostics(session, document, reading, findings);
}

/** Returns true if a text is so long that analysing it causes a noticeable delay. */
export function isLong(text: string): boolean {
  return text.split('\n', longLines).length === longLines;
}

/** Returns the first lines of a long text, cut at the end of an item or a section. */
function headOf(text: string): string | undefined {
  if (!isLong(text)) return undefined;
  const lines = text.split('\n', screenLines + 1);
  let end = screenLines;
  while (end > 0 && !/^(?:\w| *- )/.test(lines[end] ?? '')) end--;
  return end === 0 ? undefined : `${lines.slice(0, end).join('\n')}\n`;
}
