/** Reports dotted keys in the TOML of a TidbCluster, which TiDB Operator v1 cannot read. */

import type { Finding } from '../../../../base/findings/finding';
import { message, type Template, tr } from '../../../../base/messages/message';
import type { MapNode, Pair, YamlNode } from '../../../../base/text/tree/node';
import { sourceOf } from '../../../../base/text/tree/place';
import { resolve } from '../../../../base/text/tree/walk';
import { problem } from '../problem';
import { tomlOf } from './config';

const messages: Record<'dotted' | 'more', Template> = {
  dotted: tr(
    'TiDB Operator 1.x reads no dotted keys in TOML: with {key} it cannot read this config, nor any list that the cluster is in. Write [{table}] and {name} below it.',
  ),
  more: tr('Dotted too.'),
};

/**
 * Returns one finding for a text, at its first dotted key. Source: BurntSushi/toml v0.3.1, “bare keys cannot contain
 * '.'”.
 */
export function checkDotted(node: YamlNode | undefined, path: string): readonly Finding[] {
  const scalar = resolve(node);
  if (scalar?.kind !== 'scalar' || scalar.template || !scalar.text.includes('.')) return [];
  const [first, ...others] = dottedIn(tomlOf(scalar).root, '');
  if (first === undefined) return [];
  const key = first.above + first.pair.key.text;
  const dot = key.lastIndexOf('.');
  const args = { key: first.pair.key.text, table: key.slice(0, dot), name: key.slice(dot + 1) };
  const related = others.map(({ pair }) => ({ at: pair.key, message: message(messages.more) }));
  return [{ ...problem('operator/config-dotted', first.pair.key, messages.dotted, args, path), related }];
}

interface Dotted {
  readonly above: string;
  readonly pair: Pair;
}

function dottedIn(map: MapNode, above: string): Dotted[] {
  return map.pairs.flatMap((pair): Dotted[] => {
    const { key, value } = pair;
    // A table's own name may have dots: `[raftstore.x]`.
    if (value?.kind === 'map' && !value.flow) return dottedIn(value, `${above}${key.text}.`);
    if (value?.kind === 'sequence' && !value.flow) return [];
    const written = sourceOf(key);
    return written.replace(/"[^"]*"|'[^']*'/g, '').includes('.') ? [{ above, pair }] : [];
  });
}
