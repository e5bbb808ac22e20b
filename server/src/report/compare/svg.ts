/** Draws the picture of a cluster as an SVG for a design document. It has no styles, scripts or links. */

import type { Role } from '#core/base';
import type {
  MachineGroup,
  OptionSheet,
  Picture,
  PictureCity,
  PictureLink,
  PictureMachine,
  TopologyInstance,
} from '#core/model';
import { html, type Markup } from '../markup';
import { isStore } from '../picture/appearance';
import { at, type Box, flowed, framed, stacked, textBox } from '../picture/boxes';
import { middleStep, stepsPerColumn, wiresOf } from '../picture/wires';
import { instanceRoleName, roleName } from '../role-names';

const colours = { text: '#1f2328', faint: '#59636e', line: '#c4cbd3', frame: '#f3f5f7', added: '#1a7f37' };

/** The frame of a zone or a city that PD ignores. */
const ignoredStroke = html`stroke="#9a6700" stroke-dasharray="4 3"`;

/** The dark and the light colour of each role. */
const roleColours: Partial<Record<Role, readonly [string, string]>> = {
  tidb: ['#bf8700', '#fdf3e1'],
  tiproxy: ['#bf8700', '#fdf3e1'],
  tikv: ['#0969da', '#e4effc'],
  tiflash: ['#8250df', '#f3edfc'],
};

/** The sizes in pixels. The zones share the width `zones`, but each gets at least `minZone`. */
const px = {
  heads: 128,
  zones: 432,
  minZone: 144,
  lane: 26,
  cell: 104,
  padding: 6,
  gap: 4,
  box: 40,
  square: 11,
  stem: 14,
};

/** The most zones that stand side by side. */
const maxZonesPerBand = 6;

/** Some cities side by side, with the middle of each zone and of each that the application uses. */
interface Band extends Box {
  readonly middles: readonly number[];
  readonly application: readonly number[];
}

/** Returns the picture as an element of a page. With `isFile`, it has the namespace that a file of its own needs. */
export function clusterSvg(sheet: OptionSheet, title: string, isFile = false): Markup {
  const { cities, application, bucket, warnings, waitsNote, notes } = sheet.picture;
  const bands = bandsOf(cities).map((some) => band(some, sheet));
  const [first, last] = [bands[0], bands.at(-1)];
  const zones = stacked(bands, 2 * px.padding);
  const body = stacked([zones, links(sheet.picture, bands.length === 1 ? first : undefined, zones.width)]);
  const pill = (text: string, attributes: Markup) =>
    framed(textBox(text, 'plain', px.zones - 24), 10, 5, attributes);
  const parts = [body];
  if (application && first) {
    const box = pill(application, html`rx="12" fill="#fff" stroke="${colours.faint}"`);
    parts.unshift(
      connected(box, first.application.length > 0 ? first.application : first.middles, body.width, 'above'),
    );
  }
  if (bucket && last) {
    const [dark, light] = roleColours.tiflash ?? [];
    const box = pill(`S3 · ${bucket}`, html`rx="${px.zones}" ry="5" fill="${light}" stroke="${dark}"`);
    parts.push(connected(box, last.middles, body.width, 'below'));
  }
  const all = stacked(
    [stacked(parts), ...[...warnings, waitsNote, ...notes].map((note) => textBox(note, 'faint', body.width))],
    px.gap,
  );
  const { width, height, markup } = framed(all, px.padding, px.padding, html`rx="8" fill="#fff"`);
  return html`<svg${isFile ? html` xmlns="http://www.w3.org/2000/svg"` : undefined} role="img" width="${width}" height="${height}" viewBox="0 0 ${width} ${height}" font-family="system-ui, sans-serif" font-size="11" fill="${colours.text}"><title>${title}</title>${markup}</svg>`;
}

/** Returns a box above or below the zones, with a line to each of `ends`. */
function connected(box: Box, ends: readonly number[], width: number, side: 'above' | 'below'): Box {
  const middle = (Math.min(...ends) + Math.max(...ends)) / 2;
  const [top, start, step] =
    side === 'above' ? [0, box.height, px.stem / 2] : [px.stem, px.stem, -px.stem / 2];
  const path = ends.map((end) => `M${middle} ${start}v${step}H${end}v${step}`).join('');
  const left = Math.max(0, Math.min(middle - box.width / 2, width - box.width));
  const markup = html`<path d="${path}" fill="none" stroke="${colours.faint}"/>${at(left, top, box)}`;
  return { width, height: box.height + px.stem, markup };
}

/** Returns the links: as lines below a single band, as a list below several bands, or as their table. */
function links({ lines, linkTable }: Picture, band: Band | undefined, width: number): Box {
  const textOf = ({ time, remarks, isBusy }: PictureLink) =>
    [isBusy ? `▲ ${time}` : time, ...remarks].join(' · ');
  if (linkTable) {
    const rows = [
      [linkTable.title, ...linkTable.rows.slice(0, -1).map(({ site }) => site)],
      ...linkTable.rows.slice(1).map(({ site, links: own }) => [site, ...own.map(textOf)]),
    ].map((texts) =>
      flowed(
        texts.map((text) => ({ ...textBox(text, 'faint', px.cell), width: px.cell })),
        Number.POSITIVE_INFINITY,
        px.gap,
      ),
    );
    return framed(stacked(rows), 0, px.padding, html`fill="none"`);
  }
  const pill = (text: string) =>
    framed(textBox(text, 'faint', width), 6, 2, html`rx="9" fill="#fff" stroke="${colours.line}"`);
  if (band === undefined)
    return flowed(
      lines.map((line) => pill(`${line.title} ${textOf(line)}`)),
      width,
      px.gap,
    );
  const [first = 0, second = 0] = band.middles;
  const xOf = (step: number) => {
    const column = Math.floor(step / stepsPerColumn);
    return Math.round(
      (band.middles[column] ?? 0) + ((step - middleStep(column)) * (second - first)) / stepsPerColumn,
    );
  };
  const wires = wiresOf(lines).map(({ line, from, to, lane }) => {
    const y = lane * px.lane - px.padding;
    const label = pill(line.isShared ? `${line.title} ${textOf(line)}` : textOf(line));
    return {
      bottom: y + label.height / 2,
      path: `M${xOf(from)} 0V${y}H${xOf(to)}V0`,
      label: at((xOf(from) + xOf(to) - label.width) / 2, y - label.height / 2, label),
    };
  });
  const markup = html`<path d="${wires.map(({ path }) => path).join('')}" fill="none" stroke="${colours.faint}"/>${wires.map(({ label }) => label)}`;
  return { width, height: Math.max(0, ...wires.map(({ bottom }) => bottom)), markup };
}

/** Keeps all cities in one band if they fit. Otherwise each city gets as many bands as it needs. */
function bandsOf(cities: readonly PictureCity[]): (readonly PictureCity[])[] {
  if (cities.flatMap(({ zones }) => zones).length <= maxZonesPerBand) return [cities];
  return cities.flatMap((city) =>
    Array.from({ length: Math.ceil(city.zones.length / maxZonesPerBand) }, (_, index) => {
      const zones = city.zones.slice(index * maxZonesPerBand, (index + 1) * maxZonesPerBand);
      return [{ ...city, zones }];
    }),
  );
}

function band(cities: readonly PictureCity[], sheet: OptionSheet): Band {
  const { rows, isDense } = sheet.picture;
  const { padding } = px;
  const zoneWidth = Math.max(px.minZone, Math.floor(px.zones / cities.flatMap(({ zones }) => zones).length));
  const inner = zoneWidth - 2 * padding;
  const titled = (title: string, lines: readonly string[], width: number) =>
    stacked([textBox(title, 'title', width), ...lines.map((line) => textBox(line, 'faint', width))]);
  // A line breaks only between two phrases.
  const phrases = (texts: readonly string[]) =>
    flowed(
      texts.map((text, index) => textBox(index < texts.length - 1 ? `${text} ·` : text, 'faint', inner)),
      inner,
      0,
    );
  const rowHeads = rows.map(({ title, lines }) => titled(title, lines, px.heads - padding));
  // Each column is a list of boxes: the head of the zone, one for each row, and the waits.
  const heads = [stacked([]), ...(isDense ? [stacked(rowHeads, padding)] : rowHeads), stacked([])];
  const frames = cities.map((city) => ({
    ...city,
    head: titled(city.node?.name ?? '', [], city.zones.length * inner),
    columns: city.zones.map(({ name, remarks, cells, waits }) => [
      stacked([titled(name, [], inner), phrases(remarks)]),
      ...cells.map((cell) => group(cell, inner, sheet)),
      phrases(waits),
    ]),
  }));
  const allColumns = [heads, ...frames.flatMap(({ columns }) => columns)];
  const rowHeights = heads.map((_, row) => Math.max(...allColumns.map((boxes) => boxes[row]?.height ?? 0)));
  const aligned = (boxes: readonly Box[]) =>
    stacked(
      boxes.map((box, row) => ({ ...box, width: inner, height: rowHeights[row] ?? 0 })),
      padding + 2,
    );
  const top = Math.max(0, ...frames.map(({ head }) => head.height && head.height + padding));
  const height = top + aligned(heads).height + (top > 0 ? 3 : 2) * padding;
  const parts = [at(0, top + padding, aligned(heads))];
  const middles: number[] = [];
  const application: number[] = [];
  let x = px.heads;
  for (const { head, zones, columns, isIgnored: isCityIgnored } of frames) {
    if (head.height > 0)
      parts.push(
        html`<rect x="${x}" width="${zones.length * (zoneWidth + padding) + padding}" height="${height}" rx="10" fill="${colours.frame}"${isCityIgnored ? html` ${ignoredStroke}` : undefined}/>`,
        at(x + 2 * padding, padding / 2, head),
      );
    x += padding;
    for (const [index, { node, hasApplication, isIgnored }] of zones.entries()) {
      const look = html`rx="8" fill="#fff" ${isIgnored ? ignoredStroke : html`stroke="${colours.line}"`}${node.kind === 'unplaced' ? html` stroke-dasharray="4 3"` : undefined}`;
      parts.push(at(x, top, framed(aligned(columns[index] ?? []), padding, padding, look)));
      middles.push(x + zoneWidth / 2);
      if (hasApplication) application.push(x + zoneWidth / 2);
      x += zoneWidth + padding;
    }
    if (head.height > 0) x += padding;
  }
  return { width: x, height, markup: html`${parts}`, middles, application };
}

function group({ racks, machines }: MachineGroup, width: number, sheet: OptionSheet): Box {
  const frames = racks.map((rack) =>
    named(rack.node.name, (room) => group(rack, room, sheet), width, 'none'),
  );
  return flowed([...frames, ...machines.map((one) => machine(one, width, sheet))], width, px.gap);
}

/** Returns the frame of a rack or a machine, with its name above its content. */
function named(name: string, contentIn: (width: number) => Box, width: number, fill: string): Box {
  const content = stacked([textBox(name, 'faint', width - 6), contentIn(width - 6)]);
  return framed(content, 3, 3, html`rx="4" fill="${fill}" stroke="${colours.line}"`);
}

function machine({ name, instances }: PictureMachine, width: number, sheet: OptionSheet): Box {
  const { isDense } = sheet.picture;
  const boxesIn = (room: number, textOf: (one: TopologyInstance) => string, minWidth: number) =>
    flowed(
      instances.map((one) => box(one, textBox(textOf(one), 'plain', room - 6), minWidth, sheet)),
      room,
      isDense ? 0 : 2,
    );
  if (isDense) return boxesIn(width, (one) => (isStore(one) ? '' : roleName(one.role)) + name, px.square);
  if (instances.length === 1) return boxesIn(width, () => name, px.box);
  return named(name, (room) => boxesIn(room, ({ role }) => roleName(role), 0), width, colours.frame);
}

function box(
  instance: TopologyInstance,
  text: Box,
  minWidth: number,
  { picture, addedIds, fills }: OptionSheet,
): Box {
  const { role, id } = instance;
  const [dark, light] = roleColours[role] ?? ['#8c959f', colours.frame];
  const [width, height] = [Math.max(minWidth, text.width + 6), picture.isDense ? 15 : text.height + 9];
  const filled = isStore(instance) ? Math.ceil((width - 2) * Math.min(1, fills.get(id) ?? 0)) : 0;
  const bar =
    filled > 0
      ? html`<rect x="1" y="${height - 4}" width="${filled}" height="3" fill="${dark}"/>`
      : undefined;
  const stroke = addedIds.has(id)
    ? html`stroke="${colours.added}" stroke-width="2" stroke-dasharray="4 2"`
    : html`stroke="${dark}" stroke-width=".7"`;
  const markup = html`<title>${instanceRoleName(instance)} ${id}</title><rect width="${width}" height="${height}" rx="3" fill="${light}" ${stroke}/>${bar}${text.height > 0 ? at((width - text.width) / 2, (height - text.height) / 2, text) : undefined}`;
  return { width, height, markup };
}
