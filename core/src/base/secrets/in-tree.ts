/** Finds the secrets in parsed values. Everything that prints a value or a line of a file asks this first. */

import { once, remembered, rememberedEach } from '../collections/remembered';
import { parseFile } from '../text/parse';
import { parseTomlText } from '../text/toml/toml';
import type { MapNode, Pair, ScalarNode, SequenceNode, YamlNode } from '../text/tree/node';
import { absolute, sourceOf } from '../text/tree/place';
import { scalarOffsets } from '../text/tree/scalar-offsets';
import { asMap, asScalar, isMerge, resolve, textAt } from '../text/tree/walk';
import { secretsInComments, secretsInText } from './patterns/in-text';
import { describesSecret, isPublicValue, isSecretName } from './patterns/names';
import { cover, joined, replaced, type Span } from './patterns/span';

/** A scalar that is a secret or contains secrets. */
export interface Secret {
  readonly scalar: ScalarNode;
  /** The ranges of the secrets in the decoded text of the scalar. */
  readonly spans: readonly Span[];
  /** The keys that lead to the scalar. An item of a list is called by its `name`, or else by its index. */
  readonly path: readonly string[];
  /** The innermost pair that contains the scalar. */
  readonly pair?: Pair;
}

const none: readonly never[] = [];

/** Returns the secrets in a node, following aliases. `name` is the key whose value the node is. */
export function secretsIn(node: YamlNode | undefined, name = ''): readonly Secret[] {
  const found = resolve(node);
  switch (found?.kind) {
    case undefined:
      return none;
    case 'scalar':
      return inScalar(found, secretsInValue(found.text, name));
    case 'sequence':
      return inSequence(found, name);
    case 'map':
      return found.to - found.from > longMapLength ? inLongMap(found, name) : inMap(found, name);
  }
}

/** Returns whether the value of a key is a secret or has one in it. */
export function holdsSecret(key: string, value: string): boolean {
  return secretsInValue(value, key).length > 0;
}

/** Returns the value of a key with `•` for each character of its secrets. */
export function coveredValue(key: string, value: string): string {
  return replaced(value, secretsInValue(value, key), cover);
}

/** Returns the secrets in one value: the whole value if `name` is a secret name, otherwise any embedded secrets. */
function secretsInValue(text: string, name = ''): readonly Span[] {
  if (isSecretName(name)) return isPublicValue(text) ? none : [whole(text)];
  // Most values are one plain word.
  if (!/[\s=@：]|:\D/.test(text)) return none;
  const [argument = '', flag = ''] = /^--?([\w.-]+)=/.exec(text) ?? [];
  if (isSecretName(flag))
    return isPublicValue(text.slice(argument.length))
      ? none
      : [{ from: argument.length, to: text.length, path: [flag], isExact: true }];
  const guessed = secretsInText(text);
  const mayHaveMore = text.match(/[\w.-]+/g)?.some((word) => isSecretName(word) || /^-[pu]/.test(word));
  return guessed.length > 0 || mayHaveMore ? inDocument(text, guessed) : none;
}

function whole(text: string): Span {
  return { from: 0, to: text.length, path: [], isExact: true };
}

function inScalar(scalar: ScalarNode, spans: readonly Span[]): readonly Secret[] {
  return spans.length === 0 ? none : [{ scalar, spans, path: [] }];
}

/** Returns the secrets in a list. Lists and long maps are memoized, because unchanged nodes survive a keystroke. */
const inSequence = remembered(({ items }: SequenceNode, name: string): readonly Secret[] => {
  // `-p` means a password only if the list also has a user flag or a MySQL command.
  const isLogin = once(() =>
    items.some((item) => item.kind === 'scalar' && /^(?:-u|--user\b|mysql)/.test(item.text)),
  );
  // The secrets of a scalar depend on the items around it. Those of a map or a list do not.
  const nested = eachItem(items, name, (item) => (asScalar(item) ? undefined : secretsIn(item, name)));
  const found: Secret[] = [];
  for (let at = 0; at < items.length; at++) {
    const scalar = nested[at] === undefined ? asScalar(items[at]) : undefined;
    const secrets = scalar
      ? inArgument(scalar, asScalar(items[at - 1])?.text ?? '', isLogin(), name)
      : (nested[at] ?? none);
    if (secrets.length === 0) continue;
    const step = textAt(asMap(items[at]), 'name') ?? `${at}`;
    for (const secret of secrets) found.push({ ...secret, path: [step, ...secret.path] });
  }
  return found.length === 0 ? none : found;
});

const eachItem = rememberedEach<YamlNode, readonly Secret[] | undefined>();

/** Returns the secrets in an item of a list that may be the arguments of a program. `before` is the item before it. */
function inArgument(scalar: ScalarNode, before: string, isLogin: boolean, name: string): readonly Secret[] {
  const { text } = scalar;
  if (isLogin && /^-p./s.test(text) && !isPublicValue(text.slice(2)))
    return inScalar(scalar, [{ from: 2, to: text.length, path: ['password'], isExact: true }]);
  const isFlagged =
    (/^--?[\w.-]+$/.test(before) && isSecretName(before) && !/^--[a-z]/.test(text)) ||
    (isLogin && before === '-p' && !text.startsWith('-')) ||
    (/^(?:-u|--user)$/.test(before) && text.includes(':'));
  return isFlagged && !isPublicValue(text)
    ? inScalar(scalar, [{ ...whole(text), path: [before] }])
    : secretsIn(scalar, name);
}

/** The length in characters from which a map's secrets are cached. Scanning a shorter map is faster than caching it. */
const longMapLength = 500;

const inLongMap = remembered(inMap);

function inMap(map: MapNode, name: string): readonly Secret[] {
  const found: Secret[] = [];
  let isBehindSecret = isSecretName(name);
  for (const pair of map.pairs) {
    const { key, value } = pair;
    // Without quotes, `password: {word}` and `{ password: a,b }` parse the secret, or its end, as a key.
    const isStray: boolean = map.flow && value === undefined && isBehindSecret && pair.to === key.to;
    const own = isMerge(pair) ? name : nameOf(pair, map, name);
    const inKey = inScalar(key, isStray ? [whole(key.text)] : secretsInValue(key.text));
    const inValue = secretsIn(value, own);
    isBehindSecret = inKey.length + inValue.length > 0;
    if (!isBehindSecret) continue;
    const isOwnStep = !isMerge(pair) && !isStray && !(key.text === 'value' && own !== key.text);
    for (const secret of [...inKey, ...inValue])
      found.push({ pair, ...secret, path: isOwnStep ? [key.text, ...secret.path] : secret.path });
  }
  return found.length === 0 ? none : found;
}

/** Returns the name that decides whether a pair's value is a secret. `outer` is the name of the map. */
function nameOf({ key: { text } }: Pair, map: MapNode, outer: string): string {
  // An environment variable or a header is a map with a `name` and a `value`.
  if (text === 'value') return textAt(map, 'name') ?? text;
  if ((text === 'data' || text === 'stringData') && textAt(map, 'kind') === 'Secret') return 'credentials';
  // Maps with other secret names, such as `secret` and `authorization`, may also hold ordinary settings.
  return /(?:passwords|credentials)$/i.test(outer) && !describesSecret(text) ? 'password' : text;
}

/** Returns the secrets of a text that may be TOML, JSON or YAML. If the text does not parse, `guessed` is included. */
function inDocument(text: string, guessed: readonly Span[]): readonly Span[] {
  const toml = /^\s*[\w."'-]+ *=/m.test(text) ? parseTomlText(text) : undefined;
  const isToml = toml?.problems.length === 0;
  const yaml = !isToml && /^\s*[[{]|\n/.test(text) ? parseFile('', text) : undefined;
  const trees = (yaml?.documents ?? []).flatMap(({ root }) => (root?.kind === 'scalar' ? [] : (root ?? [])));
  const isYaml = yaml?.problems.length === 0 && trees.length === yaml.documents.length && trees.length > 0;
  const roots = isYaml ? trees : toml === undefined ? [] : [toml.root];
  const parsed = roots.flatMap((root) => secretsIn(root)).flatMap((secret) => spansAsWritten(secret, isToml));
  if (!isToml && !isYaml) return joined([...guessed, ...parsed.map((span) => ({ ...span, isExact: false }))]);
  // These spans are exact, because a variable in a comment cannot change the meaning of the text.
  const comments = secretsInComments(text).map((span) => ({ ...span, path: ['comment'], isExact: true }));
  return joined([...parsed, ...comments]);
}

/** Returns the spans of a scalar's secrets in the source text. Quotes around a whole secret are excluded. */
export function spansAsWritten({ scalar, spans, path }: Secret, isToml = false): Span[] {
  const source = sourceOf(scalar);
  const { from, to } = absolute(scalar);
  const isQuoted = scalar.style === 'single' || scalar.style === 'double';
  const quotes = isQuoted
    ? (/^("""|''')[\s\S]*\1$|^(["'])[\s\S]*\2$/.exec(source)?.slice(1).join('') ?? '')
    : '';
  const isEscaped = quotes === '"';
  // In the other styles, some values of a substituted variable would end the scalar early.
  const takesVariable = isEscaped || (isToml && isQuoted);
  const header = scalar.style === 'literal' || scalar.style === 'folded' ? source.indexOf('\n') + 1 : 0;
  const all = { from: from + quotes.length + header, to: to - quotes.length };
  const isWhole = spans[0]?.from === 0 && spans[0].to === scalar.text.length;
  const offsets = isWhole ? undefined : scalarOffsets(scalar);
  return spans.map((span) => {
    const [start, end] = [offsets?.[span.from], offsets?.[span.to]];
    const isFound = start !== undefined && end !== undefined;
    return {
      ...(isFound ? { from: scalar.block.start + start, to: scalar.block.start + end } : all),
      path: [...path, ...span.path],
      isExact: span.isExact && takesVariable && !span.isEscaped && (isFound || isWhole),
      isEscaped,
    };
  });
}
