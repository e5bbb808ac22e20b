import { collect as collectFrom } from '#core/commands';
import { clusterVersion } from '../cluster-version';
import { type Call, type Command, isRefusal, type Refusal, refuse } from '../command';
import { type ExitCode, exitCode } from '../exit';
import { readInput } from '../files/read';
import { clusterFlag, clusterNameFlag, clusterVersionFlag, formatFlag } from '../flags';
import { collectText } from '../output/collect-text';

const defaultFolder = 'state';

/** `regionwise collect`: a script that fills a folder for `--state`. It is printed, never run. */
export const collect: Command = {
  name: 'collect',
  operands: '[PATH…]',
  about: {
    en: 'print the commands that dump the state of a running cluster, for --state',
    'zh-cn': '输出用于导出运行中集群状态的命令，供 --state 使用',
  },
  examples: [
    {
      line: 'regionwise collect topology.yaml',
      about: { en: 'a script to read, and then to run', 'zh-cn': '输出脚本，供查看后执行' },
    },
    {
      line: 'regionwise collect topology.yaml | sh',
      about: { en: 'fill the folder state', 'zh-cn': '直接写入 state 目录' },
    },
  ],
  flags: [
    {
      name: 'to',
      type: 'text',
      placeholder: 'DIR',
      about: {
        en: `the folder for the dumps (default: ${defaultFolder})`,
        'zh-cn': `存放转储的目录（默认：${defaultFolder}）`,
      },
    },
    formatFlag('text', 'json'),
    clusterFlag,
    clusterNameFlag,
    clusterVersionFlag,
  ],
  exits: {
    clean: { en: 'the commands were printed', 'zh-cn': '已输出命令' },
  },
  run,
};

async function run({ paths, flags, language, terminal }: Call): Promise<ExitCode | Refusal> {
  const versions = clusterVersion(flags);
  if (isRefusal(versions)) return versions;
  // Old dumps have no part in taking new ones.
  const input = await readInput(paths, terminal, undefined, false);
  const [unreadable] = input.refusals;
  if (unreadable !== undefined) return refuse(unreadable);
  const cluster = flags.text('cluster');
  const answer = collectFrom(input.files, {
    language,
    folder: flags.text('to') ?? defaultFolder,
    clusterName: flags.text('cluster-name'),
    ...versions,
    ...(cluster === undefined ? {} : { cluster }),
  });
  if (!answer.ok) return refuse(answer.problem);
  const asJson = flags.text('format') === 'json';
  terminal.out(
    asJson ? `${JSON.stringify(answer.result, undefined, 2)}\n` : collectText(answer.result, language),
  );
  return exitCode.clean;
}
