/** Writes a `Picture` as HTML. The style sheet lays it out as a grid, or lets its zones wrap where that does not fit. */

import { punctuation, withTerms } from '#core/base';
import {
  bucketPath,
  instancesIn,
  type MachineGroup,
  type Picture,
  type PictureCity,
  type PictureMachine,
  type PictureZone,
  partName,
  type TopologyInstance,
  type TopologyNode,
} from '#core/model';
import { withColouredMarks } from '../compare/table';
import type { View } from '../links';
import { html, type Markup } from '../markup';
import { instanceRoleName, roleName } from '../role-names';
import { classOf, type DrawingAppearance, isStore, type PartButtons, type PictureText } from './appearance';

/** The widths of a zone and of a link in tracks of the grid, and the most tracks that a grid has. */
export const tracks = { zone: 5, link: 2, max: 40 };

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
  const { topology, rows, cities, application, isDense } = picture;
  const nodeNumbers = new Map(instancesIn(topology).map((one, index) => [one, index]));
  const context = { ...appearance, ...view, picture, buttons, nodeNumbers };
  let trackCount = 0;
  let applicationTrack: Markup | undefined;
  for (const { link, zones } of cities) {
    if (link) trackCount += tracks.link;
    for (const { hasApplication } of zones) {
      if (hasApplication) applicationTrack ??= html` data-track="${trackCount}"`;
      trackCount += tracks.zone;
    }
  }
  const heads = rows.map(
    ({ key, title, lines }) =>
      html`<p><b>${remarkOf({ kind: 'role', subject: key }, title, context)}</b>${lines.map((line) => html` <small>${line}</small>`)}</p>`,
  );
  const client =
    application &&
    html`<div class="client"${applicationTrack}><span>${remarkOf({ kind: 'application' }, application, context)}</span></div>`;
  return html`<div class="cards ${isDense ? 'many' : 'named'}"${isDense ? undefined : html` data-tracks="${trackCount}" data-rows="${rows.length}"`}><div class="sheet"><div class="heads">${heads}</div>${client}${cities.map((city) => frame(city, context))}${bucket(context)}</div>${picture.warnings.map((text) => html`<p>${withColouredMarks(text)}</p>`)}</div>`;
}

function remarkOf(about: PictureText, text: string, { buttonOf }: Context): Markup | string {
  const button = buttonOf?.(about);
  return button ? part(html`class="remark"`, button, text) : text;
}

function frame({ node, remark, level, link, zones, isIgnored }: PictureCity, context: Context): Markup {
  const head =
    node || remark
      ? html`<p>${node && label(node, node.name, context)} <small>${remark && remarkOf({ kind: 'link', subject: level }, remark, context)}</small></p>`
      : undefined;
  return html`${link && html`<p class="trip">${link.map((line, index) => html`<small>${index > 0 ? line : remarkOf({ kind: 'link', subject: 'region' }, line, context)}</small> `)}</p>`}<div class="region${head && ' framed'}${isIgnored ? ' ignored' : ''}" data-zones="${zones.length}">${head}${zones.map((zone) => card(zone, context))}</div>`;
}

function card(zone: PictureZone, context: Context): Markup {
  const { node, name, cells, isIgnored } = zone;
  const remarks = context.remarksOf?.(zone) ?? zone.remarks;
  const { isDense, rows } = context.picture;
  const { attributes, head } = context.extrasOf?.(node) ?? {};
  const title = html`<p>${head}${label(node, name, context)} <small>${remarks.map((text, index) => html`${index > 0 ? ' · ' : ''}<span class="unit">${text}</span>`)}</small></p>`;
  const contents = cells.map((cell, index) => {
    const row = isDense ? undefined : rows[index];
    return html`<div class="rows"${row?.name && html` data-role="${row.name}"`}>${group(cell, context)}</div>`;
  });
  return html`<div class="card${node.kind === 'unplaced' || node.kind === 'unscheduled' ? ' unplaced' : ''}${isIgnored ? ' ignored' : ''}"${attributes}>${title}${contents}</div>`;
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
