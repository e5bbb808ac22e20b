/** Draws the picture of the tab *Design*, whose parts open forms and can be dragged. */

import { formatIn, printShare, tr, trAs } from '#core/base';
import type { ReshapeChoices } from '#core/generate';
import { instancesIn, type OptionSheet, type TopologyNode } from '#core/model';
import { addressOf, componentKeyOf, machinesIn } from '#core/present';
import type { View } from '../links';
import { html, type Markup } from '../markup';
import { type PartButtons, type PictureText, stateOfFill, type ZoneExtras } from '../picture/appearance';
import { drawPicture } from '../picture/grid';
import { opensForm } from './edit-form';
import { opensMenu } from './menus';
import { removedSentence } from './remarks';

const messages = {
  hint: tr('Click a node to change it, or drag it to another zone.'),
  selectHint: tr('Click a node to change it.'),
  add: tr('Add a node in {zone}'),
  isNew: trAs('node', 'new'),
  fill: tr('disk {share} full'),
};

/** Returns the picture with its hint. `toPlace` has the addresses of the machines for which a drag only records the zone. */
export function editablePicture(
  sheet: OptionSheet,
  { zones, components, hasMachines }: ReshapeChoices,
  toPlace: ReadonlySet<string>,
  view: View,
): Markup {
  const { picture, addedIds } = sheet;
  const { fills } = picture;
  const format = formatIn(view.language);
  const columns = picture.cities.flatMap((city) => city.zones);
  const machines = columns.flatMap(({ group }) => machinesIn(group));
  const unplaced = new Set([
    ...columns.flatMap(({ node }) => (node.kind === 'unplaced' ? instancesIn(node) : [])),
    ...machines.flatMap(({ node, instances }) => (toPlace.has(addressOf(node) ?? '') ? instances : [])),
  ]);
  // The picture is one stop of the Tab key, and the arrow keys move within it.
  let buttonCount = 0;
  const button = (form: Markup) => html`tabindex="${buttonCount++ === 0 ? 0 : -1}" ${form}`;
  const roleButton = (keys: readonly (string | undefined)[]) => {
    const component = components.find((one) => keys.includes(one));
    return component && button(opensForm('role', component));
  };
  const formOf: PartButtons['attributesFor'] = (_, domains, instances) => {
    const [first] = domains;
    const machine = domains.find((domain) => domain.startsWith('machine='));
    const isProcess = instances.length === 1 && instances[0]?.domains[0] === first;
    if (!hasMachines) return isProcess ? roleButton(instances.map(componentKeyOf)) : undefined;
    // No failure domain names a single TiCDC, so only its machine is a button.
    if (instances.length === 0 || (!machine && first?.startsWith('ticdc='))) return undefined;
    if (first === undefined) return button(opensForm('unplaced'));
    if (machine === undefined && !isProcess) return button(opensForm('place', first));
    const verb = instances.some((one) => unplaced.has(one)) ? 'place' : 'move';
    return html`${button(opensForm('machine', machine ?? first))} data-movable="${verb}"`;
  };
  const attributesFor: PartButtons['attributesFor'] = (title, ...part) => {
    const form = formOf(title, ...part);
    return form && html`aria-label="${title}" ${form}`;
  };
  const buttonOf = ({ kind, subject }: PictureText) => button(opensForm(kind, subject));
  const extrasOf = (card: TopologyNode): ZoneExtras | undefined => {
    const zone = zones.find(
      ({ place }) => place.toLowerCase() === `${card.level}=${card.name}`.toLowerCase(),
    );
    return (
      zone && {
        attributes: html` data-place="${zone.place}"`,
        head: html`<button type="button" class="plus" tabindex="-1" aria-label="${format(messages.add, { zone: zone.name })}" ${opensMenu('add', zone.place, view)}>+</button>`,
      }
    );
  };
  const hint = format(zones.length > 1 ? messages.hint : messages.selectHint);
  const content = drawPicture(
    picture,
    { attributesFor },
    {
      canPlaceApplication: true,
      extrasOf,
      buttonOf,
      isNew: ({ id }) => addedIds.has(id),
      fillOf: ({ id }) => fills[id],
      stateOf: ({ id }) => stateOfFill(fills[id], picture),
      notesOf: ({ id, role }) => [
        ...(addedIds.has(id) ? [format(messages.isNew)] : []),
        ...(fills[id] !== undefined && role === 'tikv'
          ? [format(messages.fill, { share: printShare(fills[id] ?? 0) })]
          : []),
      ],
    },
    view,
    html`${removedSentence(sheet, view.language) ?? hint}`,
  );
  return html`<figure class="shape">${content}</figure>`;
}
