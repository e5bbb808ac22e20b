/** This module converts between the core's places and paths and LSP's ranges and URIs, and compares LSP ranges. */

import type { Position, Range } from 'vscode-languageserver';
import { absolute, type LineIndex, type Place } from '#core/base';

/** Converts a place of the core to an LSP range. Both count UTF-16 code units. No other code does this conversion. */
export function toRange(place: Place, lines: LineIndex): Range {
  const { from, to } = absolute(place);
  return lines.range(from, to);
}

export function isBefore(one: Position, other: Position): boolean {
  return one.line < other.line || (one.line === other.line && one.character < other.character);
}

/** Returns true if two ranges overlap or touch, so that a cursor directly after a token counts as on the token. */
export function touches(one: Range, other: Range): boolean {
  return !isBefore(one.end, other.start) && !isBefore(other.end, one.start);
}

/** Returns the smallest range that contains both ranges. */
export function enclosingRange(one: Range, other: Range): Range {
  return {
    start: isBefore(other.start, one.start) ? other.start : one.start,
    end: isBefore(one.end, other.end) ? other.end : one.end,
  };
}

/**
 * Returns the path that the core uses for a URI: decoded, with `/`, and relative to the workspace folder. There is no
 * inverse function. To get a URI, look the path up among the known documents, which keeps the client's spelling.
 */
export function toPath(uri: string, folders: readonly string[]): string {
  const folder = folders.find((candidate) => uri.startsWith(`${candidate}/`));
  // With several workspace folders, the path includes the folder's name, so that two files cannot share a path.
  const prefixLength = folders.length > 1 ? folder?.lastIndexOf('/') : folder?.length;
  try {
    return decodeURIComponent(
      prefixLength === undefined ? new URL(uri).pathname : uri.slice(prefixLength + 1),
    );
  } catch {
    return uri;
  }
}
