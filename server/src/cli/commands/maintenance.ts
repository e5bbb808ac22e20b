import { message, render, tr } from '#core/base';
import { maintenance as planMaintenance } from '#core/index';
import { maintenanceSummary } from '#core/present';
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
import { pdFlags } from '../live/flags';
import { printAnswer } from '../output/print-answer';
import { readDurationFlag } from '../time-flag';

const noTime = tr('--for must be longer than 0, such as 45min');

/** `regionwise maintenance` says whether machines may be stopped on purpose, and in which waves. */
export const maintenance: CliCommand = {
  name: 'maintenance',
  operands: '[PATH…]',
  about: tr('say whether machines may be stopped, and plan the waves'),
  examples: [
    { line: 'regionwise maintenance topology.yaml --for 45min', about: tr('the waves for all machines') },
    {
      line: 'regionwise maintenance topology.yaml --stop 10.0.1.11,10.0.2.11',
      about: tr('may these stop together?'),
    },
    {
      line: 'regionwise maintenance topology.yaml --pd http://pd:2379 --stop zone=z1',
      about: tr('ask a running PD; this only reads'),
    },
    {
      line: 'regionwise maintenance topology.yaml --format markdown',
      about: tr('a page for a change request'),
    },
  ],
  flags: [
    {
      name: 'stop',
      type: 'text',
      repeatable: true,
      placeholder: 'DOMAIN',
      about: tr('what stops: addresses, zone=z1 or store=ADDR:PORT, with commas (default: every machine)'),
    },
    {
      name: 'for',
      type: 'text',
      placeholder: 'TIME',
      about: tr('how long each machine stays off (default: 15min)'),
    },
    {
      name: 'down',
      type: 'text',
      repeatable: true,
      placeholder: 'DOMAIN',
      about: tr('what has failed already, with no replica rebuilt yet, such as zone=z2; can be repeated'),
    },
    { name: 'all', type: 'switch', about: tr('show the whole answer, with the commands of each wave') },
    formatFlag('text', 'json', 'markdown'),
    ...inputFlags,
    ...pdFlags,
  ],
  exits: {
    clean: tr('the named parts may stop together, or every machine is in a safe wave'),
    findings: tr('that is unsafe, or the files do not show whether it is safe'),
  },
  failsOn: () => 'unknown',
  run,
};

async function run(call: Call): Promise<CommandEnd | UsageRefusal> {
  const { flags, language } = call;
  const forMs = readDurationFlag(call, 'for');
  if (isRefusal(forMs)) return forMs;
  if (forMs === 0) return refuse(message(noTime));
  const input = await readInput(call);
  if (isRefusal(input)) return input;
  const answer = planMaintenance(input.files, {
    stop: flags.has('stop') ? flags.all('stop') : undefined,
    forMs,
    down: flags.all('down'),
    ...input.options,
  });
  if (!answer.ok) return refuse(answer.problem);
  const { result } = answer;
  const warnings = [...input.warnings.map((one) => render(one, language)), ...(result.warnings ?? [])];
  // A copy of the result lacks the remarks that its summary needs.
  printAnswer(call, warnings.length === 0 ? result : { ...result, warnings }, (_, options) =>
    maintenanceSummary(result, options),
  );
  return { mark: result.outcome.status };
}
