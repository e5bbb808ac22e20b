/**
 * Finds the settings that TiDB Operator v1 drops. If a configuration is a YAML map, it keeps only a fixed set of old
 * fields.
 */

import { remembered } from '../../../../base/collections/remembered';
import type { Finding } from '../../../../base/findings/finding';
import { newFinding, replacement } from '../../../../base/findings/finding';
import { message, type Template, tr } from '../../../../base/messages/message';
import type { MapNode, Pair, YamlNode } from '../../../../base/text/tree/node';
import { asMap, entries, find, resolve } from '../../../../base/text/tree/walk';
import type { ConfigComponent } from '../../../schemas/config/catalogue';
import { type ConfigFields, configFieldsOf } from '../../../schemas/operator/config-fields';
import { configTree } from './config';

interface Kept {
  readonly map: MapNode;
  readonly dropped: readonly Dropped[];
}

interface Dropped {
  readonly key: string;
  readonly pair: Pair;
  /** The field name to use instead, such as `gcTTL` for `gc-ttl`. Undefined if there is none or the map already has it. */
  readonly field: string | undefined;
}

const keptIn = remembered((map: MapNode, component): Kept => {
  const fields = configFieldsOf(component as ConfigComponent);
  return fields === undefined ? { map, dropped: [] } : keep(map, fields, '');
});

function keep(map: MapNode, fields: ConfigFields, above: string): Kept {
  if (typeof fields !== 'object') return { map, dropped: [] };
  const dropped: Dropped[] = [];
  let isChanged = false;
  const pairs = entries(map).flatMap((pair): Pair[] => {
    const name = pair.key.text;
    const below = Object.hasOwn(fields, name) ? fields[name] : undefined;
    if (below === undefined) {
      if (pair.key.template) return [pair];
      const field = Object.keys(fields).find((each) => fields[each] === name && !find(map, each));
      dropped.push({ key: above + name, pair, field });
      return [];
    }
    if (typeof below === 'string') {
      isChanged = true;
      return [{ ...pair, key: { ...pair.key, text: below } }];
    }
    const table = asMap(pair.value);
    if (table === undefined) return [pair];
    const inner = keep(table, below, `${above}${name}.`);
    dropped.push(...inner.dropped);
    isChanged ||= inner.map !== table;
    return [inner.map === table ? pair : { ...pair, value: inner.map }];
  });
  return dropped.length === 0 && !isChanged ? { map, dropped } : { map: { ...map, pairs }, dropped };
}

/**
 * Returns the configuration that reaches the server: all of a TOML text, or a map's known fields under the server's
 * names.
 */
export function keptConfig(node: YamlNode | undefined, component: ConfigComponent): MapNode | undefined {
  const map = resolve(node);
  return map?.kind === 'map' ? keptIn(map, component).map : configTree(node);
}

const messages: Record<'dropped' | 'otherName' | 'rename' | 'more', Template> = {
  dropped: tr(
    'TiDB Operator drops {key}: of a config that is a map it keeps old fields only, and no dotted keys. Write the config as text (config: |) in TOML.',
  ),
  otherName: tr('TiDB Operator drops {key}: in a config that is a map, this setting is called {field}.'),
  rename: tr('Rename {key} to {field}'),
  more: tr('{key} is dropped too.'),
};

/** Returns one finding for a map, at the first key that never reaches the server. */
export function checkDropped(
  node: YamlNode | undefined,
  component: ConfigComponent,
  path: string,
): readonly Finding[] {
  const map = resolve(node);
  if (map?.kind !== 'map') return [];
  const [first, ...others] = keptIn(map, component).dropped;
  if (first === undefined) return [];
  const { key, field, pair } = first;
  const args = field === undefined ? { key } : { key, field };
  const template = field === undefined ? messages.dropped : messages.otherName;
  return [
    newFinding('operator/config-dropped', 'warning', pair.key, template, {
      args,
      related: others.map(({ key, pair }) => ({ at: pair.key, message: message(messages.more, { key }) })),
      fixes: field === undefined ? [] : [replacement(message(messages.rename, args), false, pair.key, field)],
      upstreamPath: path,
    }),
  ];
}
