import { existsSync } from 'node:fs';
import { resolve } from 'node:path';
import { message, type Template } from '#core/base';
import { change as planChange } from '#core/index';
import { toJson } from '#core/model';
import { changeDocument, changeSummary } from '#core/present';
import type { InputFile } from '#core/workspace';
import { clusterVersion } from '../cluster-version';
import { type Call, type Command, isRefusal, type Refusal, refuse } from '../command';
import { type ExitCode, exitCode } from '../exit';
import { readInput } from '../files/read';
import { readRevision, revisionOf } from '../files/revision';
import { readStateFiles } from '../files/state';
import { clusterFlag, clusterNameFlag, clusterVersionFlag, formatFlag, stateFlag } from '../flags';
import { changeText } from '../output/change-text';
import { printWarnings } from '../output/warnings';
import { Progress } from '../progress';

const needsTwo: Template = {
  en: 'change needs today’s topology and the wanted one, as in `regionwise change HEAD:topology.yaml topology.yaml`',
  'zh-cn': 'change 需要当前拓扑与目标拓扑，例如 `regionwise change HEAD:topology.yaml topology.yaml`',
};

/** `regionwise change`: the steps from one state of a cluster to another. It runs none of them. */
export const change: Command = {
  name: 'change',
  operands: 'OLD NEW',
  about: {
    en: 'plan the steps from one topology to another, with commands and times',
    'zh-cn': '规划从现有拓扑到目标拓扑的步骤，给出命令与耗时',
  },
  examples: [
    {
      line: 'regionwise change HEAD:topology.yaml topology.yaml',
      about: { en: 'what you have not committed yet', 'zh-cn': '尚未提交的修改' },
    },
    {
      line: 'regionwise change today/ wanted/ --format markdown',
      about: { en: 'with rules and policies, as a checklist', 'zh-cn': '包含放置规则与策略，输出为检查清单' },
    },
  ],
  flags: [
    formatFlag('text', 'json', 'markdown'),
    clusterFlag,
    clusterNameFlag,
    stateFlag,
    {
      ...clusterVersionFlag,
      about: { en: 'the version of TiDB that runs today', 'zh-cn': '当前运行的 TiDB 版本' },
    },
    {
      name: 'link-base',
      type: 'text',
      placeholder: 'URL',
      about: { en: 'in Markdown, put this before the paths in links', 'zh-cn': 'Markdown 中链接路径的前缀' },
    },
  ],
  exits: {
    clean: { en: 'there is a plan, or nothing to do', 'zh-cn': '已生成计划，或无需操作' },
    findings: {
      en: 'something is refused, or no order is safe',
      'zh-cn': '有变更被拒绝，或不存在安全的顺序',
    },
  },
  run,
};

async function run(call: Call): Promise<ExitCode | Refusal> {
  const { paths, flags, language, terminal } = call;
  const [from, to] = paths;
  if (from === undefined || to === undefined || paths.length > 2) return refuse(message(needsTwo));
  const versions = clusterVersion(flags);
  if (isRefusal(versions)) return versions;
  const today = await readSide(from, call);
  if (isRefusal(today)) return today;
  const wanted = await readSide(to, call);
  if (isRefusal(wanted)) return wanted;
  const [state, cluster] = [flags.text('state'), flags.text('cluster')];
  const dumps = state === undefined ? { files: [], refusals: [] } : await readStateFiles(state, terminal);
  if (dumps.refusals[0] !== undefined) return refuse(dumps.refusals[0]);
  const isOther = ({ path }: InputFile) => dumps.files.every(({ file }) => file.path !== path);
  const progress = new Progress('change', terminal);
  const answer = planChange(
    [...today.filter(isOther), ...dumps.files.map(({ file }) => file)],
    wanted.filter(isOther),
    {
      language,
      cluster,
      onStep: (share) => progress.reached(share),
      clusterName: flags.text('cluster-name'),
      ...versions,
    },
  );
  if (!answer.ok) return refuse(answer.problem);
  const result = { ...answer.result, from, to };
  printWarnings(result, call);
  const addressOf = (path: string) =>
    (flags.text('link-base') ?? '') + path.split('/').map(encodeURIComponent).join('/');
  const format = flags.text('format');
  terminal.out(
    format === 'json'
      ? toJson(result)
      : format === 'markdown'
        ? changeDocument(result, changeSummary(result, language), language, addressOf)
        : changeText(result, call),
  );
  return result.ok ? exitCode.clean : exitCode.findings;
}

/** A file that cannot be read refuses the run: what it holds would seem to be removed. */
async function readSide(operand: string, { terminal, flags }: Call): Promise<readonly InputFile[] | Refusal> {
  const inGit = existsSync(resolve(terminal.cwd, operand)) ? undefined : revisionOf(operand);
  const input = await (inGit === undefined
    ? readInput([operand], terminal, undefined, flags.text('state') === undefined)
    : readRevision(inGit.revision, inGit.path, terminal));
  if (isRefusal(input)) return input;
  const [problem] = [...input.refusals, ...input.unread];
  return problem === undefined ? input.files : refuse(problem);
}
