/** The designs for a plan side by side, each with its drawing and a button that an editor answers. */

import { formatIn, type Template } from '#core/base';
import { analyse } from '#core/check';
import type { Designed } from '#core/generate';
import { componentNames, type Design, type DesignResult, topologyOf } from '#core/model';
import { type DesignSummaryOptions, designNames, designSummary, factsOf, machineText } from '#core/present';
import type { InputFile } from '#core/workspace';
import { designWords } from './design-names';
import { designPlot, plotStyle } from './design-plot';
import { drawing } from './drawing';
import type { View } from './links';
import { html, type Markup, prose } from './markup';
import { wholePage } from './page';
import { pageStyle } from './style';
import { summaryBlock } from './summary';

export const designTitle: Template = { en: 'Designs', 'zh-cn': '设计方案' };

const messages = {
  write: { en: 'Write this design', 'zh-cn': '生成此方案的文件' },
} satisfies Record<string, Template>;

const style = `
main { max-width: 1240px; }
.cheapest { --design: var(--blue); }
.recommended { --design: var(--purple); }
.safer { --design: var(--green); }
.designs { display: grid; grid-template-columns: repeat(auto-fit, minmax(min(100%, 250px), 1fr)); gap: 12px; margin-top: 16px; }
.design { display: grid; grid-row: span 5; grid-template-rows: subgrid; grid-template-columns: minmax(0, 1fr); gap: 10px; padding: 12px 14px;
  border: 1px solid var(--line); border-top: 3px solid var(--design); border-radius: 8px; font-size: 13px; }
.design h3 { margin: 0; }
.design .cost { font-size: 20px; font-weight: 650; line-height: 1.3; }
.design dl { display: grid; grid-template-columns: auto 1fr; gap: 2px 12px; align-content: start; align-items: baseline; }
.design table { align-self: start; }
.design :is(th, td) { padding: 4px 10px 4px 0; }
.design th { font-weight: 600; white-space: nowrap; }
.design td { color: var(--faint); font-size: 12px; }
.design h4, .design .topology figcaption { margin: 4px 0; }
.design .cards { gap: 6px; }
.design .card { flex-basis: 68px; padding: 4px 6px 6px; }
.design .card > small { line-height: 1.3; }
.design .store { width: 16px; height: 16px; }
.design .chip { height: 16px; padding: 0 3px; font-size: 10px; line-height: 14px; }
.design .row > .name { display: none; }
.design .named > .row { padding: 0; background: none; }
.design .card > .rows { gap: 4px; }
.write { padding: 6px 12px; border: 1px solid var(--vscode-contrastBorder, transparent); border-radius: 6px; font-weight: 600;
  background: var(--vscode-button-background, var(--link)); color: var(--vscode-button-foreground, var(--bg)); }
.write:hover { filter: brightness(1.12); }
${plotStyle}`;

/** The whole page, with `{{nonce}}` still to be filled in. Without `input` it names no command, as in an editor. */
export function designPage(
  { result, files }: Designed,
  options: Pick<DesignSummaryOptions, 'language'> & Partial<DesignSummaryOptions>,
): string {
  const { language, input } = options;
  const view = { id: 'design', language };
  // The cards stand in for both tables. That of the first design is folded, as those of the others are.
  const { table, comparison, ...summary } = designSummary(result, { ...options, input: input ?? [] });
  const first = table === undefined ? [] : [{ id: 'cheapest', title: designNames.cheapest[language], table }];
  const shown = {
    ...summary,
    // A page leaves out the first and the last part.
    subject: ['', ...summary.subject, ''],
    next: summary.next.filter(({ commands }) => input !== undefined || commands.length === 0),
    sections: [...first, ...summary.sections],
  };
  const cards = result.designs.map((design, at) => card(design, at, result, files[at] ?? [], view));
  const designs =
    cards.length === 0
      ? undefined
      : html`<div class="designs">${cards}</div>${designPlot(result.designs, language)}`;
  // Where the answer is in doubt, the notes say why, and come before the buttons.
  const block =
    result.outcome.status === 'ok'
      ? summaryBlock(shown, view, undefined, designs)
      : summaryBlock(shown, view, designs);
  const body = html`<main><h1 class="unseen">${designTitle[language]}</h1><h2 class="unseen">${result.summary}</h2>${block}</main>`;
  return wholePage(designTitle[language], language, pageStyle + style, body);
}

function card(
  design: Design,
  at: number,
  { designs: [first = design] }: DesignResult,
  files: readonly InputFile[],
  view: View,
): Markup {
  const { language } = view;
  const format = formatIn(language);
  const { name, cost } = designWords(design, language);
  const percent = Math.round(100 * (design.costPerMonth / first.costPerMonth - 1) || 0);
  const more =
    percent === 0 ? undefined : html` <small>${percent > 0 ? '+' : '−'}${Math.abs(percent)} %</small>`;
  const nodes = design.nodes.map(
    (one) =>
      html`<tr><th scope="row">${one.count} ${componentNames[one.component]}</th><td>${prose(machineText(one, format))}</td></tr>`,
  );
  const facts = Object.values(factsOf(design, format)).map(
    ({ label, text }) => html`<dt>${label}</dt><dd>${prose(text)}</dd>`,
  );
  return html`<section class="design ${design.name}" aria-label="${name}">
<header><h3>${name}</h3><p class="cost">${cost}${more}</p></header>
<button type="button" class="write" data-design="${at}" hidden>${format(messages.write)}</button>
<dl>${facts}</dl>
<table><tbody>${nodes}</tbody></table>
<div>${clusterDrawing(files, { ...view, id: `${view.id}-${at + 1}` })}</div></section>`;
}

/** Read from the files, so that it shows what will be written. */
function clusterDrawing(files: readonly InputFile[], view: View): Markup | undefined {
  const { clusters, lines } = analyse(files, { language: view.language, withoutRules: true });
  const [cluster] = clusters;
  const look = { caption: 'squares', fillOf: () => undefined } as const;
  return cluster && drawing(topologyOf(cluster, lines), [], look, { ...view, cluster: view.id });
}
