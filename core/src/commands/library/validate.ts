/** Checks the arguments of the library. JavaScript callers have no types, and a misspelled option would answer another question. */
import { parseVersion } from '../../base/facts/versions';
import { type Message, message, type Template } from '../../base/messages/message';
import { platforms } from '../../generate/new/wishes';
import { failureWords } from '../../simulator/simulation/script/failure';

const messages = {
  files: {
    en: 'Pass the files as an array of { path, text }, both strings.',
    'zh-cn': '请以 { path, text } 数组的形式传入文件，两个字段均为字符串。',
  },
  unknown: {
    en: 'This call has no option "{name}". Its options are {known}.',
    'zh-cn': '此调用不支持选项“{name}”。可用选项：{known}。',
  },
  value: { en: 'The option "{name}" must be {expected}.', 'zh-cn': '选项“{name}”必须是{expected}。' },
  noFailure: {
    en: 'Nothing fails. Set "fail" to a domain such as zone=z1, or "scenario" to the path of a scenario.',
    'zh-cn': '未指定故障。请将“fail”设为故障域（如 zone=z1），或将“scenario”设为场景文件的路径。',
  },
  onePlan: {
    en: '`design` reads one plan. Pass the files of today’s cluster as "from".',
    'zh-cn': '`design` 只读取一个规划文件。现有集群的文件请通过“from”传入。',
  },
  platform: {
    en: '"from" keeps the platform of its topology. Leave out "platform".',
    'zh-cn': '“from”会沿用其拓扑的部署平台，请去掉“platform”。',
  },
} satisfies Record<string, Template>;

/** How far `size` can look ahead. */
export const maxHorizonMonths = 240;

interface Kind {
  readonly expected: Template;
  readonly accepts: (value: unknown) => boolean;
}

const kind = (en: string, zh: string, accepts: Kind['accepts']): Kind => ({
  expected: { en, 'zh-cn': zh },
  accepts,
});
const isText = (value: unknown) => typeof value === 'string';
const oneOf = (words: readonly unknown[]) =>
  kind(`one of ${words.join(', ')}`, `以下之一：${words.join('、')}`, (value) => words.includes(value));

const text = kind('a string', '字符串', isText);
const texts = kind(
  'an array of strings',
  '字符串数组',
  (value) => Array.isArray(value) && value.every(isText),
);
const callback = kind('a function', '函数', (value) => typeof value === 'function');
const count = kind(
  'a whole number from 1',
  '正整数',
  (value) => Number.isInteger(value) && Number(value) >= 1,
);
const time = kind(
  'milliseconds from 0',
  '非负的毫秒数',
  (value) => Number.isFinite(value) && Number(value) >= 0,
);
const today = kind(
  'a date like 2027-06-30',
  '形如 2027-06-30 的日期',
  (value) => isText(value) && /^\d{4}-\d\d-\d\d$/.test(value) && !Number.isNaN(Date.parse(value)),
);
const horizon = kind(
  `whole months from 0 to ${maxHorizonMonths}`,
  `整数月数（0 到 ${maxHorizonMonths}）`,
  (value) => Number.isInteger(value) && Number(value) >= 0 && Number(value) <= maxHorizonMonths,
);
const clusterVersion = kind(
  'a version like v8.5.0',
  '形如 v8.5.0 的版本',
  (value) => isText(value) && (value === 'nightly' || parseVersion(value) !== undefined),
);

const common = { language: oneOf(['en', 'zh-cn']), clusterVersion };
const cluster = { ...common, cluster: text, clusterName: text };
const simulation = { ...cluster, onStep: callback, seed: count, untilMs: time, writes: oneOf([true, false]) };

const calls = {
  check: { ...common, today, nowMs: callback },
  survive: {
    ...cluster,
    onStep: callback,
    all: oneOf([true, false]),
    top: count,
    down: texts,
    require: text,
  },
  failure: { ...simulation, fail: text, how: oneOf(failureWords), healsMs: time },
  scenario: { ...simulation, scenario: text },
  size: { ...cluster, horizon, today },
  why: { ...cluster, store: text, region: text, fail: text },
  design: {
    language: common.language,
    onStep: callback,
    data: text,
    qps: text,
    survive: text,
    catalogue: text,
    environment: text,
    platform: oneOf(platforms),
    horizon,
    from: kind('an array of { path, text }', '由 { path, text } 组成的数组', isFileList),
  },
  change: { ...cluster, onStep: callback },
};

export type CallName = keyof typeof calls;

/** The first mistake in the arguments of a call, if there is one. */
export function validate(
  call: CallName,
  fileLists: readonly unknown[],
  options: object,
): Message | undefined {
  if (!fileLists.every(isFileList)) return message(messages.files);
  const kinds = new Map(Object.entries(calls[call]));
  const given = new Map(Object.entries(options).filter(([, value]) => value !== undefined));
  for (const [name, value] of given) {
    const wanted = kinds.get(name);
    if (wanted === undefined) return message(messages.unknown, { name, known: [...kinds.keys()].join(', ') });
    if (!wanted.accepts(value)) return message(messages.value, { name, expected: message(wanted.expected) });
  }
  if (call === 'design' && fileLists.some((files) => files.length > 1)) return message(messages.onePlan);
  if (given.has('from') && given.has('platform')) return message(messages.platform);
  return call === 'failure' && !given.has('fail') && given.get('writes') !== true
    ? message(messages.noFailure)
    : undefined;
}

function isFileList(files: unknown): files is readonly unknown[] {
  return Array.isArray(files) && files.every((file) => isText(file?.path) && isText(file?.text));
}
