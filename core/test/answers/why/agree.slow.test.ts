import { join } from 'node:path';
import { render } from '#core/base/messages/message';
import { printShare } from '#core/base/units/print';
import { simulate } from '#core/commands/simulate';
import { survive } from '#core/commands/survive';
import { why } from '#core/commands/why';
import type { WhyResult } from '#core/model/results/why-result';
import type { InputFile } from '#core/workspace/files';
import { withDumps } from '../../dumps';
import { type FixtureCommand, runFixtures } from '../../fixtures';

const untilMs = 30 * 86_400_000;

/**
 * `agree fail=zone=z1;zone=z2`: a row for each failure, a column for each command: Regions without a quorum, and those
 * that stay one copy short. Below it what `why` says.
 */
const agree: FixtureCommand = ({ args, files }) => {
  const input = withDumps(files);
  return (args.get('fail') ?? '')
    .split(';')
    .flatMap((fail) => rowsOf(input, fail))
    .join('\n');
};

function rowsOf(files: readonly InputFile[], fail: string): readonly string[] {
  const answer = why(files, { language: 'en', fail });
  if (!answer.ok) return [`refused: ${render(answer.problem, 'en')}`];
  const { verdict } = answer.result;
  return [
    `${fail} | survive: ${survived(files, fail)} | simulate: ${simulated(files, fail)} | why: ${answered(answer.result)}`,
    `  ${verdict.ok ? 'ok' : 'not ok'}: ${verdict.sentence}`,
  ];
}

function survived(files: readonly InputFile[], fail: string): string {
  const answer = survive(files, { language: 'en', all: true });
  const failures = answer.ok ? answer.result.levels.flatMap((level) => level.failures) : [];
  const found = failures.find(({ domains }) => domains.join() === fail);
  if (found === undefined) return '–';
  return `${printShare(found.unavailable).text} out, ${found.heals ? 'heals' : found.healing.outcome}`;
}

function simulated(files: readonly InputFile[], fail: string): string {
  const answer = simulate(files, { language: 'en', fail, seed: 1, untilMs });
  if (!answer.ok) return '–';
  const { unavailable, curve } = answer.result;
  const out = unavailable.at(-1)?.share ?? 0;
  return shares(out, (curve.at(-1)?.underReplicated ?? 0) - out);
}

function answered({ overall }: WhyResult): string {
  if (overall === undefined) return '–';
  const { regions, blockedBy } = overall;
  const out = blockedBy.reduce((sum, one) => sum + (one.reason === 'no-leader' ? one.regions : 0), 0);
  return shares(out / regions.count, (regions.stuck - out) / regions.count);
}

function shares(out: number, short: number): string {
  return `${printShare(Math.round(out * 100) / 100).text} out, ${printShare(Math.round(short * 100) / 100).text} short`;
}

/** `next fail=…`: what `simulate` and `why` say to do, once where both say it. */
const next: FixtureCommand = ({ args, files }) => {
  const input = withDumps(files);
  return (args.get('fail') ?? '')
    .split(';')
    .flatMap((fail) => {
      const played = simulate(input, { language: 'en', fail, seed: 1, untilMs });
      const asked = why(input, { language: 'en', fail });
      if (!asked.ok) return [`refused: ${render(asked.problem, 'en')}`];
      const steps = [played.ok ? played.result.verdict.next : [], asked.result.next];
      const [first = '', second = ''] = steps.map((list) =>
        list.flatMap(({ title, commands }) => [title, ...commands.map((line) => `    ${line}`)]).join('\n'),
      );
      return first === second ? [fail, first] : [`${fail}, simulate`, first, `${fail}, why`, second];
    })
    .join('\n');
};

describe('what becomes of a failure', () => {
  runFixtures(join(import.meta.dirname, 'testdata'), { agree, next });
});
