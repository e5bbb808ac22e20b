/**
 * This module draws a cluster from its tree of locations (`TopologyNode`), with a card for each zone, a row for each
 * rack and a square for each store. The user can click such a part to see what happens if it fails. CSS does the
 * layout.
 */

import { formatIn, groupBy, type Language, punctuation, tr, trAs, translate, withTerms } from '#core/base';
import { isMachineLevel, rankOf } from '#core/input';
import { bucketPath, type LoneResult, partName, type TopologyInstance, type TopologyNode } from '#core/model';
import { FailureButtons } from './choice';
import type { View } from './links';
import { html, type Markup } from './markup';
import { instanceRoleName, roleName } from './role-names';

const messages = {
  title: tr('The cluster'),
  unplaced: tr('Location unknown'),
  unscheduled: tr('Pods'),
  machines: tr('Machines'),
  count: tr('{count} {role}'),
  squares: tr('Squares are stores.'),
  filled: tr('Squares show the disk use of each store.'),
  average: tr('Squares show the average disk use.'),
  clickToPreview: tr('Click a part to see what happens if only that part fails.'),
  clickToFail: tr('Click a part to fail it or bring it back.'),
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
export interface DrawingAppearance {
  /** The key of the message below the drawing, which says what the squares show. */
  readonly caption: 'squares' | 'filled' | 'average';
  /** Returns the fill level, from 0 to `fillSteps`, or undefined if it is unknown. */
  readonly fillOf: (instance: TopologyInstance) => number | undefined;
  readonly stateOf?: (instance: TopologyInstance) => NodeState | undefined;
  /** The states that the legend explains. */
  readonly states?: readonly NodeState[];
  /** Returns the notes that an instance's tooltip shows after its name. */
  readonly notesOf?: (instance: TopologyInstance) => readonly string[];
  /**
   * True if the states are real rather than simulated. A node that is down then stays down when the user clicks another
   * part.
   */
  readonly showsRealState?: true;
  /** Returns true for an instance that a proposal adds. */
  readonly isNew?: (instance: TopologyInstance) => boolean;
  /** Returns what a card gets besides its nodes: attributes, markup beside its name, and markup after its nodes. */
  readonly extrasOf?: (
    card: TopologyNode,
  ) => Partial<Record<'attributes' | 'head' | 'tail', Markup | undefined>>;
  /** The heading, in place of the default one. */
  readonly title?: Markup;
  /** The text for the S3 bucket, with its size, if TiFlash keeps its data in S3. */
  readonly bucket?: string | undefined;
  readonly bucketState?: NodeState | undefined;
}

/** Creates the HTML attributes that make a part clickable. */
export type PartButtons = Pick<FailureButtons, 'attributesFor'>;

interface DrawingContext extends DrawingAppearance, View {
  readonly buttons: PartButtons;
  /** The number that identifies each instance in the HTML, as its `data-node` attribute. */
  readonly nodeNumbers: ReadonlyMap<TopologyInstance, number>;
}

/**
 * A card names the machines that have stores, up to this many. If there are more, they share one row without names. The
 * higher limit applies if the drawing has only one card.
 */
const [maxNamedMachines, maxNamedMachinesInOnlyCard] = [4, 24];

/** The maximum number of instances per card at which cards stay side by side on a narrow page. */
const fewPerCard = 8;

/** The number of instances above which a card takes the whole width, so that a rack fits in one row. */
const manyPerCard = 24;

/** Returns true if any card has so many instances that the drawing fills most of a screen. */
function isCrowded({ children }: TopologyNode): boolean {
  return children.some((card) => instancesIn(card).length > manyPerCard);
}

/** Converts the used fraction of a disk to a fill level. A disk with any data has at least level 1. */
export function fillLevelOf(share: number): number {
  return share <= 0 ? 0 : Math.min(fillSteps, Math.max(1, Math.round(share * fillSteps)));
}

/** Returns all instances below a node. The index of an instance is its `data-node` number. */
export function instancesIn({ instances, children }: TopologyNode): TopologyInstance[] {
  return [...instances, ...children.flatMap(instancesIn)];
}

/**
 * Returns the drawing of a cluster. `singleFailureResults` say what happens if a single part fails. Each part that has such a
 * result is a button.
 */
export function drawCluster(
  topology: TopologyNode,
  singleFailureResults: readonly LoneResult[],
  appearance: DrawingAppearance,
  view: View & { readonly cluster: string },
): Markup {
  const format = formatIn(view.language);
  const instances = instancesIn(topology);
  const failureButtons = new FailureButtons(singleFailureResults, instances, view);
  const context = contextOf(topology, failureButtons, appearance, view);
  const legendEntry = (kind: string, state: NodeState | undefined, text: string) =>
    html` <span class="key"><span class="store ${kind}" data-state="${state}"></span> ${text}</span>`;
  const tiflash = instances.filter(({ role }) => role === 'tiflash');
  const legend = [
    [...groupBy(tiflash, instanceRoleName)].map(([name, [example]]) =>
      legendEntry(
        classOf(example),
        undefined,
        example.tiflashMode === 'write' ? format(messages.inS3, { name }) : name,
      ),
    ),
    appearance.states?.map((state) => legendEntry('tikv', state, format(messages[state]))),
  ];
  const hint =
    singleFailureResults.length === 0
      ? undefined
      : html` <span class="scripted if-saved">${format(messages.clickToPreview)}</span><span class="if-live">${format(messages.clickToFail)}</span>`;
  return html`<h4>${appearance.title ?? format(messages.title)}</h4><figure class="topology"${singleFailureResults.length === 0 ? undefined : html` data-cluster="${view.cluster}"`}${appearance.showsRealState && html` data-present=""`}>${cardsOf(topology, context)}${bucketElement(context)}${failureButtons.popup(view.cluster)}<figcaption>${format(messages[appearance.caption])}${hint}${legend}</figcaption></figure>`;
}

function contextOf(
  topology: TopologyNode,
  buttons: PartButtons,
  appearance: DrawingAppearance,
  view: View,
): DrawingContext {
  return {
    ...appearance,
    ...view,
    buttons,
    nodeNumbers: new Map(instancesIn(topology).map((one, index) => [one, index])),
  };
}

/** Returns only the cards of a drawing. The cards of a region's zones get a frame, which has the name of that region. */
export function drawZones(
  topology: TopologyNode,
  buttons: PartButtons,
  appearance: DrawingAppearance,
  view: View,
): Markup {
  const context = contextOf(topology, buttons, appearance, view);
  const regions = topology.children.filter(isRegion);
  const others = { ...topology, children: topology.children.filter((node) => !regions.includes(node)) };
  const frame = (region: TopologyNode) =>
    html`<div class="region" data-zones="${Math.min(3, region.children.length)}"><p>${locationLabel(region, 'name', context)}${appearance.extrasOf?.(region).head}</p>${cardsOf(region, context)}</div>`;
  return html`${regions.length > 0 ? html`<div class="regions">${regions.map(frame)}</div>` : undefined}${others.children.length > 0 ? cardsOf(others, context) : undefined}`;
}

/** Returns true for a region whose children include zones. */
export function isRegion({ kind, level, children }: TopologyNode): boolean {
  return kind === 'label' && rankOf(level) === 0 && children.some((child) => !isMachine(child));
}

/** Returns the nodes that get a card. A machine without a location gets its own. If there are many, they share one. */
export function cardNodesOf(parent: TopologyNode): TopologyNode[] {
  const machines = parent.children.filter(isMachine);
  return machines.length <= maxNamedMachines
    ? [...parent.children]
    : [{ ...parent, children: machines }, ...parent.children.filter((node) => !isMachine(node))];
}

function cardsOf(parent: TopologyNode, context: DrawingContext): Markup {
  const cards = cardNodesOf(parent);
  const isOnlyCard = cards.length === 1 && parent.kind === 'cluster';
  const densityClass = isCrowded(parent)
    ? ' many'
    : instancesIn(parent).length <= fewPerCard * cards.length
      ? ' few'
      : '';
  return html`<div class="cards${densityClass}">${cards.map((node) => card(node, isOnlyCard ? maxNamedMachinesInOnlyCard : maxNamedMachines, context))}</div>`;
}

/** Returns the S3 bucket below the cards, or undefined if the cluster has none. */
function bucketElement({
  bucket: text,
  bucketState: state,
  buttons,
  nodeNumbers,
}: DrawingContext): Markup | undefined {
  if (text === undefined) return undefined;
  const title = partName(bucketPath);
  const attributes = html`class="bucket" title="${title}" data-node="${nodeNumbers.size}"${state && html` data-state="${state}"`}`;
  return partElement(
    attributes,
    buttons.attributesFor(`${title} ${text}`, [bucketPath], []),
    html`<b>${title}</b> ${text}`,
  );
}

export function isMachine({ kind, level, children }: TopologyNode): boolean {
  return kind === 'machine' || (kind === 'label' && isMachineLevel(level) && children.length === 0);
}

export function isStore({ role }: TopologyInstance): boolean {
  return role === 'tikv' || role === 'tiflash';
}

function classOf({ role, tiflashMode }: TopologyInstance): string {
  return tiflashMode === undefined ? role : `${role} ${tiflashMode}`;
}

function storesFirst({ instances }: TopologyNode): TopologyInstance[] {
  return instances.toSorted((a, b) => Number(isStore(b)) - Number(isStore(a)));
}

/** Returns the card of a zone. A crowded card also shows how many instances of each role it has. */
function card(node: TopologyNode, maxNamed: number, context: DrawingContext): Markup {
  const format = formatIn(context.language);
  const instances = instancesIn(node);
  const counts = [...groupBy(instances, instanceRoleName)].map(
    ([role, { length }], index) =>
      html`${index > 0 ? ' · ' : ''}<span class="unit">${format(messages.count, { count: length, role })}</span>`,
  );
  const { attributes, head, tail } = context.extrasOf?.(node) ?? {};
  return html`<div class="card${node.kind === 'unplaced' || node.kind === 'unscheduled' ? ' unplaced' : ''}"${attributes}>${locationLabel(node, 'name', context)}${head}${instances.length > manyPerCard ? html`<small>${counts}</small>` : undefined}<div class="rows">${rowsOf(node, maxNamed, context)}</div>${tail}</div>`;
}

/** Returns a row for each rack, then the machines. Machines without a store come last. */
function rowsOf(node: TopologyNode, maxNamed: number, context: DrawingContext): Markup {
  const machines = node.children.filter(isMachine);
  const withStores = machines.filter(({ instances }) => instances.some(isStore));
  const namedMachines = withStores.length <= maxNamed ? withStores : [];
  const row = (child: TopologyNode) =>
    html`<div class="row">${locationLabel(child, 'name', context)}<div class="rows">${rowsOf(child, 0, context)}</div></div>`;
  const racks = node.children.filter((child) => !isMachine(child));
  const namedRows = [
    racks.map(row),
    namedMachines.length === 0 ? undefined : html`<div class="named">${namedMachines.map(row)}</div>`,
  ];
  const unnamedSquares = [
    ...storesFirst(node).map((one) => square(one, context)),
    ...(namedMachines.length > 0 ? [] : withStores).map((one) => machineSquares(one, context)),
    ...machines.filter((one) => !withStores.includes(one)).map((one) => machineSquares(one, context)),
  ];
  return html`${namedRows}${unnamedSquares.length === 0 ? undefined : html`<div class="squares">${unnamedSquares}</div>`}`;
}

/** Returns the squares of one machine, joined by a bar if there are several. */
function machineSquares(node: TopologyNode, context: DrawingContext): Markup {
  // If a machine has one instance, that instance's square also represents the machine.
  const machineDomains = node.instances.length === 1 ? node.domains : [];
  const squares = storesFirst(node).map((one) => square(one, context, machineDomains));
  return squares.length === 1
    ? html`${squares}`
    : html`<div class="machine">${locationLabel(node, 'bar', context)}${squares}</div>`;
}

/** Returns the name of a location or a machine, or the words for a box that has none. */
export function nodeName({ kind, name }: TopologyNode, language: Language): string {
  return kind === 'label' || kind === 'machine'
    ? name
    : translate(messages[kind === 'cluster' ? 'machines' : kind], language);
}

/** Returns the label of a location: its name as text, or the bar that joins the squares of a machine. */
function locationLabel(node: TopologyNode, kind: 'name' | 'bar', context: DrawingContext): Markup {
  const text = nodeName(node, context.language);
  const title =
    node.kind === 'label'
      ? withTerms(partName(`${node.level}=${text}`, { withLevel: true }), context.language)
      : text;
  const buttonAttributes = context.buttons.attributesFor(title, node.domains, instancesIn(node));
  return partElement(html`class="${kind}" title="${title}"`, buttonAttributes, kind === 'name' ? text : '');
}

/** Returns the square of a store, or a small box with the role's name for any other instance. */
function square(
  instance: TopologyInstance,
  context: DrawingContext,
  machineDomains: readonly string[] = [],
): Markup {
  const { role, id, domains } = instance;
  const title = `${instanceRoleName(instance)} ${id}`;
  const notes = context.notesOf?.(instance) ?? [];
  const { comma, remark } = punctuation(context.language);
  const tooltip = notes.length === 0 ? title : title + remark(notes.join(comma));
  const [fill, state] = [context.fillOf(instance), context.stateOf?.(instance)];
  const stateAttributes = html`${fill === undefined ? undefined : html` data-fill="${fill}"`}${state && html` data-state="${state}"`}`;
  const attributes = html`class="${isStore(instance) ? 'store' : 'chip'} ${classOf(instance)}${context.isNew?.(instance) ? ' new' : ''}" title="${tooltip}" data-node="${context.nodeNumbers.get(instance)}"${stateAttributes}`;
  return partElement(
    attributes,
    context.buttons.attributesFor(tooltip, [...domains, ...machineDomains], [instance]),
    isStore(instance) ? '' : roleName(role),
  );
}

/** Returns a part of the drawing: a button if the user can fail it, and otherwise a plain element. */
function partElement(
  attributes: Markup,
  buttonAttributes: Markup | undefined,
  text: Markup | string,
): Markup {
  return buttonAttributes === undefined
    ? html`<span ${attributes}>${text}</span>`
    : html`<button type="button" ${attributes} ${buttonAttributes}>${text}</button>`;
}
