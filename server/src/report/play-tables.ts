/** The tables of a play: expectations, operations and load. */
import { type Language, message, render, type Template } from '#core/base/messages/message';
import { printBytes, printDuration } from '#core/model/results/amounts';
import { percent } from '#core/model/results/percent';
import { resourceNames } from '#core/model/results/resource';
import type { LoadResult, OperationResult, SimulateResult } from '#core/model/results/results';
import { scopeName } from '#core/model/sizing/components';
import { type Links, placeLink } from './findings';
import { html, type Markup } from './markup';

const words = {
  expectation: { en: 'Expectation', 'zh-cn': '期望' },
  got: { en: 'got', 'zh-cn': '结果' },
  where: { en: 'where', 'zh-cn': '位置' },
  plan: { en: 'plan', 'zh-cn': '规划文件' },
  line: { en: 'line {line}', 'zh-cn': '第 {line} 行' },
  operation: { en: 'Operation', 'zh-cn': '运维操作' },
  takes: { en: 'takes', 'zh-cn': '耗时' },
  moves: { en: 'moves', 'zh-cn': '迁移量' },
  limit: { en: 'limited by', 'zh-cn': '瓶颈' },
  refused: { en: 'does not start', 'zh-cn': '无法开始' },
  open: { en: 'does not end', 'zh-cn': '未能完成' },
  leaders: { en: '{count} leaders', 'zh-cn': '{count} 个 leader' },
  load: { en: 'Load', 'zh-cn': '负载' },
  before: { en: 'before', 'zh-cn': '此前' },
  peak: { en: 'peak', 'zh-cn': '峰值' },
} satisfies Record<string, Template>;

/** Leads to a line of the scenario file, from 0; nothing where no file was played. */
export function lineLink(
  { scenario }: SimulateResult,
  line: number | undefined,
  language: Language,
  links: Links,
): Markup | undefined {
  if (scenario === undefined || line === undefined) return undefined;
  const start = { line, character: 0 };
  return placeLink(
    scenario,
    { start, end: start },
    links,
    render(message(words.line, { line: line + 1 }), language),
  );
}

/** What the scenario expects and the plan wants, each with what came of it. */
export function expectationTable(
  result: SimulateResult,
  language: Language,
  links: Links,
): Markup | undefined {
  const row = (text: string, got: string, ok: boolean, where: Markup | string | undefined) =>
    html`<tr><th scope="row"><span class="${ok ? 'good' : 'bad'}">${ok ? '✓' : '✕'}</span> <code>${text}</code></th><td class="${ok ? '' : 'bad'}">${got}</td><td>${where}</td></tr>`;
  const rows = [
    ...result.expect.map(({ text, got, ok, line }) =>
      row(text, got, ok, lineLink(result, line, language, links)),
    ),
    ...result.verdict.objectives.map(({ name, wanted, got, ok }) =>
      row(`objectives.${name}: ${wanted}`, got, ok, words.plan[language]),
    ),
  ];
  return table(['expectation', 'got', 'where'], rows, language);
}

export function operationTable({ operations }: SimulateResult, language: Language): Markup | undefined {
  const rows = operations.map((operation) => {
    const { what, subject, bytes, leaders, endsMs, bottleneck, blockedBy } = operation;
    const moved =
      bytes > 0
        ? printBytes(bytes)
        : leaders > 0
          ? render(message(words.leaders, { count: Math.round(leaders) }), language)
          : '';
    return html`<tr><th scope="row"><code>${what} ${subject}</code></th><td class="${endsMs === null ? 'bad' : ''}">${timeTaken(operation, language)}</td><td>${moved}</td><td>${blockedBy ?? bottleneck ?? ''}</td></tr>`;
  });
  return table(['operation', 'takes', 'moves', 'limit'], rows, language);
}

/** How long an operation takes, or that it does not start or end. */
export function timeTaken(
  { startsMs, endsMs }: Pick<OperationResult, 'startsMs' | 'endsMs'>,
  language: Language,
): string {
  if (startsMs === null) return words.refused[language];
  return endsMs === null ? words.open[language] : printDuration(endsMs - startsMs, language);
}

export function loadTable({ load }: SimulateResult, language: Language): Markup | undefined {
  const rows = load.map(
    (one) =>
      html`<tr><th scope="row">${loadName(one, language)}</th><td>${percent(one.before, language)}</td><td class="${one.peak > 1 ? 'bad' : ''}">${percent(one.peak, language)}</td></tr>`,
  );
  return table(['load', 'before', 'peak'], rows, language);
}

/** `TiKV CPU`. */
export function loadName({ scope, resource }: LoadResult, language: Language): string {
  return `${scopeName(scope)} ${resourceNames[resource][language]}`;
}

function table(
  heads: readonly (keyof typeof words)[],
  rows: readonly Markup[],
  language: Language,
): Markup | undefined {
  if (rows.length === 0) return undefined;
  return html`<table class="played"><thead><tr>${heads.map((head) => html`<th scope="col">${words[head][language]}</th>`)}</tr></thead><tbody>${rows}</tbody></table>`;
}
