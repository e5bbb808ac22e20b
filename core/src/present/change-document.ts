/** A change plan as Markdown with boxes to tick, for the editor and for pull requests; and the words that the terminal shares. */
import { escapeMarkdown } from '../base/messages/markdown';
import type { Language, Template } from '../base/messages/message';
import { punctuation } from '../base/messages/punctuation';
import type { Interval } from '../base/units/quantity';
import { printMinutes } from '../model/results/amounts';
import type { ChangedLine, ChangeResult, ChangeStep } from '../model/results/change-result';
import type { Summary } from './summary';
import { codeBlock, summaryMarkdown } from './summary-markdown';

export const changeWords = {
  title: { en: 'Change plan', 'zh-cn': '变更计划' },
  before: { en: 'Before', 'zh-cn': '前提' },
  run: { en: 'Run', 'zh-cn': '执行' },
  waitFor: { en: 'Done when', 'zh-cn': '完成条件' },
  time: { en: 'Time', 'zh-cn': '耗时' },
  limit: { en: ', limited by ', 'zh-cn': '，取决于 ' },
  meanwhile: { en: 'Meanwhile', 'zh-cn': '影响' },
  ifSkipped: { en: 'If skipped', 'zh-cn': '若跳过' },
  setup: { en: 'Run this first, in the same shell', 'zh-cn': '请先在同一个 shell 中执行' },
  undo: { en: 'Rollback', 'zh-cn': '回退' },
  refused: { en: 'Refused', 'zh-cn': '拒绝' },
  instead: { en: 'Instead', 'zh-cn': '建议' },
  risks: { en: 'Know before you start', 'zh-cn': '开始前须知' },
  assumptions: { en: 'Assumptions', 'zh-cn': '前提假设' },
} satisfies Record<string, Template>;

function timeOf({ low, mid, high }: Interval, language: Language): string {
  return `${printMinutes(mid, language)} (${printMinutes(low, language)} – ${printMinutes(high, language)})`;
}

/** What is to be known of a step, as pairs of a heading and its text. */
export function stepFacts(step: ChangeStep, language: Language): (readonly [string, string])[] {
  const { time, limit, meanwhile, ifSkipped, undo } = changeWords;
  return [
    [time[language], timeOf(step.minutes, language) + limit[language] + step.bottleneck],
    [meanwhile[language], step.effect.sentence],
    [ifSkipped[language], step.ifSkipped],
    [undo[language], step.undo],
  ];
}

/** More links than this say nothing more about a step. */
export const linksMost = 6;

/** `addressOf`: what a link to a file points at. */
export function changeDocument(
  result: ChangeResult,
  summary: Summary,
  language: Language,
  addressOf: (path: string) => string,
): string {
  const labelled = (label: string, text: string) =>
    `**${label}**${punctuation[language].colon}${escapeMarkdown(text)}`;
  const word = (key: keyof typeof changeWords) => changeWords[key][language];
  const links = (lines: readonly ChangedLine[]) =>
    lines
      .slice(0, linksMost)
      .map(
        ({ path, line }) =>
          `[${escapeMarkdown(path.split('/').at(-1) ?? path)}:${line + 1}](<${addressOf(path)}#L${line + 1}>)`,
      )
      .join(' · ');
  const list = (title: string, items: readonly string[]) =>
    items.length === 0 ? [] : [`## ${title}`, items.map((item) => `- ${escapeMarkdown(item)}`).join('\n')];
  const stepBlocks = (step: ChangeStep) => {
    const boxes = [
      ...step.before.map((text) => `- [ ] ${labelled(word('before'), text)}`),
      `- [ ] **${word('run')}**`,
      ...codeBlock(step.commands)
        .split('\n')
        .map((line) => `  ${line}`),
      `- [ ] ${labelled(word('waitFor'), step.waitFor)}`,
    ];
    return [
      `## ${step.n}. ${escapeMarkdown(step.title)}`,
      links(step.lines),
      boxes.join('  \n'),
      ...result.rollback
        .filter(({ n }) => n === step.n)
        .map(({ commands }) =>
          [`<details><summary>${word('undo')}</summary>`, '', codeBlock(commands), '', '</details>'].join(
            '\n',
          ),
        ),
      stepFacts(step, language)
        .map(([label, text]) => `> ${labelled(label, text)}`)
        .join('  \n'),
    ];
  };
  const blocks = [
    `# ${word('title')}${punctuation[language].colon}${escapeMarkdown(`${result.from} → ${result.to}`)}`,
    summaryMarkdown(summary, { language }),
    ...result.refused.flatMap(({ subject, reason, instead, lines }) => [
      `## ${word('refused')}${punctuation[language].colon}${escapeMarkdown(subject)}`,
      links(lines),
      escapeMarkdown(reason),
      labelled(word('instead'), instead),
    ]),
    ...list(word('risks'), [...(result.warnings ?? []), ...result.risks]),
    ...(result.setup.length === 0 ? [] : [`## ${word('setup')}`, codeBlock(result.setup)]),
    ...result.steps.flatMap(stepBlocks),
    ...list(word('assumptions'), result.assumptions),
  ];
  return `${blocks.filter((block) => block !== '').join('\n\n')}\n`;
}
