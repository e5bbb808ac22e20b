import { message, tr, withFields } from '#core/base';
import { published } from '#core/commands';
import { change as planChange } from '#core/index';
import { toJson } from '#core/model';
import { changeDocument, changeSummary } from '#core/present';
import { readClusterVersionFlag } from '../cluster-version';
import { type Call, type CliCommand, isRefusal, refuse, type UsageRefusal } from '../command';
import { type ExitCode, exitCode } from '../exit';
import { readVersions, splitOperands } from '../files/versions';
import { clusterFlag, clusterNameFlag, clusterVersionFlag, formatFlag, stateFlag } from '../flags';
import { changeText } from '../output/change-text';
import { printWarnings } from '../output/warnings';
import { ProgressLine } from '../progress';
import { readTodayFlag, todayFlag } from '../time-flag';
import { setFlag } from '../workload-flags';

const needsTwoOperands = tr(
  'change needs today’s topology and the wanted one, as in `regionwise change HEAD:topology.yaml topology.yaml`',
);

/** `regionwise change` prints the steps from one state of a cluster to another. It does not run the steps. */
export const change: CliCommand = {
  name: 'change',
  operands: 'OLD NEW',
  about: tr('plan the steps from one topology to another, with commands and times'),
  examples: [
    {
      line: 'regionwise change HEAD:topology.yaml topology.yaml',
      about: tr('what you have not committed yet'),
    },
    {
      line: 'regionwise change today/ wanted/ --format markdown',
      about: tr('with rules and policies, as a checklist'),
    },
  ],
  flags: [
    formatFlag('text', 'json', 'markdown'),
    clusterFlag,
    clusterNameFlag,
    setFlag,
    todayFlag,
    stateFlag,
    {
      ...clusterVersionFlag,
      about: tr('the version of TiDB that runs today'),
    },
    {
      name: 'link-base',
      type: 'text',
      placeholder: 'URL',
      about: tr('in Markdown, put this before the paths in links'),
    },
  ],
  exits: {
    clean: tr('there is a change plan, or nothing to do'),
    findings: tr('something is refused, or no order of steps is safe'),
  },
  run,
};

async function run(call: Call): Promise<ExitCode | UsageRefusal> {
  const { paths, lists } = await splitOperands(call);
  const { flags, language, terminal } = call;
  const [from, to] = paths;
  if (from === undefined || to === undefined || paths.length > 2) return refuse(message(needsTwoOperands));
  const versionOption = readClusterVersionFlag(flags);
  if (isRefusal(versionOption)) return versionOption;
  const today = readTodayFlag(call);
  if (isRefusal(today)) return today;
  const versions = await readVersions(paths, call, lists);
  if (isRefusal(versions)) return versions;
  const [todayFiles = [], wantedFiles = []] = versions;
  if (isRefusal(todayFiles)) return todayFiles;
  if (isRefusal(wantedFiles)) return wantedFiles;
  const progress = new ProgressLine('change', terminal);
  const answer = planChange(todayFiles, wantedFiles, {
    language,
    cluster: flags.text('cluster'),
    onStep: (fractionDone) => progress.report(fractionDone),
    clusterName: flags.text('cluster-name'),
    set: flags.all('set'),
    today,
    ...versionOption,
  });
  if (!answer.ok) return refuse(answer.problem);
  const result = withFields(answer.result, { from, to });
  terminal.onResult?.(result);
  printWarnings(result, call);
  const linkTo = (path: string) =>
    (flags.text('link-base') ?? '') + path.split('/').map(encodeURIComponent).join('/');
  const format = flags.text('format');
  terminal.out(
    format === 'json'
      ? toJson(published(result, changeSummary(result, language), language))
      : format === 'markdown'
        ? changeDocument(result, changeSummary(result, language), language, linkTo)
        : changeText(result, call),
  );
  return result.ok ? exitCode.clean : exitCode.findings;
}
