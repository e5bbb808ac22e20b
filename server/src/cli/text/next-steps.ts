import type { Language, Template } from '#core/base/messages/message';
import { punctuation } from '#core/base/messages/punctuation';
import { sanitizeLine } from '#core/base/messages/sanitize';
import type { NextStep } from '#core/model/results/next-step';
import type { Style } from '../style';

const next: Template = { en: 'Next', 'zh-cn': '下一步' };
const then: Template = { en: 'Then', 'zh-cn': '然后' };

/** What to do, the commands to copy below it, and what not to do. */
export function nextStepLines(
  steps: readonly NextStep[],
  { style, language }: { readonly style: Style; readonly language: Language },
): string[] {
  return steps.flatMap(({ title, commands, unless }, index) => [
    style.strong((index === 0 ? next : then)[language] + punctuation[language].colon) + sanitizeLine(title),
    ...commands.map((command) => `    ${sanitizeLine(command)}`),
    ...(unless === undefined ? [] : [style.faint(`  ${sanitizeLine(unless)}`)]),
  ]);
}
