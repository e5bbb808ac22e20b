import { concat } from '../../base/collections/concat';
import { rememberedEach } from '../../base/collections/remembered';
import { message, tr } from '../../base/messages/message';
import { flowText } from '../../base/text/edit/render';
import type { MapNode, YamlNode } from '../../base/text/tree/node';
import { resolve } from '../../base/text/tree/walk';
import type { Role } from '../../input/cluster/cluster';
import { configEntries } from '../../input/formats/keys';
import { textLabels } from '../../input/formats/tiup/text-labels';
import { related, relatedAll, safeFix } from '../messages';
import type { Rule } from '../rule';
import { configMaps, isTiUP } from '../settings';

const settings: readonly (readonly [Role, string])[] = [
  ['tikv', 'server.labels'],
  ['tidb', 'labels'],
];

export const labelsNotAMap: Rule = {
  code: 'labels/not-a-map',
  severity: 'error',
  onFragments: true,
  title: tr('Labels written as one text'),
  check: function* (cluster, context) {
    if (!isTiUP(cluster)) return;
    for (const [role, key] of settings) {
      const texts = concat(eachMap(configMaps(cluster, context, role), key, (map) => textsIn(map, key)));
      const [first, ...others] = texts;
      if (first === undefined) continue;
      const edits = texts.flatMap((at) => {
        const newText = mapOf(at);
        return newText === undefined ? [] : { at, newText };
      });
      const [meant] = edits;
      yield {
        at: first,
        template: meant === undefined ? messages.text : messages.meant,
        args: {
          key,
          meant: meant?.newText ?? '',
          kind: message(first.kind === 'sequence' ? messages.list : messages.plain),
        },
        related: relatedAll(others, (at) => related(at, messages.more)),
        fixes: edits.length < texts.length ? [] : safeFix(messages.write, { count: edits.length }, edits),
      };
    }
  },
};

const eachMap = rememberedEach<MapNode, readonly YamlNode[]>();

/** Returns the values of a key that are a string or a list instead of a map. */
function textsIn(map: MapNode, path: string): YamlNode[] {
  return configEntries(map).flatMap(({ key, pair }): YamlNode[] => {
    const found = key === path ? resolve(pair.value) : undefined;
    if (found?.kind === 'sequence') return [found];
    return found?.kind !== 'scalar' || found.text === '' || found.template ? [] : [found];
  });
}

/** Converts `zone=z1,host=h1` to `{ zone: z1, host: h1 }`. Returns undefined for a text of another form. */
function mapOf(text: YamlNode): string | undefined {
  const labels = textLabels(text);
  if (labels === undefined) return undefined;
  return flowText(Object.fromEntries(labels.map(({ key, value }) => [key, value])));
}

const messages = {
  text: tr('{key} must be a map of keys and values, and this is {kind}: the server does not start with it.'),
  meant: tr('{key} must be a map, and this is {kind}: the server does not start with it. Write {meant}.'),
  plain: tr('text'),
  list: tr('a list'),
  more: tr('No map either.'),
  write: tr('Write the labels as maps ({count})'),
};
