import { atLeast } from '../../base/facts/versions';
import { message, type Template } from '../../base/messages/message';
import type { YamlNode } from '../../base/text/tree/node';
import { asMap, asScalar, asSequence, entries, find, resolve } from '../../base/text/tree/walk';
import type { ConfigMap } from '../../input/config/maps';
import { isPdSectionWithValue, reachesPdAsWritten } from '../../input/config/pd-decoding';
import { isBeforeCatalogue } from '../../input/config/setting';
import { isPlaceholder, resolved } from '../../input/config/value';
import { type ConfigEntry, configEntries } from '../../input/config/walk';
import { configKey } from '../../input/schemas/config/catalogue';
import { eachMap, exampleWith } from '../config/judge';
import type { Rule, Violation } from '../rule';

export const unreadableTable: Rule = {
  code: 'pd/unreadable-table',
  severity: 'error',
  onFragments: true,
  title: { en: 'A list or a map that PD cannot read', 'zh-cn': 'PD 无法解析的列表或映射' },
  why: {
    en: 'PD decodes its sections and the inside of `labels`, `label-property`, `schedule.schedulers` and its lists as strictly as \
single values, and does not start with a wrong type there. It cannot read `schedule.store-limit` from a file at \
all.',
    'zh-cn':
      'PD 对各配置段、`labels`、`label-property`、`schedule.schedulers` 以及各列表的内容同样严格解析，类型不符时无法\
启动。`schedule.store-limit` 则完全不能写在配置文件中。',
  },
  sources: [
    'tikv/pd: server/config/config.go, Config',
    'tikv/pd: pkg/schedule/config/config.go, ScheduleConfig',
    'BurntSushi/toml: decode.go, unify',
  ],
  example: {
    bad: exampleWith('v8.5.7', 'pd:\n  schedule.schedulers: [balance-leader]'),
    good: exampleWith('v8.5.7', 'pd:\n  schedule.schedulers: [{ type: balance-leader }]'),
  },
  check: eachMap(function* (config) {
    if (!reachesPdAsWritten(config) || isBeforeCatalogue(config)) return;
    const all = configEntries(config.map);
    for (const entry of all) {
      const shape = shapeOf(entry, config);
      if (shape !== undefined) yield* misfits(entry.value, shape, entry.key, config);
      if (isFoldedLabel(entry, config))
        yield { at: entry.pair.key, template: messages.folded, args: { key: entry.key } };
    }
    yield* unknownSchedulers(all, config);
    const limit = all.find((entry) => isStoreLimit(entry, config));
    if (limit !== undefined) yield { at: limit.pair.key, template: messages.storeLimit };
  }),
};

const messages = {
  misfit: {
    en: 'PD wants {wanted} here for {key} and does not start with this value.',
    'zh-cn': 'PD 的 {key} 在此处需要{wanted}，以此值无法启动。',
  },
  folded: {
    en: 'TiUP turns the dots in {key} into nested maps, and PD does not start with those. Use a label key without a dot.',
    'zh-cn': 'TiUP 会把 {key} 中的点展开为嵌套映射，PD 因此无法启动。请使用不含点的标签名。',
  },
  scheduler: {
    en: 'PD {version} has no scheduler of the type {type} and does not start. Write a type such as balance-leader.',
    'zh-cn': 'PD {version} 没有类型为 {type} 的调度器，因此无法启动。请写 balance-leader 这样的类型名。',
  },
  storeLimit: {
    en: 'PD cannot read schedule.store-limit from its file and does not start. Remove it, and use `pd-ctl store limit`.',
    'zh-cn':
      'PD 无法从配置文件读取 schedule.store-limit，因此无法启动。请删除该项，改用 `pd-ctl store limit`。',
  },
};

/** The type that PD wants, and the words for it. */
interface Shape {
  readonly type: 'string' | 'boolean' | 'sequence' | 'map';
  readonly wanted: Template;
  readonly item?: Shape;
  readonly fields?: ReadonlyMap<string, Shape>;
}

const text: Shape = { type: 'string', wanted: { en: 'text (in quotes)', 'zh-cn': '文本（加引号）' } };
const flag: Shape = { type: 'boolean', wanted: { en: 'true or false', 'zh-cn': ' true 或 false' } };
const section: Shape = { type: 'map', wanted: { en: 'a map of keys and values', 'zh-cn': '键值映射' } };
const texts: Shape = { type: 'sequence', wanted: { en: 'a list', 'zh-cn': '列表' }, item: text };

function listOfMaps(example: string, fields: Readonly<Record<string, Shape>>): Shape {
  const wanted = { en: `a map with ${example}`, 'zh-cn': `含 ${example} 的映射` };
  return {
    type: 'sequence',
    wanted: { en: `a list of maps with ${example}`, 'zh-cn': `由含 ${example} 的映射组成的列表` },
    item: { type: 'map', wanted, fields: new Map(Object.entries(fields)) },
  };
}

const schedulers = listOfMaps('`type`', { type: text, args: texts, disable: flag, 'args-payload': text });
const storeLabels = listOfMaps('`key`, `value`', { key: text, value: text });

function shapeOf(entry: ConfigEntry, config: ConfigMap): Shape | undefined {
  const { key, value } = entry;
  if (isPdSectionWithValue(entry, config)) return section;
  if (key === 'schedule.schedulers') return schedulers;
  if (/^label-property\.[^.]+$/.test(key)) return storeLabels;
  if (/^labels\.[^.]+$/.test(key)) return text;
  // Other rules report one value in place of a list, and all about location labels.
  if (value?.kind !== 'sequence' || key === 'replication.location-labels') return undefined;
  const known = configKey('pd', key);
  return known?.type === 'string[]' && known.presence(config.version) === 'present' ? texts : undefined;
}

function* misfits(
  node: YamlNode | undefined,
  shape: Shape,
  key: string,
  config: ConfigMap,
): Iterable<Violation> {
  const value = resolve(node);
  if (value === undefined || (value.kind === 'scalar' && isPlaceholder(value))) return;
  const type = value.kind === 'scalar' ? resolved(value, config).type : value.kind;
  if (type === 'null' || type === 'timestamp') return;
  if (type !== shape.type) {
    // TiUP leaves an empty map or list out.
    if (value.kind === 'scalar' || (value.kind === 'map' ? value.pairs : value.items).length > 0)
      yield { at: value, template: messages.misfit, args: { key, wanted: message(shape.wanted) } };
  } else if (value.kind === 'sequence' && shape.item !== undefined) {
    for (const item of value.items) yield* misfits(item, shape.item, key, config);
  } else if (value.kind === 'map') {
    for (const pair of entries(value)) {
      const field = shape.fields?.get(pair.key.text);
      if (field !== undefined) yield* misfits(pair.value, field, key, config);
    }
  }
}

/** All that any release from v5.0.0 to v6.6.0 registers. */
const schedulerTypes =
  /^(?:balance-(?:leader|region|witness)|evict-(?:leader|slow-store|slow-trend)|grant-(?:leader|hot-region)|hot-(?:read-|write-)?region|shuffle-(?:leader|region|hot-region)|label|random-merge|scatter-range|split-bucket|transfer-witness-leader|read|write)$/;

/** From v7.0.0 PD starts, and only logs that it cannot create the scheduler. */
function* unknownSchedulers(all: readonly ConfigEntry[], { version }: ConfigMap): Iterable<Violation> {
  if (atLeast(version, 'v7.0.0')) return;
  const list = all.find(({ key }) => key === 'schedule.schedulers')?.value;
  for (const item of asSequence(list)?.items ?? []) {
    const type = asScalar(find(asMap(item), 'type')?.value);
    if (type !== undefined && !isPlaceholder(type) && !schedulerTypes.test(type.text))
      yield { at: type, template: messages.scheduler, args: { version, type: type.text } };
  }
}

function isFoldedLabel({ key, pair, above, value }: ConfigEntry, { deployer }: ConfigMap): boolean {
  const isOwnLine = pair.key.text.includes('.') && (above === '' || above === 'labels');
  return deployer === 'tiup' && isOwnLine && value?.kind === 'scalar' && /^labels\.[^.]+\./.test(key);
}

/** Its keys are numbers in Go, which the decoder cannot fill. TiUP drops a key that is a number in YAML (FlattenMap). */
function isStoreLimit({ key, above, pair }: ConfigEntry, config: ConfigMap): boolean {
  const limits = 'schedule.store-limit';
  if (!key.startsWith(`${limits}.`) || above.length > limits.length) return false;
  return config.deployer !== 'tiup' || resolved(pair.key, config).type === 'string';
}
