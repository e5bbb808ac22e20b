/**
 * This module draws a cluster with a card for each zone, a row for each rack and a square for each store. CSS does
 * the layout.
 */

import { formatIn, groupBy, punctuation, tr, trAs, translate, withTerms } from '#core/base';
import { isMachineLevel } from '#core/input';
import { bucketPath, type LoneResult, partName, type TopologyInstance, type TopologyNode } from '#core/model';
import { Choices } from './choice';
import type { View } from './links';
import { html, type Markup } from './markup';
import { instanceName, roleName } from './role-names';

const messages = {
  title: tr('The cluster'),
  unplaced: tr('Location unknown'),
  unscheduled: tr('Pods'),
  machines: tr('Machines'),
  count: tr('{count} {role}'),
  squares: tr('One square for each store.'),
  filled: tr('One square for each store, filled as its disk is.'),
  average: tr('One square for each store, filled as the average disk is.'),
  alone: tr('Click a part to see what happens if only that part fails.'),
  click: tr('Click a part to fail it, and again to bring it back.'),
  inS3: tr('{name} (data in S3)'),
  failed: trAs('failed', 'down'),
  impaired: tr('impaired or leaving'),
  outside: tr('not in the cluster'),
  low: tr('low on space'),
};

/** The states that a drawing shows. `low` means that the store runs but is low on space, so PD adds no data to it. */
export const nodeStates = ['failed', 'impaired', 'outside', 'low'] as const;

export type NodeState = (typeof nodeStates)[number];

/** The number of fill levels of a square. The page's security policy forbids inline styles, so each level is a CSS rule. */
export const fillSteps = 20;

/** The appearance of the instances in a drawing. */
export interface Look {
  readonly caption: 'squares' | 'filled' | 'average';
  /** Returns the fill level, from 0 to `fillSteps`, or undefined if it is unknown. */
  readonly fillOf: (instance: TopologyInstance) => number | undefined;
  readonly stateOf?: (instance: TopologyInstance) => NodeState | undefined;
  /** The states that the legend explains. */
  readonly states?: readonly NodeState[];
  /** Returns the notes that an instance's tooltip shows after its name. */
  readonly notesOf?: (instance: TopologyInstance) => readonly string[];
  /** True if the states are real rather than simulated. Down nodes then stay down when the user fails another part. */
  readonly isPresent?: true;
  readonly title?: Markup;
  /** The text for the S3 bucket, with its size, if TiFlash keeps its data in S3. */
  readonly bucket?: string | undefined;
  readonly bucketState?: NodeState | undefined;
}

interface DrawingContext extends Look, View {
  readonly choices: Choices;
  readonly numbers: ReadonlyMap<TopologyInstance, number>;
}

/** The maximum number of machines with stores that a card names; more share one row. The second limit is for a sole card. */
const [namedMost, namedAloneMost] = [4, 24];

/** The maximum number of instances per card at which cards stay side by side on a narrow page. */
const fewPerCard = 8;

/** The number of instances above which a card takes the whole width, so that a rack fits in one row. */
const manyPerCard = 24;

/** Returns true if any card has so many instances that the drawing fills most of a screen. */
function isCrowded({ children }: TopologyNode): boolean {
  return children.some((card) => instancesIn(card).length > manyPerCard);
}

/** Converts the used fraction of a disk to a fill level. A disk with any data has at least level 1. */
export function fillStep(share: number): number {
  return share <= 0 ? 0 : Math.min(fillSteps, Math.max(1, Math.round(share * fillSteps)));
}

/** Returns all instances below a node. The index of an instance is its `data-node` number. */
export function instancesIn({ instances, children }: TopologyNode): TopologyInstance[] {
  return [...instances, ...children.flatMap(instancesIn)];
}

/** Returns the drawing of a cluster. Each part that has a result in `alone` is a button. */
export function drawing(
  topology: TopologyNode,
  alone: readonly LoneResult[],
  look: Look,
  view: View & { readonly cluster: string },
): Markup {
  const format = formatIn(view.language);
  const instances = instancesIn(topology);
  const choices = new Choices(alone, instances, view);
  const pen: DrawingContext = {
    ...look,
    ...view,
    choices,
    numbers: new Map(instances.map((one, at) => [one, at])),
  };
  const machines = topology.children.filter(isMachine);
  const isFew = machines.length <= namedMost;
  const places = topology.children.filter((node) => isFew || !isMachine(node));
  const cards = isFew ? places : [{ ...topology, children: machines }, ...places];
  const drawn = cards.map((node) => card(node, cards.length === 1 ? namedAloneMost : namedMost, pen));
  const key = (kind: string, state: NodeState | undefined, text: string) =>
    html` <span class="key"><span class="store ${kind}" data-state="${state}"></span> ${text}</span>`;
  const tiflash = instances.filter(({ role }) => role === 'tiflash');
  const keys = [
    [...groupBy(tiflash, instanceName)].map(([name, [one]]) =>
      key(classOf(one), undefined, one.tiflashMode === 'write' ? format(messages.inS3, { name }) : name),
    ),
    look.states?.map((state) => key('tikv', state, format(messages[state]))),
  ];
  const density = isCrowded(topology) ? ' many' : instances.length <= fewPerCard * cards.length ? ' few' : '';
  const hint =
    alone.length === 0
      ? undefined
      : html` <span class="scripted if-saved">${format(messages.alone)}</span><span class="if-live">${format(messages.click)}</span>`;
  return html`<h4>${look.title ?? format(messages.title)}</h4><figure class="topology"${alone.length === 0 ? undefined : html` data-cluster="${view.cluster}"`}${look.isPresent && html` data-present=""`}><div class="cards${density}">${drawn}</div>${bucket(pen)}${choices.popup(view.cluster)}<figcaption>${format(messages[look.caption])}${hint}${keys}</figcaption></figure>`;
}

function bucket({ bucket: text, bucketState: state, choices, numbers }: DrawingContext): Markup | undefined {
  if (text === undefined) return undefined;
  const title = partName(bucketPath);
  const attributes = html`class="bucket" title="${title}" data-node="${numbers.size}"${state && html` data-state="${state}"`}`;
  return part(attributes, choices.of(`${title} ${text}`, [bucketPath], []), html`<b>${title}</b> ${text}`);
}

function isMachine({ kind, level, children }: TopologyNode): boolean {
  return kind === 'machine' || (kind === 'label' && isMachineLevel(level) && children.length === 0);
}

function isStore({ role }: TopologyInstance): boolean {
  return role === 'tikv' || role === 'tiflash';
}

function classOf({ role, tiflashMode }: TopologyInstance): string {
  return tiflashMode === undefined ? role : `${role} ${tiflashMode}`;
}

function storesFirst({ instances }: TopologyNode): TopologyInstance[] {
  return instances.toSorted((a, b) => Number(isStore(b)) - Number(isStore(a)));
}

function card(node: TopologyNode, namedUpTo: number, pen: DrawingContext): Markup {
  const format = formatIn(pen.language);
  const counts = [...groupBy(instancesIn(node), instanceName)].map(
    ([role, { length }], at) =>
      html`${at > 0 ? ' · ' : ''}<span class="unit">${format(messages.count, { count: length, role })}</span>`,
  );
  return html`<div class="card${node.kind === 'unplaced' || node.kind === 'unscheduled' ? ' unplaced' : ''}">${name(node, 'name', pen)}<small>${counts}</small><div class="rows">${rows(node, namedUpTo, pen)}</div></div>`;
}

/** Returns a row for each rack, then the machines. Machines without a store come last. */
function rows(node: TopologyNode, namedUpTo: number, pen: DrawingContext): Markup {
  const machines = node.children.filter(isMachine);
  const withStores = machines.filter(({ instances }) => instances.some(isStore));
  const named = withStores.length <= namedUpTo ? withStores : [];
  const row = (child: TopologyNode) =>
    html`<div class="row">${name(child, 'name', pen)}<div class="rows">${rows(child, 0, pen)}</div></div>`;
  const racks = node.children.filter((child) => !isMachine(child));
  const own = [
    racks.map(row),
    named.length === 0 ? undefined : html`<div class="named">${named.map(row)}</div>`,
  ];
  const rest = [
    ...storesFirst(node).map((one) => square(one, pen)),
    ...(named.length > 0 ? [] : withStores).map((one) => machine(one, pen)),

    ...machines.filter((one) => !withStores.includes(one)).map((one) => machine(one, pen)),
  ];
  return html`${own}${rest.length === 0 ? undefined : html`<div class="squares">${rest}</div>`}`;
}

/** Returns the squares of one machine, joined by a bar if there are several. */
function machine(node: TopologyNode, pen: DrawingContext): Markup {
  // If a machine has one instance, that instance's square also represents the machine.
  const around = node.instances.length === 1 ? node.domains : [];
  const squares = storesFirst(node).map((one) => square(one, pen, around));
  return squares.length === 1
    ? html`${squares}`
    : html`<div class="machine">${name(node, 'bar', pen)}${squares}</div>`;
}

function name(node: TopologyNode, kind: 'name' | 'bar', pen: DrawingContext): Markup {
  const text =
    node.kind === 'label' || node.kind === 'machine'
      ? node.name
      : translate(messages[node.kind === 'cluster' ? 'machines' : node.kind], pen.language);
  const title =
    node.kind === 'label'
      ? withTerms(partName(`${node.level}=${text}`, { withLevel: true }), pen.language)
      : text;
  const choice = pen.choices.of(title, node.domains, instancesIn(node));
  return part(html`class="${kind}" title="${title}"`, choice, kind === 'name' ? text : '');
}

function square(instance: TopologyInstance, pen: DrawingContext, around: readonly string[] = []): Markup {
  const { role, id, domains } = instance;
  const title = `${instanceName(instance)} ${id}`;
  const notes = pen.notesOf?.(instance) ?? [];
  const { comma, remark } = punctuation(pen.language);
  const tooltip = notes.length === 0 ? title : title + remark(notes.join(comma));
  const [fill, state] = [pen.fillOf(instance), pen.stateOf?.(instance)];
  const looks = html`${fill === undefined ? undefined : html` data-fill="${fill}"`}${state && html` data-state="${state}"`}`;
  const attributes = html`class="${isStore(instance) ? 'store' : 'chip'} ${classOf(instance)}" title="${tooltip}" data-node="${pen.numbers.get(instance)}"${looks}`;
  return part(
    attributes,
    pen.choices.of(tooltip, [...domains, ...around], [instance]),
    isStore(instance) ? '' : roleName(role),
  );
}

function part(attributes: Markup, choice: Markup | undefined, text: Markup | string): Markup {
  return choice === undefined
    ? html`<span ${attributes}>${text}</span>`
    : html`<button type="button" ${attributes} ${choice}>${text}</button>`;
}
