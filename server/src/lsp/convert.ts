/** This module converts between the core's places and LSP's ranges, and compares LSP ranges. */

import type { CodeActionContext, Position, Range } from 'vscode-languageserver';
import { absolute, type LineIndex, type Place } from '#core/base';
import type { Analysis } from '#core/check';
import { layerKeyIn, placeIn } from '#core/editor';
import type { Cluster, FileSection } from '#core/input';
import { writtenPlaces } from '#core/workspace';

/** Converts a place of the core to an LSP range. Both count UTF-16 code units. No other code does this conversion. */
export function toRange(place: Place, lines: LineIndex): Range {
  const { from, to } = absolute(place);
  return lines.range(from, to);
}

/** Returns the range at which the file at `path` has a place of a cluster. That of an overlay is in a rendered file. */
export function rangeIn(path: string, place: Place, analysis: Analysis): Range | undefined {
  const [written, lines] = [placeIn(path, place, analysis), analysis.lines.get(path)];
  return written && lines && toRange(written, lines);
}

/** Returns where a file has a section. The key of a group is its name, which a kustomization may only have prefixed. */
export function sectionIn(
  path: string,
  section: Pick<FileSection, 'key' | 'place'>,
  analysis: Analysis,
): { key: Range; place: Range } | undefined {
  const [key, place] = [section.key, section.place].map((at) => rangeIn(path, at, analysis));
  return place && { key: key && touches(key, place) ? key : place, place };
}

/** Returns the ranges of the keys above which a file has the sizing lenses of a cluster. */
export function sectionKeysIn(path: string, cluster: Cluster, analysis: Analysis): Range[] {
  const layerKey = layerKeyIn(path, cluster, analysis);
  const sections = [...cluster.sections, ...(layerKey ? [{ key: layerKey, place: layerKey }] : [])];
  return sections.flatMap((section) => sectionIn(path, section, analysis)?.key ?? []);
}

/** Returns the file and the range of the text that gives a place its value. */
export function writtenRange(
  place: Place,
  { files, lines }: Analysis,
): { path: string; range: Range } | undefined {
  const [at] = writtenPlaces(place, files);
  const index = lines.get(at.block.path);
  return index && { path: at.block.path, range: toRange(at, index) };
}

export function isBefore(one: Position, other: Position): boolean {
  return one.line < other.line || (one.line === other.line && one.character < other.character);
}

/** Returns true if two ranges overlap or touch, so that a cursor directly after a token counts as on the token. */
export function touches(one: Range | undefined, other: Range): boolean {
  return one !== undefined && !isBefore(one.end, other.start) && !isBefore(other.end, one.start);
}

/** Returns the smallest range that contains both ranges. */
export function enclosingRange(one: Range, other: Range): Range {
  return {
    start: isBefore(other.start, one.start) ? other.start : one.start,
    end: isBefore(one.end, other.end) ? other.end : one.end,
  };
}

/** Returns true if a range has characters on this line. */
export function coversLine(range: Range | undefined, line: number): boolean {
  if (range === undefined) return false;
  const { start, end } = range;
  return start.line <= line && (line < end.line || (line === end.line && end.character > 0));
}

/**
 * Returns true if the user has asked for the code actions, and has not only moved the cursor. `triggerKind` is optional,
 * and a client that never sends it must get all actions.
 */
export function isInvoked({ triggerKind = 1 }: CodeActionContext): boolean {
  return triggerKind === 1;
}
