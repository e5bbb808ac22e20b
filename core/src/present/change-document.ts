/** Renders the result of the `change` command as a Markdown checklist, for the editor and for pull requests. */

import { timeAssuming } from '../answers/conditions/assumed-data';
import { escapeMarkdown } from '../base/messages/markdown';
import { type Language, render, tr, trAs, translate } from '../base/messages/message';
import { punctuation } from '../base/messages/punctuation';
import { printDuration } from '../base/units/print';
import type { Interval } from '../base/units/quantity';
import type { ChangedLine, ChangeResult, ChangeStep } from '../model/results/proposal/change-result';
import { listedRisks } from './summaries/change';
import type { Summary } from './summary';
import { codeBlock, commandsMarkdown, summaryMarkdown } from './summary-markdown';

/** The headings of the checklist. The output in the terminal uses them too. */
export const changeHeadings = {
  title: tr('Change plan'),
  before: trAs('precondition', 'Before'),
  run: tr('Run'),
  waitFor: tr('Done when'),
  time: trAs('duration', 'Time'),
  limit: tr('What takes the time'),
  meanwhile: tr('Meanwhile'),
  ifSkipped: tr('If skipped'),
  setup: tr('Run this first, in the same shell'),
  undo: tr('Rollback'),
  refused: tr('Refused'),
  instead: tr('To do'),
  risks: tr('Know before you start'),
  assumptions: tr('Assumptions'),
};

function printMinutesRange({ low, mid, high }: Interval, language: Language): string {
  const printMinutes = (minutes: number) => render(printDuration(minutes * 60_000), language);
  return `${printMinutes(mid)} (${printMinutes(low)} – ${printMinutes(high)})`;
}

/** Returns a step's duration, impact, risk if skipped and rollback, as pairs of a heading and a text. */
export function stepFacts(step: ChangeStep, language: Language): (readonly [string, string])[] {
  const { time, limit, meanwhile, ifSkipped, undo } = changeHeadings;
  return [
    [
      translate(time, language),
      render(timeAssuming(printMinutesRange(step.minutes, language), step.timeAssumes), language),
    ],
    [translate(limit, language), step.bottleneck],
    [translate(meanwhile, language), step.effect.sentence],
    [translate(ifSkipped, language), step.ifSkipped],
    [translate(undo, language), step.undo],
  ];
}

/** The maximum number of links to file lines that one step shows. */
export const maxLinksPerStep = 6;

/** Renders the checklist as Markdown. `linkTargetOf` returns the link target for a file's path. */
export function changeDocument(
  result: ChangeResult,
  summary: Summary,
  language: Language,
  linkTargetOf: (path: string) => string,
): string {
  const labelled = (label: string, text: string) =>
    `**${label}**${punctuation(language).colon}${escapeMarkdown(text)}`;
  const heading = (key: keyof typeof changeHeadings) => translate(changeHeadings[key], language);
  const links = (lines: readonly ChangedLine[]) =>
    lines
      .slice(0, maxLinksPerStep)
      .map(
        ({ path, line }) =>
          `[${escapeMarkdown(path.split('/').at(-1) ?? path)}:${line + 1}](<${linkTargetOf(path)}#L${line + 1}>)`,
      )
      .join(' · ');
  const listSection = (title: string, items: readonly string[]) =>
    items.length === 0 ? [] : [`## ${title}`, items.map((item) => `- ${escapeMarkdown(item)}`).join('\n')];
  const markdownOfStep = (step: ChangeStep) => {
    const checklistLines = [
      ...step.before.map((text) => `- [ ] ${labelled(heading('before'), text)}`),
      `- [ ] **${heading('run')}**`,
    ];
    return [
      `## ${step.n}. ${escapeMarkdown(step.title)}`,
      links(step.lines),
      checklistLines.join('\n'),
      // The blocks stand outside the list, because an indented `EOF` would not end a here-document.
      commandsMarkdown(step.commands, language),
      `- [ ] ${labelled(heading('waitFor'), step.waitFor)}`,
      ...result.rollback
        .filter(({ n }) => n === step.n)
        .map(({ commands }) =>
          [
            `<details><summary>${heading('undo')}</summary>`,
            '',
            commandsMarkdown(commands, language),
            '',
            '</details>',
          ].join('\n'),
        ),
      stepFacts(step, language)
        .map(([label, text]) => `> ${labelled(label, text)}`)
        .join('  \n'),
    ];
  };
  const paragraphs = [
    `# ${heading('title')}${punctuation(language).colon}${escapeMarkdown(`${result.from} → ${result.to}`)}`,
    summaryMarkdown(summary, language, 'page'),
    ...result.refused.flatMap(({ subject, reason, instead, lines }) => [
      `## ${heading('refused')}${punctuation(language).colon}${escapeMarkdown(subject)}`,
      links(lines),
      escapeMarkdown(reason),
      labelled(heading('instead'), instead),
    ]),
    ...listSection(heading('risks'), [...(result.warnings ?? []), ...listedRisks(result)]),
    ...(result.setup.length === 0 ? [] : [`## ${heading('setup')}`, codeBlock(result.setup)]),
    ...result.steps.flatMap(markdownOfStep),
    ...listSection(heading('assumptions'), result.assumptions),
  ];
  return `${paragraphs.filter((paragraph) => paragraph !== '').join('\n\n')}\n`;
}
