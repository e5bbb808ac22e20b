/** Renders a change plan as a Markdown checklist for the editor and pull requests. The terminal shares its headings. */

import { escapeMarkdown } from '../base/messages/markdown';
import { type Language, render, tr, trAs, translate } from '../base/messages/message';
import { punctuation } from '../base/messages/punctuation';
import { printDuration } from '../base/units/print';
import type { Interval } from '../base/units/quantity';
import type { ChangedLine, ChangeResult, ChangeStep } from '../model/results/change-result';
import type { Summary } from './summary';
import { codeBlock, summaryMarkdown } from './summary-markdown';

export const changeWords = {
  title: tr('Change plan'),
  before: trAs('precondition', 'Before'),
  run: tr('Run'),
  waitFor: tr('Done when'),
  time: trAs('duration', 'Time'),
  limit: tr(', limited by '),
  meanwhile: tr('Meanwhile'),
  ifSkipped: tr('If skipped'),
  setup: tr('Run this first, in the same shell'),
  undo: tr('Rollback'),
  refused: tr('Refused'),
  instead: tr('Instead'),
  risks: tr('Know before you start'),
  assumptions: tr('Assumptions'),
};

function timeOf({ low, mid, high }: Interval, language: Language): string {
  const time = (minutes: number) => render(printDuration(minutes * 60_000), language);
  return `${time(mid)} (${time(low)} – ${time(high)})`;
}

/** Returns a step's duration, impact, risk if skipped and rollback, as pairs of a heading and a text. */
export function stepFacts(step: ChangeStep, language: Language): (readonly [string, string])[] {
  const { time, limit, meanwhile, ifSkipped, undo } = changeWords;
  return [
    [
      translate(time, language),
      timeOf(step.minutes, language) + translate(limit, language) + step.bottleneck,
    ],
    [translate(meanwhile, language), step.effect.sentence],
    [translate(ifSkipped, language), step.ifSkipped],
    [translate(undo, language), step.undo],
  ];
}

/** The most links to file lines that one step shows. */
export const linksMost = 6;

/** Renders the plan as Markdown. `addressOf` returns the link target for a file's path. */
export function changeDocument(
  result: ChangeResult,
  summary: Summary,
  language: Language,
  addressOf: (path: string) => string,
): string {
  const labelled = (label: string, text: string) =>
    `**${label}**${punctuation(language).colon}${escapeMarkdown(text)}`;
  const word = (key: keyof typeof changeWords) => translate(changeWords[key], language);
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
    `# ${word('title')}${punctuation(language).colon}${escapeMarkdown(`${result.from} → ${result.to}`)}`,
    summaryMarkdown(summary, { language }),
    ...result.refused.flatMap(({ subject, reason, instead, lines }) => [
      `## ${word('refused')}${punctuation(language).colon}${escapeMarkdown(subject)}`,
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
