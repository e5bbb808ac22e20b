/** Our reader of YAML (blocks, pieces, recovery) against the package `yaml`, which reads the whole text at once. */

import { parseFile } from '#core/base/text/parse';
import type { SyntaxProblem, YamlDocument, YamlNode } from '#core/base/text/tree/node';
import { absolute } from '#core/base/text/tree/place';
import { change, excerpt } from './change';
import { expand, type Grammar } from './grammar';
import { differs, type Reader } from './reader';
import { answerOf, deeperInBrackets, hasKeyWithoutValue, joined } from './yaml-package';

const grammar: Grammar = {
  file: [
    '<pairs>\n',
    '<section>\n<section>\n',
    '<section>\n<section>\n<section>',
    '<list>\n',
    '<pairs>\n---\n<pairs>\n',
    '# <word>\n\n<section>\n',
  ],
  section: [
    'global:\n  <pairs>',
    'tikv_servers:\n  <list>',
    'pd_servers:\n<list>',
    'server_configs:\n  tikv:\n    <pairs>',
    '<pair>',
    'monitored:<note>',
  ],
  list: [
    '- <pairs>',
    '- <pairs>\n- <pairs>',
    '- <scalar>\n- <scalar>',
    '-\n  <pairs>',
    '- - <scalar>\n  - <scalar>',
    '-',
    '- <pair><note>\n\n- <pair>',
  ],
  pairs: [
    '<pair>',
    '<pair>\n<pair>',
    '<pair>\n<pair>\n<pair>',
    '<pair><note>\n<pair>',
    '<pair>\n# <word>\n<pair>',
  ],
  pair: [
    ...[
      '<key>: <scalar>',
      '<key>: <scalar>',
      '<key>: <scalar><note>',
      '<key>: <flow>',
      '<key>:',
      '<key>:<note>\n  <pairs>',
    ],
    ...[
      '<key>:\n  <list>',
      '<key>:\n<list>',
      '<key>: |\n  <lines>',
      '<key>: >-\n  <lines>',
      '<key>: |-<note>\n  <lines>',
    ],
    ...[
      '<key>: &a <scalar>',
      '<key>: &b\n  <pairs>',
      '<key>: *a',
      '<<: *b',
      '<key>: !!str <scalar>',
      '? <key>\n: <scalar>',
    ],
    ...[
      '<key>: "<word>\n  <word>"',
      '<key>: <word>\n  <word>',
      '<key>: [<scalar>,\n  <scalar>]',
      '<key>: {\n  <inner>\n}',
    ],
  ],
  key: ['host', 'port', 'config', 'server.labels', 'log-level', 'data_dir', 'x', '"y"', "'z'", 'a b'],
  scalar: [
    ...[
      '10.0.1.1',
      '20160',
      '/data/tikv',
      'true',
      'z1',
      'null',
      '~',
      '1.5',
      '4_000',
      '-1',
      'http://10.0.1.1:2379/x?a=b#c',
    ],
    ...[
      '"zone"',
      "'h1'",
      "'it''s'",
      '"a\\tb"',
      '"端口"',
      '"# no: note"',
      '""',
      'a b  c',
      'x#y',
      '你好，世界',
      'v8.5.0',
    ],
  ],
  flow: [
    '[]',
    '{}',
    '["zone", "host"]',
    '[zone, host,]',
    '{<inner>}',
    '{ <inner> }',
    '[<flow>, <scalar>]',
    '[<inner>]',
  ],
  inner: ['zone: z1', 'zone: z1, host: "h1"', '"a":1', 'a: <flow>', 'a, b: 1', 'a: [1, {b: c}]'],
  note: ['', ' # <word>', '  #', ' # “说明”：x'],
  word: ['one', 'two three', 'a: b', '- c', '{x', '"'],
  lines: ['<word>', '<word>\n<word>', '<word>\n\n  <word>\n'],
};

const signs = [
  ...[
    '- ',
    ': ',
    ':',
    ' #',
    '#',
    '"',
    "'",
    '[',
    ']',
    '{',
    '}',
    ',',
    '|',
    '>',
    '&a ',
    '*a',
    '!',
    '!!int ',
    '%',
    '@',
    '`',
    '?',
  ],
  ...[
    '? ',
    '- - ',
    '|2\n',
    '>+\n',
    '|-\n',
    '\\',
    '\\n',
    '---\n',
    '...\n',
    '--- ',
    '%YAML 1.2\n',
    '<<: ',
    '~',
    '=',
    '\n  ',
    '\n- ',
  ],
  ...['\n\n', '{{ x }}', '<<: *a\n', '# regionwise: version=v8.5.0\n'],
];

export const yaml: Reader = {
  name: 'yaml',
  share: 1,
  draw: (random, corpus) => {
    const isOurs = corpus.length === 0 || random.below(3) > 0;
    const text = isOurs ? expand(grammar, 'file', random) : excerpt(corpus, random);
    return change(text, signs, random);
  },
  compare: (text) => {
    // Go's decoders and our reader see a document's mark after a Unicode line separator, and the package does not.
    if (/[\u2028\u2029](?:---|\.\.\.)/.test(text)) return undefined;
    const { documents, problems } = parseFile('x.yaml', text);
    const mark = text.startsWith('\ufeff') ? 1 : 0;
    // To the package only a line feed ends a line, and it stumbles over a list behind a byte order mark. At the end of a
    // text it takes the mark of a document with blanks behind it for a word.
    const lines = text
      .slice(mark)
      .replace(/\r(?!\n)/g, '\n')
      .replace(/(?<=^---)[ \t]+$(?!\n)/m, '');
    const reference = answerOf(lines);
    if (problems.length === 0 && reference === undefined) {
      // The decoders of Go do not look at the indentation within brackets. Those of a block scalar are none.
      if (/[|>]/.test(text)) return undefined;
      const deeper = answerOf(deeperInBrackets(lines), false);
      if (deeper === undefined) return { ours: 'no problem', reference: 'refused' };
      return differs(printAll(documents), deeper);
    }
    if (reference === undefined || hasKeyWithoutValue(lines)) return undefined;
    // `{ zone:z1 }` is valid YAML, but we report its key without a value as a slip, and read on as if it were mended.
    if (/"[\w./-]+(?::| *=).*"@\d+: ∅/.test(reference) && problems.some(isAboutJoinedKey)) return undefined;
    const error = problems.find(({ code }) => code === 'yaml/syntax');
    if (error !== undefined) return { ours: `refused: ${JSON.stringify(error.args)}`, reference };
    // What was read as something else, and said to be.
    if (problems.some(isReadOtherwise)) return undefined;
    return differs(printAll(documents, mark), reference);
  },
};

function isAboutJoinedKey({ args, repair }: SyntaxProblem): boolean {
  return repair !== undefined && (args.reason === 'missing-space' || args.reason === 'equals');
}

/** A problem after which the text was read as if it were mended, or not at all. */
function isReadOtherwise({ code, repair, args }: SyntaxProblem): boolean {
  return repair !== undefined || args.reason === 'file' || !/duplicate-key|undefined-alias|binary/.test(code);
}

function printAll(documents: readonly YamlDocument[], start?: number): string {
  return joined(documents.map(({ root }) => print(root, start)));
}

/** Keys and values, and where each of them stands behind `start`, where that is asked for. */
function print(node: YamlNode | undefined, start?: number): string {
  if (node === undefined) return '';
  const at = start === undefined ? '' : `@${absolute(node).from - start}`;
  const name = node.kind !== 'alias' && node.anchor !== undefined ? `&${node.anchor} ` : '';
  switch (node.kind) {
    case 'alias':
      return `*${node.name}`;
    case 'scalar':
      return node.from === node.to ? `${name}∅` : `${name}${JSON.stringify(node.text)}${at}`;
    case 'sequence':
      return `${name}[${node.items.map((item) => print(item, start)).join(', ')}]`;
    case 'map': {
      const pairs = node.pairs.map(({ key, value }) => `${print(key, start)}: ${print(value, start) || '∅'}`);
      return `${name}{${pairs.join(', ')}}`;
    }
  }
}
