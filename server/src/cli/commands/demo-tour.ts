/**
 * Implements `demo --tour`. The tour has four steps: a mistake in a cluster's files, the fix, a simulated failure, and
 * the sizing. The fix is applied only in memory.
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
  severalClusters: tr('--tour shows one cluster: name its file or folder'),
  next: tr('Try it on your own cluster:'),
};

export interface Tour {
  /** The text to print. */
  readonly text: string;
  /** The files with their safe fixes. */
  readonly files: readonly InputFile[];
  /** The simulation of the failure step. The list is empty if the cluster has no failure domain. */
  readonly simulations: readonly SimulateResult[];
}

interface Step {
  readonly title: Template;
  /** The command that gives this step's answer, and its flags. */
  readonly command: readonly [name: string, ...flags: string[]];
  /** The output that is shown below the command. */
  readonly lines: readonly string[];
}

/** Runs all steps on the files of one cluster. Refuses if the files have several clusters. */
export function runTour(originalFiles: readonly InputFile[], call: Call): Tour | Refusal {
  const { language, style, terminal } = call;
  const options = { language, today: terminal.today() };
  if (analyse(originalFiles, options).clusters.length > 1) return refuse(message(messages.severalClusters));
  const survivalBeforeFix = survive(originalFiles, { language });
  if (!survivalBeforeFix.ok) return refuse(survivalBeforeFix.problem);
  const checked = check(originalFiles, options);
  if (!checked.ok) return refuse(checked.problem);
  const { files: fixedFiles, fixed: appliedFixes } = fixAll(originalFiles, options);
  const survivalAfterFix = survive(fixedFiles, { language });
  if (!survivalAfterFix.ok) return refuse(survivalAfterFix.problem);
  const sized = size(fixedFiles, options);
  if (!sized.ok) return refuse(sized.problem);
  // Fail one domain of the first level, such as one zone.
  const domainToFail = survivalAfterFix.result.levels[0]?.failures.find(({ domains }) => domains.length === 1)
    ?.domains[0];
  const simulated =
    domainToFail === undefined ? undefined : simulate(fixedFiles, { language, fail: domainToFail });
  if (simulated?.ok === false) return refuse(simulated.problem);

  const originalTextOf = (path: string) => originalFiles.find((file) => file.path === path)?.text ?? '';
  // The lines of the finding that the first fix removes.
  const mistakeLines = checked.result.files.flatMap(({ path, findings }) =>
    findings
      .filter(({ code }) => path === appliedFixes[0]?.path && code === appliedFixes[0].code)
      .map((finding) => findingLines(path, finding, sourceLines(path, originalTextOf(path)), call)),
  )[0];
  const diffLines = fixedFiles
    .flatMap(({ path, text }) => changedLines(path, originalTextOf(path), text))
    .map((line) => `  ${style.status(line.startsWith('+') ? 'ok' : 'failed')(line)}`);
  const verdictBefore = outcomeLine(survivalBeforeFix.result.outcome, style);
  const verdictAfter = outcomeLine(survivalAfterFix.result.outcome, style);
  const printOptions = { ...call, all: false };

  const steps: Step[] =
    mistakeLines === undefined
      ? [{ title: messages.nothingToFix, command: ['check'], lines: [verdictAfter] }]
      : [
          { title: messages.mistake, command: ['check'], lines: [...mistakeLines, verdictBefore] },
          { title: messages.fix, command: ['check', '--fix'], lines: [...diffLines, verdictAfter] },
        ];
  if (domainToFail !== undefined && simulated !== undefined) {
    const summaryStart = summaryHead(simulateSummary(simulated.result, { language }), printOptions);
    steps.push({
      title: messages.failure,
      command: ['simulate', '--fail', domainToFail],
      lines: [summaryStart.trimEnd()],
    });
  }
  const summaryStart = summaryHead(sizeSummary(sized.result, { language }), printOptions);
  steps.push({ title: messages.size, command: ['size'], lines: [summaryStart.trimEnd()] });
  return { text: tourText(steps, call), files: fixedFiles, simulations: simulated ? [simulated.result] : [] };
}

function tourText(steps: readonly Step[], { language, style, paths }: Call): string {
  const format = formatIn(language);
  const paragraphs = steps.map(({ title, command: [name, ...flags], lines }, index) => {
    const command = style.faint(`$ npx ${commandLine([name, ...paths, ...flags])}`);
    return [style.strong(`${index + 1}. ${format(title)}`), command, ...lines].join('\n');
  });
  const invitation = `${style.strong(format(messages.next))}\n  npx regionwise check topology.yaml`;
  return `${[...paragraphs, invitation].join('\n\n')}\n`;
}
