/** Prints a summary as the terminal does, and checks that it fits the width of the screen. */
import { strict as assert } from 'node:assert';
import type { Language } from '#core/base/messages/message';
import { width } from '#core/model/results/width';
import { composeScreen } from '#core/present/screen';
import type { Summary } from '#core/present/summary';
import { summaryText } from '#server/cli/output/summary-text';
import { createStyle } from '#server/cli/style';
import type { Terminal } from '#server/cli/terminal';

const plain = createStyle('never', { env: {}, interactive: false } as Terminal);

export const print = (summary: Summary, language: Language = 'en', all = false) =>
  summaryText(summary, { style: plain, language, all });

export function assertFits(summary: Summary, language: Language): void {
  const text = print(summary, language);
  const lines = text.trimEnd().split('\n');
  const { todo } = composeScreen(summary, language, 'first');
  const commands = todo.flatMap(({ step }) => step?.commands ?? []).flatMap((command) => command.split('\n'));
  const tooWide = lines.filter(
    (line) => width(line) > 100 && !commands.some((one) => one.trim() === line.trim()),
  );
  assert.deepEqual(tooWide, [], text);
  assert.doesNotMatch(text, /^ *\w+\(\) \{/m, 'A first screen defines no shell function.');
  assert.doesNotMatch(print(summary, language, true), /undefined|NaN|(?<!\$)\{[a-z]+\}/);
}
