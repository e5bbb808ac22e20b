/**
 * Renders a comparison as one page that loads nothing, for the person who decides. Its first printed sheet has the
 * workload, the headline, the figures, the pictures and the table. What to buy and the assumptions follow.
 */

import { formatIn, groupBy, type Language, punctuation, render, type Template, tr, trAs } from '#core/base';
import { briefOf, type Comparison, optionVerdict, sheetOf } from '#core/commands';
import type { BriefPoint, OptionSheet } from '#core/model';
import { compareTable, compareTroubles, compareWaits } from '#core/present';
import { version } from '../../version';
import { html, type Markup, prose } from '../markup';
import { wholePage } from '../page';
import { firstScreen } from '../screen/first-screen';
import { collapsedSection } from '../screen/folds';
import { statusSign } from '../screen/heading';
import { type TodoItem, taskList } from '../screen/tasks';
import { pageStyle } from '../style';
import { balanceStyle, balanceTable } from './balance';
import { titleOfEdit } from './edit-words';
import { optionFigures, optionHeading } from './lead';
import { changeSentences } from './remarks';
import { clusterSvg } from './svg';
import { optionsTable } from './table';

const messages = {
  title: tr('Options for {cluster}'),
  svg: tr('Save as SVG'),
  squares: tr('Each small cell is a TiKV.'),
  bars: tr('A bar shows how full a disk is.'),
  buy: tr('What to buy: {name}'),
  assumptions: trAs('heading', 'Assumptions'),
  noWorkload: tr('The files state no workload, so capacity and latency are not compared.'),
  problems: tr('Problems'),
  full: tr('Today and the proposal in full'),
  fullToday: tr('Today in full'),
  orders: tr('What to buy'),
  only: tr('{names}: {text}'),
};

const style = `${pageStyle}${balanceStyle}
.subject { margin: 20px 0 14px; padding-bottom: 10px; border-bottom: 1px solid var(--line); font-size: 13px; }
.subject :is(b, h1) { display: block; margin: 0; font-size: 15px; font-weight: 700; }
.verdicts li { display: flex; gap: 10px; align-items: baseline; margin-top: 6px; font-size: 16px; font-weight: 600; }
.verdicts small { display: block; font-size: 0.85em; font-weight: 400; }
h2 { font-size: 13px; margin: 20px 0 8px; }
.drawings { display: grid; grid-template-columns: repeat(auto-fit, minmax(min(420px, 100%), 1fr)); gap: 4px 24px; }
.drawings svg { display: block; max-width: 100%; height: auto; margin-bottom: 6px; }
.drawings h2 { display: flex; gap: 12px; align-items: baseline; }
.drawings a { font-weight: 400; }
.assumes { color: var(--faint); font-size: 12px; }
@page { margin: 12mm; }
@media print {
  .subject { margin: 0; font-size: 12px; }
  h1.verdict { font-size: 17px; }
  .verdicts li { margin-top: 4px; font-size: 13px; }
  h2 { margin: 8px 0 2px; }
  .drawings { grid-template-columns: repeat(2, minmax(0, 1fr)); }
  .drawings svg { width: 100%; max-height: 54mm; }
  .drawings:has(> :nth-child(3)) svg { max-height: 42mm; }
  .drawings:has(> :nth-child(5)) { grid-template-columns: repeat(3, minmax(0, 1fr)); }
  .drawings a, :is(#compare-table, #compare-orders) > summary { display: none; }
  :is(#compare-table, #compare-orders) > div { margin: 0; padding: 0; border: 0; }
  figure, table { break-inside: avoid; }
  .first-screen .tiles > div { padding-block: 4px; }
  .first-screen .tasks > li { min-height: 0; padding-block: 0; }
  .compared, .balance table, .tasks, .assumes, .drawings figcaption { font-size: 11px; }
  :is(.compared, .balance) tbody :is(th, td) { padding-block: 1px; }
  .compared, .drawings figcaption { line-height: 1.3; }
  .compared tbody th { white-space: nowrap; }
  .scrolls { overflow: visible; }
}`;

export interface ComparePageOptions {
  readonly language: Language;
  readonly today: string | undefined;
  /** A line below the title of each option, such as its edits. */
  readonly subtitles?: readonly (string | undefined)[];
}

/** Returns the page, with `{{nonce}}` left for `withNonce`. */
export function comparePage(comparison: Comparison, options: ComparePageOptions): string {
  const { result, today, versions } = comparison;
  const {
    language,
    subtitles = result.options.map(({ edits }) =>
      edits?.map((edit) => titleOfEdit(edit, options.language) ?? edit).join(' · '),
    ),
  } = options;
  const format = formatIn(language);
  const { titles } = compareTable(result, language);
  const columns = [{ opened: today }, ...versions].flatMap((one, index) => {
    const brief = briefOf(comparison, index, options);
    if (!one.opened.ok || brief === undefined) return [];
    const base = 'proposal' in one && one.proposal.ok && today.ok ? today.result : undefined;
    const sheet = sheetOf(one.opened.result, base, language);
    return {
      title: titles[index] ?? '',
      currency: result.options[index]?.currency ?? '',
      sheet,
      ...brief,
    };
  });
  const drawings = columns.map(({ title, sheet }, index) => {
    const file = `data:image/svg+xml;charset=utf-8,${encodeURIComponent(clusterSvg(sheet, title, true).text)}`;
    const name = `${
      title
        .replace(/[^\p{L}\d]+/gu, '-')
        .replace(/^-|-$/g, '')
        .toLowerCase() || index
    }.svg`;
    return html`<figure><h2>${title} <a class="link" download="${name}" href="${file}">${format(messages.svg)}</a></h2>${clusterSvg(sheet, title)}<figcaption>${(index === 0 ? legendOf(sheet).map((text) => format(text)) : changeSentences(sheet, language)).join(' ')}</figcaption></figure>`;
  });
  const orders = columns.map(({ title, balance, currency }) =>
    balance.length > 0
      ? html`<h2>${format(messages.buy, { name: title })}</h2>${balanceTable(balance, currency, language)}`
      : undefined,
  );
  // The points of one kind stand together. If the options differ in one, each wording names those that it is about.
  const merged = (pointsOf: (column: (typeof columns)[number]) => readonly BriefPoint[]) => {
    const points = columns.flatMap((column) =>
      pointsOf(column).map((point) => ({ ...point, name: column.title })),
    );
    return [...groupBy(points, ({ id }) => id).values()].flatMap((ofKind) =>
      [...groupBy(ofKind, ({ text }) => text)].map(([text, alike]) =>
        alike.length >= columns.length
          ? text
          : format(messages.only, {
              names: alike.map(({ name }) => name).join(punctuation(language).comma),
              text,
            }),
      ),
    );
  };
  const workloads = merged(({ workload }) => [
    { id: 'workload', text: workload || format(messages.noWorkload) },
  ]).map((text) => html`<p>${prose(text)}</p>`);
  const assumptions = [
    ...merged((column) => column.assumptions),
    ...compareWaits(result, language).slice(0, 1),
  ].map((text) => html`<li>${prose(text)}</li>`);
  // One headline above several options would read as a recommendation, so each gets its own.
  const [first, ...others] = result.options;
  const verdicts =
    first && others.length > 1
      ? others.map((option, index) => optionVerdict(first, option, titles[index + 1] ?? '', language))
      : [];
  const view = { id: 'compare', language, hrefOf: () => undefined };
  const problems = [
    ...compareTroubles(result, verdicts.length > 0 ? others : undefined).map(
      ({ id, status = 'unknown', text }): TodoItem => ({
        id,
        sign: status,
        text: prose(render(text, language)),
      }),
    ),
    ...merged(({ caveats }) => caveats).map(
      (text): TodoItem => ({ id: 'caveat', sign: 'unknown', text: prose(text) }),
    ),
  ];
  const title = format(messages.title, {
    cluster: today.ok ? today.result.cluster.name : (result.options[0]?.name ?? ''),
  });
  const table = optionsTable(result, language, { subtitles });
  const pictures = html`<div class="drawings">${drawings}</div>`;
  const fold = (id: string, name: Template, body: Markup | false) =>
    body ? collapsedSection(`compare-${id}`, format(name), undefined, body) : undefined;
  const hasSeveral = verdicts.length > 0;
  const screen = firstScreen({
    heading: hasSeveral
      ? html`<ul class="verdicts">${verdicts.map(({ status, headline, reason }) => html`<li>${statusSign(status)}<span>${prose(headline)}<small>${prose(reason)}</small></span></li>`)}</ul>`
      : optionHeading(result, view, 1),
    // Only the table can compare several options.
    figures: hasSeveral ? table : first && optionFigures(first, others[0] ?? first, view),
    picture: pictures,
    tasks: taskList(problems, view, format(messages.problems)),
    folds: [
      fold('table', others.length > 0 ? messages.full : messages.fullToday, !hasSeveral && table),
      fold('orders', messages.orders, orders.some(Boolean) && html`${orders}`),
      fold(
        'assumptions',
        messages.assumptions,
        assumptions.length > 0 && html`<ul class="items assumes">${assumptions}</ul>`,
      ),
    ],
  });
  const body = html`<main><div class="subject">${hasSeveral ? html`<h1>${title}</h1>` : html`<b>${title}</b>`}${workloads}</div>${screen}
<footer>Regionwise ${version}${options.today && ` · ${options.today}`}</footer></main>`;
  return wholePage(title, language, style, body);
}

/** Explains only what a picture has. */
function legendOf({ picture }: OptionSheet) {
  return [
    ...(picture.density === 'many' ? [messages.squares] : []),
    ...(Object.keys(picture.fills).length > 0 ? [messages.bars] : []),
  ];
}
