/**
 * This module draws the designs for a plan side by side as cards, the recommended one first. In an editor, the page
 * is live: each design has a button, and a form beside the designs edits the plan.
 */

import { formatIn, type Language, printShare, tr, translate } from '#core/base';
import { analyse } from '#core/check';
import type { AnswerField, Designed } from '#core/generate';
import { componentNames, type Design, shownDesigns } from '#core/model';
import {
  type DesignSummaryOptions,
  designComparisonFigures,
  designSummary,
  diskFigures,
  machineSize,
  pictureOf,
  type Statement,
  topologyOf,
  waitFigures,
  yearlyFigures,
} from '#core/present';
import type { InputFile } from '#core/workspace';
import { copyButton } from '../command';
import { drawCluster } from '../drawing';
import { formStyle, liveParts } from '../form';
import type { View } from '../links';
import { html, type Markup, prose } from '../markup';
import { wholePage } from '../page';
import { answerScreen } from '../screen/answer';
import { statusSign } from '../screen/heading';
import { tableBlock } from '../screen/values';
import { pageStyle } from '../style';
import { designWords } from './names';
import { designPlot, plotStyle } from './plot';
import { designRequest } from './request';

export const designsTitle = tr('Designs');

const messages = {
  write: tr('Write this design'),
  copyRequest: tr('Copy the purchase request'),
  costsMore: tr('costs {share} more'),
  costsLess: tr('costs {share} less'),
  order: tr('What to buy: {name}'),
  answers: tr('Your answers'),
  searching: tr('Searching for designs…'),
  searchingMore: tr('Searching for other designs…'),
  emptyField: tr('Fill in “{label}” to see the designs.'),
  invalidField: tr('Correct “{label}” to see the designs.'),
};

/**
 * The styles of the page.
 * - `.design` is the card of a design, `.leading` marks the first one, and `--design` is its colour.
 * - `.card`, `.store`, `.chip` and `.rack` belong to the cluster drawing, which is shrunk to fit into a `.design`.
 */
const style = `
main { max-width: 1440px; }
.cheapest { --design: var(--purple); }
.leading { --design: var(--blue); }
.fewer-stores { --design: var(--faint); }
.safer, .cpu-margin { --design: var(--green); }
.designs { display: grid; grid-template-columns: repeat(auto-fit, minmax(min(100%, 230px), 1fr)); gap: 12px; margin-top: 16px; }
.design { display: grid; grid-row: span 6; grid-template-rows: subgrid; grid-template-columns: minmax(0, 1fr); gap: 10px; padding: 12px 14px;
  border: 1px solid var(--line); border-top: 3px solid var(--design); border-radius: 8px; font-size: 13px; }
.design h3 { margin: 0; }
.design .cost { font-size: 18px; font-weight: 650; line-height: 1.3; }
.design :is(dt, dd) { display: inline; }
.design dt::after { content: ":"; }
.design dt:lang(zh)::after { content: "："; }
.design dl > :first-child dd { font-weight: 600; }
.design table { align-self: start; }
.design tr { display: flex; flex-wrap: wrap; justify-content: space-between; align-items: baseline; column-gap: 8px; padding: 3px 0; }
.design :is(th, td) { padding: 0; }
.design th { font-weight: 600; white-space: nowrap; }
.design td { margin-left: auto; color: var(--faint); font-size: 12px; }
.design h4, .design .topology figcaption, .design .heads > p, .design .storage, .design .machine > .name { display: none; }
.design .cards { container-name: none; }
.design .card { flex-basis: 60px; }
.design .cards :is(.store, .chip) { min-width: 16px; height: 16px; min-height: 0; padding: 0 3px; font-size: 10px; line-height: 14px; }
.design .many .store { width: 16px; }
.design .named :is(.rows, .rack > div) > [data-node] { font-size: 0; }
.designs + .part { margin-top: 16px; }
.design.leading { border-color: var(--design); }
.design .risks { display: grid; gap: 4px; align-content: start; font-size: 12.5px; line-height: 1.4; }
.design .risks li { display: flex; gap: 6px; }
.design .risks .sign { font-size: 10px; }
.design header small { display: block; }
.write { width: 100%; padding: 6px 12px; border: 1px solid var(--link); border-radius: 6px; color: var(--link); font-weight: 600; }
.design .act { width: 100%; margin-top: 6px; text-align: center; }
.write:disabled { opacity: .5; cursor: progress; }
.leading .write { border-color: var(--vscode-contrastBorder, transparent);
  background: var(--vscode-button-background, var(--link)); color: var(--vscode-button-foreground, var(--bg)); }
.write:hover { filter: brightness(1.12); }
${plotStyle}`;

type Options = Pick<DesignSummaryOptions, 'language'> & Partial<DesignSummaryOptions>;

/**
 * Returns the whole page, with the placeholder `{{nonce}}` still to be filled in. `options.input` has the arguments
 * of the command line. Without it, as in an editor, the page shows no commands.
 */
export function designPage(designed: Designed, options: Options): string {
  return pageOf(designsBlock(designed, options, false), style, options.language, options.input !== undefined);
}

/**
 * Returns the live page, which has the form for editing the plan. `designed` is undefined before the search and if
 * there is a `problem`. During the search, it has designs but not yet their files.
 */
export function liveDesignPage(
  fields: readonly AnswerField[],
  designed: Designed | undefined,
  language: Language,
  problem?: string,
): string {
  const format = formatIn(language);
  const invalidField = fields.find(({ problem }) => problem !== undefined);
  const isSearchFinished = designed !== undefined && designed.files.length === designed.result.designs.length;
  const status = invalidField
    ? format(
        invalidField.suggested === '' && invalidField.kind !== 'paste'
          ? messages.emptyField
          : messages.invalidField,
        {
          label: invalidField.title,
        },
      )
    : isSearchFinished
      ? designed.result.outcome.headline
      : format(designed ? messages.searchingMore : messages.searching);
  const parts = liveParts({
    title: format(messages.answers),
    fields,
    language,
    busyText: format(messages.searching),
    // After the search, the status repeats the visible headline, so it is kept only for screen readers.
    status: html`<span class="${isSearchFinished ? 'unseen' : ''}">${prose(problem ?? status)}</span>`,
    result: designed && designsBlock(designed, { language }, true),
  });
  return pageOf(parts, style + formStyle, language);
}

function pageOf(content: Markup, extraStyle: string, language: Language, isSaved = false): string {
  const title = translate(designsTitle, language);
  return wholePage(
    title,
    language,
    pageStyle + extraStyle,
    html`<main><h1 class="unseen">${title}</h1>${content}</main>`,
    isSaved,
  );
}

function designsBlock(designed: Designed, options: Options, isLive: boolean): Markup {
  const { result } = designed;
  const { language, input } = options;
  const view = { id: 'design', language };
  const designs = shownDesigns(result);
  const [firstDesign] = designs;
  const { wholeTable, table: _, ...whole } = designSummary(result, { ...options, input: input ?? [] });
  // The cards replace the alternatives and the table of all designs. In an editor, their buttons replace the commands,
  // and a switch replaces the note on relative costs.
  const replaced = ['cheaper', 'safer', ...(isLive ? ['relative-costs'] : [])];
  const isShown = ({ id, step }: Statement) =>
    !replaced.includes(id) && (input !== undefined || !step?.commands.length);
  const summary = {
    ...whole,
    statements: whole.statements.filter(isShown),
    sections: () => whole.sections().filter(({ id }) => id !== 'comparison'),
  };
  const heading = html`<h2 class="unseen">${result.summary}</h2>`;
  if (firstDesign === undefined) return html`${heading}${answerScreen(summary, view)}`;
  const cards = html`<div class="designs">${designs.map((design, index) => designCard(design, index, designed, view, isLive))}</div>`;
  const { name } = designWords(firstDesign, result, language);
  const orderTable =
    wholeTable &&
    html`<h3>${formatIn(language)(messages.order, { name })}</h3>${tableBlock(wholeTable(), view, 'answer')}`;
  return html`${heading}${answerScreen(summary, view, { picture: html`${cards}${orderTable}${designPlot(result, language)}` })}`;
}

/** Returns the card of a design. `index` is its position on the page. */
function designCard(
  design: Design,
  index: number,
  { result, files }: Designed,
  view: View,
  isLive: boolean,
): Markup {
  const { language } = view;
  const format = formatIn(language);
  const { name, cost } = designWords(design, result, language);
  const designFiles = files[result.designs.indexOf(design)];
  const [firstDesign = design] = shownDesigns(result);
  // The cost relative to the first design, rounded to whole percent. It is negative if this design is cheaper.
  const extraCostFraction = Math.round(100 * (design.costPerMonth / firstDesign.costPerMonth - 1) || 0) / 100;
  const difference =
    extraCostFraction === 0
      ? undefined
      : html`<small>${format(extraCostFraction > 0 ? messages.costsMore : messages.costsLess, { share: printShare(Math.abs(extraCostFraction)) })}</small>`;
  // Each component gets a table row with its number of nodes and the size of its machines.
  const nodes = design.nodes.map(
    (one) =>
      html`<tr><th scope="row">${one.count} ${componentNames[one.component]}</th><td>${one.machines ? `${one.machines} × ` : ''}${prose(machineSize(one, format))}</td></tr>`,
  );
  const { holds, survives, limit } = designComparisonFigures(design, format, result);
  const facts = [
    holds,
    survives,
    ...waitFigures(design, format),
    ...diskFigures(design, language),
    ...yearlyFigures(design.yearly, format),
    ...(limit.text === '' ? [] : [limit]),
  ].map(({ label, text }) => html`<div><dt>${label}</dt> <dd>${prose(text)}</dd></div>`);
  const risks = design.risks.map(
    (risk) => html`<li>${statusSign('warning')}<span>${prose(risk)}</span></li>`,
  );
  // A static page hides the button, and an editor that displays the page can reveal it. A live page disables the button
  // until the design's files are ready.
  const buttonAttribute = !isLive ? html` hidden` : designFiles === undefined ? html` disabled` : undefined;
  return html`<section class="design ${index === 0 ? 'leading' : design.name}" aria-label="${name}">
<header><h3>${name}</h3><p class="cost">${cost}</p>${difference}</header>
<div><button type="button" class="write" id="write-${design.name}" data-design="${index}"${buttonAttribute}>${format(messages.write)}</button>${copyButton(designRequest(design, result, language), format(messages.copyRequest), language)}</div>
<dl>${facts}</dl>
<ul class="risks">${risks}</ul>
<table><tbody>${nodes}</tbody></table>
<div>${designFiles && clusterDrawing(designFiles, { ...view, id: `${view.id}-${index + 1}` })}</div></section>`;
}

/** Returns the drawing of a design. It is built from the design's files, so it shows exactly what will be written. */
function clusterDrawing(files: readonly InputFile[], view: View): Markup | undefined {
  const { clusters, lines } = analyse(files, { language: view.language, withoutRules: true });
  const [cluster] = clusters;
  return (
    cluster &&
    drawCluster(
      pictureOf(topologyOf(cluster, lines), undefined, view.language),
      [],
      {},
      {
        ...view,
        cluster: view.id,
      },
    )
  );
}
