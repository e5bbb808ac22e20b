/** Our tree of TOML, by itself and inside YAML, against the values that `toml-eslint-parser` makes of the same text. */
import { getStaticTOMLValue, parseTOML } from 'toml-eslint-parser';
import { parseFile } from '#core/base/text/parse';
import { type ParsedToml, parseToml, parseTomlText } from '#core/base/text/toml/toml';
import type { YamlNode } from '#core/base/text/tree/node';
import { asMap, asScalar, find } from '#core/base/text/tree/walk';
import { change, excerpt } from './change';
import { expand, type Grammar } from './grammar';
import { type Difference, differs, type Reader } from './reader';

const grammar: Grammar = {
  file: ['<pairs>\n', '<pairs>\n<tables>\n', '<tables>\n', '<tables>\n\n<tables>'],
  tables: ['<table>', '<table>\n<table>', '[[<name>]]\n<pairs>\n[[<name>]]\n<pairs>'],
  table: [
    '[<name>]\n<pairs>',
    '[<name>.<name>]\n<pairs>',
    '  [<name>] # <name>\n  <pairs>',
    '["<name>.x"]\n<pairs>',
  ],
  pairs: ['<pair>', '<pair>\n<pair>', '<pair> # <name>\n\n<pair>'],
  pair: ['<name> = <value>', '<name>.<name> = <value>', '"<name>" = <value>', '<name>=<value>'],
  name: ['replication', 'max-replicas', 'raftstore', 'log', 'level', 'a', 'b', 'c'],
  value: [
    ...[
      '1',
      '0',
      '-0',
      '+1_000',
      '0x1F',
      '0o17',
      '0b11',
      '1.5',
      '-1e3',
      'inf',
      'nan',
      'true',
      'false',
      '1979-05-27',
    ],
    ...[
      '"host"',
      "'C:\\x'",
      '"a\\tb"',
      '"\\u00e9"',
      '"端口"',
      '""',
      '"""\na\n"""',
      "'''b'''",
      '[]',
      '[<value>]',
      '{}',
    ],
    ...[
      '["zone", "host"]',
      '[\n  <value>,\n  <value>, # <name>\n]',
      '{<name> = <value>}',
      '1979-05-27T07:32:00Z',
    ],
  ],
};

const signs = [
  ...[
    '=',
    '[',
    ']',
    '[[',
    ']]',
    '{',
    '}',
    ',',
    '.',
    '"',
    "'",
    '"""',
    "'''",
    '#',
    '\\',
    '\\n',
    '\n',
    '_',
    '-',
    '+',
    '0',
    ' ',
  ],
  ...['a = 1\n', '[a]\n', '[[a]]\n', 'a.b = 1\n', 'true', 'inf', ':', '\n\n', 'e1', '\\u12'],
];

export const toml: Reader = {
  name: 'toml',
  share: 1,
  draw: (random, corpus) => {
    const isOurs = corpus.length === 0 || random.below(4) > 0;
    return change(isOurs ? expand(grammar, 'file', random) : excerpt(corpus, random), signs, random);
  },
  compare: (text) => {
    const reference = libraryAnswer(text);
    const found = compareParsed(parseTomlText(text), reference);
    return found ?? (reference === undefined ? undefined : compareInYaml(text, reference));
  },
};

function compareParsed(
  { root, problems }: ParsedToml,
  reference: string | undefined,
): Difference | undefined {
  if (reference === undefined) {
    return problems.length > 0 ? undefined : { ours: 'no problem', reference: 'refused' };
  }
  const [problem] = problems;
  if (problem !== undefined) return { ours: `refused: ${problem.fault}`, reference };
  return differs(leavesOf(root).sort().join('\n'), reference);
}

/** The same text as the value of a key, where YAML has all of its letters. */
function compareInYaml(text: string, reference: string | undefined): Difference | undefined {
  const file = parseFile('x.yaml', `config: |\n${text.replaceAll(/^(?=.)/gm, '  ')}`);
  const scalar = asScalar(find(asMap(file.documents[0]?.root), 'config')?.value);
  if (file.problems.length > 0 || scalar?.text.trimEnd() !== text.trimEnd()) return undefined;
  return compareParsed(parseToml(scalar), reference);
}

function libraryAnswer(text: string): string | undefined {
  try {
    return leavesOfValue(getStaticTOMLValue(parseTOML(text, { tomlVersion: '1.0' })))
      .sort()
      .join('\n');
  } catch {
    return undefined;
  }
}

/** `path = value` for every value; of a list of tables each with its number. */
function leavesOf(node: YamlNode | undefined, path = ''): string[] {
  switch (node?.kind) {
    case 'map':
      return node.pairs.flatMap(({ key, value }) =>
        leavesOf(value, `${path}/${key.text.replaceAll('.', '/')}`),
      );
    case 'sequence':
      return [
        `${path}: ${node.items.length}`,
        ...node.items.flatMap((item, index) => leavesOf(item, `${path}/${index}`)),
      ];
    case 'scalar':
      return [`${path} = ${node.style === 'plain' ? plainOf(node.text) : JSON.stringify(node.text)}`];
    default:
      return [];
  }
}

function leavesOfValue(value: unknown, path = ''): string[] {
  if (Array.isArray(value)) {
    return [
      `${path}: ${value.length}`,
      ...value.flatMap((item, index) => leavesOfValue(item, `${path}/${index}`)),
    ];
  }
  if (value instanceof Date) return [`${path} = date`];
  if (typeof value === 'object' && value !== null) {
    return Object.entries(value).flatMap(([key, inner]) =>
      leavesOfValue(inner, `${path}/${key.replaceAll('.', '/')}`),
    );
  }
  return [`${path} = ${typeof value === 'string' ? JSON.stringify(value) : String(value)}`];
}

/** Numbers as the engine prints them; the package has dates and times as the engine's own. */
function plainOf(text: string): string {
  if (text === 'true' || text === 'false') return text;
  const special = /^([-+]?)(inf|nan)$/.exec(text);
  if (special !== null) return special[2] === 'nan' ? 'NaN' : special[1] === '-' ? '-Infinity' : 'Infinity';
  const number = Number(text.replaceAll('_', ''));
  return Number.isNaN(number) ? 'date' : String(number);
}
