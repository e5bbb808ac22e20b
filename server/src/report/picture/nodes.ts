/** Draws the nodes of a zone, in their racks and machines. */

import {
  formatIn,
  groupBy,
  type Language,
  languageOfTag,
  punctuation,
  remembered,
  tr,
  trAs,
  translate,
  withTerms,
} from '#core/base';
import {
  instancesIn,
  type MachineGroup,
  type Picture,
  type PictureMachine,
  partName,
  type TopologyInstance,
  type TopologyNode,
  width,
} from '#core/model';
import { machinesIn } from '#core/present';
import type { View } from '../links';
import { html, type Markup } from '../markup';
import { instanceRoleName } from '../role-names';
import {
  classOf,
  type DrawingAppearance,
  isStore,
  overfull,
  type PartButtons,
  percentOf,
} from './appearance';
import { levelOf } from './levels';
import { nodeName, serviceOrder } from './names';

const messages = {
  full: tr('{share} full'),
  cpu: tr('CPU {share}'),
  isNew: trAs('node', 'new'),
};

/** The widest name of a store, in columns, that leaves room for "55 % full", and that leaves room for "55 %". */
const [maxShortName, maxMediumName] = [4, 7];

/** The width of a short figure, such as "wave 12". */
const figureColumns = 7;

export interface Context extends DrawingAppearance, View {
  readonly picture: Picture;
  readonly buttons: PartButtons;
  /** The number that identifies each instance in the HTML, as its `data-node` attribute. */
  readonly nodeNumbers: ReadonlyMap<TopologyInstance, number>;
  /** True among the machines without a zone, which the user must tell apart to place them. */
  readonly namesMachines?: true;
}

/** An instance on its machine. One that `isAlone` there stands for the machine. */
interface Placed {
  readonly instance: TopologyInstance;
  readonly machine: PictureMachine;
  readonly isAlone: boolean;
}

/** Returns the contents of a zone. Among many stores, the other roles stand above the racks, to keep those even. */
export function zoneNodes(zone: MachineGroup, context: Context): Markup {
  if (context.picture.density !== 'many') return group(zone, context);
  const others = machinesIn(zone).flatMap((machine) => placedOn(machine).filter((one) => !isTikv(one)));
  return html`${rows(others, context)}${cells(zone, context)}`;
}

function isTikv({ instance }: Placed): boolean {
  return instance.role === 'tikv';
}

function placedOn(machine: PictureMachine): Placed[] {
  return machine.instances.map((instance) => ({
    instance,
    machine,
    isAlone: machine.instances.length === 1,
  }));
}

/** Returns true if a group has no frames inside. */
function isFlat({ racks, machines }: MachineGroup): boolean {
  return racks.length === 0 && machines.every(({ instances }) => instances.length === 1);
}

function group({ racks, machines }: MachineGroup, context: Context): Markup {
  const frame = (kind: string, node: TopologyNode, name: string, content: Markup) =>
    html`<div class="${kind}">${label(node, name, context)}<div>${content}</div></div>`;
  const frames = [
    ...racks.map((rack) =>
      frame(isFlat(rack) ? 'rack' : 'rack nested', rack.node, rack.node.name, group(rack, context)),
    ),
    ...machines
      .filter(({ instances }) => instances.length > 1)
      .map((machine) => frame('machine', machine.node, machine.name, rows(placedOn(machine), context))),
  ];
  const alone = machines.flatMap(placedOn).filter(({ isAlone }) => isAlone);
  return rows(alone, context, frames.length > 0 ? html`<div class="frames">${frames}</div>` : undefined);
}

/** Returns a row for the roles without data, then `frames`, a row for TiKV, and one for TiFlash. */
function rows(all: readonly Placed[], context: Context, frames?: Markup): Markup {
  const byRole = groupBy(all, ({ instance }) => String(instance.role));
  const row = (roles: readonly string[]) => {
    const own = roles.flatMap((role) => byRole.get(role) ?? []);
    if (own.length === 0) return undefined;
    const names = own.map(({ instance, machine, isAlone }) =>
      nodeName(instance, machine, isAlone, context.namesMachines),
    );
    // A tag that is wider than a figure takes that room from the name.
    const tags = own.map(({ instance }) => width(context.tagOf?.(instance)?.text ?? ''));
    const widest = Math.max(
      ...names.map((name, index) => width(name) + Math.max(0, (tags[index] ?? 0) - figureColumns)),
    );
    const hasFigures =
      tags.some(Boolean) || own.some(({ instance }) => context.fillOf?.(instance) !== undefined);
    const size = widest > maxMediumName ? ' wide' : widest > maxShortName && hasFigures ? ' terse' : '';
    return html`<div class="rows${roles === serviceOrder ? ' services' : size}">${own.map((one, index) => html`<div>${box(one, names[index], context)}${figureOf(one.instance, context)}</div>`)}</div>`;
  };
  return html`${row(serviceOrder)}${frames}${row(['tikv'])}${row(['tiflash'])}`;
}

/** Returns a small cell for each TiKV. A line joins those of one machine. */
function cells({ racks, machines }: MachineGroup, context: Context): Markup | undefined {
  const frames = racks.flatMap((rack) => {
    const content = cells(rack, context);
    return content
      ? html`<div class="rack">${label(rack.node, rack.node.name, context)}<div>${content}</div></div>`
      : [];
  });
  const own = machines.flatMap((machine) => {
    const boxes = placedOn(machine).flatMap((one) => (isTikv(one) ? box(one, undefined, context) : []));
    return boxes.length === 0 || machine.instances.length === 1
      ? boxes
      : html`<div>${label(machine.node, undefined, context)}${boxes}</div>`;
  });
  if (frames.length + own.length === 0) return undefined;
  return html`${frames.length > 0 ? html`<div class="frames">${frames}</div>` : undefined}${own.length > 0 ? html`<div class="cells">${own}</div>` : undefined}`;
}

function titleOf({ kind, level, name }: TopologyNode, language: Language): string {
  return kind === 'label' ? withTerms(partName(`${level}=${name}`, { withLevel: true }), language) : name;
}

/** Returns the name of a location or a machine. Without a text, it is the line that joins the cells of a machine. */
export function label(node: TopologyNode, text: string | undefined, { buttons, language }: Context): Markup {
  const title = titleOf(node, language) || (text ?? '');
  return part(
    html`class="${text === undefined ? 'joint' : 'name'}" title="${title}"`,
    buttons.attributesFor(title, node.domains, instancesIn(node)),
    text,
  );
}

/** Returns a node. Without a name it is a small cell. The second line of its tooltip has its hardware. */
function box({ instance, machine, isAlone }: Placed, name: string | undefined, context: Context): Markup {
  const { buttons, picture, language } = context;
  const title = `${instanceRoleName(instance)} ${instance.id}`;
  const notes = context.notesOf?.(instance) ?? [];
  const { comma, remark } = punctuation(language);
  const tooltip = notes.length === 0 ? title : title + remark(notes.join(comma));
  const ownMachine = isAlone ? machine.node : undefined;
  // Voice control finds a button by its visible text, so its label must contain that text.
  const labelled = (text: string) => (name === undefined || text.includes(name) ? text : `${text} · ${name}`);
  // A store, and any node with a host label, stands for the machine that it has to itself.
  const machineButton =
    ownMachine && (isStore(instance) || ownMachine.kind === 'label') && picture.density !== 'many'
      ? buttons.attributesFor(labelled(titleOf(ownMachine, language)), ownMachine.domains, [instance])
      : undefined;
  const [fill, before] = [context.fillOf?.(instance), context.fillBeforeOf?.(instance)];
  const state = context.stateOf?.(instance);
  const isNew = context.isNew?.(instance);
  return part(
    html`class="${isStore(instance) ? 'store' : 'chip'} ${classOf(instance)}${isNew ? ' new' : ''}" title="${tooltip}${machine.hardware && html`&#10;${machine.hardware}`}" data-node="${context.nodeNumbers.get(instance)}"${fill === undefined ? undefined : html` data-fill="${levelOf(percentOf(fill))}"`}${state && html` data-state="${state}"`}${before === undefined ? undefined : html` data-was="${levelOf(percentOf(before))}"`}${context.tagOf?.(instance)?.attributes}`,
    machineButton ??
      buttons.attributesFor(
        labelled(tooltip),
        [...instance.domains, ...(ownMachine?.domains ?? [])],
        [instance],
      ),
    name && html`<b>${name}</b>`,
  );
}

/**
 * Returns the fill of a store's disk, or the use of a TiDB's CPU. It stands beside the node's button, whose label would
 * hide it from a screen reader. A narrow node hides the words in `i`.
 */
function figureOf(
  instance: TopologyInstance,
  { cpu, fillOf, isNew, tagOf, language }: Context,
): Markup | undefined {
  const tag = tagOf?.(instance)?.text;
  if (tag !== undefined) return html`<small class="tag">${tag}</small>`;
  if (isNew?.(instance)) return html`<small>${translate(messages.isNew, language)}</small>`;
  const fill = fillOf?.(instance);
  if (fill !== undefined && fill > 1) return html`<small>${overfull}</small>`;
  const [kind, share] = instance.role === 'tidb' ? (['cpu', cpu] as const) : (['full', fill] as const);
  if (share === undefined) return undefined;
  const [before, after] = wordsAround(messages[kind], language).map(
    (words) => words && html`<i>${words}</i>`,
  );
  return html`<small>${before}<span data-percent="${kind}">${percentOf(share)}</span> %${after}</small>`;
}

const wordsAround = remembered((text: typeof messages.full | typeof messages.cpu, language) =>
  formatIn(languageOfTag(language))(text, { share: '|' }).split('|'),
);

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
