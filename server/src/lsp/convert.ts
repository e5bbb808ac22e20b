/** This module converts between the core's places and LSP's ranges, and compares LSP ranges. */

import type { CodeActionContext, Position, Range } from 'vscode-languageserver';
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

/** Returns true if a range has characters on this line. */
export function coversLine({ start, end }: Range, line: number): boolean {
  return start.line <= line && (line < end.line || (line === end.line && end.character > 0));
}

/**
 * Returns true if the user has asked for the code actions, and has not only moved the cursor. `triggerKind` is optional,
 * and a client that never sends it must get all actions.
 */
export function isInvoked({ triggerKind = 1 }: CodeActionContext): boolean {
  return triggerKind === 1;
}
