/** Lays out boxes and texts for an SVG, which has no layout of its own. */

import { width as columnsOf, shortened, wrapped } from '#core/model';
import { html, type Markup } from '../markup';

/** A drawn part, with its top left corner at the origin. */
export interface Box {
  readonly width: number;
  readonly height: number;
  readonly markup: Markup;
}

/** The styles of text. A character is taken to be `characterPx` wide, which is enough for wide fonts. */
const fonts = {
  title: { characterPx: 8, linePx: 17, attributes: html` font-size="12" font-weight="600"` },
  name: { characterPx: 6.6, linePx: 15, attributes: html` font-weight="600"` },
  plain: { characterPx: 6.6, linePx: 15, attributes: undefined },
  faint: { characterPx: 5.9, linePx: 14, attributes: html` font-size="10.5" fill="#59636e"` },
};

export function at(x: number, y: number, { markup }: Pick<Box, 'markup'>): Markup {
  return html`<g transform="translate(${x} ${y})">${markup}</g>`;
}

/** Returns a text in as many lines as it needs, and a name in one. A word that is too long is shortened. */
export function textBox(text: string, font: keyof typeof fonts, maxWidth: number): Box {
  const { characterPx, linePx, attributes } = fonts[font];
  const columns = Math.max(2, Math.floor(maxWidth / characterPx));
  const whole = font === 'name' ? [text] : wrapped(text, columns);
  const lines = text === '' ? [] : whole.map((line) => shortened(line, columns));
  const width = Math.ceil(Math.max(0, ...lines.map(columnsOf)) * characterPx);
  const markup = html`${lines.map((line, index) => html`<text y="${(index + 1) * linePx - 4}"${attributes}>${line}</text>`)}`;
  return { width, height: lines.length * linePx, markup };
}

/** Places boxes from left to right, and starts a new line when the width is used up. */
export function flowed(boxes: readonly Box[], maxWidth: number, gap: number): Box {
  let [x, y, width, lineHeight] = [0, 0, 0, 0];
  const placed = boxes.map((box) => {
    if (x > 0 && x + box.width > maxWidth) [x, y, lineHeight] = [0, y + lineHeight + gap, 0];
    const markup = at(x, y, box);
    width = Math.max(width, x + box.width);
    [x, lineHeight] = [x + box.width + gap, Math.max(lineHeight, box.height)];
    return markup;
  });
  return { width, height: y + lineHeight, markup: html`${placed}` };
}

export function stacked(boxes: readonly Box[], gap = 0): Box {
  return flowed(
    boxes.filter(({ height }) => height > 0),
    0,
    gap,
  );
}

/** Puts a rectangle with these attributes around a box, at a distance of `x` and `y`. */
export function framed(box: Box, x: number, y: number, attributes: Markup): Box {
  const [width, height] = [box.width + 2 * x, box.height + 2 * y];
  return {
    width,
    height,
    markup: html`<rect width="${width}" height="${height}" ${attributes}/>${at(x, y, box)}`,
  };
}
