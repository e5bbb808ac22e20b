import { message, tr, verbatim } from '#core/base';
import { compare as compareFiles } from '#core/index';
import { toJson } from '#core/model';
import { compareSummary, summaryMarkdown } from '#core/present';
import { readClusterVersionFlag } from '../cluster-version';
import { type Call, type Command, isRefusal, type Refusal, refuse } from '../command';
import { type ExitCode, exitCode } from '../exit';
import { readVersions } from '../files/versions';
import { clusterFlag, clusterNameFlag, clusterVersionFlag, formatFlag, stateFlag } from '../flags';
import { inputFlagsOf } from '../output/print-answer';
import { summaryText } from '../output/summary-text';
import { printWarnings } from '../output/warnings';
import { Progress } from '../progress';

const needsOperand = tr(
  'compare needs today’s topology and the other options, as in `regionwise compare today/ wanted/`',
);

/** `regionwise compare` puts today's cluster and other options side by side. */
export const compare: Command = {
  name: 'compare',
  operands: 'TODAY [OTHER…]',
  about: tr('put options side by side: what they survive, how long they last and what they cost'),
  examples: [
    {
      line: 'regionwise compare HEAD:topology.yaml topology.yaml',
      about: tr('what you have not committed yet'),
    },
    {
      line: 'regionwise compare today/ more-nodes/ larger-disks/ --format markdown',
      about: tr('two options, for a pull request'),
    },
  ],
  flags: [
    formatFlag('text', 'json', 'markdown'),
    clusterFlag,
    clusterNameFlag,
    stateFlag,
    { ...clusterVersionFlag, about: tr('the version of TiDB that runs today') },
  ],
  exits: { clean: tr('success'), findings: tr('the last option fails') },
  run,
};

async function run(call: Call): Promise<ExitCode | Refusal> {
  const { paths, flags, language, terminal, reportSkippedInput } = call;
  if (paths.length === 0) return refuse(message(needsOperand));
  const versionOption = readClusterVersionFlag(flags);
  if (isRefusal(versionOption)) return versionOption;
  const versions = await readVersions(paths, call);
  if (isRefusal(versions)) return versions;
  const [today = [], ...others] = versions;
  if (isRefusal(today)) return today;
  const progress = new Progress('compare', terminal);
  const answer = compareFiles(
    today,
    others.flatMap((files) => (isRefusal(files) ? [] : [files])),
    {
      language,
      names: paths.filter((_, index) => !isRefusal(versions[index])),
      today: terminal.today(),
      cluster: flags.text('cluster'),
      clusterName: flags.text('cluster-name'),
      onStep: () => progress.report(undefined),
      ...versionOption,
    },
  );
  if (!answer.ok) return refuse(answer.problem);
  const { result } = answer;
  printWarnings({ warnings: [...new Set(result.options.flatMap(({ warnings = [] }) => warnings))] }, call);
  const format = flags.text('format');
  const summary = compareSummary(result, language, inputFlagsOf(flags));
  if (format === 'json') terminal.out(toJson(result));
  else if (format === 'markdown') terminal.out(`${summaryMarkdown(summary, { language, showsAll: true })}\n`);
  else terminal.out(summaryText(summary, { ...call, all: true }));
  const problems = [
    ...others.flatMap((files) => (isRefusal(files) ? [files.refused] : [])),
    ...result.options.flatMap(({ problem }) => problem ?? []),
  ];
  for (const problem of problems) reportSkippedInput(message(verbatim('{problem}'), { problem }));
  return result.outcome.status === 'failed' ? exitCode.findings : exitCode.clean;
}
