import { atLeast } from '../../base/facts/versions';
import { message, type Template, tr, trAs } from '../../base/messages/message';
import type { YamlNode } from '../../base/text/tree/node';
import { asMap, asSequence, entries, resolve, scalarAt } from '../../base/text/tree/walk';
import type { ConfigMap } from '../../input/config/maps';
import { isPdSectionWithValue, reachesPdAsWritten } from '../../input/config/pd-decoding';
import { isBeforeCatalogue } from '../../input/config/setting';
import { decodeConfigScalar, isPlaceholder } from '../../input/config/value';
import { type ConfigEntry, configEntries } from '../../input/formats/keys';
import { configKey } from '../../input/schemas/config/catalogue';
import { eachConfigMap } from '../config/setting-checks';
import type { Rule, Violation } from '../rule';

/** Reports lists and maps in PD's configuration that have the wrong structure. PD does not start with them. */
export const unreadableTable: Rule = {
  code: 'pd/unreadable-table',
  severity: 'error',
  onFragments: true,
  title: tr('A list or a map that PD cannot read'),
  check: eachConfigMap(function* (config) {
    if (!reachesPdAsWritten(config) || isBeforeCatalogue(config)) return;
    const allEntries = configEntries(config.map);
    for (const entry of allEntries) {
      const shape = expectedShapeOf(entry, config);
      if (shape !== undefined) yield* shapeViolations(entry.value, shape, entry.key, config);
      if (isDottedLabel(entry, config))
        yield { at: entry.pair.key, template: messages.dottedLabel, args: { key: entry.key } };
    }
    yield* unknownSchedulers(allEntries, config);
    const storeLimit = allEntries.find((entry) => isStoreLimit(entry, config));
    if (storeLimit !== undefined) yield { at: storeLimit.pair.key, template: messages.storeLimit };
  }),
};

const messages = {
  wrongShape: tr('PD wants {wanted} here for {key} and does not start with this value.'),
  dottedLabel: tr(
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

const stringShape: Shape = { type: 'string', wanted: tr('text (in quotes)') };
const booleanShape: Shape = { type: 'boolean', wanted: trAs('after a verb', 'true or false') };
const mapShape: Shape = { type: 'map', wanted: tr('a map of keys and values') };
const stringListShape: Shape = { type: 'sequence', wanted: tr('a list'), item: stringShape };

function listOfMaps(example: string, fields: Readonly<Record<string, Shape>>): Shape {
  const wanted = tr('a map with {example}', { example });
  return {
    type: 'sequence',
    wanted: tr('a list of maps with {example}', { example }),
    item: { type: 'map', wanted, fields: new Map(Object.entries(fields)) },
  };
}

const schedulersShape = listOfMaps('`type`', {
  type: stringShape,
  args: stringListShape,
  disable: booleanShape,
  'args-payload': stringShape,
});
const labelListShape = listOfMaps('`key`, `value`', { key: stringShape, value: stringShape });

/** Returns the shape that PD expects for an entry, or undefined if this rule does not check the entry. */
function expectedShapeOf(entry: ConfigEntry, config: ConfigMap): Shape | undefined {
  const { key, value } = entry;
  if (isPdSectionWithValue(entry, config)) return mapShape;
  if (key === 'schedule.schedulers') return schedulersShape;
  if (/^label-property\.[^.]+$/.test(key)) return labelListShape;
  if (/^labels\.[^.]+$/.test(key)) return stringShape;
  // Other rules report a single value in place of a list, and all faults of `location-labels`.
  if (value?.kind !== 'sequence' || key === 'replication.location-labels') return undefined;
  const catalogueKey = configKey('pd', key);
  return catalogueKey?.type === 'string[]' && catalogueKey.presence(config.version) === 'present'
    ? stringListShape
    : undefined;
}

/** Reports each part of a value that does not have the expected shape. */
function* shapeViolations(
  node: YamlNode | undefined,
  shape: Shape,
  key: string,
  config: ConfigMap,
): Iterable<Violation> {
  const value = resolve(node);
  if (value === undefined || (value.kind === 'scalar' && isPlaceholder(value))) return;
  const type = value.kind === 'scalar' ? decodeConfigScalar(value, config).type : value.kind;
  if (type === 'null' || type === 'timestamp') return;
  if (type !== shape.type) {
    // TiUP does not pass an empty map or list on to PD, so an empty one is not reported.
    if (value.kind === 'scalar' || (value.kind === 'map' ? value.pairs : value.items).length > 0)
      yield { at: value, template: messages.wrongShape, args: { key, wanted: message(shape.wanted) } };
  } else if (value.kind === 'sequence' && shape.item !== undefined) {
    for (const item of value.items) yield* shapeViolations(item, shape.item, key, config);
  } else if (value.kind === 'map') {
    for (const pair of entries(value)) {
      const field = shape.fields?.get(pair.key.text);
      if (field !== undefined) yield* shapeViolations(pair.value, field, key, config);
    }
  }
}

/** The scheduler types that exist in at least one release from v5.0.0 to v6.6.0. */
const schedulerTypes =
  /^(?:balance-(?:leader|region|witness)|evict-(?:leader|slow-store|slow-trend)|grant-(?:leader|hot-region)|hot-(?:read-|write-)?region|shuffle-(?:leader|region|hot-region)|label|random-merge|scatter-range|split-bucket|transfer-witness-leader|read|write)$/;

/** Reports unknown scheduler types before v7.0.0. From v7.0.0 on, PD logs an error and starts anyway. */
function* unknownSchedulers(allEntries: readonly ConfigEntry[], { version }: ConfigMap): Iterable<Violation> {
  if (atLeast(version, 'v7.0.0')) return;
  const list = allEntries.find(({ key }) => key === 'schedule.schedulers')?.value;
  for (const item of asSequence(list)?.items ?? []) {
    const type = scalarAt(asMap(item), 'type');
    if (type !== undefined && !isPlaceholder(type) && !schedulerTypes.test(type.text))
      yield { at: type, template: messages.scheduler, args: { version, type: type.text } };
  }
}

/** Returns true for a label whose own key has a dot, as in `labels.a.b`. TiUP turns that key into nested maps. */
function isDottedLabel({ key, pair, parentPath, value }: ConfigEntry, { deployer }: ConfigMap): boolean {
  const isSplitByTiUP = pair.key.text.includes('.') && (parentPath === '' || parentPath === 'labels');
  return deployer === 'tiup' && isSplitByTiUP && value?.kind === 'scalar' && /^labels\.[^.]+\./.test(key);
}

/**
 * Returns true for an entry of `schedule.store-limit` that reaches PD. PD cannot decode any such entry: keys in its
 * file are strings, but this map needs numeric store ids.
 */
function isStoreLimit({ key, parentPath, pair }: ConfigEntry, config: ConfigMap): boolean {
  const limits = 'schedule.store-limit';
  if (!key.startsWith(`${limits}.`) || parentPath.length > limits.length) return false;
  // TiUP drops an entry whose key is a YAML number (FlattenMap), so PD never sees it.
  return config.deployer !== 'tiup' || decodeConfigScalar(pair.key, config).type === 'string';
}
