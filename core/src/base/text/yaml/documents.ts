/** Splits a YAML file into documents at the markers `---` and `...`. A directive here is YAML's own, such as `%YAML 1.2`. */

import { offsetAfterLine } from './lexical';

/** The range of one YAML document in a text. */
export interface DocumentSpan {
  readonly from: number;
  readonly to: number;
}

/** Matches a line that starts or ends a document. Such a line counts even inside a quote or a block scalar. */
const markers = /^(?:---|\.\.\.)(?=[ \t\r\n]|$)/gm;

/**
 * Returns the range of each document. The `---` line is not part of the range, unless it has content (`--- !tag`) or
 * follows directives. Comments alone make a document only if a `---` precedes them.
 */
export function splitDocuments(text: string): readonly DocumentSpan[] {
  // Skip a byte order mark.
  const start = text.charCodeAt(0) === 0xfeff ? 1 : 0;
  if (!text.includes('---') && !text.includes('...')) return unmarkedDocument(text, start, text.length);
  const spans: DocumentSpan[] = [];
  let from = start;
  // The offset of the current document's `---` or of its directives. Undefined if it has neither.
  let headerStart: number | undefined;
  // Adds the current document, which ends at `to`, to the spans.
  const endDocument = (to: number): void => {
    if (headerStart === undefined) {
      spans.push(...unmarkedDocument(text, from, to));
      return;
    }
    // Keep the `---` if a line of the document starts with `%`. Without it, that line would be taken for a directive.
    const canOmitMarker = from > headerStart && !/^%/m.test(text.slice(from, to));
    spans.push({ from: canOmitMarker ? from : Math.min(from, headerStart), to });
  };
  for (const { 0: marker, index: markerStart } of text.matchAll(markers)) {
    const end = offsetAfterLine(text, markerStart);
    if (marker === '...') {
      endDocument(markerStart);
      from = end;
      headerStart = undefined;
      continue;
    }
    if (headerStart === undefined && hasOnlyDirectives(text, from, markerStart)) {
      headerStart = from;
      continue;
    }
    endDocument(markerStart);
    headerStart = markerStart;
    // The new document starts below its `---`, unless that line has more than a comment after the marker.
    from = /^---[ \t]*(?:#.*)?$/.test(text.slice(markerStart, end).trimEnd()) ? end : markerStart;
  }
  endDocument(text.length);
  return spans;
}

/** Returns a range without `---` as one document, or as none if it has only comments. */
function unmarkedDocument(text: string, from: number, to: number): readonly DocumentSpan[] {
  const hasContent = /^[ \t]*[^ \t\r\n#]/m.test(text.slice(from, to));
  return hasContent ? [{ from, to }] : [];
}

/** Returns whether a range has a directive, and nothing else but comments and empty lines. */
export function hasOnlyDirectives(text: string, from: number, to: number): boolean {
  const lines = text.slice(from, to).split(/\r?\n/);
  return (
    lines.some((line) => line.startsWith('%')) && lines.every((line) => /^(?:%.*|\s*(?:#.*)?)$/.test(line))
  );
}
