import { type Message, render, tr } from '#core/base';
import { toJson } from '#core/model';
import { allClustersSummary, oneClusterSummary, summaryMarkdown } from '#core/present';
import { withSlashes } from '#core/workspace';
import {
  type Call,
  type CliCommand,
  type CommandEnd,
  isRefusal,
  refuse,
  type UsageRefusal,
} from '../command';
import { allFlag, clusterFlag, formatFlag, htmlFlag } from '../flags';
import { worstMark } from '../gate';
import { overridingFlags, readInput } from '../input';
import { inputFlagsOf } from '../output/print-answer';
import { summaryText } from '../output/summary-text';
import { printWarnings } from '../output/warnings';
import { type OverviewJob, openJob } from '../overview/job';
import { writeOverviewPage } from '../overview/page';
import { finishClusters } from '../overview/threads';
import { ProgressLine } from '../progress';

/** `regionwise overview` shows how one cluster stands, or one row for each cluster of a folder. */
export const overview: CliCommand = {
  name: 'overview',
  operands: '[PATH…]',
  about: tr('show how each cluster stands, and what to do first'),
  examples: [
    { line: 'regionwise overview', about: tr('the clusters in this folder') },
    { line: 'regionwise overview infra/tidb --cluster orders', about: tr('one cluster of several') },
    {
      line: 'regionwise overview infra/tidb --format markdown --fail-on failed',
      about: tr('a summary for a job in CI'),
    },
  ],
  flags: [formatFlag('text', 'json', 'markdown'), htmlFlag, clusterFlag, ...overridingFlags, allFlag],
  exits: {
    clean: tr('success'),
    findings: tr('a cluster has the mark of --fail-on, or a worse one'),
  },
  failsOn: () => 'never',
  run,
};

async function run(call: Call): Promise<CommandEnd | UsageRefusal> {
  const { flags, language, terminal } = call;
  const paths = call.paths.length > 0 ? call.paths : ['.'];
  const skipped: Message[] = [];
  const input = await readInput({
    ...call,
    paths,
    reportSkippedInput: (error) => void skipped.push(error),
  });
  if (isRefusal(input)) return input;
  const format = flags.text('format') ?? 'text';
  const job: OverviewJob = {
    files: [...input.files, ...input.unopened],
    options: { ...input.options, keepsFigures: !flags.has('today') },
    extras: { showsOnly: format !== 'json', workingFolder: withSlashes(terminal.cwd) },
    cwd: terminal.cwd,
    pagePath: flags.text('html'),
  };
  const progress = new ProgressLine('overview', terminal);
  const opened = openJob(job);
  const finished = opened.ok ? await finishClusters(opened.result, job, terminal, progress) : [];
  const answer = opened.ok ? opened.result.join(finished) : opened;
  // A file whose cluster has a row with that cause is not skipped.
  const causes = answer.ok ? answer.result.result.clusters.flatMap(({ problem }) => problem ?? []) : [];
  for (const error of skipped)
    if (!causes.some((cause) => cause.includes(render(error, language)))) call.reportSkippedInput(error);
  if (!answer.ok) return refuse(answer.problem);
  const { result, only } = answer.result;
  terminal.onResult?.(result);
  printWarnings(result, call);
  if (format === 'json') terminal.out(toJson(result));
  else {
    const options = { language, flags: inputFlagsOf(flags, ['state', 'set', 'today', 'cluster-version']) };
    const summary = only ? oneClusterSummary(result, only, options) : allClustersSummary(result, options);
    terminal.out(
      format === 'markdown'
        ? `${summaryMarkdown(summary, language, 'all')}\n`
        : summaryText(summary, { ...call, all: flags.has('all') }),
    );
  }
  const problem = opened.ok ? await writeOverviewPage(result, opened.result, finished, call) : undefined;
  if (problem !== undefined) return refuse(problem);
  // The headline puts a known problem before an open question, but a gate must see both.
  return { mark: worstMark([result, ...result.clusters].map(({ outcome }) => outcome.status)) };
}
