/** Reports dotted keys in the TOML of a TidbCluster, which TiDB Operator v1 cannot read. */

import type { Finding } from '../../../../base/findings/finding';
import { message, type Template, tr } from '../../../../base/messages/message';
import type { MapNode, Pair, YamlNode } from '../../../../base/text/tree/node';
import { sourceOf } from '../../../../base/text/tree/place';
import { resolve } from '../../../../base/text/tree/walk';
import { manifestError } from '../problem';
import { tomlOf } from './config';

const messages: Record<'dotted' | 'more', Template> = {
  dotted: tr(
    'TiDB Operator 1.x reads no dotted keys in TOML: with {key} it cannot read this config, nor any list that the cluster is in. Write [{table}] and {name} below it.',
  ),
  more: tr('This key is dotted too.'),
};

/**
 * Returns one finding for a TOML text, at its first dotted key. The other dotted keys become its related places.
 * Source: BurntSushi/toml v0.3.1, “bare keys cannot contain '.'”.
 */
export function checkDotted(node: YamlNode | undefined, path: string): readonly Finding[] {
  const scalar = resolve(node);
  if (scalar?.kind !== 'scalar' || scalar.template || !scalar.text.includes('.')) return [];
  const [first, ...others] = dottedKeysIn(tomlOf(scalar).root, '');
  if (first === undefined) return [];
  const fullKey = first.prefix + first.pair.key.text;
  const lastDotIndex = fullKey.lastIndexOf('.');
  const args = {
    key: first.pair.key.text,
    table: fullKey.slice(0, lastDotIndex),
    name: fullKey.slice(lastDotIndex + 1),
  };
  const related = others.map(({ pair }) => ({ at: pair.key, message: message(messages.more) }));
  return [
    { ...manifestError('operator/config-dotted', first.pair.key, messages.dotted, args, path), related },
  ];
}

/** A TOML key that has a dot outside quotes. */
interface DottedKey {
  /** The path of the enclosing table with a trailing dot, or '' at the top. */
  readonly prefix: string;
  readonly pair: Pair;
}

function dottedKeysIn(map: MapNode, prefix: string): DottedKey[] {
  return map.pairs.flatMap((pair): DottedKey[] => {
    const { key, value } = pair;
    // A table header such as `[raftstore.x]` may have dots, so only the keys inside the table are checked.
    if (value?.kind === 'map' && !value.flow) return dottedKeysIn(value, `${prefix}${key.text}.`);
    // An array of tables (`[[name]]`) is not checked.
    if (value?.kind === 'sequence' && !value.flow) return [];
    const unquotedText = sourceOf(key).replace(/"[^"]*"|'[^']*'/g, '');
    return unquotedText.includes('.') ? [{ prefix, pair }] : [];
  });
}
