/** Lays out the lines of a picture, for the page and for the SVG. They hang below the zones, the shortest nearest. */

import type { PictureLine } from '#core/model';

/** The number of steps into which a column is divided. */
export const stepsPerColumn = 10;

/** A line with its ends in steps from the left edge. Its `lane` counts downwards from 1. */
export interface Wire {
  readonly line: PictureLine;
  readonly from: number;
  readonly to: number;
  readonly lane: number;
}

/** Returns the step in the middle of the column with this index. */
export function middleStep(column: number): number {
  return (column + 0.5) * stepsPerColumn;
}

export function wiresOf(lines: readonly PictureLine[]): Wire[] {
  const shortestFirst = lines.toSorted(
    (a, b) =>
      Number(a.isShared) - Number(b.isShared) || a.right - a.left - (b.right - b.left) || a.left - b.left,
  );
  // The ends at one column are spread so that a longer line passes around the shorter ones.
  const stepOf = (line: PictureLine, column: number) => {
    const ends = [
      ...shortestFirst.filter(({ right }) => right === column),
      ...shortestFirst.filter(({ left }) => left === column).reverse(),
    ];
    return middleStep(column) + 2 * ends.indexOf(line) - (ends.length - 1);
  };
  const wires: Wire[] = [];
  for (const line of shortestFirst) {
    const [from, to] = [stepOf(line, line.left), stepOf(line, line.right)];
    // The title of a shared line is wide, so it needs a lane of its own.
    const crossed = wires.filter((wire) => line.isShared || (wire.from <= to && from <= wire.to));
    wires.push({ line, from, to, lane: 1 + Math.max(0, ...crossed.map(({ lane }) => lane)) });
  }
  return wires;
}
