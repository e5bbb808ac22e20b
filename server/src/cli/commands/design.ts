import { stat } from 'node:fs/promises';
import { resolve } from 'node:path';
import { limits, message, render, toEnd } from '#core/base';
import { designing, platforms, sizeFlags } from '#core/generate';
import { builtInCatalogues, environments } from '#core/input';
import type { DesignResult } from '#core/model';
import { designNames, designSummary } from '#core/present';
import { designPage } from '../../report/design/page';
import { type Call, type Command, type Flag, isRefusal, type Refusal, refuse } from '../command';
import { type ExitCode, exitCode } from '../exit';
import { readInput } from '../files/read';
import { pathIn } from '../files/spelling';
import { writeNewFiles } from '../files/write-new';
import { writePage } from '../files/write-report';
import { allFlag, formatFlag, htmlFlag } from '../flags';
import { words } from '../messages';
import { AnswerPrinter } from '../output/print-answer';
import { Progress } from '../progress';
import { horizonFlag, horizonOf } from '../time-flag';

const messages = {
  onePlan: {
    en: '`design` reads one plan file, not {paths}. Give today’s topology with --from.',
    'zh-cn': '`design` 只读取一个规划文件，不能是 {paths}。现有拓扑请用 --from 指定。',
  },
  platform: {
    en: '--from keeps the platform of its topology. Leave out --platform.',
    'zh-cn': '--from 会沿用其拓扑的部署平台，请去掉 --platform。',
  },
  chooseAlone: {
    en: '--choose says which design to write. Add --output DIR.',
    'zh-cn': '--choose 用于指定要生成文件的方案，请同时给出 --output DIR。',
  },
  noSafer: {
    en: 'No safer design was found, so nothing was written. Leave out --choose.',
    'zh-cn': '未找到更安全的方案，因此没有生成文件。请去掉 --choose。',
  },
} as const;

/** The name that the result has for the design of `--choose recommended`. */
const recommendedName = 'least-regret';

/** The flags that say what is wanted. */
const wishFlags: readonly Flag[] = [
  {
    name: 'data',
    type: 'text',
    placeholder: 'SIZE',
    about: {
      en: 'how much data it will hold, one copy with indexes (workload.data)',
      'zh-cn': '需要存储的数据量，单副本，含索引（workload.data）',
    },
  },
  {
    name: 'innodb-size',
    type: 'text',
    placeholder: 'SIZE',
    about: {
      en: 'in place of --data: data and indexes in MySQL (workload.innodbSize)',
      'zh-cn': '代替 --data：MySQL 中数据和索引的大小（workload.innodbSize）',
    },
  },
  {
    name: 'export-size',
    type: 'text',
    placeholder: 'SIZE',
    about: {
      en: 'in place of --data: an uncompressed export (workload.exportSize)',
      'zh-cn': '代替 --data：未压缩的导出文件大小（workload.exportSize）',
    },
  },
  {
    name: 'size-on-disk',
    type: 'text',
    placeholder: 'SIZE',
    about: {
      en: 'in place of --data: TiKV’s total, with 3 replicas (workload.sizeOnDisk)',
      'zh-cn': '代替 --data：三副本的 TiKV 磁盘总占用（workload.sizeOnDisk）',
    },
  },
  {
    name: 'qps',
    type: 'text',
    placeholder: 'N',
    about: { en: 'the peak QPS, such as 40k (workload.qps)', 'zh-cn': '峰值 QPS，例如 40k（workload.qps）' },
  },
  {
    name: 'survive',
    type: 'text',
    placeholder: 'LEVEL',
    about: {
      en: 'the loss that it must survive: host, rack, zone or region (default: host)',
      'zh-cn': '须承受的故障级别：host、rack、zone 或 region（默认：host）',
    },
  },
  {
    name: 'environment',
    type: 'text',
    values: environments,
    placeholder: 'NAME',
    about: {
      en: 'production, or test for a small cluster on smaller machines (default: production)',
      'zh-cn': 'production，或 test（使用小规格机型的小集群）（默认：production）',
    },
  },
  {
    name: 'catalogue',
    type: 'text',
    values: builtInCatalogues,
    placeholder: 'NAME',
    about: {
      en: 'built-in machines in place of the plan’s: generic (relative costs) or aws (list prices)',
      'zh-cn': '改用内置机型：generic（相对成本）或 aws（目录价）',
    },
  },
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
  horizonFlag,
  {
    name: 'from',
    type: 'text',
    placeholder: 'TOPOLOGY',
    about: {
      en: 'keep this cluster, and add the nodes that it lacks',
      'zh-cn': '保留此集群，只增加缺少的节点',
    },
  },
];

/** `regionwise design`: the cluster to order for a workload, and its files. */
export const design: Command = {
  name: 'design',
  operands: '[PLAN]',
  about: {
    en: 'recommend a cluster for a workload, and write its files',
    'zh-cn': '为给定负载推荐集群方案，并生成其文件',
  },
  examples: [
    {
      line: 'regionwise design --data 8TB --qps 40k --survive zone',
      about: { en: 'on generic machines, without a file', 'zh-cn': '使用通用机型，无需任何文件' },
    },
    {
      line: 'regionwise design shop.plan.yaml --output shop',
      about: {
        en: 'with the catalogue, sites and budget of a plan',
        'zh-cn': '使用规划文件中的机型、站点和预算',
      },
    },
    {
      line: 'regionwise design shop.plan.yaml --from topology.yaml',
      about: { en: 'what to add to today’s cluster', 'zh-cn': '现有集群需要增加哪些节点' },
    },
  ],
  flags: [
    ...wishFlags,
    {
      name: 'output',
      short: 'o',
      type: 'text',
      placeholder: 'DIR',
      about: {
        en: 'write the topology and its plan into this folder; existing files are not overwritten',
        'zh-cn': '将拓扑文件及其规划文件写入此目录；不会覆盖已有文件',
      },
    },
    {
      name: 'choose',
      type: 'text',
      values: ['recommended', ...Object.keys(designNames)],
      placeholder: 'DESIGN',
      about: {
        en: 'the design that --output writes: recommended, cheapest (default) or safer',
        'zh-cn': '--output 生成的方案：recommended、cheapest（默认）或 safer',
      },
    },
    formatFlag('text', 'json'),
    htmlFlag,
    allFlag,
  ],
  exits: {
    clean: { en: 'a design meets the plan', 'zh-cn': '已找到满足规划的方案' },
    findings: { en: 'no design meets the plan', 'zh-cn': '没有满足规划的方案' },
  },
  run,
};

async function run(call: Call): Promise<ExitCode | Refusal> {
  const { paths, flags, language, terminal } = call;
  const [from, output] = [flags.text('from'), flags.text('output')];
  const horizon = horizonOf(call);
  if (isRefusal(horizon)) return horizon;
  if (from !== undefined && flags.has('platform')) return refuse(message(messages.platform));
  const chosen = flags.text('choose')?.replace('recommended', recommendedName);
  if (chosen !== undefined && output === undefined) return refuse(message(messages.chooseAlone));
  // Dumps describe the running cluster, and are not part of the files that are written.
  const read = (own: readonly string[]) => readInput(own, terminal, undefined, false);
  const [wish, today] = [await read(paths), from === undefined ? undefined : await read([from])];
  const [unreadable] = [...wish.refusals, ...(today?.refusals ?? [])];
  if (unreadable !== undefined) return refuse(unreadable);
  const [path = '-'] = paths;
  const info = path === '-' ? undefined : await stat(resolve(terminal.cwd, path));
  if (paths.length > 1 || info?.isDirectory())
    return refuse(message(messages.onePlan, { paths: paths.join(', ') }));
  // Of a long file that does not look like ours, only the beginning was read.
  if (info !== undefined && info.size > limits.fileLength) {
    const [size, limit] = [Math.ceil(info.size / 2 ** 20), limits.fileLength / 2 ** 20];
    return refuse(message(words.tooLarge, { path, size, limit }));
  }
  const progress = new Progress('design', terminal);
  const steps = designing(wish.files[0], {
    language,
    flags: {
      ...Object.fromEntries(sizeFlags.map((flag) => [flag, flags.text(flag)])),
      qps: flags.text('qps'),
      survive: flags.text('survive'),
      catalogue: flags.text('catalogue'),
      environment: flags.text('environment'),
    },
    platform: platforms.find((one) => one === flags.text('platform')),
    horizon,
    from: today?.files,
  });
  const input = [
    ...paths,
    ...wishFlags.flatMap(({ name }) => flags.all(name).flatMap((value) => [`--${name}`, value])),
  ];
  const page = flags.text('html');
  const printer = new AnswerPrinter(call, (result: DesignResult) =>
    designSummary(result, {
      language,
      input,
      output,
      from,
      chosen: result.designs.find(({ name }) => name === chosen)?.name,
    }),
  );
  const answer = toEnd(steps, (share, preview?: DesignResult) => {
    progress.reached(share);
    // A file that cannot be written refuses the command, and nothing may be printed before that.
    if (preview !== undefined && (output ?? page) === undefined) printer.preview(preview);
  });
  if (!answer.ok) return refuse(answer.problem);
  const { result } = answer.result;
  const at = result.designs.findIndex(({ name }) => name === chosen);
  if (output !== undefined) {
    if (result.ok && at < 0 && chosen === 'safer') return refuse(message(messages.noSafer));
    // Where the cheapest design is recommended, it is listed only as the cheapest.
    const files = (answer.result.files[Math.max(0, at)] ?? []).map(({ path, text }) => ({
      path: pathIn(output, path),
      text,
    }));
    const problem = await writeNewFiles(files, terminal.cwd);
    if (problem !== undefined) return refuse(problem);
    for (const { path } of files) terminal.err(`${render(message(words.written, { path }), language)}\n`);
  }
  if (page !== undefined) {
    const html = designPage(answer.result, {
      language,
      input,
      output,
      from,
      chosen: result.designs[at]?.name,
    });
    const problem = await writePage(html, page, terminal.cwd);
    if (problem !== undefined) return refuse(problem);
    terminal.err(`${render(message(words.written, { path: page }), language)}\n`);
  }
  printer.finish(result);
  return result.ok ? exitCode.clean : exitCode.findings;
}
