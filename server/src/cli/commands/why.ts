import { render, tr } from '#core/base';
import { why as answerWhy } from '#core/index';
import { whySummary } from '#core/present';
import {
  type Call,
  type CliCommand,
  type CommandEnd,
  isRefusal,
  refuse,
  type UsageRefusal,
} from '../command';
import { allFlag, formatFlag } from '../flags';
import { inputFlags, readInput } from '../input';
import { pdFlags } from '../live/flags';
import { printAnswer } from '../output/print-answer';

/** `regionwise why` explains what PD does with a store or a Region, or why PD does nothing. */
export const why: CliCommand = {
  name: 'why',
  operands: '[PATH…]',
  about: tr('explain why PD does or does not move a Region or use a store'),
  examples: [
    {
      line: 'pd-ctl store | regionwise why -',
      about: tr('ask about pasted output'),
    },
    {
      line: 'regionwise why --pd http://pd:2379',
      about: tr('ask a running PD; this only reads'),
    },
    {
      line: 'regionwise why topology.yaml --state dumps/',
      about: tr('what is stuck, and why'),
    },
    {
      line: 'regionwise why topology.yaml --fail zone=z3',
      about: tr('what PD could repair without zone z3'),
    },
    {
      line: 'regionwise why topology.yaml --store 10.0.1.1:20160',
      about: tr('can it take peers and leaders?'),
    },
    {
      line: 'regionwise why topology.yaml --region "1*,2,3+down"',
      about: tr('a Region by its stores, or by its id in PD'),
    },
    {
      line: 'regionwise why topology.yaml --region 4711 --store 5 --state dumps/',
      about: tr('does its next replica go there?'),
    },
  ],
  flags: [
    {
      name: 'store',
      type: 'text',
      placeholder: 'STORE',
      about: tr('explain this store: ADDR:PORT, or its id in PD'),
    },
    {
      name: 'region',
      type: 'text',
      placeholder: 'REGION',
      about: tr(
        'explain this Region: its id in PD, or its stores, with a star after the leader’s: "1*,2,3+down"; @GROUP chooses the range of a rule group',
      ),
    },
    {
      name: 'fail',
      type: 'text',
      placeholder: 'DOMAIN',
      about: tr(
        'assume that this has been down for longer than max-store-down-time: zone=z1, machine=ADDR, store=ADDR:PORT',
      ),
    },
    allFlag,
    ...inputFlags,
    ...pdFlags,
    formatFlag('text', 'json', 'markdown'),
  ],
  exits: {
    clean: tr('PD can place every replica of the Regions in question'),
    findings: tr('something is stuck, or the answer has the mark ✕'),
  },
  failsOn: () => 'failed',
  run,
};

async function run(call: Call): Promise<CommandEnd | UsageRefusal> {
  const { flags, language } = call;
  const input = await readInput(call);
  if (isRefusal(input)) return input;
  const answer = answerWhy(input.files, {
    ...input.options,
    store: flags.text('store'),
    region: flags.text('region'),
    fail: flags.text('fail'),
  });
  if (!answer.ok) return refuse(answer.problem);
  const { result } = answer;
  const warnings = [...input.warnings.map((one) => render(one, language)), ...(result.warnings ?? [])];
  // A copy of the result lacks the remarks that its summary needs.
  printAnswer(call, warnings.length === 0 ? result : { ...result, warnings }, (_, options) =>
    whySummary(result, options),
  );
  return { mark: result.outcome.status, fails: !result.verdict.ok };
}
