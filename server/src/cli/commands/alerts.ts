import { tr } from '#core/base';
import { printRuleFile } from '#core/commands';
import { alerts as alertRules } from '#core/index';
import { toJson } from '#core/model';
import {
  type Call,
  type CliCommand,
  type CommandEnd,
  isRefusal,
  refuse,
  type UsageRefusal,
} from '../command';
import { formatFlag } from '../flags';
import { inputFlags, readInput } from '../input';
import { printWarnings } from '../output/warnings';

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
    ...inputFlags,
  ],
  exits: { clean: tr('the rules were printed; a warning names each alert whose limit is unknown') },
  run,
};

async function run(call: Call): Promise<CommandEnd | UsageRefusal> {
  const { flags, language, terminal } = call;
  const input = await readInput(call);
  if (isRefusal(input)) return input;
  const answer = alertRules(input.files, {
    selector: flags.all('selector'),
    ...input.options,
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
  return {};
}
