/** Writes a `Picture` as HTML. The style sheet lays it out as a grid, or lets its zones wrap where that does not fit. */

import { punctuation, trAs, translate, withTerms } from '#core/base';
import {
  bucketPath,
  instancesIn,
  type MachineGroup,
  type Picture,
  type PictureCity,
  type PictureLink,
  type PictureMachine,
  type PictureZone,
  partName,
  statusMarks,
  type TopologyInstance,
  type TopologyNode,
} from '#core/model';
import { withColouredMarks } from '../compare/table';
import type { View } from '../links';
import { html, type Markup } from '../markup';
import { instanceRoleName, roleName } from '../role-names';
import { classOf, type DrawingAppearance, isStore, type PartButtons, type PictureText } from './appearance';
import { middleStep, stepsPerColumn, wiresOf } from './wires';

/** The most columns that a grid has. */
export const maxColumns = 8;

const cutWord = trAs('a link', 'cut');

interface Context extends DrawingAppearance, View {
  readonly picture: Picture;
  readonly buttons: PartButtons;
  /** The number that identifies each instance in the HTML, as its `data-node` attribute. */
  readonly nodeNumbers: ReadonlyMap<TopologyInstance, number>;
}

/** Returns a picture without a heading or a caption. */
export function drawPicture(
  picture: Picture,
  buttons: PartButtons,
  appearance: DrawingAppearance,
  view: View,
): Markup {
  const { topology, rows, cities, isDense } = picture;
  const nodeNumbers = new Map(instancesIn(topology).map((one, index) => [one, index]));
  const context = { ...appearance, ...view, picture, buttons, nodeNumbers };
  const zones = cities.flatMap((city) => city.zones);
  const rowCount =
    rows.length +
    Number(zones.some(({ node, waits }) => waits.length > 0 || appearance.reaches?.get(node)?.length));
  const heads = rows.map(
    ({ key, title, lines }) =>
      html`<p><b>${remarkOf({ kind: 'role', subject: key }, title, context)}</b>${lines.map((line) => html` <small>${line}</small>`)}</p>`,
  );
  return html`<div class="cards ${isDense ? 'many' : 'named'}"${isDense ? undefined : html` data-columns="${zones.length}" data-rows="${rowCount}"`}><div class="sheet"><div class="heads">${heads}</div>${client(zones, context)}${cities.map((city) => frame(city, context))}${lines(context)}${bucket(context)}</div>${linkTable(context)}${picture.warnings.map((text) => html`<p>${withColouredMarks(text)}</p>`)}</div>`;
}

function remarkOf(about: PictureText, text: Markup | string, { buttonOf }: Context): Markup | string {
  const button = buttonOf?.(about);
  return button ? part(html`class="remark"`, button, text) : text;
}

/** Returns the application, with a line to each zone whose TiDB it uses. */
function client(zones: readonly PictureZone[], context: Context): Markup | undefined {
  const { application } = context.picture;
  if (application === undefined) return undefined;
  const ends = zones.flatMap(({ hasApplication }, index) => (hasApplication ? middleStep(index) : []));
  const [first, last] = [ends[0], ends.at(-1)];
  const forks = ends.slice(1).map((end, index) => html`<i data-from="${ends[index]}" data-to="${end}"></i>`);
  const place =
    first === undefined || last === undefined
      ? undefined
      : html` data-from="${first - stepsPerColumn / 2}" data-to="${last + stepsPerColumn / 2}"`;
  return html`<div class="client"><p${place}><span>${remarkOf({ kind: 'application' }, application, context)}</span></p>${forks}</div>`;
}

function lines(context: Context): Markup | undefined {
  const wires = wiresOf(context.picture.lines).map(
    ({ line, from, to, lane }) =>
      html`<p class="wire${line.isShared ? ' shared' : ''}${context.cutLinks?.has(line.name) ? ' severed' : ''}" data-from="${from}" data-to="${to}" data-lane="${lane}"><span>${linkText(line, context)}</span></p>`,
  );
  return wires.length === 0 ? undefined : html`<div class="wires">${wires}</div>`;
}

function linkTable(context: Context): Markup | undefined {
  if (context.picture.linkTable === undefined) return undefined;
  const { title, rows: sites } = context.picture.linkTable;
  const heads = sites.slice(0, -1).map(({ site }) => html`<th scope="col">${site}</th>`);
  const rows = sites
    .slice(1)
    .map(
      ({ site, links }) =>
        html`<tr><th scope="row">${site}</th>${links.map((link) => html`<td>${linkText(link, context)}</td>`)}</tr>`,
    );
  return html`<table class="trips"><thead><tr><th scope="col">${title}</th>${heads}</tr></thead><tbody>${rows}</tbody></table>`;
}

function linkText({ name, title, time, remarks, isBusy }: PictureLink, context: Context): Markup | string {
  const mark = isBusy ? html`<span class="value warning">▲</span> ` : undefined;
  const figures = html`<span class="unit">${time}</span>${remarks.map((remark) => html` <small>${remark}</small>`)}`;
  const ends = html`<span class="ends">${title} </span>`;
  // The style sheet shows one of the two texts, depending on the moment of the simulation.
  const text = context.cutLinks?.has(name)
    ? html`${ends}<span class="if-cut value failed">${statusMarks.failed} ${translate(cutWord, context.language)}</span><span class="if-whole">${figures}</span>`
    : html`${mark}${ends}${figures}`;
  return remarkOf({ kind: 'link', subject: name }, text, context);
}

function frame({ node, zones, isIgnored }: PictureCity, context: Context): Markup {
  const head = node && html`<p>${label(node, node.name, context)}</p>`;
  return html`<div class="region${head && ' framed'}${isIgnored ? ' ignored' : ''}" data-zones="${zones.length}">${head}${zones.map((zone) => card(zone, context))}</div>`;
}

function card(zone: PictureZone, context: Context): Markup {
  const { node, name, cells, waits, hasApplication, isIgnored } = zone;
  const remarks = context.remarksOf?.(zone) ?? zone.remarks;
  const { isDense, rows } = context.picture;
  const { attributes, head } = context.extrasOf?.(node) ?? {};
  const title = html`<p>${head}${label(node, name, context)} <small>${remarks.map((text, index) => html`${index > 0 ? ' · ' : ''}<span class="unit">${text}</span>`)}</small></p>`;
  const contents = cells.map((cell, index) => {
    const row = isDense ? undefined : rows[index];
    return html`<div class="rows"${row?.name && html` data-role="${row.name}"`}>${group(cell, context)}</div>`;
  });
  const foot =
    waits.length > 0
      ? html`<div class="waits${hasApplication ? ' used' : ''}">${waits.map((text) => html`<span>${text}</span> `)}</div>`
      : undefined;
  return html`<div class="card${node.kind === 'unplaced' || node.kind === 'unscheduled' ? ' unplaced' : ''}${isIgnored ? ' ignored' : ''}"${attributes}>${title}${contents}${foot ?? effects(zone, context)}</div>`;
}

/** Returns what the zone's TiDB can do while the network is cut. A zone names its sites unless it is one. */
function effects({ node, sites }: PictureZone, { reaches }: Context): Markup | undefined {
  const lines = reaches?.get(node)?.map(({ site, status, effect }) => {
    const name = site === '' || (sites.length === 1 && sites[0] === site) ? undefined : html`<b>${site}</b> `;
    return html`<p class="value ${status}">${statusMarks[status]} ${name}${effect}</p>`;
  });
  return lines?.length ? html`<div class="effects">${lines}</div>` : undefined;
}

function group({ racks, machines }: MachineGroup, context: Context): Markup {
  const frames = racks.map(
    (rack) =>
      html`<div class="rack">${label(rack.node, rack.node.name, context)}${together([group(rack, context)], context)}</div>`,
  );
  return html`${frames}${machines.map((one) => machine(one, context))}`;
}

/** Returns a machine. With one instance it is one box, and otherwise it has a box for each. */
function machine({ node, name, instances }: PictureMachine, context: Context): Markup {
  const { isDense } = context.picture;
  const textOf = (one: TopologyInstance) =>
    isDense
      ? (isStore(one) ? '' : roleName(one.role)) + name
      : instances.length === 1
        ? name
        : roleName(one.role);
  const [only, other] = instances;
  if (only && !other) return box(only, textOf(only), node, context);
  const boxes = instances.map((one) => box(one, textOf(one), undefined, context));
  return html`<div class="machine">${label(node, isDense ? undefined : name, context)}${together(boxes, context)}</div>`;
}

/** Keeps the contents of a rack or a machine together, so that they move below its name as a whole. */
function together(contents: readonly Markup[], { picture }: Context): Markup {
  return picture.isDense ? html`${contents}` : html`<div>${contents}</div>`;
}

function titleOf({ kind, level, name }: TopologyNode, language: View['language']): string {
  return kind === 'label' ? withTerms(partName(`${level}=${name}`, { withLevel: true }), language) : name;
}

/** Returns the name of a location or a machine. Without a text, it is the bar that joins the squares of a machine. */
function label(node: TopologyNode, text: string | undefined, { buttons, language }: Context): Markup {
  const title = titleOf(node, language) || (text ?? '');
  return part(
    html`class="${text === undefined ? 'bar' : 'name'}" title="${title}"`,
    buttons.attributesFor(title, node.domains, instancesIn(node)),
    text,
  );
}

function box(
  instance: TopologyInstance,
  text: string,
  ownMachine: TopologyNode | undefined,
  context: Context,
): Markup {
  const title = `${instanceRoleName(instance)} ${instance.id}`;
  const notes = context.notesOf?.(instance) ?? [];
  const { comma, remark } = punctuation(context.language);
  const tooltip = notes.length === 0 ? title : title + remark(notes.join(comma));
  // A store with the name of its machine, and any box with a host label, stands for that machine.
  const machineButton =
    ownMachine && (isStore(instance) || ownMachine.kind === 'label') && !context.picture.isDense
      ? context.buttons.attributesFor(titleOf(ownMachine, context.language), ownMachine.domains, [instance])
      : undefined;
  const [fill, state] = [context.fillOf(instance), context.stateOf?.(instance)];
  return part(
    html`class="${isStore(instance) ? 'store' : 'chip'} ${classOf(instance)}${context.isNew?.(instance) ? ' new' : ''}" title="${tooltip}" data-node="${context.nodeNumbers.get(instance)}"${fill === undefined ? undefined : html` data-fill="${fill}"`}${state && html` data-state="${state}"`}`,
    machineButton ??
      context.buttons.attributesFor(
        tooltip,
        [...instance.domains, ...(ownMachine?.domains ?? [])],
        [instance],
      ),
    text,
  );
}

function bucket({
  picture: { bucket: text },
  bucketState: state,
  buttons,
  nodeNumbers,
}: Context): Markup | undefined {
  if (text === undefined) return undefined;
  const title = partName(bucketPath);
  const element = part(
    html`class="bucket" title="${title}" data-node="${nodeNumbers.size}"${state && html` data-state="${state}"`}`,
    buttons.attributesFor(`${title} ${text}`, [bucketPath], []),
    html`<b>${title}</b> ${text}`,
  );
  return html`<div class="storage">${element}</div>`;
}

/** Returns a part of the picture: a button if a click on it does something, and otherwise a plain element. */
export function part(
  attributes: Markup,
  button: Markup | undefined,
  text: Markup | string | undefined,
): Markup {
  return button === undefined
    ? html`<span ${attributes}>${text}</span>`
    : html`<button type="button" ${attributes} ${button}>${text}</button>`;
}
