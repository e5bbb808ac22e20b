/** Renders a comparison as one page that loads nothing: the drawings, the table, what to buy, and the assumptions. */

import { formatIn, type Language, punctuation, tr, trAs } from '#core/base';
import { type Comparison, orderOf, sheetOf } from '#core/commands';
import { compareCaveats, compareCost, compareNotes, compareTable, toValue } from '#core/present';
import { version } from '../../version';
import { html, type Markup, prose } from '../markup';
import { wholePage } from '../page';
import { purchaseTableOf } from '../purchase-request';
import { pageStyle } from '../style';
import { tableBlock, verdictHeading } from '../summary';
import { changeSentences } from './remarks';
import { clusterSvg } from './svg';
import { optionsTable, withColouredMarks } from './table';

const messages = {
  title: tr('Options for {cluster}'),
  svg: tr('Save as SVG'),
  squares: tr('Blue squares are TiKV and violet ones TiFlash, filled as their disks are.'),
  buy: tr('What to buy: {name}'),
  assumptions: trAs('heading', 'Assumptions'),
  only: tr('{names}: {text}'),
};

const style = `${pageStyle}
h2 { font-size: 13px; margin: 20px 0 8px; }
.drawings { display: grid; grid-template-columns: repeat(auto-fit, minmax(min(330px, 100%), 1fr)); gap: 4px 24px; }
.drawings svg { display: block; max-width: 100%; height: auto; margin-bottom: 6px; }
.drawings h2 { display: flex; gap: 12px; align-items: baseline; }
.drawings a { font-weight: 400; }
.assumes { color: var(--faint); font-size: 12px; }
.notes li { margin: 3px 0; }
@media print { .drawings { grid-template-columns: repeat(2, 1fr); } .drawings a { display: none; } figure, table { break-inside: avoid; } .assumes { font-size: 10.5px; } }`;

export interface ComparePageOptions {
  readonly language: Language;
  readonly today: string | undefined;
  /** A line below the title of each option, such as its edits. */
  readonly subtitles?: readonly (string | undefined)[];
}

/** Returns the page, with `{{nonce}}` left for `withNonce`. */
export function comparePage({ result, today, versions }: Comparison, options: ComparePageOptions): string {
  const { language, subtitles = result.options.map(({ edits }) => edits?.join('; ')) } = options;
  const format = formatIn(language);
  const view = { language, id: 'compare' };
  const titles = compareTable(result, language)
    .columns.slice(1)
    .map(({ title }) => title);
  const columns = [{ opened: today }, ...versions].flatMap((one, index) => {
    if (!one.opened.ok) return [];
    const base = 'proposal' in one && one.proposal.ok && today.ok ? today.result : undefined;
    const sheet = sheetOf(one.opened.result, base, language);
    return {
      title: titles[index] ?? '',
      currency: result.options[index]?.currency ?? '',
      sheet,
      ...orderOf(one, options),
    };
  });
  const drawings = columns.map(({ title, sheet }, index) => {
    const file = `data:image/svg+xml;charset=utf-8,${encodeURIComponent(clusterSvg(sheet, title, language, true).text)}`;
    const name = `${
      title
        .replace(/[^\p{L}\d]+/gu, '-')
        .replace(/^-|-$/g, '')
        .toLowerCase() || index
    }.svg`;
    return html`<figure><h2>${title} <a class="link" download="${name}" href="${file}">${format(messages.svg)}</a></h2>${clusterSvg(sheet, title, language)}<figcaption>${(index === 0 ? [format(messages.squares)] : changeSentences(sheet, language)).join(' ')}</figcaption></figure>`;
  });
  const orders = columns.map(({ title, purchases, currency }): Markup | undefined => {
    const table = purchaseTableOf(purchases, currency, language);
    return (
      table &&
      html`<h2>${format(messages.buy, { name: title })}</h2><div class="scrolls">${tableBlock(table, view)}</div>`
    );
  });
  // An assumption that not all options share names those that make it.
  const assumptions = [...new Set(columns.flatMap((column) => column.assumptions))].map((text) => {
    const names = columns.flatMap((column) => (column.assumptions.includes(text) ? column.title : []));
    return html`<li>${prose(names.length === columns.length ? text : format(messages.only, { names: names.join(', '), text }))}</li>`;
  });
  const notes = compareNotes(result, language).map(
    (note) => html`<li>${withColouredMarks(toValue(note).text)}</li>`,
  );
  const title = format(messages.title, {
    cluster: today.ok ? today.result.cluster.name : (result.options[0]?.name ?? ''),
  });
  const about = [
    title + punctuation(language).stop,
    compareCaveats(result, language),
    compareCost(result, language),
  ]
    .filter(Boolean)
    .join(' ');
  const body = html`<main>${verdictHeading(result.outcome, 1)}<p class="about">${prose(about)}</p>
<div class="drawings">${drawings}</div>${optionsTable(result, language, { subtitles })}<ul class="notes">${notes}</ul>${orders}
${assumptions.length > 0 ? html`<h2>${format(messages.assumptions)}</h2><ul class="items assumes">${assumptions}</ul>` : undefined}
<footer>Regionwise ${version}${options.today && ` · ${options.today}`}</footer></main>`;
  return wholePage(title, language, style, body, true);
}
