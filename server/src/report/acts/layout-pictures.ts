/** Draws the small pictures of the layouts, which the form for a new cluster offers. A square is one copy of the data. */

import { namedLayouts } from '#core/generate';
import { html, type Markup } from '../markup';

/** Each layout lists its regions. A region lists the number of copies in each of its zones. */
const regionsByLayout: Readonly<Record<string, readonly (readonly number[])[]>> = {
  none: [[1]],
  host: [[3]],
  zone: namedLayouts['three-zones'].regions,
  'two-cities': namedLayouts['two-cities'].regions,
  region: namedLayouts['three-regions'].regions,
};

export const layoutPictureStyle = `
.pictures { display: grid; grid-template-columns: repeat(auto-fill, minmax(88px, 1fr)); gap: 4px; margin-top: 2px; }
.inputs .pictures label { position: relative; padding: 5px 2px 2px; border: 1px solid var(--line); border-radius: 6px; font-size: 11.5px; text-align: center; }
.pictures input { appearance: none; position: absolute; inset: 0; width: 100%; height: 100%; margin: 0; cursor: pointer; }
.inputs .pictures label:has(:checked) { border-color: var(--link); box-shadow: inset 0 0 0 1px var(--link); font-weight: 600; }
.pictures svg { display: block; margin: 0 auto 1px; fill: none; stroke: var(--faint); }
.pictures .copied { fill: var(--blue); stroke: none; }
.pictures .city { stroke-dasharray: 2 2; }`;

/** Returns the picture of a layout, or undefined if it has none. */
export function layoutPicture(layout: string): Markup | undefined {
  const regions = Object.hasOwn(regionsByLayout, layout) ? regionsByLayout[layout] : undefined;
  if (regions === undefined) return undefined;
  let x = 0.5;
  const shapes = regions.map((zones) => {
    const left = x;
    const drawnZones = zones.map((copies) => {
      const [zoneLeft, width] = [x + 2, 8 * copies + 4];
      x += width + 2;
      const squares = Array.from(
        { length: copies },
        (_, index) =>
          html`<rect class="copied" x="${zoneLeft + 3 + 8 * index}" y="8.5" width="6" height="6" rx="1"/>`,
      );
      return html`<rect x="${zoneLeft}" y="3.5" width="${width}" height="16" rx="2"/>${squares}`;
    });
    const frame = html`<rect class="city" x="${left}" y=".5" width="${x + 2 - left}" height="22" rx="3"/>`;
    x += 6;
    return html`${regions.length > 1 ? frame : undefined}${drawnZones}`;
  });
  return html`<svg aria-hidden="true" width="${x - 3}" height="23">${shapes}</svg>`;
}
