import { setFlagsFromString } from 'node:v8';
import { type Message, render, tr } from '#core/base';
import { overviewFor } from '#core/commands';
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
import { writeOverviewPage } from '../output/overview-page';
import { inputFlagsOf } from '../output/print-answer';
import { summaryText } from '../output/summary-text';
import { printWarnings } from '../output/warnings';
import { ProgressLine } from '../progress';

/** With more files than this, memory matters more than the time for collecting garbage. */
const manyFiles = 100;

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
  // A row leaves only garbage behind, but V8 would let the heap grow fourfold before it collects that.
  if (input.files.length > manyFiles) setFlagsFromString('--heap-growing-percent=50');
  const progress = new ProgressLine('overview', terminal);
  const answer = overviewFor(
    [...input.files, ...input.unopened],
    {
      ...input.options,
      keepsFigures: !flags.has('today'),
      onStep: (done) => progress.report(done),
    },
    { showsOnly: format !== 'json', workingFolder: withSlashes(terminal.cwd) },
  );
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
  const problem = await writeOverviewPage(result, input, call);
  if (problem !== undefined) return refuse(problem);
  // The headline puts a known problem before an open question, but a gate must see both.
  return { mark: worstMark([result, ...result.clusters].map(({ outcome }) => outcome.status)) };
}
