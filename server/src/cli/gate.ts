/** This module decides the exit code of every command. It follows the mark that the command printed. */

import { tr } from '#core/base';
import { isWorse, type OutcomeStatus } from '#core/model';
import type { CliCommand, CommandEnd, Flag, FlagValues } from './command';
import { type ExitCode, exitCode } from './exit';

/** The values of `--fail-on`. Each includes those before it, except the last. */
const failMarks = ['failed', 'unknown', 'warning', 'never'] as const;

/** The flag `--fail-on` of every command that prints a verdict. */
export const failOnMarkFlag: Flag = {
  name: 'fail-on',
  type: 'text',
  values: failMarks,
  placeholder: 'MARK',
  about: tr(
    'exit with 1 at this mark or a worse one, in place of the usual rule: failed, unknown, warning; or never',
  ),
};

/** Returns the worst of some marks. */
export function worstMark(marks: readonly OutcomeStatus[]): OutcomeStatus {
  return marks.reduce((worst, mark) => (isWorse(mark, worst) ? mark : worst), 'ok');
}

/** Returns the exit code for what a command printed. With `--fail-on`, only the mark counts. */
export function exitCodeOf(
  { failsOn }: CliCommand,
  { mark, fails }: CommandEnd,
  flags: FlagValues,
): ExitCode {
  const chosen = failsOn && failMarks.find((one) => one === flags.text('fail-on'));
  const limit = chosen ?? failsOn?.(flags) ?? 'never';
  const reachesLimit = mark !== undefined && limit !== 'never' && !isWorse(limit, mark);
  return reachesLimit || (fails && chosen === undefined) ? exitCode.findings : exitCode.clean;
}
