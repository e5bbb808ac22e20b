import { sanitizeLine } from '#core/base/messages/sanitize';
import type { Warned } from '#core/model/results/results';
import type { Call } from '../command';
import { words } from './words';

/** Says what an answer leaves out, on standard error and before the answer; the JSON has it too. */
export function tellWarnings(
  { warnings = [] }: Pick<Warned, 'warnings'>,
  { terminal, language }: Call,
): void {
  for (const warning of warnings) {
    terminal.err(`regionwise: ${words.warning[language]}${sanitizeLine(warning)}\n`);
  }
}
