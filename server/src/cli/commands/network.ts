import { tr } from '#core/base';
import { network as networkAnswer } from '#core/index';
import { networkSummary } from '#core/present';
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
import { printAnswer } from '../output/print-answer';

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
    ...inputFlags,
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
  ],
  exits: { clean: tr('the answer was printed, whatever its mark') },
  failsOn: () => 'never',
  run,
};

async function run(call: Call): Promise<CommandEnd | UsageRefusal> {
  const { flags } = call;
  const input = await readInput(call);
  if (isRefusal(input)) return input;
  const answer = networkAnswer(input.files, {
    down: flags.all('down'),
    ...input.options,
  });
  if (!answer.ok) return refuse(answer.problem);
  printAnswer(call, answer.result, networkSummary);
  return { mark: answer.result.outcome.status };
}
