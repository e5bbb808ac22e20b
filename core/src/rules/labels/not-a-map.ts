import { concat } from '../../base/collections/concat';
import { rememberedEach } from '../../base/collections/remembered';
import { message, tr } from '../../base/messages/message';
import { flowText } from '../../base/text/edit/render';
import type { MapNode, YamlNode } from '../../base/text/tree/node';
import { asMap, asScalar, resolve } from '../../base/text/tree/walk';
import type { Role } from '../../input/cluster/cluster';
import { configEntries } from '../../input/formats/keys';
import { textLabels } from '../../input/formats/tiup/text-labels';
import { choiceFix, related, relatedForFirstFew, safeFix } from '../messages';
import type { Fix, Rule } from '../rule';
import { configMaps, isTiUP } from '../settings';

/** The key that holds the labels of each role. */
const labelKeysByRole: readonly (readonly [Role, string])[] = [
  ['tikv', 'server.labels'],
  ['tidb', 'labels'],
];

export const labelsNotAMap: Rule = {
  code: 'labels/not-a-map',
  severity: 'error',
  onFragments: true,
  title: tr('Labels written as a string'),
  check: function* (cluster, context) {
    if (!isTiUP(cluster)) return;
    for (const [role, key] of labelKeysByRole) {
      const nonMapValues = concat(
        cachedForEachMap(configMaps(cluster, context, role), key, (map) => nonMapValuesIn(map, key)),
      );
      const [first, ...others] = nonMapValues;
      if (first === undefined) continue;
      const edits = nonMapValues.flatMap((at) => {
        const newText = asYamlMap(at);
        return newText === undefined ? [] : { at, newText };
      });
      const [firstEdit] = edits;
      yield {
        at: first,
        template: firstEdit === undefined ? messages.withoutSuggestion : messages.withSuggestion,
        // TiDB's decoder skips a value that is no map.
        ...(role === 'tidb' && { template: messages.ignored, severity: 'warning' }),
        args: {
          key,
          meant: firstEdit?.newText ?? '',
          kind: message(first.kind === 'sequence' ? messages.kindList : messages.kindText),
        },
        related: relatedForFirstFew(others, (at) => related(at, messages.more)),
        fixes:
          edits.length < nonMapValues.length
            ? guessedMapsFix(
                nonMapValues,
                role === 'tidb' ? ['zone'] : cluster.replication.locationLabels.value,
              )
            : safeFix(messages.write, { count: edits.length }, edits),
      };
    }
  },
};

const cachedForEachMap = rememberedEach<MapNode, readonly YamlNode[]>();

/** Returns the values of a key that are a string or a list instead of a map. */
function nonMapValuesIn(map: MapNode, path: string): YamlNode[] {
  return configEntries(map).flatMap(({ key, pair }): YamlNode[] => {
    const found = key === path ? resolve(pair.value) : undefined;
    if (found?.kind === 'sequence') return [found];
    return found?.kind !== 'scalar' || found.text === '' || found.template ? [] : [found];
  });
}

/** Converts `zone=z1,host=h1` to `{ zone: z1, host: h1 }`. Returns undefined for a text of another form. */
function asYamlMap(text: YamlNode): string | undefined {
  const labels = textLabels(text);
  if (labels === undefined) return undefined;
  return flowText(Object.fromEntries(labels.map(({ key, value }) => [key, value])));
}

/** Returns a fix that joins a list of maps into one map, and takes bare values for those of the levels in their order. */
function guessedMapsFix(values: readonly YamlNode[], levels: readonly string[]): Fix[] {
  const edits = values.flatMap((at) => {
    const items = at.kind === 'sequence' ? at.items : [at];
    const words = items.flatMap(
      (item) =>
        asScalar(item)
          ?.text.trim()
          .split(/[\s,]+/) ?? [],
    );
    const labels = [
      ...words.map((word, index) => [levels[index], word]),
      ...items
        .flatMap((item) => asMap(item)?.pairs ?? [])
        .map(({ key, value }) => [key.text, asScalar(value)?.text]),
    ];
    const isReadable = labels.length > 0 && labels.flat().every((text) => /^[\w./-]+$/.test(text ?? ''));
    const newText = asYamlMap(at) ?? (isReadable ? flowText(Object.fromEntries(labels)) : undefined);
    return newText === undefined ? [] : { at, newText };
  });
  return edits.length < values.length ? [] : choiceFix(messages.write, { count: edits.length }, edits);
}

const messages = {
  withoutSuggestion: tr(
    '{key} must be a map of keys and values, and this is {kind}: the server does not start with it.',
  ),
  withSuggestion: tr(
    '{key} must be a map, and this is {kind}: the server does not start with it. Write {meant}.',
  ),
  ignored: tr('{key} must be a map, and this is {kind}: TiDB starts without its labels.'),
  kindText: tr('text'),
  kindList: tr('a list'),
  more: tr('This is not a map either.'),
  write: tr('Write the labels as maps ({count})'),
};
