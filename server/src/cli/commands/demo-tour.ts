/**
 * Implements `demo --tour`. The tour has five steps: a mistake in a cluster's files, a simulated failure, the fix, the
 * same failure again, and the sizing. The fix is applied only in memory.
 */

import { formatIn, message, type Template, tr } from '#core/base';
import { analyse, fixAll } from '#core/check';
import { check, simulate, size, survive } from '#core/index';
import type { AnswerOutcome, SimulateResult } from '#core/model';
import { asSentence, hasRegionTable, simulateSummary, sizeSummary } from '#core/present';
import type { InputFile } from '#core/workspace';
import { type Call, refuse, type UsageRefusal } from '../command';
import { commandLine } from '../command-line';
import { findingLines } from '../output/check-text';
import { changedLines } from '../output/diff';
import { regionTableLines } from '../output/regions-text';
import { summaryHead, summaryText } from '../output/summary-text';
import { sourceLines } from '../text/excerpt';
import { outcomeLine } from '../text/outcome';
import { wrapParagraph } from '../text/screen';

const messages = {
  mistake: tr('A mistake'),
  fix: tr('The fix (only in memory here; the next steps use it)'),
  nothingToFix: tr('No mistake with a safe fix'),
  failure: tr('A failure'),
  sameFailure: tr('The same failure after the fix'),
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
export function runTour(originalFiles: readonly InputFile[], call: Call): Tour | UsageRefusal {
  const { language, style, terminal } = call;
  const options = { language, today: terminal.today() };
  if (analyse(originalFiles, options).clusters.length > 1) return refuse(message(messages.severalClusters));
  const survivalBeforeFix = survive(originalFiles, { language });
  if (!survivalBeforeFix.ok) return refuse(survivalBeforeFix.problem);
  const checked = check(originalFiles, { ...options, keepsFigures: true });
  if (!checked.ok) return refuse(checked.problem);
  const { files: fixedFiles, fixed: appliedFixes } = fixAll(originalFiles, options);
  const survivalAfterFix = survive(fixedFiles, { language });
  if (!survivalAfterFix.ok) return refuse(survivalAfterFix.problem);
  const sized = size(fixedFiles, options);
  if (!sized.ok) return refuse(sized.problem);
  // Fail one domain of the first level, such as one zone.
  const domainToFail = survivalAfterFix.result.levels[0]?.failures.find(({ domains }) => domains.length === 1)
    ?.domains[0];
  const simulateOn = (files: readonly InputFile[]) =>
    domainToFail === undefined ? undefined : simulate(files, { language, fail: domainToFail, regions: true });
  const simulated = simulateOn(fixedFiles);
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
  const verdictBefore = verdictLines(survivalBeforeFix.result.outcome, call);
  const verdictAfter = verdictLines(survivalAfterFix.result.outcome, call);
  const printOptions = { ...call, all: false };
  const summaryOptions = { language, input: call.paths };

  const failureStep = (title: Template, run: ReturnType<typeof simulateOn>): Step[] => {
    if (domainToFail === undefined || !run?.ok) return [];
    const summary = simulateSummary(run.result, summaryOptions);
    const head = summaryHead(summary, printOptions);
    const rest = summaryText(summary, printOptions).slice(head.length).trimEnd();
    const lines = [head.trimEnd(), ...tableAfterElections(run.result, call), rest];
    return [{ title, command: ['simulate', '--fail', domainToFail, '--regions'], lines }];
  };
  // The domain may not exist before the fix.
  const failureBefore = mistakeLines ? failureStep(messages.failure, simulateOn(originalFiles)) : [];
  const steps: Step[] =
    mistakeLines === undefined
      ? [{ title: messages.nothingToFix, command: ['check'], lines: verdictAfter }]
      : [
          { title: messages.mistake, command: ['check'], lines: [...mistakeLines, ...verdictBefore] },
          ...failureBefore,
          { title: messages.fix, command: ['check', '--fix'], lines: [...diffLines, ...verdictAfter] },
        ];
  steps.push(...failureStep(failureBefore.length > 0 ? messages.sameFailure : messages.failure, simulated));
  const sizeScreen = summaryText(sizeSummary(sized.result, summaryOptions), printOptions);
  steps.push({ title: messages.size, command: ['size'], lines: [sizeScreen.trimEnd()] });
  return { text: tourText(steps, call), files: fixedFiles, simulations: simulated ? [simulated.result] : [] };
}

/** Returns a headline with its reason. */
function verdictLines(outcome: AnswerOutcome, { language, style }: Call): string[] {
  const reason = outcome.reason === undefined ? [] : wrapParagraph(outcome.reason, { indent: 2 });
  const headline = asSentence(outcome.headline, language);
  return [outcomeLine({ ...outcome, headline }, style), ...reason.map((line) => `  ${line}`)];
}

/** Returns the example Regions once all that have a majority have a leader again. */
function tableAfterElections(result: SimulateResult, call: Call): string[] {
  const { tMs = 0 } = result.steps.find(({ kind }) => kind === 'leaders') ?? {};
  return hasRegionTable(result) ? ['', ...regionTableLines(result, tMs, call)] : [];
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
