import type { Position } from 'vscode-languageserver';
import type { Place } from '#core/base';
import { figureParagraphs, hoverContextAt, memoryHover } from '#core/editor';
import { type Cluster, isIn } from '#core/input';
import { unanswerable } from '#core/workspace';
import { toRange } from '../convert';
import type { OpenDocument } from '../documents/document';
import { sizedIn, sizeRows } from '../lenses/sizing';
import { languageOf, type Session } from '../session';
import { linksTo } from './links';

/** On the line below a row of lenses: what they are made of. On a setting of memory: the memory of its machine. */
export function sizingHover(session: Session, document: OpenDocument, position: Position): string[] {
  const paragraphs = [sectionParagraphs, settingParagraphs].flatMap((of) => of(session, document, position));
  return paragraphs.length === 0
    ? []
    : [[...paragraphs, linksTo(session, document, 'capacity')].join('\n\n')];
}

function sectionParagraphs(session: Session, document: OpenDocument, { line }: Position): string[] {
  const { analysis, lines } = session.documents.read(document);
  const language = languageOf(session, document.uri);
  const isHere = (place: Place) => isIn(place, document.path) && toRange(place, lines).start.line === line;
  const hasRow = ({ sections, instances, kubernetes }: Cluster) =>
    kubernetes?.prometheus?.some(({ section }) => isHere(section.key)) ||
    sections.some(({ key }) => isHere(key)) ||
    instances.some(({ tiflashMode = 'coupled', place }) => tiflashMode !== 'coupled' && isHere(place));
  return sizedIn(analysis, document.path)
    .filter(hasRow)
    .flatMap((cluster) => sizeRows(analysis, cluster, document.path, language))
    .filter(({ at }) => isHere(at))
    .flatMap(({ figures }) => figureParagraphs(figures, language));
}

function settingParagraphs(session: Session, document: OpenDocument, position: Position): string[] {
  const { analysis } = session.documents.read(document);
  const offset = document.offsetAt(position);
  const context = hoverContextAt(analysis, document.path, offset, languageOf(session, document.uri));
  if (context?.cluster === undefined || unanswerable(context.cluster, analysis) !== undefined) return [];
  return memoryHover(context, document.path, offset);
}
