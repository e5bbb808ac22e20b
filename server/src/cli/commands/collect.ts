import { tr } from '#core/base';
import { answerWith, collect as collectFrom } from '#core/commands';
import {
  type Call,
  type CliCommand,
  type CommandEnd,
  isRefusal,
  refuse,
  type UsageRefusal,
} from '../command';
import { readFiles } from '../files/read';
import { clusterFlag, clusterNameFlag, clusterVersionFlag, formatFlag } from '../flags';
import { readOptions } from '../input';
import { todayFlag } from '../time-flag';
import { setFlag } from '../workload-flags';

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
      about: tr('the folder for the pd-ctl output (default: `state` beside the topology)'),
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

async function run(call: Call): Promise<CommandEnd | UsageRefusal> {
  const { paths, flags, terminal } = call;
  const inputOptions = readOptions(call);
  if (isRefusal(inputOptions)) return inputOptions;
  // Existing dumps do not affect how new dumps are taken.
  const input = await readFiles(paths, terminal, { state: false });
  const [unreadable] = input.refusals;
  if (unreadable !== undefined) return refuse(unreadable);
  const options = { ...inputOptions, folder: flags.text('to') };
  const answer = answerWith(input.files, 'stores', options, (files) => collectFrom(files, options));
  if (!answer.ok) return refuse(answer.problem);
  const asJson = flags.text('format') === 'json';
  terminal.out(asJson ? `${JSON.stringify(answer.result, undefined, 2)}\n` : answer.result.script);
  return {};
}
