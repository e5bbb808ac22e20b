import type { Language, Template } from '#core/base/messages/message';
import { punctuation } from '#core/base/messages/punctuation';
import { sanitizeLine } from '#core/base/messages/sanitize';
import { printNumber } from '#core/base/units/print';
import { derivationLines } from '#core/engines/formula/derivation';
import { resourceNames } from '#core/model/results/resource';
import type { Figure, SizeResult } from '#core/model/results/size-result';
import { componentNames } from '#core/model/sizing/components';
import { outcomeLine } from '../text/outcome';
import { type Column, table } from '../text/table';
import type { Print } from './check-text';

const words = {
  component: { en: 'component', 'zh-cn': '组件' },
  has: { en: 'has', 'zh-cn': '现有' },
  needs: { en: 'needs', 'zh-cn': '需要' },
  range: { en: 'range', 'zh-cn': '范围' },
  decides: { en: 'decided by', 'zh-cn': '取决于' },
  failures: { en: 'surviving a failure', 'zh-cn': '容忍故障' },
  unknown: { en: 'unknown load', 'zh-cn': '负载未知' },
  all: { en: '`--all` lists every figure. ', 'zh-cn': '`--all` 列出全部数值。' },
  profile: { en: 'profile {profile}', 'zh-cn': '口径 {profile}' },
  figure: { en: 'figure', 'zh-cn': '数值' },
  what: { en: 'what it is', 'zh-cn': '含义' },
  scope: { en: 'of', 'zh-cn': '范围' },
  value: { en: 'value', 'zh-cn': '值' },
  other: { en: 'by {profile}', 'zh-cn': '按 {profile}' },
  additions: { en: 'What to add, and when', 'zh-cn': '扩容时间表' },
  measure: { en: 'For a narrower range', 'zh-cn': '如何缩小范围' },
  growth: { en: 'As the data grows', 'zh-cn': '随数据增长' },
  assumptions: { en: 'Assumptions', 'zh-cn': '前提假设' },
  explain: {
    en: '`--explain FIGURE` tells how a figure comes about.',
    'zh-cn': '`--explain FIGURE` 显示数值的推导过程。',
  },
} satisfies Record<string, Template>;

export interface SizePrint extends Print {
  /** Every figure, not just the answer. */
  readonly all: boolean;
}

/** What to order, then the components, the growth and the assumptions; with `all` also every figure. */
export function sizeText(result: SizeResult, print: SizePrint): string {
  const { style, language, all } = print;

  const head = [result.cluster, result.path, words.profile[language].replace('{profile}', result.profile)];
  const lines = [outcomeLine(result.outcome, style), sanitizeLine(result.answer)];
  if (result.bottleneck !== null) {
    const { sentence, month } = result.bottleneck;
    lines.push(month === 0 ? style.doubtful(sanitizeLine(sentence)) : sanitizeLine(sentence));
  }
  if (result.latency !== null) lines.push(result.latency);
  const saturation = result.figures.find(({ name }) => name === 'tikv.diskSaturation');
  if (saturation !== undefined) lines.push(saturation.title + punctuation[language].colon + saturation.text);
  lines.push(style.faint(head.map(sanitizeLine).join(' · ')), '', ...needLines(result, print));
  if (all) lines.push('', ...figureLines(result, print));
  const section = (title: Template, rows: readonly { readonly sentence: string }[]) => {
    if (rows.length === 0) return;
    lines.push(
      '',
      style.strong(title[language]),
      ...rows.map(({ sentence }) => `  ${sanitizeLine(sentence)}`),
    );
  };
  section(words.additions, result.additions);
  section(words.growth, result.growth);
  section(words.measure, result.measureNext.slice(0, 2));
  if (result.assumptions.length > 0) {
    lines.push('', style.strong(words.assumptions[language]));
    lines.push(...result.assumptions.map((assumption) => `  - ${sanitizeLine(assumption)}`));
  }
  lines.push('', style.faint(`${all ? '' : words.all[language]}${words.explain[language]}`));
  return `${lines.join('\n')}\n`;
}

function needLines({ needs }: SizeResult, { style, language }: SizePrint): string[] {
  const columns: Column[] = [
    { head: words.component[language], align: 'left' },
    { head: words.has[language], align: 'right' },
    { head: words.needs[language], align: 'right' },
    { head: words.range[language], align: 'right' },
    { head: words.decides[language], align: 'left' },
  ];
  const rows = needs.map(({ component, present, count, because }) => {
    const needed = printNumber(count.mid);
    const reason =
      because === null ? words.unknown : because === 'failures' ? words.failures : resourceNames[because];
    return [
      componentNames[component],
      printNumber(present),
      count.mid > present ? style.bad(needed) : needed,
      count.low === count.high ? '' : `${printNumber(count.low)}–${printNumber(count.high)}`,
      reason[language],
    ];
  });
  return table(columns, rows, style.faint).map((line) => `  ${line}`);
}

function figureLines({ figures }: SizeResult, { style, language }: SizePrint): string[] {
  const isOther = ({ name }: Figure) => name.includes('@');
  const own = figures.filter((figure) => !isOther(figure));
  const suffix = figures.find(isOther)?.name.split('@')[1] ?? '';
  const others = new Map(figures.filter(isOther).map((figure) => [key(figure.name, figure.scope), figure]));
  const columns: Column[] = [
    { head: words.figure[language], align: 'left' },
    { head: words.scope[language], align: 'left' },
    { head: words.value[language], align: 'right' },
    { head: words.other[language].replace('{profile}', suffix), align: 'right' },
    { head: words.what[language], align: 'left' },
  ];
  const rows = own.map((figure) => {
    const other = others.get(key(`${figure.name}@${suffix}`, figure.scope));
    return [
      sanitizeLine(figure.name),
      sanitizeLine(figure.scope),
      sanitizeLine(figure.text),
      other === undefined ? '' : style.faint(sanitizeLine(other.text)),
      sanitizeLine(figure.title),
    ];
  });
  return table(columns, rows, style.faint).map((line) => `  ${line}`);
}

function key(name: string, scope: string): string {
  return `${name} ${scope}`;
}

/** How figures come about, line by line. */
export function derivationText(
  figures: readonly Figure[],
  { style, language }: { readonly style: Print['style']; readonly language: Language },
): string {
  const blocks = figures.map(({ name, scope, derivation }) => {
    const lines = derivationLines(derivation, language).map((line) => `  ${sanitizeLine(line)}`);
    return [style.strong(`${name} · ${scope}`), ...lines].join('\n');
  });
  return `${blocks.join('\n\n')}\n`;
}
