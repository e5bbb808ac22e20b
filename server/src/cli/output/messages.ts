import type { Language, Severity, Template } from '#core/base';

export const reportTitle: Template = { en: 'Regionwise report', 'zh-cn': 'Regionwise 报告' };

export const writtenTo: Template = {
  en: 'The report is in {path}: {url}',
  'zh-cn': '报告已写入 {path}：{url}',
};

/** Words of the printed answers. */
export const words = {
  also: { en: 'also', 'zh-cn': '另见' },
  moreRelated: { en: 'further places: {count}', 'zh-cn': '以及另外 {count} 处' },
  emptyFile: {
    en: '{path} is empty, or has comments only: TiUP and Kubernetes find nothing in it.',
    'zh-cn': '{path} 为空或只有注释：TiUP 与 Kubernetes 读不到任何内容。',
  },
  elsewhere: { en: 'the same in lines {lines}', 'zh-cn': '以下各行相同：{lines}' },
  fix: { en: 'fix', 'zh-cn': '修复' },
  fixed: { en: 'fixed', 'zh-cn': '已修复' },
  nothingFixed: { en: 'Nothing to fix safely.', 'zh-cn': '没有可安全修复的问题。' },
  silenced: { en: '{count} silenced', 'zh-cn': '已忽略 {count} 个' },
  clean: { en: 'No findings', 'zh-cn': '没有发现问题' },
  nothingChecked: { en: 'Nothing was checked.', 'zh-cn': '未检查任何内容。' },
  notUnderstood: { en: '{path} was not understood.', 'zh-cn': '无法识别 {path}。' },
  moreNotUnderstood: {
    en: 'Other files that were not understood: {count}.',
    'zh-cn': '另有 {count} 个文件无法识别。',
  },
  whatIsRead: {
    en: 'Regionwise reads TiUP topologies, TiDB Operator manifests, plans, scenarios and placement rules.\nWithout a topology, it also reads schemas and the output of tiup cluster display, pd-ctl,\nkubectl get and information_schema.',
    'zh-cn':
      'Regionwise 可读取 TiUP 拓扑、TiDB Operator 清单、规划、场景和放置规则。\n未给出拓扑时，还可读取表结构，\n以及 tiup cluster display、pd-ctl、kubectl get 和 information_schema 的输出。',
  },
  files: { en: 'in {files}', 'zh-cn': '共检查 {files}' },
  foreign: { en: '{files} not of a TiDB cluster', 'zh-cn': '其中 {files}与 TiDB 集群无关' },
  explain: {
    en: '`regionwise explain CODE` says why, with its sources.',
    'zh-cn': '`regionwise explain CODE` 说明原因与出处。',
  },
  warning: { en: 'warning: ', 'zh-cn': '警告：' },
} satisfies Record<string, Template>;

interface Counted {
  readonly one: string;
  readonly many: string;
  readonly 'zh-cn': string;
}

const countedSeverities: Readonly<Record<Severity, Counted>> = {
  error: { one: 'error', many: 'errors', 'zh-cn': '个错误' },
  warning: { one: 'warning', many: 'warnings', 'zh-cn': '个警告' },
  information: { one: 'information', many: 'information', 'zh-cn': '条信息' },
  hint: { one: 'hint', many: 'hints', 'zh-cn': '条提示' },
};

const countedFiles: Counted = { one: 'file', many: 'files', 'zh-cn': '个文件' };

function counted(count: number, word: Counted, language: Language): string {
  if (language === 'zh-cn') return `${count} ${word['zh-cn']}`;
  return `${count} ${count === 1 ? word.one : word.many}`;
}

export function countSeverity(count: number, severity: Severity, language: Language): string {
  return counted(count, countedSeverities[severity], language);
}

export function countFiles(count: number, language: Language): string {
  return counted(count, countedFiles, language);
}
