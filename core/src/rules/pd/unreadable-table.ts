import { atLeast } from '../../base/facts/versions';
import { message, type Template, tr, trAs } from '../../base/messages/message';
import type { YamlNode } from '../../base/text/tree/node';
import { asMap, asSequence, entries, resolve, scalarAt } from '../../base/text/tree/walk';
import type { ConfigMap } from '../../input/config/maps';
import { isPdSectionWithValue, reachesPdAsWritten } from '../../input/config/pd-decoding';
import { isBeforeCatalogue } from '../../input/config/setting';
import { isPlaceholder, resolved } from '../../input/config/value';
import { type ConfigEntry, configEntries } from '../../input/formats/keys';
import { configKey } from '../../input/schemas/config/catalogue';
import { eachMap } from '../config/judge';
import type { Rule, Violation } from '../rule';

export const unreadableTable: Rule = {
  code: 'pd/unreadable-table',
  severity: 'error',
  onFragments: true,
  title: tr('A list or a map that PD cannot read'),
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
  misfit: tr('PD wants {wanted} here for {key} and does not start with this value.'),
  folded: tr(
    'TiUP turns the dots in {key} into nested maps, and PD does not start with those. Use a label key without a dot.',
  ),
  scheduler: tr(
    'PD {version} has no scheduler of the type {type} and does not start. Write a type such as balance-leader.',
  ),
  storeLimit: tr(
    'PD cannot read schedule.store-limit from its file and does not start. Remove it, and use `pd-ctl store limit`.',
  ),
};

/** The type that PD expects for a value, with its description for the message. */
interface Shape {
  readonly type: 'string' | 'boolean' | 'sequence' | 'map';
  readonly wanted: Template;
  readonly item?: Shape;
  readonly fields?: ReadonlyMap<string, Shape>;
}

const text: Shape = { type: 'string', wanted: tr('text (in quotes)') };
const flag: Shape = { type: 'boolean', wanted: trAs('after a verb', 'true or false') };
const section: Shape = { type: 'map', wanted: tr('a map of keys and values') };
const texts: Shape = { type: 'sequence', wanted: tr('a list'), item: text };

function listOfMaps(example: string, fields: Readonly<Record<string, Shape>>): Shape {
  const wanted = tr('a map with {example}', { example });
  return {
    type: 'sequence',
    wanted: tr('a list of maps with {example}', { example }),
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
  // Other rules report a single value in place of a list, and all faults of `location-labels`.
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

/** The scheduler types that any release from v5.0.0 to v6.6.0 registers. */
const schedulerTypes =
  /^(?:balance-(?:leader|region|witness)|evict-(?:leader|slow-store|slow-trend)|grant-(?:leader|hot-region)|hot-(?:read-|write-)?region|shuffle-(?:leader|region|hot-region)|label|random-merge|scatter-range|split-bucket|transfer-witness-leader|read|write)$/;

/** Reports unknown scheduler types before v7.0.0. Later versions of PD start, and only log the failure. */
function* unknownSchedulers(all: readonly ConfigEntry[], { version }: ConfigMap): Iterable<Violation> {
  if (atLeast(version, 'v7.0.0')) return;
  const list = all.find(({ key }) => key === 'schedule.schedulers')?.value;
  for (const item of asSequence(list)?.items ?? []) {
    const type = scalarAt(asMap(item), 'type');
    if (type !== undefined && !isPlaceholder(type) && !schedulerTypes.test(type.text))
      yield { at: type, template: messages.scheduler, args: { version, type: type.text } };
  }
}

function isFoldedLabel({ key, pair, above, value }: ConfigEntry, { deployer }: ConfigMap): boolean {
  const isOwnLine = pair.key.text.includes('.') && (above === '' || above === 'labels');
  return deployer === 'tiup' && isOwnLine && value?.kind === 'scalar' && /^labels\.[^.]+\./.test(key);
}

/**
 * Returns true for an entry of `schedule.store-limit` that reaches PD. Its keys are numbers in Go, which PD's decoder
 * cannot fill. TiUP drops a key that is a number in YAML (FlattenMap).
 */
function isStoreLimit({ key, above, pair }: ConfigEntry, config: ConfigMap): boolean {
  const limits = 'schedule.store-limit';
  if (!key.startsWith(`${limits}.`) || above.length > limits.length) return false;
  return config.deployer !== 'tiup' || resolved(pair.key, config).type === 'string';
}
