import { message, tr } from '#core/base';
import { printRuleFile } from '#core/commands';
import { alerts as alertRules } from '#core/index';
import { toJson } from '#core/model';
import { readClusterVersionFlag } from '../cluster-version';
import { type Call, type CliCommand, isRefusal, refuse, type UsageRefusal } from '../command';
import { type ExitCode, exitCode } from '../exit';
import { readForAnswer } from '../files/input';
import { clusterFlag, clusterNameFlag, clusterVersionFlag, formatFlag, stateFlag } from '../flags';
import { cliMessages } from '../messages';
import { printWarnings } from '../output/warnings';
import { readTodayFlag, todayFlag } from '../time-flag';
import { setFlag } from '../workload-flags';

/** `regionwise alerts` prints a rule file for Prometheus. */
export const alerts: CliCommand = {
  name: 'alerts',
  operands: 'PATH…',
  about: tr('print Prometheus alerts with the cluster’s own limits'),
  examples: [
    {
      line: 'regionwise alerts topology.yaml > regionwise.rules.yml',
      about: tr('save the rule file'),
    },
    {
      line: 'regionwise alerts tidb-cluster.yaml --format prometheusrule',
      about: tr('for Prometheus Operator'),
    },
    {
      line: 'regionwise alerts topology.yaml --selector tidb_cluster=prod-orders',
      about: tr('for a Prometheus with several clusters'),
    },
  ],
  flags: [
    formatFlag('text', 'json', 'prometheusrule'),
    {
      name: 'selector',
      type: 'text',
      repeatable: true,
      placeholder: 'MATCHERS',
      about: tr('add label matchers to every metric, such as tidb_cluster=prod-orders; can be repeated'),
    },
    clusterFlag,
    clusterNameFlag,
    setFlag,
    todayFlag,
    stateFlag,
    clusterVersionFlag,
  ],
  exits: { clean: tr('the rules were printed; a warning names each alert whose limit is unknown') },
  run,
};

async function run(call: Call): Promise<ExitCode | UsageRefusal> {
  const { flags, language, terminal } = call;
  const versionOption = readClusterVersionFlag(flags);
  if (isRefusal(versionOption)) return versionOption;
  const today = readTodayFlag(call);
  if (isRefusal(today)) return today;
  if (call.paths.length === 0) return refuse(message(cliMessages.noPaths, { command: 'alerts' }));
  const input = await readForAnswer(call);
  if (isRefusal(input)) return input;
  const answer = alertRules(input.files, {
    language,
    selector: flags.all('selector'),
    cluster: flags.text('cluster'),
    clusterName: flags.text('cluster-name'),
    set: flags.all('set'),
    today,
    ...versionOption,
  });
  if (!answer.ok) return refuse(answer.problem);
  const { result } = answer;
  printWarnings(result, call);
  const format = flags.text('format');
  terminal.out(
    format === 'json'
      ? toJson(result)
      : printRuleFile(result, language, format === 'prometheusrule' ? format : 'text'),
  );
  return exitCode.clean;
}
