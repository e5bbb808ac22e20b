import { message } from '#core/base';
import { survive as surviveFiles } from '#core/index';
import { surviveSummary } from '#core/present';
import { clusterVersion } from '../cluster-version';
import { type Call, type Command, isRefusal, type Refusal, refuse } from '../command';
import { type ExitCode, exitCode } from '../exit';
import { readForAnswer } from '../files/input';
import { clusterFlag, clusterNameFlag, clusterVersionFlag, formatFlag, stateFlag } from '../flags';
import { words } from '../messages';
import { printAnswer } from '../output/print-answer';
import { Progress } from '../progress';

/** `regionwise survive`: what every failure domain, and every pair of them, takes along. */
export const survive: Command = {
  name: 'survive',
  operands: 'PATH…',
  about: {
    en: 'show which failures a cluster survives, and whether it repairs itself',
    'zh-cn': '说明集群可承受哪些故障，以及能否自动补齐副本',
  },
  examples: [
    {
      line: 'regionwise survive topology.yaml',
      about: { en: 'one row for each level', 'zh-cn': '逐级列出，同类故障合为一行' },
    },
    {
      line: 'regionwise survive manifests/ --cluster orders --all',
      about: { en: 'one cluster of several, every failure', 'zh-cn': '多个集群之一，列出每个故障' },
    },
    {
      line: 'regionwise survive topology.yaml --down zone=z2 --require host',
      about: { en: 'is it safe to restart a host now?', 'zh-cn': '现在重启一台主机是否安全？' },
    },
  ],
  flags: [
    formatFlag('text', 'json'),
    clusterFlag,
    clusterNameFlag,
    {
      name: 'all',
      type: 'switch',
      about: {
        en: 'show the whole answer, with every failure',
        'zh-cn': '显示完整结果，列出每个故障',
      },
    },
    {
      name: 'top',
      type: 'number',
      placeholder: 'N',
      about: { en: 'list the worst N failures of each level', 'zh-cn': '每级列出最严重的 N 个故障' },
    },
    {
      name: 'down',
      type: 'text',
      repeatable: true,
      placeholder: 'DOMAIN',
      about: {
        en: 'what has failed already, with no copy rebuilt yet, such as zone=z2; can be repeated',
        'zh-cn': '已经故障且副本尚未重建的故障域，例如 zone=z2；可重复指定',
      },
    },
    {
      name: 'require',
      type: 'text',
      placeholder: 'LEVEL',
      about: {
        en: 'exit with 1 unless the cluster survives the loss of any one domain of this level, such as host or zone',
        'zh-cn': '若不能承受该级（如 host、zone）任意一个故障域的故障，则以 1 退出',
      },
    },
    stateFlag,
    clusterVersionFlag,
  ],
  exits: {
    clean: {
      en: 'success; with --require, the cluster is safe',
      'zh-cn': '已得出结果；指定 --require 时表示安全',
    },
    findings: {
      en: 'with --require: one failure interrupts service, loses data or overloads the rest, or the files cannot rule that out',
      'zh-cn': '指定 --require 时：单个故障会中断服务、丢失数据或导致过载，或根据文件无法排除这种可能',
    },
  },
  run,
};

async function run(call: Call): Promise<ExitCode | Refusal> {
  const { flags, language, terminal } = call;
  const versions = clusterVersion(flags);
  if (isRefusal(versions)) return versions;
  if (call.paths.length === 0) return refuse(message(words.noPaths, { command: 'survive' }));
  const input = await readForAnswer(call);
  if (isRefusal(input)) return input;
  const progress = new Progress('survive', terminal);
  const all = flags.has('all');
  const top = flags.number('top');
  const level = flags.text('require');
  const answer = surviveFiles(input.files, {
    onStep: (share) => progress.reached(share),
    language,
    all,
    down: flags.all('down'),
    require: level,
    top,
    cluster: flags.text('cluster'),
    clusterName: flags.text('cluster-name'),
    ...versions,
  });
  if (!answer.ok) return refuse(answer.problem);
  printAnswer(call, answer.result, surviveSummary, all || top !== undefined);
  return level === undefined || answer.result.safety?.answer === 'safe' ? exitCode.clean : exitCode.findings;
}
