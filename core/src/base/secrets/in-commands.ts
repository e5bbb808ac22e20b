/**
 * Finds the values that a change plan must not print. A plan copies whole lists from the user's files, and any
 * environment variable or HTTP header may be a secret. So their values are hidden unless the name is known as harmless.
 */

import { parseFile } from '../text/parse';
import type { YamlNode } from '../text/tree/node';
import { absolute } from '../text/tree/place';
import { asMap, entries, isMerge, resolve, textAt } from '../text/tree/walk';
import { holdsSecret, type Secret, secretsIn, wholeSpan } from './in-tree';
import { isPublicValue, isValueKey } from './patterns/names';

/** Matches a dotted path below a list or map of variables or headers, and captures the part below it. */
const variableOrHeader = /(?:^|\.)(?:envs?|spark_env|[\w-]*headers|proxy_?connect_?header)\.(.+)/i;

const harmlessName =
  /^(?:TZ|LANG|LC_ALL|GOGC|GOMAXPROCS|GOMEMLIMIT|GODEBUG|GOTRACEBACK|MALLOC_CONF|RUST_BACKTRACE|RUST_LOG|AWS_(?:DEFAULT_)?REGION|Accept|Content-Type|User-Agent)$/i;

/** Returns whether the value at a dotted path is hidden as a whole. The path of a webhook's URL is often its key. */
function isPrivate(path: string, text: string): boolean {
  const name = variableOrHeader.exec(path)?.[1];
  if (name !== undefined) return !harmlessName.test(name) && !isPublicValue(text);
  return /^https?:\/\//.test(text) && /webhook|\/\/hooks\./i.test(`${path} ${text}`);
}

/** Returns the secrets and the other hidden values of a node, in the order of the text. The node stands under `key`. */
export function hiddenValuesIn(root: YamlNode | undefined, key = ''): Secret[] {
  const hidden = new Map(
    secretsIn(root, key)
      .toReversed()
      .map((secret) => [secret.scalar, secret]),
  );
  const visit = (source: YamlNode | undefined, path: readonly string[]): void => {
    const node = resolve(source);
    if (node?.kind === 'scalar' && isPrivate([key, ...path].join('.'), node.text))
      hidden.set(node, { scalar: node, spans: [wholeSpan(node.text)], path });
    if (node?.kind === 'map')
      for (const pair of node.pairs) visit(pair.value, isMerge(pair) ? path : [...path, pair.key.text]);
    if (node?.kind !== 'sequence') return;
    node.items.forEach((item, index) => {
      const name = textAt(asMap(item), 'name');
      // The `name` and the `valueFrom` of a variable are public.
      const isVariable = name !== undefined && variableOrHeader.test(`${path.at(-1) ?? key}.${name}`);
      const values = isVariable
        ? entries(asMap(item)).flatMap((pair) => (isValueKey(pair.key.text) ? [pair.value] : []))
        : [item];
      for (const value of values) visit(value, [...path, name ?? `${index}`]);
    });
  };
  visit(root, []);
  return [...hidden.values()].sort((one, other) => absolute(one.scalar).from - absolute(other.scalar).from);
}

/** Returns whether the value of a dotted key has anything to hide. A list or a map is given as YAML on one line. */
export function holdsHiddenValue(key: string, value: string): boolean {
  if (holdsSecret(key, value) || isPrivate(key, value)) return true;
  return /^[[{]/.test(value) && hiddenValuesIn(parseFile('', value).documents[0]?.root, key).length > 0;
}
