import { basename, dirname } from 'node:path';
import { message, render } from '#core/base';
import {
  beginCluster,
  countedStart,
  type NewFiles,
  platforms,
  type StarterOptions,
  survivals,
} from '#core/generate';
import { toJson } from '#core/model';
import {
  type Call,
  type Command,
  type Flag,
  type FlagValues,
  isRefusal,
  type Refusal,
  refuse,
} from '../command';
import { type ExitCode, exitCode } from '../exit';
import { pathIn } from '../files/spelling';
import { writeNewFiles } from '../files/write-new';
import { formatFlag } from '../flags';
import { words } from '../messages';

/** One flag a question, by its name; what is not given is answered as suggested. */
const answerFlags: readonly Flag[] = [
  {
    name: 'platform',
    type: 'text',
    values: platforms,
    placeholder: 'PLATFORM',
    about: {
      en: 'tiup (machines, the default) or kubernetes (TiDB Operator)',
      'zh-cn': 'tiup（物理机或虚拟机，默认）或 kubernetes（TiDB Operator）',
    },
  },
  {
    name: 'machines',
    type: 'text',
    placeholder: 'N',
    about: {
      en: 'how many machines, or their addresses, separated by commas (default: enough for --data and --qps, else 3)',
      'zh-cn': '机器数量，或以逗号分隔的机器地址（默认：按 --data 和 --qps 计算，否则为 3）',
    },
  },
  {
    name: 'zones',
    type: 'text',
    placeholder: 'N',
    about: {
      en: 'the number of zones, or their names (default: 1)',
      'zh-cn': '机器所在的可用区数量，或可用区名称（默认：1）',
    },
  },
  {
    name: 'survive',
    type: 'text',
    values: survivals,
    placeholder: 'WHAT',
    about: {
      en: 'the loss that it must survive: zone, machine or nothing (default: the largest possible)',
      'zh-cn': '发生哪种故障时仍须提供服务：zone、machine 或 nothing（默认：可实现的最高级别）',
    },
  },
  {
    name: 'data',
    type: 'text',
    placeholder: 'SIZE',
    about: {
      en: 'how much data it will hold, one copy with indexes (default: 500 GB)',
      'zh-cn': '需要存储的数据量，单副本，含索引（默认：500 GB）',
    },
  },
  {
    name: 'qps',
    type: 'text',
    placeholder: 'N',
    about: {
      en: 'the peak QPS, such as 40k, in place of --machines',
      'zh-cn': '峰值 QPS，例如 40k；不能与 --machines 同时使用',
    },
  },
];

/** `regionwise new`: a topology to begin with, and its plan. */
export const newCluster: Command = {
  name: 'new',
  operands: '',
  about: {
    en: 'create a topology that is ready to deploy, and its plan',
    'zh-cn': '生成可直接部署的初始拓扑文件及其规划文件',
  },
  examples: [
    {
      line: 'regionwise new --machines 9 --zones 3 --output topology.yaml',
      about: {
        en: 'topology.yaml and topology.plan.yaml, for a cluster that survives a zone',
        'zh-cn': '生成 topology.yaml 和 topology.plan.yaml，集群可承受一个可用区故障',
      },
    },
    {
      line: 'regionwise new --platform kubernetes',
      about: { en: 'print a TidbCluster', 'zh-cn': '输出 TidbCluster' },
    },
  ],
  flags: [
    ...answerFlags,
    {
      name: 'output',
      short: 'o',
      type: 'text',
      placeholder: 'FILE',
      about: {
        en: 'write the topology to this file, and its plan next to it; existing files are not overwritten',
        'zh-cn': '将拓扑写入此文件，规划文件写在旁边；不会覆盖已有文件',
      },
    },
    formatFlag('text', 'json'),
  ],
  exits: { clean: { en: 'the topology was written', 'zh-cn': '已生成拓扑' } },
  run,
};

async function run({ paths, flags, language, terminal }: Call): Promise<ExitCode | Refusal> {
  const [path] = paths;
  if (path !== undefined) return refuse(message(words.newWithPath, { path }));
  const output = flags.text('output') ?? '-';
  const isPrinted = output === '-';
  const made = filesFrom(flags, { language, ...(isPrinted ? {} : { name: basename(output) }) });
  if (isRefusal(made)) return made;
  if (isPrinted) {
    const isJson = flags.text('format') === 'json';
    terminal.copy(isJson ? toJson({ schema: 'regionwise/new/1', files: made }) : made[0].text);
    return exitCode.clean;
  }
  const files = made.map(({ name, text }) => ({ path: pathIn(dirname(output), name), text }));
  const problem = await writeNewFiles(files, terminal.cwd);
  if (problem !== undefined) return refuse(problem);
  for (const { path } of files) terminal.out(`${render(message(words.written, { path }), language)}\n`);
  return exitCode.clean;
}

/** Answers every question by its flag, or as is suggested. A workload without --machines goes to the search of `design`. */
function filesFrom(flags: FlagValues, options: StarterOptions): NewFiles | Refusal {
  const given = answerFlags.map(({ name }) => [name, flags.text(name)]);
  const counted = countedStart(Object.fromEntries(given), options);
  if (counted !== undefined && 'files' in counted) return counted.files;
  if (counted !== undefined) {
    const { flag, problem } = counted;
    return refuse(flag === undefined ? problem : message(words.wrongAnswer, { flag: `--${flag}`, problem }));
  }
  const answers: Record<string, string> = {};
  for (;;) {
    const next = beginCluster(answers, options);
    if ('files' in next) return next.files;
    const { id, problem, suggested } = next.question;
    if (problem !== undefined) return refuse(message(words.wrongAnswer, { flag: `--${id}`, problem }));
    answers[id] = flags.text(id) ?? suggested;
  }
}
