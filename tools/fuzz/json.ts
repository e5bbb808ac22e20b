/** Our readers of JSON, the one with a tree and the one for large dumps, against the engine's own. */
import { JsonCursor } from '#core/base/text/json/cursor';
import { parseFile } from '#core/base/text/parse';
import type { YamlNode } from '#core/base/text/tree/node';
import { change, excerpt } from './change';
import { expand, type Grammar } from './grammar';
import { type Difference, differs, type Reader } from './reader';

const grammar: Grammar = {
  file: ['<value>', '<map>\n', '[\n  <map>,\n  <map>\n]\n', '<map>'],
  value: ['<scalar>', '<scalar>', '<map>', '[]', '[<scalar>, <value>]', '{}', '[<value>]'],
  map: [
    '{"<word>": <value>}',
    '{\n  "<word>": <value>,\n  "<word>": <value>\n}',
    '{"<word>":<value>,"<word>":<value>}',
  ],
  scalar: [
    ...[
      '1',
      '0',
      '-1',
      '1.5',
      '1e9',
      '-0',
      '2E-3',
      '12345678901234567890',
      'true',
      'false',
      'null',
      '"<word>"',
    ],
    ...['""', '"\\u00e9"', '"\\n\\t\\"\\\\\\/"', '"端口"', '"\\ud83d\\ude00"', '"a b"'],
  ],
  word: ['id', 'count', 'role', 'group_id', 'start_key', 'a', 'b', '__proto__'],
};

const signs = [
  ...[
    '{',
    '}',
    '[',
    ']',
    ':',
    ',',
    '"',
    "'",
    '\\',
    '\\u12',
    '\\x',
    '-',
    '+',
    '.',
    'e',
    'E',
    '0',
    '01',
    '1.',
    '.5',
    '0x1',
  ],
  ...[
    'true',
    'null',
    'NaN',
    'Infinity',
    'undefined',
    '//',
    '/*',
    '*/',
    '#',
    ' ',
    '\n',
    '{}',
    '[]',
    '"a": 1',
    ', ',
    '""',
  ],
];

export const json: Reader = {
  name: 'json',
  share: 4,
  draw: (random, corpus) => {
    const isOurs = corpus.length === 0 || random.below(4) > 0;
    return change(isOurs ? expand(grammar, 'file', random) : excerpt(corpus, random), signs, random);
  },
  compare: (text) => {
    // The engine refuses an empty text; to us a file that holds nothing says nothing.
    if (/^\ufeff?[ \t\r\n]*$/.test(text)) return undefined;
    const reference = engineAnswer(text);
    return compareTree(text, reference) ?? compareCursor(text, reference);
  },
};

function compareTree(text: string, reference: string | undefined): Difference | undefined {
  const { documents, problems } = parseFile('x.json', text);
  if (reference === undefined) {
    return problems.length > 0 ? undefined : { ours: 'no problem', reference: 'refused' };
  }
  const error = problems.find(({ code }) => code === 'json/syntax');
  if (error !== undefined) return { ours: `refused: ${JSON.stringify(error.args)}`, reference };
  if (problems.some(({ code }) => code !== 'json/duplicate-key')) return undefined;
  return differs(print(plainOf(documents[0]?.root)), reference);
}

function compareCursor(text: string, reference: string | undefined): Difference | undefined {
  const cursor = new JsonCursor(text, text.startsWith('\ufeff') ? 1 : 0);
  const value = take(cursor);
  const isRead = cursor.fault === undefined && cursor.atEnd();
  return differs(`cursor: ${isRead ? print(value) : 'refused'}`, `cursor: ${reference ?? 'refused'}`);
}

function engineAnswer(text: string): string | undefined {
  try {
    return print(JSON.parse(text.replace(/^\ufeff/, '')));
  } catch {
    return undefined;
  }
}

/** `-0` is not `0`. */
function print(value: unknown): string {
  return JSON.stringify(value, (_, inner: unknown) => (Object.is(inner, -0) ? '-0' : inner)) ?? 'nothing';
}

/** Of a key that stands twice the last value counts, at the place of the first. */
function plainOf(node: YamlNode | undefined): unknown {
  switch (node?.kind) {
    case 'map':
      return Object.fromEntries(node.pairs.map(({ key, value }) => [key.text, plainOf(value)]));
    case 'sequence':
      return node.items.map(plainOf);
    case 'scalar':
      return node.style === 'plain' ? wordOf(node.text) : node.text;
    default:
      return undefined;
  }
}

const words: ReadonlyMap<string, unknown> = new Map<string, unknown>([
  ['true', true],
  ['false', false],
  ['null', null],
]);

function wordOf(text: string): unknown {
  return words.has(text) ? words.get(text) : Number(text);
}

function take(cursor: JsonCursor): unknown {
  switch (cursor.kind()) {
    case 'object': {
      const pairs: [string, unknown][] = [];
      cursor.enter();
      for (let key = cursor.key(); key !== undefined; key = cursor.key()) pairs.push([key, take(cursor)]);
      return Object.fromEntries(pairs);
    }
    case 'array': {
      const items: unknown[] = [];
      cursor.enter();
      while (cursor.item()) items.push(take(cursor));
      return items;
    }
    case 'string':
      return cursor.string();
    case 'number':
    case 'word':
      return wordOf(cursor.plain());
    case undefined:
      return undefined;
  }
}
