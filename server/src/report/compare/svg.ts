/**
 * Draws a cluster as an SVG for a design document. It has the cards and squares of the report's drawing, but places them
 * itself, because an SVG has no layout of its own. It has no styles, scripts or links.
 */

import type { Language } from '#core/base';
import { type OptionSheet, shortened, type TopologyInstance, type TopologyNode } from '#core/model';
import { cardNodesOf, instancesIn, isMachine, isRegion, isStore, nodeName } from '../drawing';
import { html, type Markup } from '../markup';
import { instanceRoleName, roleName } from '../role-names';
import { remarkOn } from './remarks';

const colours = { text: '#1f2328', faint: '#59636e', line: '#c4cbd3', frame: '#f6f8fa', added: '#1a7f37' };
const storeColours = { tikv: ['#0969da', '#ddebfb'], tiflash: ['#8250df', '#ede6fb'] } as const;

/** The sizes in pixels. A character of a name is taken to be `character` wide. */
const px = { width: 440, square: 22, gap: 5, padding: 10, title: 22, character: 7.2, minCard: 120 };

/** A drawn part, with its top left corner at the origin. */
interface Box {
  readonly width: number;
  readonly height: number;
  readonly markup: Markup;
}

/** Returns the picture as an element of a page. With `isFile`, it has the namespace that a file of its own needs. */
export function clusterSvg(sheet: OptionSheet, title: string, language: Language, isFile = false): Markup {
  const { topology } = sheet;
  const regions = topology.children.filter(isRegion);
  const others = cardNodesOf({
    ...topology,
    children: topology.children.filter((node) => !regions.includes(node)),
  });
  const cardsOf = (nodes: readonly TopologyNode[], width: number) => {
    const isCrowded = nodes.some((node) => instancesIn(node).length > 24);
    const columns = isCrowded ? 1 : Math.min(nodes.length, Math.floor(width / px.minCard));
    const cardWidth = Math.floor((width - (columns - 1) * px.padding) / columns);
    return nodes.map((node) =>
      framed(node, contentOf(node, cardWidth - 2 * px.padding, sheet), cardWidth, '#fff', sheet, language),
    );
  };
  const inner = px.width - 2 * px.padding;
  const frames = regions.map((region) =>
    framed(
      region,
      flowed(cardsOf(cardNodesOf(region), inner), inner, px.padding),
      px.width,
      colours.frame,
      sheet,
      language,
    ),
  );
  const { height, markup } = flowed([...frames, ...cardsOf(others, px.width)], px.width, px.padding);
  const [width, fullHeight] = [px.width + 2, height + 2];
  return html`<svg${isFile ? html` xmlns="http://www.w3.org/2000/svg"` : undefined} role="img" width="${width}" height="${fullHeight}" viewBox="-1 -1 ${width} ${fullHeight}" font-family="system-ui, sans-serif" font-size="12" fill="${colours.text}"><title>${title}</title>${markup}</svg>`;
}

/** Places boxes from left to right, and starts a new line when the width is used up. */
function flowed(boxes: readonly Box[], width: number, gap: number): Box {
  let [x, y, lineHeight] = [0, 0, 0];
  const placed = boxes.map((box) => {
    if (x > 0 && x + box.width > width) [x, y, lineHeight] = [0, y + lineHeight + gap, 0];
    const markup = html`<g transform="translate(${x} ${y})">${box.markup}</g>`;
    [x, lineHeight] = [x + box.width + gap, Math.max(lineHeight, box.height)];
    return markup;
  });
  return { width: y > 0 ? width : Math.max(0, x - gap), height: y + lineHeight, markup: html`${placed}` };
}

/** Shortens a text to fit a width. */
function fitted(text: string, width: number): string {
  return shortened(text, Math.floor(width / px.character));
}

function framed(
  node: TopologyNode,
  content: Box,
  width: number,
  fill: string,
  sheet: OptionSheet,
  language: Language,
): Box {
  const height = px.title + content.height + px.padding + px.gap;
  const room = width - 2 * px.padding;
  const [name, remark] = [fitted(nodeName(node, language), room), remarkOn(node, sheet, language)];
  const remarkMarkup =
    remark && html`<tspan dx="6" font-weight="400" font-size="11" fill="${colours.faint}">${remark}</tspan>`;
  return {
    width,
    height,
    markup: html`<rect width="${width}" height="${height}" rx="8" fill="${fill}" stroke="${colours.line}"/><text x="${px.padding}" y="18" font-weight="600">${name}${remarkMarkup}</text><g transform="translate(${px.padding} ${px.title + px.gap})">${content.markup}</g>`,
  };
}

/** Returns a line for each rack, then the machines with stores, and then the other machines. */
function contentOf(node: TopologyNode, width: number, sheet: OptionSheet): Box {
  const line = (box: Box): Box => ({ ...box, width });
  const racks = node.children
    .filter((child) => !isMachine(child))
    .map((rack) => {
      const name = html`<text y="11" font-size="11" fill="${colours.faint}">${fitted(rack.name, width)}</text>`;
      return line(
        flowed([{ width, height: 11, markup: name }, contentOf(rack, width, sheet)], width, px.gap),
      );
    });
  const machines = [
    ...node.instances.map((one) => [one]),
    ...node.children.filter(isMachine).map(({ instances }) => instances),
  ];
  const lines = [true, false].flatMap((hasStore) => {
    const boxes = machines
      .filter((instances) => instances.some(isStore) === hasStore)
      .map((instances) => machineOf(instances, width, sheet));
    return boxes.length === 0 ? [] : line(flowed(boxes, width, px.gap));
  });
  return flowed([...racks, ...lines], width, px.gap);
}

/** Returns the squares of a machine, joined by a bar if there are several. */
function machineOf(instances: readonly TopologyInstance[], width: number, sheet: OptionSheet): Box {
  const squares = flowed(
    instances.map((one) => squareOf(one, sheet)),
    width,
    2,
  );
  if (instances.length === 1) return squares;
  const bar = html`<rect y="${squares.height + 2}" width="${squares.width}" height="3" rx="1.5" fill="${colours.line}"/>`;
  return { ...squares, height: squares.height + 5, markup: html`${squares.markup}${bar}` };
}

function squareOf(instance: TopologyInstance, { addedIds, fills }: OptionSheet): Box {
  const { role, id } = instance;
  const size = px.square;
  const [dark, light] =
    role === 'tikv' || role === 'tiflash' ? storeColours[role] : [colours.line, colours.frame];
  const width = isStore(instance) ? size : Math.round(roleName(role).length * 6.5 + 10);
  const filled = Math.round(size * Math.min(1, fills.get(id) ?? 0));
  const content = isStore(instance)
    ? html`<rect y="${size - filled}" width="${size}" height="${filled}" rx="3" fill="${dark}" opacity=".8"/>`
    : html`<text x="${width / 2}" y="15" text-anchor="middle" font-size="11">${roleName(role)}</text>`;
  const [stroke, strokeWidth] = addedIds.has(id) ? [colours.added, 2.5] : [dark, 0.8];
  return {
    width,
    height: size,
    markup: html`<title>${instanceRoleName(instance)} ${id}</title><rect width="${width}" height="${size}" rx="4" fill="${light}"/>${content}<rect width="${width}" height="${size}" rx="4" fill="none" stroke="${stroke}" stroke-width="${strokeWidth}"/>`,
  };
}
