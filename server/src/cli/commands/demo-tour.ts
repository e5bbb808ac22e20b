/**
 * This module implements `demo --tour`, which shows a cluster's mistake, its fix, a failure and its size. The fix is
 * applied only in memory.
 */

import { formatIn, message, type Template, tr } from '#core/base';
import { analyse, fixAll } from '#core/check';
import { check, simulate, size, survive } from '#core/index';
import type { SimulateResult } from '#core/model';
import { simulateSummary, sizeSummary } from '#core/present';
import type { InputFile } from '#core/workspace';
import { type Call, type Refusal, refuse } from '../command';
import { commandLine } from '../command-line';
import { findingLines } from '../output/check-text';
import { changedLines } from '../output/diff';
import { summaryHead } from '../output/summary-text';
import { sourceLines } from '../text/excerpt';
import { outcomeLine } from '../text/outcome';

const messages = {
  mistake: tr('A mistake'),
  fix: tr('Its fix (only in memory here; the next steps use it)'),
  nothingToFix: tr('No mistake with a safe fix'),
  failure: tr('A failure'),
  size: tr('The size'),
  several: tr('--tour shows one cluster: name its file or folder'),
  next: tr('Try it on your own cluster:'),
};

export interface Tour {
  readonly text: string;
  /** The files with their safe fixes. */
  readonly files: readonly InputFile[];
  /** Empty if the cluster has no failure domain. */
  readonly simulations: readonly SimulateResult[];
}

interface Step {
  readonly title: Template;
  /** The command that gives this step's answer, and its flags. */
  readonly command: readonly [name: string, ...flags: string[]];
  readonly lines: readonly string[];
}

export function tour(original: readonly InputFile[], call: Call): Tour | Refusal {
  const { language, style, terminal } = call;
  const options = { language, today: terminal.today() };
  if (analyse(original, options).clusters.length > 1) return refuse(message(messages.several));
  const before = survive(original, { language });
  if (!before.ok) return refuse(before.problem);
  const checked = check(original, options);
  if (!checked.ok) return refuse(checked.problem);
  const { files, fixed } = fixAll(original, options);
  const after = survive(files, { language });
  if (!after.ok) return refuse(after.problem);
  const sized = size(files, options);
  if (!sized.ok) return refuse(sized.problem);
  const fail = after.result.levels[0]?.failures.find(({ domains }) => domains.length === 1)?.domains[0];
  const simulated = fail === undefined ? undefined : simulate(files, { language, fail });
  if (simulated?.ok === false) return refuse(simulated.problem);

  const textOf = (path: string) => original.find((file) => file.path === path)?.text ?? '';
  const mistake = checked.result.files.flatMap(({ path, findings }) =>
    findings
      .filter(({ code }) => path === fixed[0]?.path && code === fixed[0].code)
      .map((finding) => findingLines(path, finding, sourceLines(path, textOf(path)), call)),
  )[0];
  const diff = files
    .flatMap(({ path, text }) => changedLines(path, textOf(path), text))
    .map((line) => `  ${style.status(line.startsWith('+') ? 'ok' : 'failed')(line)}`);
  const verdictBefore = outcomeLine(before.result.outcome, style);
  const verdictAfter = outcomeLine(after.result.outcome, style);
  const print = { ...call, all: false };

  const steps: Step[] =
    mistake === undefined
      ? [{ title: messages.nothingToFix, command: ['check'], lines: [verdictAfter] }]
      : [
          { title: messages.mistake, command: ['check'], lines: [...mistake, verdictBefore] },
          { title: messages.fix, command: ['check', '--fix'], lines: [...diff, verdictAfter] },
        ];
  if (fail !== undefined && simulated !== undefined) {
    const head = summaryHead(simulateSummary(simulated.result, { language }), print);
    steps.push({ title: messages.failure, command: ['simulate', '--fail', fail], lines: [head.trimEnd()] });
  }
  const head = summaryHead(sizeSummary(sized.result, { language }), print);
  steps.push({ title: messages.size, command: ['size'], lines: [head.trimEnd()] });
  return { text: tourText(steps, call), files, simulations: simulated ? [simulated.result] : [] };
}

function tourText(steps: readonly Step[], { language, style, paths }: Call): string {
  const format = formatIn(language);
  const blocks = steps.map(({ title, command: [name, ...flags], lines }, at) => {
    const command = style.faint(`$ npx ${commandLine([name, ...paths, ...flags])}`);
    return [style.strong(`${at + 1}. ${format(title)}`), command, ...lines].join('\n');
  });
  const next = `${style.strong(format(messages.next))}\n  npx regionwise check topology.yaml`;
  return `${[...blocks, next].join('\n\n')}\n`;
}
