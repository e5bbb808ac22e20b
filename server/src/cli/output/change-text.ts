import { punctuation, sanitizeLine, translate } from '#core/base';
import type { ChangeResult, ChangeStep } from '#core/model';
import {
  changeHeadings,
  changeSummary,
  listedRisks,
  nextBlock,
  pasteBlocks,
  refusalActions,
  stepFacts,
} from '#core/present';
import type { PrintOptions } from './check-text';
import { summaryHead, summaryText } from './summary-text';

/**
 * Formats the result of the `change` command: the verdict, the risks and the refused changes, then the steps and how
 * to undo them. Commands are not indented, for easy pasting.
 */
export function changeText(result: ChangeResult, { style, language }: PrintOptions): string {
  const { colon } = punctuation(language);
  const labelOf = (key: keyof typeof changeHeadings) => translate(changeHeadings[key], language);
  const labelledLine = (label: string, text: string) =>
    `   ${style.faint(label + colon)}${sanitizeLine(text)}`;
  const titledList = (title: string, items: readonly string[]) =>
    items.length === 0 ? [] : ['', style.strong(title), ...items.map((item) => `  - ${sanitizeLine(item)}`)];
  const commandLines = (commands: readonly string[]) =>
    pasteBlocks(commands).flatMap((block, index) => [
      ...(index === 0 ? [] : ['', `   ${style.faint(translate(nextBlock, language))}`]),
      '',
      ...block,
    ]);
  // Returns the commands that undo a step, or the reason why it cannot be undone.
  const rollbackLines = ({ n: stepNumber, title }: ChangeStep) => {
    const parts = [
      ...result.noRollback
        .filter((one) => one.n === stepNumber)
        .map(({ reason }) => [`   ${sanitizeLine(reason)}`]),
      ...result.rollback.filter((one) => one.n === stepNumber).map(({ commands }) => commandLines(commands)),
    ];
    return parts.length === 0
      ? []
      : ['', style.strong(`${labelOf('undo')}${colon}${stepNumber}. ${title}`), ...parts.flat()];
  };
  const overview = changeSummary(result, language);
  const summary = { ...overview, statements: [...overview.statements, ...refusalActions(result)] };
  const print = { style, language, all: true };
  const head = summaryHead(summary, print);
  const lines = [
    head.trimEnd(),
    ...titledList(labelOf('risks'), listedRisks(result)),
    ...summaryText(summary, print).slice(head.length).split('\n').slice(0, -1),
    ...(result.setup.length === 0 ? [] : ['', style.strong(labelOf('setup')), '', ...result.setup]),
    ...result.steps.flatMap((step) => [
      '',
      style.strong(`${step.n}. ${step.title}`),
      ...step.before.map((text) => labelledLine(labelOf('before'), text)),
      ...commandLines(step.commands),
      '',
      labelledLine(labelOf('waitFor'), step.waitFor),
      ...stepFacts(step, language).map(([label, text]) => labelledLine(label, text)),
    ]),
    ...result.steps.toReversed().flatMap(rollbackLines),
    ...titledList(labelOf('assumptions'), result.assumptions),
  ];
  return `${lines.join('\n')}\n`;
}
