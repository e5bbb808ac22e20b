import type { Language } from '#core/base/messages/message';
import type { TopologyInstance } from '#core/model/results/topology';
import { width as columnsOf } from '#core/model/results/width';
import type { Choices } from './choice';
import type { Box, Chip, Layout, Metrics } from './layout';
import { html, type Markup } from './markup';
import { roleName, shortRoleName } from './role-names';
import { words } from './words';

export interface Drawing {
  readonly svg: Markup;
  /** The boxes and chips that a domain of the results names, by its spelling. */
  readonly idsOf: (domain: string) => readonly number[];
  /** The chip of an instance, by its id. */
  readonly idsOfInstance: (id: string) => readonly number[];
  /** All boxes, parents before children, for the table beside the drawing. */
  readonly boxes: readonly Box[];
}

interface Pen {
  readonly metrics: Metrics;
  readonly language: Language;
  readonly choices: Choices | undefined;
  readonly idsOf: Drawing['idsOf'];
}

/**
 * The cluster as nested failure domains. With `choices` each of them, each machine and each process is a button. `caption`: id of the
 * element that describes the picture.
 */
export function draw(
  { root, metrics }: Layout,
  language: Language,
  caption: string,
  choices?: Choices,
): Drawing {
  const boxes = allBoxes(root);
  const byDomain = new Map<string, number[]>();
  // PD compares labels without case: results may spell a domain as another of its stores does.
  const remember = (domain: string, id: number) => {
    const ids = byDomain.get(domain.toLowerCase());
    if (ids === undefined) byDomain.set(domain.toLowerCase(), [id]);
    else ids.push(id);
  };
  const byInstance = new Map<string, number>();
  for (const { id, node, chips } of boxes) {
    for (const domain of node.domains) remember(domain, id);
    for (const chip of chips) {
      byInstance.set(chip.instance.id, chip.id);
      for (const domain of chip.instance.domains) remember(domain, chip.id);
    }
  }
  const idsOfInstance = (id: string) => [byInstance.get(id) ?? []].flat();
  // Labels that the drawing has no level for: what falls with them is shown one by one.
  const idsOf = (domain: string) =>
    byDomain.get(domain.toLowerCase()) ?? (choices?.membersOf(domain) ?? []).flatMap(idsOfInstance);
  const pen: Pen = { metrics, language, choices, idsOf };
  const [width, height] = [Math.ceil(root.width), Math.ceil(root.height)];
  const svg = html`<svg class="topology ${metrics.density}" width="${width}" height="${height}" viewBox="0 0 ${width} ${height}" role="group" aria-labelledby="${caption}">${drawBox(root, pen)}</svg>`;
  return { svg, boxes, idsOf, idsOfInstance };
}

function allBoxes(box: Box): Box[] {
  return [box, ...box.boxes.flatMap(allBoxes)];
}

function drawBox(box: Box, pen: Pen): Markup {
  const inside = [
    ...box.chips.map((chip) => drawChip(chip, isTwin(chip, box), pen)),
    ...box.boxes.map((child) => drawBox(child, pen)),
  ];
  if (box.node.kind === 'cluster') return html`<g>${inside}</g>`;
  const title = boxTitle(box, pen.language);
  const choice = pen.choices?.of(title, box.node.domains);
  const button = choice && buttonOf(choice.button, box.node.domains, pen);
  const frame = html`<rect class="box" x="${box.x}" y="${box.y}" width="${box.width}" height="${box.height}" rx="6"${button}/>`;
  return html`<g class="domain ${box.node.kind}" data-box="${box.id}"><title>${choice?.title ?? title}</title>${frame}${drawTitle(box, title, pen)}${inside}</g>`;
}

/** A box or a chip that can be chosen: the arrow keys lead from one to the next, so that a drawing is one stop for Tab. */
function buttonOf(button: Markup, domains: readonly string[], { idsOf }: Pen): Markup {
  const boxes = domains.slice(0, 1).flatMap(idsOf).join(' ');
  return html` ${button} tabindex="-1" data-boxes="${boxes}"`;
}

/** What stands on a box: `zone z1`, an address, or why its place is not known. */
export function boxTitle({ node }: Box, language: Language): string {
  switch (node.kind) {
    case 'cluster':
      return node.name;
    case 'label':
      return `${node.level} ${node.name}`;
    case 'machine':
      return node.name;
    case 'unplaced':
      return words.unplaced[language];
    case 'unscheduled':
      return words.unscheduled[language];
  }
}

function drawTitle(box: Box, title: string, { metrics }: Pen): Markup | undefined {
  if (box.head === 0) return undefined;
  const room = Math.floor((box.width - 2 * metrics.pad - 14) / metrics.letter);
  const shown = clip(title, room);
  const x = box.x + metrics.pad;
  const y = box.y + box.head - 7;
  const address = addressOf(box);
  const aside =
    address !== undefined && metrics.density === 'full' && columnsOf(title) + address.length + 2 < room
      ? html`<text class="aside" x="${box.x + box.width - metrics.pad - 14}" y="${y}">${address}</text>`
      : undefined;
  const cross = html`<text class="cross" aria-hidden="true" x="${box.x + box.width - metrics.pad}" y="${y}">✕</text>`;
  return html`<text class="title" x="${x}" y="${y}">${shown}</text>${aside}${cross}`;
}

/** The address of a labelled domain that is one machine. */
export function addressOf({ node }: Box): string | undefined {
  if (node.kind !== 'label') return undefined;
  return node.domains.find((domain) => domain.startsWith('machine='))?.slice('machine='.length);
}

function drawChip({ id, instance, x, y }: Chip, twin: boolean, pen: Pen): Markup {
  const { chipWidth, chipHeight, density } = pen.metrics;
  const label = density === 'dots' ? undefined : chipLabel(instance, twin, pen.metrics);
  const text =
    label === undefined
      ? undefined
      : html`<text x="${x + chipWidth / 2}" y="${y + chipHeight / 2}">${clip(label, Math.floor(chipWidth / 5.6))}</text>`;
  const title = `${roleName(instance.role)} ${instance.id}`;
  const choice = pen.choices?.of(title, instance.domains);
  const button = choice && buttonOf(choice.button, instance.domains, pen);
  const rect = html`<rect x="${x}" y="${y}" width="${chipWidth}" height="${chipHeight}" rx="${density === 'dots' ? 2 : 4}"${button}/>`;
  return html`<g class="chip ${instance.role}" data-box="${id}"><title>${choice?.title ?? title}</title>${rect}${text}</g>`;
}

/** Another of its kind is in the same box. */
function isTwin({ instance }: Chip, { chips }: Box): boolean {
  return chips.some((chip) => chip.instance !== instance && chip.instance.role === instance.role);
}

/** Twins with their port, Pods with their number. */
function chipLabel({ role, id }: TopologyInstance, twin: boolean, { density }: Metrics): string {
  if (density === 'compact') return shortRoleName(role);
  const number = twin ? /[:-](\d+)$/.exec(id)?.[1] : undefined;
  return number === undefined ? roleName(role) : `${roleName(role)} ${number}`;
}

/** At most `columns` columns wide. */
function clip(text: string, columns: number): string {
  if (columnsOf(text) <= columns) return text;
  let shown = '';
  for (const character of text) {
    if (columnsOf(shown + character) >= columns) break;
    shown += character;
  }
  return `${shown}…`;
}
