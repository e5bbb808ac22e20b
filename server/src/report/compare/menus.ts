/**
 * Draws the toolbar and the menus of the tab *Design*. The page's script works them:
 * - `data-edit` is the edit that a button adds. `{}` in it stands for the part on which its menu was opened.
 * - `data-menu` is the id of the menu that a button opens, and `data-subject` names its part.
 */

import { formatIn, render, tr, trAs } from '#core/base';
import { namedLayouts, type ReshapeChoices } from '#core/generate';
import { componentName } from '#core/present';
import type { View } from '../links';
import { html, type Markup } from '../markup';
import { opensForm } from './edit-form';

const messages = {
  layout: tr('Layout'),
  layoutIs: tr('Layout: {name}'),
  count: tr('{count} replicas'),
  one: tr('1 replica'),
  replicas: tr('Replicas'),
  less: tr('Decrease: {label}'),
  more: tr('Increase: {label}'),
  zone: tr('+ Zone'),
  node: tr('+ Node'),
  others: trAs('menu', 'More'),
  place: tr('Zones…'),
  hardware: tr('Change the {name} machines…'),
  tiflash: tr('Add TiFlash…'),
  s3: tr('Run TiFlash on S3…'),
};

type MenuName = 'layouts' | 'others' | 'add';

const replicaSteps = [1, 3, 5, 7];

/** Returns the attributes of a button that opens a menu for the part `subject`. */
export function opensMenu(name: MenuName, subject: string, { id }: View): Markup {
  return html`aria-haspopup="menu" data-menu="${id}-${name}" data-subject="${subject}"`;
}

/** Returns the toolbar and all menus. `today` has the choices of the files, so that going back to them adds no edit. */
export function toolbar(choices: ReshapeChoices, today: ReshapeChoices, view: View): Markup {
  const { id, language } = view;
  const format = formatIn(language);
  const { layout, layouts, replicas, zones, addZone, components, others, hasMachines } = choices;
  const item = (edit: string, text: string, attributes?: Markup) =>
    html`<button type="button" role="menuitem" tabindex="-1" data-edit="${edit}"${attributes}>${text}</button>`;
  const menu = (name: MenuName, items: readonly Markup[]) =>
    html`<div class="menu" id="${id}-${name}" role="menu" popover="auto">${items}</div>`;
  const opener = (name: MenuName, text: string, label?: string) =>
    html`<button type="button" class="tool" id="${id}-${name}-button" ${opensMenu(name, '', view)}${label && html` aria-label="${label}"`}>${text} ▾</button>`;
  const undoesIf = (isToday: boolean) => (isToday ? html` data-undoes` : undefined);
  const step = (direction: 'less' | 'more', count: number | undefined) =>
    html`<button type="button" id="${id}-replicas-${direction}" aria-label="${format(messages[direction], { label: format(messages.replicas) })}" ${count === undefined ? html`aria-disabled="true"` : html`data-edit="replicas ${count}"${undoesIf(count === today.replicas)}`}>${direction === 'less' ? '−' : '+'}</button>`;
  const formItem = (form: Markup, text: string) =>
    html`<button type="button" role="menuitem" tabindex="-1" ${form}>${text}</button>`;
  const layoutItems = layouts.map((name) => {
    const title = format(namedLayouts[name].title);
    return name === today.layout
      ? item(`layout ${name}`, title, undoesIf(true))
      : formItem(opensForm('layout', name), title);
  });
  const otherItems = [
    ...(hasMachines ? components : []).map((component) =>
      formItem(
        opensForm('role', component),
        format(messages.hardware, { name: componentName(component, language) }),
      ),
    ),
    ...others.map(({ edit, title }) => item(edit, render(title, language))),
    ...(components.some((one) => one.startsWith('tiflash'))
      ? []
      : [formItem(opensForm('tiflash'), format(messages.tiflash))]),
    ...(hasMachines && !components.includes('tiflash-write')
      ? [formItem(opensForm('tiflash-s3'), format(messages.s3))]
      : []),
  ];
  const placeButton = html`<button type="button" class="tool" ${opensForm('unplaced')}>${format(messages.place)}</button>`;
  const menus = [
    menu('layouts', layoutItems),
    menu('others', otherItems),
    menu(
      'add',
      components.map((component) => item(`add 1 ${component} {}`, componentName(component, language))),
    ),
  ];
  const name = layout && format(namedLayouts[layout].title);
  return html`<div class="tools">${opener('layouts', name ?? format(messages.layout), name && format(messages.layoutIs, { name }))}
<span class="tool steps">${step(
    'less',
    replicaSteps.findLast((count) => count < replicas),
  )}<b>${format(replicas === 1 ? messages.one : messages.count, { count: replicas })}</b>${step(
    'more',
    replicaSteps.find((count) => count > replicas),
  )}</span>
${addZone && html`<button type="button" class="tool" id="${id}-zone" data-edit="${addZone}">${format(messages.zone)}</button>`}${zones.length === 0 && hasMachines ? placeButton : undefined}${zones.length === 0 ? opener('add', format(messages.node)) : undefined}${otherItems.length > 0 ? opener('others', format(messages.others)) : undefined}</div>${menus}`;
}
