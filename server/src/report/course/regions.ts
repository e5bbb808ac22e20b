/** Draws the table of example Regions. Radio buttons choose the story below it, so that needs no script. */

import { formatIn, tr } from '#core/base';
import {
  type ClusterReport,
  width as columnsOf,
  instancesIn,
  type Picture,
  type SimulateResult,
} from '#core/model';
import {
  machinesIn,
  type RegionTable,
  regionTable,
  regionWords,
  replicaMarks,
  shownExamples,
} from '#core/present';
import { FailureButtons } from '../choice';
import type { View } from '../links';
import { html, type Markup } from '../markup';
import { part } from '../picture/grid';
import { type CourseMoment, isOfNetwork } from './moments';
import { storyBlock } from './story';

const cutOff = tr('cut off');
const downOrCutOff = tr('down or cut off');
const diskUse = tr('Disk used, %');

/** The widths that the columns of the stores may need. The style sheet turns their names upright where the page has less. */
export const storesWidthsPx = [120, 200, 280, 360, 480, 640, 820];

/** Returns the table at the moment `opening`, and the stories. Returns undefined if no Region is affected. */
export function regionsBlock(
  result: SimulateResult,
  { tMs, table: figures }: CourseMoment,
  cluster: ClusterReport,
  view: View,
): Markup | undefined {
  if (figures === undefined) return undefined;
  const format = formatIn(view.language);
  const examples = shownExamples(result);
  const { groups, rows, caption } = regionTable(result, tMs, view.language);
  const stores = groups.flatMap((group) => group.stores);
  const buttons = new FailureButtons(
    cluster.survive?.alone ?? [],
    instancesIn(cluster.picture.topology),
    view,
  );
  const columns = groups.map(
    (group) =>
      html`<colgroup class="stores">${group.stores.map(({ isDown }) => html`<col data-down="${String(isDown)}"/>`)}</colgroup>`,
  );
  // The table has one mark for the replicas that do not count, so its name says why they do not.
  const addresses = new Set(stores.map(({ address }) => address));
  const absences = result.absences.filter(({ id, why }) => addresses.has(id) && why !== 'cut');
  const isOnlyCutOff =
    absences.length > 0 &&
    absences.every(isOfNetwork) &&
    stores.every(({ address, isDown }) => !isDown || absences.some(({ id }) => id === address));
  const absentName = isOnlyCutOff
    ? cutOff
    : absences.some(isOfNetwork)
      ? downOrCutOff
      : replicaMarks.down.name;
  const namedMarks = { ...replicaMarks, down: { ...replicaMarks.down, name: absentName } };
  const body = rows.map(({ share, fate, cells, up }, index) => {
    const marks = cells.map((mark) => {
      const { shape, name } = mark ? namedMarks[mark] : { shape: '', name: undefined };
      return html`<td><i data-mark="${shape}"${name && html` role="img" aria-label="${format(name)}"`}></i></td>`;
    });
    return html`<tr><th scope="row"><label><input type="radio" class="unseen" name="${view.id}-region" value="${examples[index]?.kind}"${index === 0 ? html` checked` : undefined}/><b class="unit">${share}</b> ${fate}</label></th>${marks}<td data-up class="value ${up.status}">${up.text}</td></tr>`;
  });
  const disks =
    figures.disks.length > 0
      ? html`<tfoot><tr><th scope="row">${format(diskUse)}</th>${figures.disks.map(([text, trend]) => html`<td data-disk="${trend}">${text}</td>`)}<td></td></tr></tfoot>`
      : undefined;
  const legend = Object.values(namedMarks).map(
    ({ shape, name }) =>
      html`<span class="unit"><i data-mark="${shape}" aria-hidden="true"></i>${format(name)}</span> `,
  );
  const neededPx = stores.reduce((sum, { name }) => sum + Math.max(24, 6.5 * columnsOf(name) + 4), 0);
  const hasShortNames = stores.every(({ name }) => columnsOf(name) <= 3);
  const needs = hasShortNames ? 0 : (storesWidthsPx.find((px) => px >= neededPx) ?? 'more');
  return html`<figure class="regions topology${isOnlyCutOff ? ' cut-off' : ''}" data-cluster="${cluster.id}"><div class="scrolls"><table data-needs="${needs}"><colgroup><col/></colgroup>${columns}<colgroup><col/></colgroup><thead>${headRows(groups, cluster.picture, buttons, view)}</thead><tbody>${body}</tbody>${disks}</table></div>${buttons.popup(cluster.id)}<figcaption>${legend}<span>${caption}</span></figcaption></figure>
${examples.map((example) => storyBlock(example, tMs, result, cluster, view))}`;
}

/** Returns the names of the locations and of the stores. As in the drawing, a click on one fails it. */
function headRows(
  groups: RegionTable['groups'],
  { cities }: Picture,
  buttons: FailureButtons,
  { language }: View,
): Markup {
  const format = formatIn(language);
  const machines = cities.flatMap(({ zones }) => zones.flatMap(({ group }) => machinesIn(group)));
  const storeButton = (name: string, address: string) => {
    const machine = machines.find(({ instances }) => instances.some(({ id }) => id === address));
    const stores = machine?.instances.filter(({ role }) => role === 'tikv') ?? [];
    const own = stores.filter(({ id }) => id === address);
    // Voice control finds a button by its visible text, so its label must contain that text.
    const labelled = (title: string) =>
      title.includes(name.replace('…', '')) ? title : `${name} (${title})`;
    // The only store of a machine has that machine's name, and so stands for it.
    const whole =
      machine && stores.length === 1
        ? buttons.attributesFor(labelled(machine.name || name), machine.node.domains, machine.instances)
        : undefined;
    return whole ?? buttons.attributesFor(labelled(address), own[0]?.domains ?? [], own);
  };
  const locations = groups.map(({ path, name, stores }) =>
    name === ''
      ? html`<td colspan="${stores.length}"></td>`
      : html`<th scope="colgroup" colspan="${stores.length}">${part(html`class="name" title="${name}"`, buttons.attributesFor(name, [path], []), name)}</th>`,
  );
  const names = groups
    .flatMap(({ stores }) => stores)
    .map(
      ({ name, address, isDown }) =>
        html`<th scope="col" data-down="${String(isDown)}">${part(html`class="name" title="${address}"`, storeButton(name, address), html`<bdi>${name}</bdi>`)}</th>`,
    );
  const locationRow = groups.some(({ name }) => name !== '')
    ? html`<tr><td></td>${locations}<td></td></tr>`
    : undefined;
  return html`${locationRow}<tr><th scope="col">${format(regionWords.share)}</th>${names}<th scope="col">${format(regionWords.up)}</th></tr>`;
}
