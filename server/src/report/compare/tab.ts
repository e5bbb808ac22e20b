/**
 * Draws the tab *Design*, in which the user reshapes a cluster. A report has only its frame. The request
 * `regionwise/whatIf` draws the parts, and the editor swaps them into the page.
 */

import { formatIn, type Language, printShare, render, tr, trAs, translate } from '#core/base';
import type { ProposalPart } from '#core/commands';
import type { ReshapeChoices } from '#core/generate';
import type { CompareResult, OptionSheet, TopologyNode } from '#core/model';
import { instancesIn } from '#core/model';
import { compareCaveats, compareCost, compareNotes, toValue } from '#core/present';
import type { View } from '../links';
import { html, type Markup, prose } from '../markup';
import { fillLevelOf, type PartButtons, type ZoneExtras } from '../picture/appearance';
import { drawPicture } from '../picture/grid';
import { verdictHeading } from '../summary';
import { type AlternativeRow, alternativeRows, misfitsOf, warningLine } from './alternatives';
import { opensMenu, toolbar } from './menus';
import { changeSentences } from './remarks';
import { optionsTable, withColouredMarks } from './table';

const messages = {
  apply: tr('Apply'),
  keep: tr('Keep as an alternative'),
  page: tr('Save as page…'),
  fail: tr('Try failures'),
  undo: tr('Undo'),
  redo: tr('Redo'),
  discard: tr('Discard'),
  start: tr('Reshape the cluster here. No file changes until you apply the proposal.'),
  unchanged: tr('No file has changed yet.'),
  hint: tr('Drag a machine to another zone, or select it.'),
  selectHint: tr('Select a machine to remove it.'),
  add: tr('Add a node in {zone}'),
  addOne: tr('Add a {name} node in {zone}'),
  takeBack: tr('Take back: {title}'),
  isNew: trAs('node', 'new'),
  fill: tr('disk {share} full'),
};

const partNames = ['status', 'tools', 'drawing', 'edits', 'table', 'alternatives', 'notes'] as const;

function part(name: (typeof partNames)[number], content: Markup | undefined, { id }: View): Markup {
  // A part of the kind `result` or `status` fades while it waits for its answer.
  const kind = name === 'status' ? name : name === 'table' || name === 'notes' ? 'result' : name;
  return html`<div id="${id}-${name}" data-part="${kind}"${name === 'status' ? html` role="status"` : undefined}>${content}</div>`;
}

/** Returns the frame of the tab. The page's script gives its buttons their actions. */
export function designFrame(clusterView: View): Markup {
  const view = { ...clusterView, id: `${clusterView.id}-form` };
  const format = formatIn(view.language);
  const button = (kind: string, text: string, cssClass = 'act') =>
    html`<button type="button" class="${cssClass}" id="${view.id}-${kind}" data-apply="${kind}" data-cluster="${view.cluster}" aria-disabled="true">${text}</button>`;
  const fail = html`<button type="button" class="act" data-version="proposal" data-cluster="${view.cluster}" aria-disabled="true">${format(messages.fail)}</button>`;
  const step = (direction: number, text: string) =>
    html`<button type="button" class="again" data-history="${direction}" aria-disabled="true">${text}</button>`;
  const history = html`<span class="history">${step(-1, format(messages.undo))}${step(1, format(messages.redo))}</span>`;
  const buttons = html`<p class="acts">${button('what-if', format(messages.apply), 'act apply')}${fail}${button('keep', format(messages.keep))}${button('page', format(messages.page))}<button type="button" class="again" id="${view.id}-discard" data-reset aria-disabled="true">${format(messages.discard)}</button>${history}</p>`;
  return html`<div class="what-if reshape" id="${view.id}" data-inputs data-tab="design" data-cluster="${view.cluster}">${partNames.map((name) => html`${name === 'notes' ? buttons : undefined}${part(name, undefined, view)}`)}</div>`;
}

export interface DesignTab {
  readonly result: CompareResult;
  /** The drawing and the choices of the proposal, or of today's cluster while there is none. */
  readonly sheet: OptionSheet;
  readonly choices: ReshapeChoices;
  readonly todaysChoices: ReshapeChoices;
  readonly parts: readonly ProposalPart[];
  readonly alternatives: { readonly rows: readonly AlternativeRow[]; readonly problem: string | undefined };
  /** Set if some edits cancel each other. The page then takes the shorter list. */
  readonly shortened: Readonly<Record<'from' | 'to', readonly string[]>> | undefined;
  readonly subtitles: readonly (string | undefined)[];
}

export function designParts(
  { result, sheet, choices, todaysChoices, parts, subtitles, alternatives, shortened }: DesignTab,
  view: View,
): Markup {
  const { language } = view;
  const format = formatIn(language);
  const hasProposal = result.options.at(-1)?.edits !== undefined;
  const about = hasProposal
    ? [compareCaveats(result, language), compareCost(result, language), format(messages.unchanged)]
    : [format(messages.start)];
  const isPending = result.options.some((option) => option.isPending);
  const heading = isPending
    ? html`<h3 class="verdict pending">${result.outcome.headline}</h3>`
    : verdictHeading(result.outcome);
  const stepsButton = (text: Markup) =>
    html`<button type="button" class="link" data-apply="steps" data-cluster="${view.cluster}">${text} ›</button>`;
  const notes = result.options.length === 1 ? [] : compareNotes(result, language);
  const contents = {
    status: html`${heading}<p class="about">${prose(about.filter(Boolean).join(' '))}</p>`,
    tools: toolbar(choices, todaysChoices, view),
    drawing: drawing(sheet, choices, view),
    edits: html`${partChips(parts, language)}${shortened && html`<span hidden data-shortened="${JSON.stringify(shortened)}"></span>`}`,
    alternatives: alternativeRows(alternatives.rows, alternatives.problem, view),
    table: optionsTable(result, language, { subtitles, stepsButton }),
    notes: html`<ul class="notes">${notes.map((note) => html`<li>${withColouredMarks(toValue(note).text)}</li>`)}</ul>`,
  };
  return html`${partNames.map((name) => part(name, contents[name], view))}`;
}

/** Returns a chip for each part of the proposal, which takes it back. An edit that does not fit says why. */
export function partChips(parts: readonly ProposalPart[], language: Language): Markup {
  const format = formatIn(language);
  const chips = parts.map(({ key, title, problem }) => {
    const text = render(title, language);
    return html`<button type="button" class="edit${problem && ' misfit'}" data-drop="${key}" aria-label="${format(messages.takeBack, { title: text })}">${text}</button>`;
  });
  const problems = misfitsOf(parts, language).map(warningLine);
  return html`${chips.length > 0 ? html`<p class="edits">${chips}</p>` : undefined}${problems}`;
}

function drawing(sheet: OptionSheet, { zones, components }: ReshapeChoices, view: View): Markup {
  const { language } = view;
  const format = formatIn(language);
  const hasMachines = instancesIn(sheet.picture.topology).every(
    ({ id, domains }) => !domains.includes(`machine=${id}`),
  );
  const columns = sheet.picture.cities.flatMap((city) => city.zones);
  const unplaced = new Set(
    columns.flatMap(({ node }) => (node.kind === 'unplaced' ? instancesIn(node) : [])),
  );
  let isFirst = true;
  const buttons: PartButtons = {
    attributesFor: (title, domains, instances) => {
      const machine = domains.find((domain) => domain.startsWith('machine='));
      const [first = ''] = domains;
      const isProcess = instances.length === 1 && instances[0]?.domains[0] === first;
      // No failure domain names a single TiCDC, so only the bar of its machine is a button.
      if (
        !hasMachines ||
        instances.length === 0 ||
        first === '' ||
        (isProcess && !machine && first.startsWith('ticdc='))
      )
        return undefined;
      const isMovable = machine !== undefined || isProcess;
      // A machine of unknown location is not replaced by a new one. Its zone is only recorded.
      const [menu, verb] = instances.some((one) => unplaced.has(one))
        ? (['unplaced', 'place'] as const)
        : (['machine', 'move'] as const);
      // The drawing is one stop of the Tab key, and the arrow keys move within it.
      const tabIndex = isFirst ? 0 : -1;
      isFirst = false;
      return html`aria-label="${title}" tabindex="${tabIndex}" ${opensMenu(isMovable ? menu : 'place', machine ?? first, view)}${isMovable ? html` data-movable="${verb}"` : undefined}`;
    },
  };
  const extrasOf = (card: TopologyNode): ZoneExtras | undefined => {
    const zone = zones.find(
      ({ place }) => place.toLowerCase() === `${card.level}=${card.name}`.toLowerCase(),
    );
    return (
      zone && {
        attributes: html` data-place="${zone.place}"`,
        head: html`<button type="button" class="plus" tabindex="-1" aria-label="${format(messages.add, { zone: zone.name })}" ${opensMenu('add', zone.place, view)}>+</button>`,
        tailOf: ({ key, name }) =>
          components.some((component) => component === key)
            ? html`<button type="button" class="one-more" id="${view.id}-add-${key}-${card.domains[0]}" tabindex="-1" aria-label="${format(messages.addOne, { name, zone: zone.name })}" data-edit="add 1 ${key} ${zone.place}">+</button>`
            : undefined,
      }
    );
  };
  const cards = drawPicture(
    sheet.picture,
    buttons,
    {
      caption: 'squares',
      extrasOf,
      isNew: ({ id }) => sheet.addedIds.has(id),
      fillOf: ({ id }) => (sheet.fills.has(id) ? fillLevelOf(sheet.fills.get(id) ?? 0) : undefined),
      notesOf: ({ id, role }) => [
        ...(sheet.addedIds.has(id) ? [translate(messages.isNew, language)] : []),
        ...(sheet.fills.has(id) && role === 'tikv'
          ? [format(messages.fill, { share: printShare(sheet.fills.get(id) ?? 0) })]
          : []),
      ],
    },
    view,
  );
  const hint = hasMachines ? [format(zones.length > 1 ? messages.hint : messages.selectHint)] : [];
  return html`<figure class="shape">${cards}<figcaption>${[...changeSentences(sheet, language), ...sheet.picture.notes, ...hint].join(' ')}</figcaption></figure>`;
}
