import { tr } from '#core/base';
import { collect as collectFrom, withSetKeys } from '#core/commands';
import { readClusterVersionFlag } from '../cluster-version';
import { type Call, type CliCommand, isRefusal, refuse, type UsageRefusal } from '../command';
import { type ExitCode, exitCode } from '../exit';
import { readInput } from '../files/read';
import { clusterFlag, clusterNameFlag, clusterVersionFlag, formatFlag } from '../flags';
import { readTodayFlag, todayFlag } from '../time-flag';
import { setFlag } from '../workload-flags';

const defaultFolder = 'state';

/**
 * `regionwise collect` prints a script that saves the dumps of a running cluster in a folder, which `--state` can
 * then read. The command never runs the script.
 */
export const collect: CliCommand = {
  name: 'collect',
  operands: '[PATH…]',
  about: tr('print the commands that save the state of a running cluster, for --state'),
  examples: [
    {
      line: 'regionwise collect topology.yaml',
      about: tr('a script to read, and then to run'),
    },
    {
      line: 'regionwise collect topology.yaml | sh',
      about: tr('save the pd-ctl output in the folder `state`'),
    },
  ],
  flags: [
    {
      name: 'to',
      type: 'text',
      placeholder: 'DIR',
      about: tr('the folder for the pd-ctl output (default: {defaultFolder})', { defaultFolder }),
    },
    formatFlag('text', 'json'),
    clusterFlag,
    clusterNameFlag,
    setFlag,
    todayFlag,
    clusterVersionFlag,
  ],
  exits: {
    clean: tr('the commands were printed'),
  },
  run,
};

async function run({ paths, flags, language, terminal }: Call): Promise<ExitCode | UsageRefusal> {
  const versionOption = readClusterVersionFlag(flags);
  if (isRefusal(versionOption)) return versionOption;
  const today = readTodayFlag({ flags });
  if (isRefusal(today)) return today;
  // The last argument turns off the reading of existing dumps, because they do not affect how new dumps are taken.
  const input = await readInput(paths, terminal, undefined, false);
  const [unreadable] = input.refusals;
  if (unreadable !== undefined) return refuse(unreadable);
  const cluster = flags.text('cluster');
  const options = {
    language,
    folder: flags.text('to') ?? defaultFolder,
    clusterName: flags.text('cluster-name'),
    ...versionOption,
    ...(cluster === undefined ? {} : { cluster }),
    set: flags.all('set'),
    today,
  };
  const answer = withSetKeys(input.files, options, (files) => collectFrom(files, options));
  if (!answer.ok) return refuse(answer.problem);
  const asJson = flags.text('format') === 'json';
  terminal.out(asJson ? `${JSON.stringify(answer.result, undefined, 2)}\n` : answer.result.script);
  return exitCode.clean;
}
