/**
 * Finds the secrets in parsed values. All code that prints a value or a line of a file uses this module to mask them.
 *
 * A value is a secret if its key has a name such as `password`, unless the value is clearly public, like a placeholder.
 * A secret can also be a part of a value, such as a URL, a command line or an embedded configuration file.
 */

import { once, remembered, rememberedEach } from '../collections/remembered';
import { parseFile } from '../text/parse';
import { parseTomlText } from '../text/toml/toml';
import type { MapNode, Pair, ScalarNode, SequenceNode, YamlNode } from '../text/tree/node';
import { absolute, sourceOf } from '../text/tree/place';
import { scalarOffsets } from '../text/tree/scalar-offsets';
import { asMap, asScalar, isMerge, resolve, textAt } from '../text/tree/walk';
import { secretsInComments } from './in-comments';
import { secretsInBrokenToml } from './patterns/in-broken-toml';
import { secretsInText } from './patterns/in-text';
import { describesSecret, isPublicValue, isSecretName, isValueKey } from './patterns/names';
import { maskText, mergeSpans, replaceSpans, type SecretSpan } from './patterns/span';

/** A scalar that is a secret or contains secrets. */
export interface Secret {
  readonly scalar: ScalarNode;
  /** The ranges of the secrets in the scalar's decoded text. If a span has `isExact`, a fix can put a variable there. */
  readonly spans: readonly SecretSpan[];
  /** The keys that lead to the scalar. For a list item, the path has the item's `name`, or else its index. */
  readonly path: readonly string[];
  /** The innermost pair that contains the scalar. */
  readonly pair?: Pair;
}

const noSecrets: readonly never[] = [];

/** Returns the secrets in a YAML node, following aliases. `name` is the key under which the node stands. */
export function secretsIn(node: YamlNode | undefined, name = ''): readonly Secret[] {
  const resolved = resolve(node);
  switch (resolved?.kind) {
    case undefined:
      return noSecrets;
    case 'scalar':
      return secretOfScalar(resolved, secretsInValue(resolved.text, name));
    case 'sequence':
      return secretsInSequence(resolved, name);
    case 'map':
      return resolved.to - resolved.from > longMapLength
        ? secretsInMapCached(resolved, name)
        : secretsInMap(resolved, name);
  }
}

/** Returns whether the value of a key is a secret or has one in it. */
export function holdsSecret(key: string, value: string): boolean {
  return secretsInValue(value, key).length > 0;
}

/** Returns the value of a key with `•` for each character of its secrets. */
export function coveredValue(key: string, value: string): string {
  return replaceSpans(value, secretsInValue(value, key), maskText);
}

/** Most values are one plain word, which cannot contain a secret. */
const moreThanAWord = /[\s=@："]|:\D/;

/** Returns the secrets in one value: the whole value if `name` is a secret name, otherwise any embedded secrets. */
function secretsInValue(text: string, name = ''): readonly SecretSpan[] {
  if (isSecretName(name)) return isPublicValue(text) ? noSecrets : [wholeSpan(text)];
  if (!moreThanAWord.test(text)) return noSecrets;
  const [flagPrefix = '', flag = ''] = /^--?([\w.-]+)=/.exec(text) ?? [];
  if (isSecretName(flag))
    return isPublicValue(text.slice(flagPrefix.length))
      ? noSecrets
      : [{ from: flagPrefix.length, to: text.length, path: [flag], isExact: true }];
  const patternSpans = [...secretsInText(text), ...secretsInComments('', text)];
  // The patterns may miss secrets in an embedded file. So parse the text too if it has a secret name, `env`, `-p` or `-u`.
  const mayHaveMore = text.match(/[\w.-]+/g)?.some((word) => isSecretName(word) || /^-[pu]|^env$/.test(word));
  return patternSpans.length > 0 || mayHaveMore ? secretsInEmbeddedFile(text, name, patternSpans) : noSecrets;
}

export function wholeSpan(text: string): SecretSpan {
  return { from: 0, to: text.length, path: [], isExact: true };
}

function secretOfScalar(scalar: ScalarNode, spans: readonly SecretSpan[]): readonly Secret[] {
  return spans.length === 0 ? noSecrets : [{ scalar, spans, path: [] }];
}

/** Returns the secrets in a list. The result is memoized, because the parser reuses unchanged nodes after a keystroke. */
const secretsInSequence = remembered(({ items }: SequenceNode, name: string): readonly Secret[] => {
  // `-p` means a password only if the list also has a user flag or a MySQL command.
  const isLogin = once(() =>
    items.some((item) => item.kind === 'scalar' && /^(?:-u|--user\b|mysql)/.test(item.text)),
  );
  // Nested maps and lists are cached per item. Scalars are left to the loop below, because a scalar's meaning depends
  // on the item before it, as in `[--password, x]`.
  const nestedSecrets = mapItemsCached(items, name, (item) =>
    asScalar(item) ? undefined : secretsIn(item, name),
  );
  const secretsFound: Secret[] = [];
  for (let index = 0; index < items.length; index++) {
    const scalar = nestedSecrets[index] === undefined ? asScalar(items[index]) : undefined;
    const secrets = scalar
      ? secretsInArgument(scalar, asScalar(items[index - 1])?.text ?? '', isLogin(), name)
      : (nestedSecrets[index] ?? noSecrets);
    if (secrets.length === 0) continue;
    const pathSegment = textAt(asMap(items[index]), 'name') ?? `${index}`;
    for (const secret of secrets) secretsFound.push({ ...secret, path: [pathSegment, ...secret.path] });
  }
  return secretsFound.length === 0 ? noSecrets : secretsFound;
});

const mapItemsCached = rememberedEach<YamlNode, readonly Secret[] | undefined>();

/**
 * Returns the secrets in a list item, which may be a command-line argument. `isLogin` is true if `-p` means a password
 * in this list.
 */
function secretsInArgument(
  scalar: ScalarNode,
  previousItem: string,
  isLogin: boolean,
  name: string,
): readonly Secret[] {
  const { text } = scalar;
  if (isLogin && /^-p./s.test(text) && !isPublicValue(text.slice(2)))
    return secretOfScalar(scalar, [{ from: 2, to: text.length, path: ['password'], isExact: true }]);
  // The item is the value of a flag: `--password x`, `-p x` or `-u user:password`.
  const isValueOfSecretFlag =
    (/^--?[\w.-]+$/.test(previousItem) && isSecretName(previousItem) && !/^--[a-z]/.test(text)) ||
    (isLogin && previousItem === '-p' && !text.startsWith('-')) ||
    (/^(?:-u|--user)$/.test(previousItem) && text.includes(':'));
  return isValueOfSecretFlag && !isPublicValue(text)
    ? secretOfScalar(scalar, [{ ...wholeSpan(text), path: [previousItem] }])
    : secretsIn(scalar, name);
}

/** The length in characters above which a map's secrets are cached. Scanning a shorter map is faster than caching it. */
const longMapLength = 500;

const mapOfSecrets = /(?:passwords|credentials)$/i;

/** The keys that each instance repeats. None of them names a secret. */
const ordinaryKeys = new Set([
  'host',
  'port',
  'ssh_port',
  'status_port',
  'deploy_dir',
  'data_dir',
  'log_dir',
  'arch',
  'os',
  'numa_node',
  'zone',
  'rack',
]);

const secretsInMapCached = remembered(secretsInMap);

function secretsInMap(map: MapNode, name: string): readonly Secret[] {
  const secretsFound: Secret[] = [];
  let followsSecret = isSecretName(name);
  const passesNameOn = mapOfSecrets.test(name);
  for (const pair of map.pairs) {
    const { key, value } = pair;
    // Nearly every pair of a topology is an ordinary key with one word, and a large file has thousands.
    if (
      !followsSecret &&
      !passesNameOn &&
      value?.kind === 'scalar' &&
      ordinaryKeys.has(key.text) &&
      !moreThanAWord.test(value.text)
    )
      continue;
    // YAML may parse an unquoted secret as a key without a value. That happens to `word` in `password: {word}`, and to
    // `b` in `{ password: a,b }`.
    const isSecretParsedAsKey: boolean =
      map.flow && value === undefined && followsSecret && pair.to === key.to;
    const valueName = isMerge(pair) ? name : effectiveKeyName(pair, map, name);
    const inKey = secretOfScalar(key, isSecretParsedAsKey ? [wholeSpan(key.text)] : secretsInValue(key.text));
    const inValue = secretsIn(value, valueName);
    followsSecret = inKey.length + inValue.length > 0;
    if (!followsSecret) continue;
    // The path omits `<<`, a key that is itself a secret, and the `value` key of a `name`/`value` map.
    const isKeyInPath =
      !isMerge(pair) && !isSecretParsedAsKey && !(key.text === 'value' && valueName !== key.text);
    for (const secret of [...inKey, ...inValue])
      secretsFound.push({ pair, ...secret, path: isKeyInPath ? [key.text, ...secret.path] : secret.path });
  }
  return secretsFound.length === 0 ? noSecrets : secretsFound;
}

/** Returns the name that decides whether a pair's value is a secret. `mapName` is the key under which the map stands. */
function effectiveKeyName({ key: { text } }: Pair, map: MapNode, mapName: string): string {
  // An environment variable or a header is a map with a `name` and a `value`.
  if (mapOfSecrets.test(mapName) ? text === 'value' : isValueKey(text))
    return textAt(map, 'name') ?? patchedKeyName(map) ?? text;
  if ((text === 'data' || text === 'stringData') && textAt(map, 'kind') === 'Secret') return 'credentials';
  // The values in a map of `passwords` or `credentials` are secrets. That does not hold for maps with other secret
  // names, such as `secret` and `authorization`, which may also hold ordinary settings.
  return mapOfSecrets.test(mapName) && !describesSecret(text) ? 'password' : text;
}

/** Returns the key that an operation of a JSON patch writes. Its path does not tell the name of an environment variable. */
function patchedKeyName(map: MapNode): string | undefined {
  const path = textAt(map, 'op') === undefined ? undefined : textAt(map, 'path');
  return path && (/\/env\/\d+\/value$/.test(path) ? 'password' : path.split('/').at(-1));
}

/**
 * Returns the secrets of a text that may be TOML, JSON or YAML. `patternSpans` are the secrets that patterns found in
 * the raw text. They are used only if the text does not parse.
 */
function secretsInEmbeddedFile(
  text: string,
  name: string,
  patternSpans: readonly SecretSpan[],
): readonly SecretSpan[] {
  // Try TOML if a line looks like `key =`, or if a manifest has TOML under this name. Otherwise try YAML, which
  // includes JSON, if the text starts with a bracket or has several lines.
  const toml =
    /^\s*[\w."'-]+ *=/m.test(text) || /^(?:config|proxy|proxyConfig)$/.test(name)
      ? parseTomlText(text)
      : undefined;
  const isToml = toml?.problems.length === 0;
  const yaml = !isToml && /^\s*[[{]|\n/.test(text) ? parseFile('', text) : undefined;
  const trees = (yaml?.documents ?? []).flatMap(({ root }) => (root?.kind === 'scalar' ? [] : (root ?? [])));
  const isYaml = yaml?.problems.length === 0 && trees.length === yaml.documents.length && trees.length > 0;
  const roots = isYaml ? trees : toml === undefined ? [] : [toml.root];
  const parsedSpans = roots
    .flatMap((root) => secretsIn(root))
    .flatMap((secret) => spansAsWritten(secret, isToml));
  if (!isToml && !isYaml)
    return mergeSpans([
      ...patternSpans,
      ...(toml ? secretsInBrokenToml(text) : []),
      ...parsedSpans.map((span) => ({ ...span, isExact: false })),
    ]);
  // The spans in comments count as exact, because replacing them with a variable cannot change the meaning of the
  // text.
  const comments = secretsInComments(isToml ? '.toml' : '', text).map((span) => ({
    ...span,
    path: ['comment'],
    isExact: true,
  }));
  return mergeSpans([...parsedSpans, ...comments]);
}

/**
 * Converts the spans of a secret from offsets in the decoded scalar to offsets in the source text. Quotes around a
 * whole secret are excluded.
 */
export function spansAsWritten({ scalar, spans, path }: Secret, isToml = false): SecretSpan[] {
  const source = sourceOf(scalar);
  const { from, to } = absolute(scalar);
  const isQuoted = scalar.style === 'single' || scalar.style === 'double';
  // The opening quotes of the scalar, which are one character or three.
  const quotes = isQuoted
    ? (/^("""|''')[\s\S]*\1$|^(["'])[\s\S]*\2$/.exec(source)?.slice(1).join('') ?? '')
    : '';
  const isEscaped = quotes === '"';
  // A variable can replace the secret only inside double quotes, or inside any quotes in TOML. Elsewhere, some values
  // of the variable would end the scalar early.
  const allowsVariable = isEscaped || (isToml && isQuoted);
  // The first line of a block scalar holds only its `|` or `>`.
  const headerLength = scalar.style === 'literal' || scalar.style === 'folded' ? source.indexOf('\n') + 1 : 0;
  const contentRange = { from: from + quotes.length + headerLength, to: to - quotes.length };
  const isWholeScalar = spans[0]?.from === 0 && spans[0].to === scalar.text.length;
  const offsets = isWholeScalar ? undefined : scalarOffsets(scalar);
  return spans.map((span) => {
    const [start, end] = [offsets?.[span.from], offsets?.[span.to]];
    const hasSourceOffsets = start !== undefined && end !== undefined;
    return {
      ...(hasSourceOffsets
        ? { from: scalar.block.start + start, to: scalar.block.start + end }
        : contentRange),
      path: [...path, ...span.path],
      isExact: span.isExact && allowsVariable && !span.isEscaped && (hasSourceOffsets || isWholeScalar),
      isEscaped,
    };
  });
}
