/** Places the labels of a chart beside its lines, so that it needs no legend. */

import { width as columnsOf } from '#core/model';
import { html, type Markup } from '../../markup';

/** The labels are placed for this width, which the plot has beside the explorer and a file. */
const narrowPx = 440;
const letterPx = 6;
export const linePx = 14;

export interface LabelPosition {
  /** A fraction of the width. */
  readonly x: number;
  readonly y: number;
  readonly anchor: 'start' | 'middle' | 'end';
}

type Line = readonly (readonly [x: number, y: number])[];

interface Box {
  readonly left: number;
  readonly right: number;
  /** The baseline of the text. */
  readonly y: number;
}

/**
 * Returns a function that draws the first of its texts that has a free place. If each would cross one of the `lines`, the
 * last text may. If it would cover a label too, only the chart's table has it.
 */
export function labelPlacer(
  lines: readonly Line[],
  heightPx: number,
): (texts: readonly string[], cssClass: string, places: readonly LabelPosition[]) => Markup | undefined {
  const taken: Box[] = [];
  const isFree = ({ left, right, y }: Box) =>
    left >= -2 &&
    right <= narrowPx + 2 &&
    y > -4 &&
    y < heightPx &&
    taken.every((one) => right <= one.left || left >= one.right || Math.abs(y - one.y) >= linePx - 1);
  return (texts, cssClass, places) => {
    const free = texts
      .flatMap((text) => places.map((place) => ({ text, ...place, ...boxOf(text, place) })))
      .filter(isFree);
    const chosen =
      free.find((box) => !lines.some((line) => crosses(line, box))) ??
      free.find(({ text }) => text === texts.at(-1));
    if (chosen === undefined) return undefined;
    taken.push(chosen);
    const { text, x, y, anchor } = chosen;
    return html`<text class="${cssClass} ${anchor}" x="${(100 * x).toFixed(1)}%" dx="${{ start: 5, middle: 0, end: -5 }[anchor]}" y="${y.toFixed(1)}">${text}</text>`;
  };
}

function boxOf(text: string, { x, y, anchor }: LabelPosition): Box {
  const labelPx = letterPx * columnsOf(text) + 4;
  const left = x * narrowPx + { start: 2, middle: -labelPx / 2, end: -labelPx - 2 }[anchor];
  return { left, right: left + labelPx, y };
}

function crosses(line: Line, { left, right, y }: Box): boolean {
  return line.some(([toX, toY], index) => {
    const [fromX, fromY] = line[index - 1] ?? [toX, toY];
    const [from, to] = [fromX * narrowPx, toX * narrowPx];
    if (to < left || from > right) return false;
    const yAt = (x: number) => fromY + ((toY - fromY) * (x - from)) / (to - from);
    const ys = from === to ? [fromY, toY] : [yAt(Math.max(from, left)), yAt(Math.min(to, right))];
    return Math.max(...ys) > y - linePx + 3 && Math.min(...ys) < y + 3;
  });
}
