import { message } from '#core/base';
import { why as answerWhy } from '#core/index';
import { whySummary } from '#core/present';
import { clusterVersion } from '../cluster-version';
import { type Call, type Command, isRefusal, type Refusal, refuse } from '../command';
import { type ExitCode, exitCode } from '../exit';
import { readForAnswer } from '../files/input';
import { allFlag, clusterFlag, clusterNameFlag, clusterVersionFlag, formatFlag, stateFlag } from '../flags';
import { words } from '../messages';
import { printAnswer } from '../output/print-answer';

/** `regionwise why`: what PD does with a store or a Region, and why it does nothing. */
export const why: Command = {
  name: 'why',
  operands: 'PATH…',
  about: {
    en: 'explain why PD does or does not move a Region or use a store',
    'zh-cn': '解释 PD 为何调度或不调度某个 Region、使用或不使用某个 store',
  },
  examples: [
    {
      line: 'regionwise why topology.yaml --state dumps/',
      about: { en: 'what is stuck, and why', 'zh-cn': 'PD 想做而做不到的事，按原因列出' },
    },
    {
      line: 'regionwise why topology.yaml --fail zone=z3',
      about: { en: 'what PD could repair without zone z3', 'zh-cn': '失去 z3 后 PD 能修复什么' },
    },
    {
      line: 'regionwise why topology.yaml --store 10.0.1.1:20160',
      about: { en: 'can it take peers and leaders?', 'zh-cn': '它能接收副本和 leader 吗？' },
    },
    {
      line: 'regionwise why topology.yaml --region "1*,2,3+down"',
      about: {
        en: 'a Region by its stores, or by its id in the dump',
        'zh-cn': '用 store 描述 Region，或给出转储中的 id',
      },
    },
    {
      line: 'regionwise why topology.yaml --region 4711 --store 5 --state dumps/',
      about: { en: 'does its next copy go there?', 'zh-cn': '它的下一个副本会放到那里吗？' },
    },
  ],
  flags: [
    {
      name: 'store',
      type: 'text',
      placeholder: 'STORE',
      about: {
        en: 'explain this store: ADDR:PORT, or its id in PD',
        'zh-cn': '询问该 store：ADDR:PORT 或其 id',
      },
    },
    {
      name: 'region',
      type: 'text',
      placeholder: 'REGION',
      about: {
        en: 'explain this Region: its id in the dump, or its stores, with a star after the leader’s: "1*,2,3+down"; @GROUP chooses the range of a rule group',
        'zh-cn':
          '询问该 Region：转储中的 id，或列出其 store 并在 leader 后加星号："1*,2,3+down"；@GROUP 选择某规则组的范围',
      },
    },
    {
      name: 'fail',
      type: 'text',
      placeholder: 'DOMAIN',
      about: {
        en: 'assume that this has been down for longer than max-store-down-time: zone=z1, machine=ADDR, store=ADDR:PORT',
        'zh-cn': '假设其失联已超过 max-store-down-time：zone=z1、machine=ADDR、store=ADDR:PORT',
      },
    },
    allFlag,
    clusterFlag,
    clusterNameFlag,
    stateFlag,
    clusterVersionFlag,
    formatFlag('text', 'json'),
  ],
  exits: {
    clean: {
      en: 'PD can place every copy of the Regions in question',
      'zh-cn': '所询问的 Region 均可由 PD 满足',
    },
    findings: { en: 'something is stuck', 'zh-cn': '有需求无法满足' },
  },
  run,
};

async function run(call: Call): Promise<ExitCode | Refusal> {
  const { flags, language } = call;
  const versions = clusterVersion(flags);
  if (isRefusal(versions)) return versions;
  if (call.paths.length === 0) return refuse(message(words.noPaths, { command: 'why' }));
  const input = await readForAnswer(call);
  if (isRefusal(input)) return input;
  const answer = answerWhy(input.files, {
    language,
    clusterName: flags.text('cluster-name'),
    ...versions,
    store: flags.text('store'),
    region: flags.text('region'),
    fail: flags.text('fail'),
    cluster: flags.text('cluster'),
  });
  if (!answer.ok) return refuse(answer.problem);
  const { result } = answer;
  printAnswer(call, result, whySummary);
  return result.verdict.ok ? exitCode.clean : exitCode.findings;
}
