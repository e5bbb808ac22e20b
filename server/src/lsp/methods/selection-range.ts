import type { Range, SelectionRange, SelectionRangeParams } from 'vscode-languageserver';
import { placesAround } from '#core/editor';
import { toRange } from '../convert';
import type { OpenDocument } from '../documents/document';
import type { Session } from '../session';

/** Answers `textDocument/selectionRange`. The selection grows from token to key-value pair, instance, section and file. */
export function selectionRanges(
  session: Session,
  { textDocument, positions }: SelectionRangeParams,
): SelectionRange[] | null {
  const document = session.documents.get(textDocument.uri);
  if (document === undefined) return null;
  const { analysis, lines } = session.documents.read(document);
  const file = analysis.files.find(({ path }) => path === document.path);
  if (file === undefined || document.kind === 'none') return null;
  return positions.map((position) => {
    const places = placesAround(file.parsed, document.offsetAt(position));
    return chainRanges([wholeDocumentRange(document), ...places.map((place) => toRange(place, lines))], {
      start: position,
      end: position,
    });
  });
}

function wholeDocumentRange(document: OpenDocument): Range {
  const end = document.positionAt(document.getText().length);
  return { start: { line: 0, character: 0 }, end };
}

/** Chains ranges, outermost first. Skips duplicates and ranges outside their parent, because LSP requires nesting. */
function chainRanges(ranges: readonly Range[], fallback: Range): SelectionRange {
  let innermost: SelectionRange | undefined;
  for (const range of ranges) {
    if (innermost !== undefined && (isSame(range, innermost.range) || !isWithin(range, innermost.range)))
      continue;
    innermost = innermost === undefined ? { range } : { range, parent: innermost };
  }
  return innermost ?? { range: fallback };
}

function isSame(one: Range, other: Range): boolean {
  return isWithin(one, other) && isWithin(other, one);
}

function isWithin(inner: Range, outer: Range): boolean {
  const startsInside = comparePositions(outer.start, inner.start) <= 0;
  return startsInside && comparePositions(inner.end, outer.end) <= 0;
}

function comparePositions(one: Range['start'], other: Range['start']): number {
  return one.line - other.line || one.character - other.character;
}
