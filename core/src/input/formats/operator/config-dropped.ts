/** Configuration as a map, of which TiDB Operator v1 keeps old fields only. */
import type { ConfigComponent } from '../../../base/facts/config/catalogue';
import { type ConfigFields, configFieldsOf } from '../../../base/facts/operator/config-fields';
import type { Finding } from '../../../base/findings/finding';
import { message, type Template } from '../../../base/messages/message';
import type { MapNode, Pair, YamlNode } from '../../../base/text/node';
import { remembered } from '../../../base/text/remembered';
import { asMap, entries, resolve } from '../../../base/text/walk';
import { configTree } from './config';

interface Kept {
  readonly map: MapNode;
  readonly dropped: readonly Dropped[];
}

interface Dropped {
  readonly key: string;
  readonly pair: Pair;
}

const keptIn = remembered((map: MapNode, component): Kept => {
  const fields = configFieldsOf(component as ConfigComponent);
  return fields === undefined ? { map, dropped: [] } : keep(map, fields, '');
});

function keep(map: MapNode, fields: ConfigFields, above: string): Kept {
  if (fields === 1) return { map, dropped: [] };
  const dropped: Dropped[] = [];
  const pairs = entries(map).flatMap((pair): Pair[] => {
    const name = pair.key.text;
    const below = Object.hasOwn(fields, name) ? fields[name] : undefined;
    if (below === undefined) {
      if (pair.key.template) return [pair];
      dropped.push({ key: above + name, pair });
      return [];
    }
    const table = asMap(pair.value);
    if (table === undefined) return [pair];
    const inner = keep(table, below, `${above}${name}.`);
    dropped.push(...inner.dropped);
    return [inner.map === table ? pair : { ...pair, value: inner.map }];
  });
  return dropped.length === 0 ? { map, dropped } : { map: { ...map, pairs }, dropped };
}

/** The configuration that reaches the server: all of a text, the known fields of a map. */
export function keptConfig(node: YamlNode | undefined, component: ConfigComponent): MapNode | undefined {
  const map = resolve(node);
  return map?.kind === 'map' ? keptIn(map, component).map : configTree(node);
}

const said: Record<'dropped' | 'more', Template> = {
  dropped: {
    en: 'TiDB Operator drops {key}: of a config that is a map it keeps old fields only, and no dotted keys. Write the config as text \
(config: |) in TOML.',
    'zh-cn':
      'TiDB Operator 会丢弃 {key}：config 写成映射时只保留旧版字段，且不识别带点的键。请将 config 写成 TOML 文本（config: |）。',
  },
  more: { en: '{key} is dropped too.', 'zh-cn': '{key} 同样会被丢弃。' },
};

/** One finding for a map, at the first key that never reaches the server. */
export function checkDropped(
  node: YamlNode | undefined,
  component: ConfigComponent,
  path: string,
): readonly Finding[] {
  const map = resolve(node);
  if (map?.kind !== 'map') return [];
  const [first, ...others] = keptIn(map, component).dropped;
  if (first === undefined) return [];
  return [
    {
      code: 'operator/config-dropped',
      severity: 'warning',
      message: message(said.dropped, { key: first.key }),
      at: first.pair.key,
      related: others.map(({ key, pair }) => ({ at: pair.key, message: message(said.more, { key }) })),
      fixes: [],
      upstreamPath: path,
    },
  ];
}
