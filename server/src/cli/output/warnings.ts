import { sanitizeLine, translate } from '#core/base';
import type { Warned } from '#core/model';
import type { Call } from '../command';
import { outputMessages } from './messages';

/** Prints the warnings about what an answer leaves out, on standard error. The JSON result has them too. */
export function printWarnings(
  { warnings = [] }: Pick<Warned, 'warnings'>,
  { terminal, language }: Call,
): void {
  for (const warning of warnings) {
    terminal.err(`regionwise: ${translate(outputMessages.warning, language)}${sanitizeLine(warning)}\n`);
  }
}
