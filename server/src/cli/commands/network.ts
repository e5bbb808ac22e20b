import { message, tr } from '#core/base';
import { network as networkAnswer } from '#core/index';
import { networkSummary } from '#core/present';
import { readClusterVersionFlag } from '../cluster-version';
import { type Call, type CliCommand, isRefusal, refuse, type UsageRefusal } from '../command';
import { type ExitCode, exitCode } from '../exit';
import { readForAnswer } from '../files/input';
import { clusterFlag, clusterNameFlag, clusterVersionFlag, formatFlag, stateFlag } from '../flags';
import { cliMessages } from '../messages';
import { printAnswer } from '../output/print-answer';
import { readTodayFlag, todayFlag } from '../time-flag';
import { setFlag } from '../workload-flags';

/** `regionwise network` shows what each site waits for, and where the leaders belong. */
export const network: CliCommand = {
  name: 'network',
  operands: 'PATH…',
  about: tr('show what distance costs each site, and where the leaders belong'),
  examples: [
    {
      line: 'regionwise network topology.yaml',
      about: tr('the waits of each site, and the links'),
    },
    {
      line: 'regionwise network topology.yaml --set network.zone=8ms --all',
      about: tr('another round trip, with every hop'),
    },
    {
      line: 'regionwise network topology.yaml --down zone=z2',
      about: tr('the waits while a site is down'),
    },
  ],
  flags: [
    formatFlag('text', 'json', 'markdown'),
    clusterFlag,
    clusterNameFlag,
    setFlag,
    todayFlag,
    {
      name: 'all',
      type: 'switch',
      about: tr('show the whole answer, with every hop and every place for the leaders'),
    },
    {
      name: 'down',
      type: 'text',
      repeatable: true,
      placeholder: 'DOMAIN',
      about: tr('what has failed already, with no replica rebuilt yet, such as zone=z2; can be repeated'),
    },
    stateFlag,
    clusterVersionFlag,
  ],
  exits: { clean: tr('the answer was printed, whatever its mark') },
  run,
};

async function run(call: Call): Promise<ExitCode | UsageRefusal> {
  const { flags, language } = call;
  const versionOption = readClusterVersionFlag(flags);
  if (isRefusal(versionOption)) return versionOption;
  const today = readTodayFlag(call);
  if (isRefusal(today)) return today;
  if (call.paths.length === 0) return refuse(message(cliMessages.noPaths, { command: 'network' }));
  const input = await readForAnswer(call);
  if (isRefusal(input)) return input;
  const answer = networkAnswer(input.files, {
    language,
    down: flags.all('down'),
    cluster: flags.text('cluster'),
    clusterName: flags.text('cluster-name'),
    set: flags.all('set'),
    today,
    ...versionOption,
  });
  if (!answer.ok) return refuse(answer.problem);
  printAnswer(call, answer.result, networkSummary);
  return exitCode.clean;
}
