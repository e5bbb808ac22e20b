import type { CancellationToken, Position } from 'vscode-languageserver';
import { isIn, type Section } from '#core/input';
import { toRange } from '../convert';
import type { OpenDocument } from '../documents/document';
import { verdictLines } from '../lenses/cluster-row';
import { survivalOf } from '../lenses/survival';
import type { Session } from '../session';
import { linksTo } from './links';

/** On the line of the verdict: its summary, and how it is calculated. A section on that line has its own hover instead. */
export async function survivalHover(
  session: Session,
  document: OpenDocument,
  { line }: Position,
  token: CancellationToken,
): Promise<string[]> {
  const reading = session.documents.read(document);
  const here = verdictLines(reading, document.path).find((one) => one.line === line);
  const isOnLine = ({ key }: Section) =>
    isIn(key, document.path) && toRange(key, reading.lines).start.line === line;
  if (here === undefined || here.cluster.sections.some(isOnLine)) return [];
  const survival = await survivalOf(session, document, here.index, token);
  return survival === undefined ? [] : [`${survival.markdown}\n\n${linksTo(session, document, 'failures')}`];
}
