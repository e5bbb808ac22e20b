import { punctuation, sanitizeLine, translate } from '#core/base';
import type { ChangeResult, ChangeStep } from '#core/model';
import { changeSummary, changeWords, stepFacts } from '#core/present';
import type { Print } from './check-text';
import { summaryText } from './summary-text';

/** Formats a change plan: the summary, refusals and risks, then the steps. Commands are not indented, for easy pasting. */
export function changeText(result: ChangeResult, { style, language }: Print): string {
  const { colon } = punctuation(language);
  const word = (key: keyof typeof changeWords) => translate(changeWords[key], language);
  const labelled = (label: string, text: string) => `   ${style.faint(label + colon)}${sanitizeLine(text)}`;
  const list = (title: string, items: readonly string[]) =>
    items.length === 0 ? [] : ['', style.strong(title), ...items.map((item) => `  - ${sanitizeLine(item)}`)];
  const rollbackLines = ({ n, title }: ChangeStep) => {
    const parts = [
      ...result.noRollback.filter((one) => one.n === n).map(({ reason }) => [`   ${sanitizeLine(reason)}`]),
      ...result.rollback.filter((one) => one.n === n).map(({ commands }) => ['', ...commands]),
    ];
    return parts.length === 0
      ? []
      : ['', style.strong(`${word('undo')}${colon}${n}. ${title}`), ...parts.flat()];
  };
  const lines = [
    summaryText(changeSummary(result, language), { style, language, all: true }).trimEnd(),
    ...result.refused.flatMap(({ subject, reason, instead }) => [
      '',
      style.bad(word('refused') + colon + sanitizeLine(subject)),
      `   ${reason}`,
      labelled(word('instead'), instead),
    ]),
    ...list(word('risks'), result.risks),
    ...(result.setup.length === 0 ? [] : ['', style.strong(word('setup')), '', ...result.setup]),
    ...result.steps.flatMap((step) => [
      '',
      style.strong(`${step.n}. ${step.title}`),
      ...step.before.map((text) => labelled(word('before'), text)),
      ...['', ...step.commands, ''],
      labelled(word('waitFor'), step.waitFor),
      ...stepFacts(step, language).map(([label, text]) => labelled(label, text)),
    ]),
    ...result.steps.toReversed().flatMap(rollbackLines),
    ...list(word('assumptions'), result.assumptions),
  ];
  return `${lines.join('\n')}\n`;
}
