import type { Template } from '#core/base';
import type { Origin } from '#core/input';

/** What the language server itself says; all else comes from the core. */
export const messages = {
  fixAll: {
    en: 'Apply all safe fixes of Regionwise ({count})',
    'zh-cn': '应用 Regionwise 的全部安全修复（{count} 项）',
  },
  suppress: { en: 'Disable {code} for this line', 'zh-cn': '对此行禁用 {code}' },
  suppressFile: { en: 'Disable {code} in this file', 'zh-cn': '在此文件中禁用 {code}' },
  openRule: { en: 'Explain {code}', 'zh-cn': '说明 {code}' },
  source: { en: 'Source', 'zh-cn': '依据' },
  ruleLink: { en: 'The rule, with examples', 'zh-cn': '规则说明与示例' },
  inForce: { en: 'In force: {value} ({origin})', 'zh-cn': '当前生效值：{value}（{origin}）' },
  none: { en: 'none', 'zh-cn': '无' },
  baseNotOpen: {
    en: 'Open “{base}” in the editor too, so that this scale-out file is checked together with its base. \
Until then, rules that need the whole cluster are skipped.',
    'zh-cn':
      '请在编辑器中同时打开“{base}”，以便与基准文件一起检查此扩容文件。在此之前只做不依赖整个集群的检查。',
  },
  topologyNotOpen: {
    en: 'Open “{file}” in the editor too, so that this scenario is checked against it.',
    'zh-cn': '请在编辑器中同时打开“{file}”，以便对照该拓扑检查此场景。',
  },
  calculated: { en: 'How it is calculated', 'zh-cn': '计算过程' },
  calculatedFor: {
    en: 'How it is calculated, for the loss of {failure}',
    'zh-cn': '计算过程（以 {failure} 故障为例）',
  },
  seeReport: { en: 'See the report', 'zh-cn': '详见报告' },
  changeInAll: { en: 'Δ {change}; in all {tag}', 'zh-cn': 'Δ {change}；合计{tag}' },
  oneChange: { en: '1 change', 'zh-cn': '1 项变更' },
  changes: { en: '{count} changes', 'zh-cn': '{count} 项变更' },
  badName: { en: '“{name}” cannot be a name here', 'zh-cn': '“{name}”不能用作此处的名称' },
  folderTooLarge: {
    en: 'The folder has more than {most} files that may name it, and not all were read: rename it where there are fewer.',
    'zh-cn': '该文件夹中可能用到此名称的文件超过 {most} 个，未能全部读取：请在文件较少的文件夹中重命名。',
  },
  lineElsewhere: { en: 'line {line} of {file}', 'zh-cn': '{file} 第 {line} 行' },
  notFilledIn: { en: '? Template is not filled in', 'zh-cn': '? 模板尚未渲染' },
  runsShort: { en: '▲ Holds today, but capacity runs short', 'zh-cn': '▲ 当前满足，但容量将不足' },
  tooLarge: { en: '? Too large to judge', 'zh-cn': '? 规模过大，无法评估' },
  sizeCluster: { en: 'Size this cluster…', 'zh-cn': '估算集群容量…' },
  size: { en: 'Size…', 'zh-cn': '估算…' },
  createPlan: { en: 'Create plan…', 'zh-cn': '创建规划…' },
  simulate: { en: 'Simulate…', 'zh-cn': '模拟…' },
  openCapacity: { en: 'Open the capacity report', 'zh-cn': '打开容量报告' },
  openFailures: { en: 'Open the failure report', 'zh-cn': '打开故障报告' },
  openReport: { en: 'Report', 'zh-cn': '报告' },
  newScenario: { en: 'New Scenario…', 'zh-cn': '新建场景…' },
  whichDraft: { en: 'What happens in the scenario?', 'zh-cn': '场景中发生什么？' },
  noTopology: {
    en: 'A scenario needs a saved topology in its folder.',
    'zh-cn': '场景所在目录中需要有已保存的拓扑文件。',
  },
  playScenario: { en: 'Simulate this scenario', 'zh-cn': '模拟此场景' },
  whichScenario: { en: 'Which scenario?', 'zh-cn': '模拟哪个场景？' },
  notFound: { en: '{name} was not found.', 'zh-cn': '未找到 {name}。' },
  needsKey: {
    en: 'This simulation needs {key}. Set it in the plan.',
    'zh-cn': '此模拟需要 {key}，请在规划文件中填写。',
  },
  unknownHow: {
    en: '“{how}” is no kind of failure. Use one of {known}.',
    'zh-cn': '“{how}”不是有效的故障类型。可选值：{known}。',
  },
  newTopology: {
    en: 'New Topology… (a few questions make a cluster)',
    'zh-cn': '新建拓扑…（回答几个问题即可生成集群）',
  },
  design: { en: 'Design…', 'zh-cn': '设计集群…' },
  whichDesign: { en: 'Which design should be written?', 'zh-cn': '生成哪个方案的文件？' },
  openPlan: { en: 'Open a plan first.', 'zh-cn': '请先打开一个规划文件。' },
  costInDesign: {
    en: '{cost} (in the cheapest new cluster for this plan)',
    'zh-cn': '{cost}（按满足此规划的最低成本新集群计算）',
  },
  report: { en: 'Regionwise report', 'zh-cn': 'Regionwise 报告' },
  more: { en: 'More…', 'zh-cn': '更多…' },
  whichFile: { en: 'Which file?', 'zh-cn': '选择哪个文件？' },
  whichRule: { en: 'Which rule?', 'zh-cn': '查看哪条规则？' },
  noRule: {
    en: 'There is no such rule. `regionwise explain` lists them all.',
    'zh-cn': '没有这条规则。可运行 `regionwise explain` 列出全部规则。',
  },
  openTopology: { en: 'Open a topology first.', 'zh-cn': '请先打开一个拓扑文件。' },
  openFirst: { en: 'Open its topology {path} first.', 'zh-cn': '请先打开对应的拓扑文件 {path}。' },
  saveWhole: {
    en: 'Open and save the topology of a whole cluster first.',
    'zh-cn': '请先打开并保存一个完整集群的拓扑文件。',
  },
  nothingToSimulate: {
    en: '{path} has no whole cluster to simulate. Add PD, TiKV and TiDB to it, or open the file of the whole cluster.',
    'zh-cn': '{path} 中没有可模拟的完整集群。请补充 PD、TiKV 和 TiDB，或打开完整集群的文件。',
  },
  noResult: {
    en: 'The command was stopped before it had a result. Run it again.',
    'zh-cn': '命令在得出结果前已中止，请重新执行。',
  },
  commandFailed: {
    en: 'The command failed. The log of the language server has the cause.',
    'zh-cn': '命令执行失败，原因见语言服务器的日志。',
  },
  noFindings: {
    en: 'The open files have no findings. Open a file that has one, or give the code of a rule.',
    'zh-cn': '已打开的文件中没有发现问题。请打开有问题的文件，或指定规则代码。',
  },
  openEmpty: {
    en: 'Open an empty topology.yaml first.',
    'zh-cn': '请先打开一个空的 topology.yaml。',
  },
  notCreated: {
    en: '{path} could not be created. Check that its name is free and its folder is writable.',
    'zh-cn': '无法创建 {path}。请确认没有同名文件，且目录可写。',
  },
  notWritten: {
    en: '{path} could not be written. Check that it is writable, and try again.',
    'zh-cn': '无法写入 {path}。请确认文件可写后重试。',
  },
  pageWritten: { en: 'Open {path} to read it.', 'zh-cn': '请打开 {path} 查看。' },
  noFiles: {
    en: 'This editor has no place for the page: it has no file system. Use the command line instead.',
    'zh-cn': '此编辑器没有文件系统，无法保存该页面。请改用命令行。',
  },
  outOfMemory: {
    en: 'There was not enough memory for {what}. Everything else still works.',
    'zh-cn': '内存不足，无法完成{what}。其他功能不受影响。',
  },
  workLost: {
    en: 'Something ended the worker that was busy with {what}. Ask again, and a new one starts.',
    'zh-cn': '{what}尚未完成，负责计算的工作线程已退出。再次请求时会启动新的线程。',
  },
} satisfies Readonly<Record<string, Template>>;

/** What the user waits for. */
export const progressTexts = {
  report: { en: 'Making the report', 'zh-cn': '正在生成报告' },
  change: { en: 'Planning the change', 'zh-cn': '正在生成变更计划' },
  design: { en: 'Searching for designs', 'zh-cn': '正在搜索设计方案' },
  run: { en: 'Simulating {name}', 'zh-cn': '正在模拟 {name}' },
  failure: { en: 'Simulating the failure of {fail}', 'zh-cn': '正在模拟 {fail} 的故障' },
} satisfies Readonly<Record<string, Template>>;

/** What long work comes to, within a sentence. */
export const workTexts = {
  whatIf: { en: 'the what-if', 'zh-cn': '假设分析' },
  tree: { en: 'the cluster view', 'zh-cn': '集群视图' },
  survival: { en: 'what the cluster survives', 'zh-cn': '容灾分析' },
  failure: { en: 'the simulation', 'zh-cn': '故障模拟' },
  report: { en: 'the report', 'zh-cn': '报告' },
  plan: { en: 'the objectives of the plan', 'zh-cn': '规划目标的评估' },
  change: { en: 'the change plan', 'zh-cn': '变更计划' },
  design: { en: 'the search for designs', 'zh-cn': '方案搜索' },
  costs: { en: 'the costs of the objectives', 'zh-cn': '规划目标的成本计算' },
  difference: { en: 'the comparison with the deployed version', 'zh-cn': '与已部署版本的比较' },
} satisfies Readonly<Record<string, Template>>;

/** Where a value in force comes from. */
export const originTexts: Readonly<Record<Origin, Template>> = {
  file: { en: 'line {line}', 'zh-cn': '第 {line} 行' },
  global: { en: 'the global section', 'zh-cn': 'global 部分' },
  plan: { en: 'the plan', 'zh-cn': '规划文件' },
  state: { en: 'the state of the running cluster', 'zh-cn': '运行中集群的状态' },
  directive: { en: 'a comment in this file', 'zh-cn': '本文件中的注释' },
  setting: { en: 'the settings', 'zh-cn': '编辑器设置' },
  default: { en: 'PD’s default; the file does not say', 'zh-cn': 'PD 的默认值，文件中未设置' },
  derived: { en: 'derived from other values', 'zh-cn': '由其他值推出' },
};
