import { sanitizeLine, translate } from '#core/base';
import type { Warned } from '#core/model';
import type { Call } from '../command';
import { words } from './messages';

/** Says what an answer leaves out, on standard error and before the answer; the JSON has it too. */
export function printWarnings(
  { warnings = [] }: Pick<Warned, 'warnings'>,
  { terminal, language }: Call,
): void {
  for (const warning of warnings) {
    terminal.err(`regionwise: ${translate(words.warning, language)}${sanitizeLine(warning)}\n`);
  }
}
