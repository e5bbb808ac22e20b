import type { Position } from 'vscode-languageserver';
import { hoverContextAt, topologyHover } from '#core/editor';
import type { OpenDocument } from '../documents/document';
import { languageOf, type Session } from '../session';

/** On a key, a host, a label or a version of a topology: what it means, what holds, what a change takes. */
export function topologyHoverPart(session: Session, document: OpenDocument, position: Position): string[] {
  const { analysis } = session.documents.read(document);
  const offset = document.offsetAt(position);
  const context = hoverContextAt(analysis, document.path, offset, languageOf(session, document.uri));
  const paragraphs = context === undefined ? [] : topologyHover(context, offset);
  return paragraphs.length === 0 ? [] : [paragraphs.join('\n\n')];
}
