/** Draws the picture of a cluster as an SVG for a design document. It has no styles, scripts or links. */

import { groupBy } from '#core/base';
import type {
  MachineGroup,
  OptionSheet,
  PictureCity,
  PictureMachine,
  PictureZone,
  TopologyInstance,
} from '#core/model';
import { machinesIn } from '#core/present';
import { html, type Markup } from '../markup';
import { overfull, percentOf } from '../picture/appearance';
import { at, type Box, flowed, framed, stacked, textBox } from '../picture/boxes';
import { nodeName, serviceOrder } from '../picture/names';
import { instanceRoleName } from '../role-names';

const colours = {
  text: '#1f2328',
  line: '#d8dee4',
  frame: '#f3f5f7',
  node: '#ebf3fc',
  edge: '#c4dbf6',
  fill: '#0969da',
  track: '#d4d6d9',
  added: '#1a7f37',
  ignored: '#9a6700',
};

/** The sizes in pixels. */
const px = { width: 600, padding: 6, gap: 5, minNode: 84, line: 24, bar: 7, cell: 12 };

/** The most zones that stand side by side. */
const maxZonesPerBand = 3;

/** Returns the picture as an element of a page. With `isFile`, it has the namespace that a file of its own needs. */
export function clusterSvg(sheet: OptionSheet, title: string, isFile = false): Markup {
  const { cities, roles, links, bucket, warnings, waitsNote, notes } = sheet.picture;
  const zoneCount = cities.flatMap(({ zones }) => zones).length;
  const zoneWidth = widthOfOne(px.width, Math.min(maxZonesPerBand, zoneCount));
  const pills = links
    .filter(({ isShown }) => isShown)
    .map(({ title: ends, time, remarks, isBusy }) =>
      [`${isBusy ? '▲ ' : ''}${ends} ${time}`, ...remarks].join(' · '),
    )
    .map((text) =>
      framed(textBox(text, 'faint', px.width), 6, 2, html`rx="9" fill="none" stroke="${colours.line}"`),
    );
  const storage = bucket && { ...textBox(`S3 · ${bucket}`, 'plain', px.width - 12), width: px.width - 12 };
  // A document has no tooltips, so the hardware and the notes stand below the zones.
  const lines = [...roles, ...warnings, waitsNote, ...notes].map((line) => textBox(line, 'faint', px.width));
  const all = stacked(
    [
      flowed(
        cities.map((one) => city(one, zoneWidth, sheet)),
        px.width,
        px.gap,
      ),
      ...(storage
        ? [framed(storage, 6, 4, html`rx="6" fill="${colours.node}" stroke="${colours.edge}"`)]
        : []),
      flowed(pills, px.width, px.gap),
      stacked(lines),
    ],
    px.gap,
  );
  const { width, height, markup } = framed(all, px.padding, px.padding, html`rx="8" fill="#fff"`);
  return html`<svg${isFile ? html` xmlns="http://www.w3.org/2000/svg"` : undefined} role="img" width="${width}" height="${height}" viewBox="0 0 ${width} ${height}" font-family="system-ui, sans-serif" font-size="11" fill="${colours.text}"><title>${title}</title>${markup}</svg>`;
}

/** Returns the width of each of `count` boxes that fill a row. */
function widthOfOne(width: number, count: number): number {
  return Math.floor((width - (count - 1) * px.gap) / count);
}

/** Returns a name with its remark, which moves below it if both do not fit. */
function heading(name: string, remark: string, width: number): Box {
  const small = textBox(remark, 'faint', width);
  return flowed([textBox(name, 'title', width), { ...small, markup: at(0, 3, small) }], width, 2);
}

function city({ node, remark, distance, zones }: PictureCity, zoneWidth: number, sheet: OptionSheet): Box {
  const inner = zoneWidth - 2 * px.padding;
  const contents = zones.map((zone) => zoneContent(zone, inner, sheet));
  const height = Math.max(...contents.map((box) => box.height));
  const cards = zones.map(({ node: { kind }, isIgnored }, index) =>
    framed(
      { markup: html`${contents[index]?.markup}`, width: inner, height },
      px.padding,
      px.padding,
      html`rx="10" fill="none" stroke="${isIgnored ? colours.ignored : colours.line}"${isIgnored || kind === 'unplaced' ? html` stroke-dasharray="4 3"` : undefined}`,
    ),
  );
  const row = flowed(cards, px.width, px.gap);
  const words = [remark, distance?.text].filter(Boolean).join(' · ');
  return stacked([heading(node?.name ?? '', node ? words : '', row.width), row], 2);
}

function zoneContent({ name, remark, group, waits }: PictureZone, width: number, sheet: OptionSheet): Box {
  const nodes = sheet.picture.density === 'many' ? cells(group, width, sheet) : racks(group, width, sheet);
  return stacked(
    [heading(name, remark.text, width), nodes, textBox(waits.join(' · '), 'faint', width)],
    px.gap,
  );
}

/** Returns the frame of a rack or a machine, with its name above its content. */
function named(name: string, contentIn: (width: number) => Box, width: number): Box {
  const content = stacked([textBox(name, 'faint', width - 6), contentIn(width - 6)], 2);
  return framed({ ...content, width: width - 6 }, 3, 3, html`rx="7" fill="${colours.frame}"`);
}

function racks({ racks: inner, machines }: MachineGroup, width: number, sheet: OptionSheet): Box {
  const shared = machines.filter(({ instances }) => instances.length > 1);
  const count = inner.length + shared.length;
  const frameWidth = widthOfOne(width, Math.max(1, Math.min(count, Math.floor(width / 180))));
  const frames = [
    ...inner.map((rack) => named(rack.node.name, (room) => racks(rack, room, sheet), frameWidth)),
    ...shared.map((one) => named(one.name, (room) => rows([one], room, sheet), frameWidth)),
  ];
  const alone = machines.filter((one) => !shared.includes(one));
  return stacked([flowed(frames, width, px.gap), rows(alone, width, sheet)], px.gap);
}

/** Returns a row for the roles without data, one for TiKV, and one for TiFlash. */
function rows(machines: readonly PictureMachine[], width: number, sheet: OptionSheet): Box {
  const nodes = machines.flatMap((machine) =>
    machine.instances.map((instance) => ({
      instance,
      name: nodeName(instance, machine, machine.instances.length === 1),
    })),
  );
  const byRole = groupBy(nodes, ({ instance }) => String(instance.role));
  const row = (own: typeof nodes) => {
    const minWidth = own.some(({ name }) => name.length > 7) ? 2 * px.minNode : px.minNode;
    const nodeWidth = widthOfOne(width, Math.max(1, Math.min(own.length, Math.floor(width / minWidth))));
    return flowed(
      own.map(({ instance, name }) => box(instance, name, nodeWidth, sheet)),
      width,
      px.gap,
    );
  };
  return stacked(
    [serviceOrder, ['tikv'], ['tiflash']].map((roles) =>
      row(roles.flatMap((role) => byRole.get(role) ?? [])),
    ),
    px.gap,
  );
}

/** Returns the other roles, and below them a small cell for each TiKV. */
function cells(zone: MachineGroup, width: number, sheet: OptionSheet): Box {
  const isTikv = ({ role }: TopologyInstance) => role === 'tikv';
  const others = machinesIn(zone).map((one) => ({
    ...one,
    instances: one.instances.filter((node) => !isTikv(node)),
  }));
  const cellsOf = (machines: readonly PictureMachine[], room: number) =>
    flowed(
      machines.flatMap(({ instances }) =>
        instances.filter(isTikv).map((one) => box(one, '', px.cell, sheet)),
      ),
      room,
      2,
    );
  const frames = zone.racks.map((rack) =>
    named(rack.node.name, (room) => cellsOf(machinesIn(rack), room), width),
  );
  return stacked([rows(others, width, sheet), ...frames, cellsOf(zone.machines, width)], px.gap);
}

/** Returns a node. Without a name it is a small cell, which fills from the bottom. */
function box(
  instance: TopologyInstance,
  name: string,
  width: number,
  { picture, addedIds }: OptionSheet,
): Box {
  const fill = picture.fills[instance.id];
  const height = name === '' ? 16 : px.line + (fill === undefined ? 0 : px.bar + 3);
  const share = Math.min(1, fill ?? 0);
  const figure = fill === undefined ? '' : fill > 1 ? overfull : `${percentOf(fill)} %`;
  const bar = (length: number, colour: string, from = 0) =>
    html`<rect x="${5 + Math.round(from * (width - 10))}" y="${px.line - 2}" width="${Math.ceil(length * (width - 10))}" height="${px.bar}" fill="${colour}"/>`;
  const disk =
    name === ''
      ? html`<rect y="${Math.round(height * (1 - share))}" width="${width}" height="${Math.round(height * share)}" fill="${colours.fill}" opacity=".7"/>`
      : html`<text x="${width - 5}" y="16" text-anchor="end" font-size="10.5">${figure}</text>${bar(1, colours.track)}${bar(share, colours.fill)}${picture.diskLimit && bar(1.5 / width, colours.text, picture.diskLimit)}`;
  const stroke = addedIds.has(instance.id)
    ? html`stroke="${colours.added}" stroke-width="1.5" stroke-dasharray="4 2"`
    : html`stroke="${colours.edge}"`;
  const text = name && at(5, 5, textBox(name, 'name', width - 10 - 6 * figure.length));
  const markup = html`<title>${instanceRoleName(instance)} ${instance.id}</title><rect width="${width}" height="${height}" rx="${name ? 6 : 2}" fill="${colours.node}" ${stroke}/>${text}${fill === undefined ? undefined : disk}`;
  return { width, height, markup };
}
