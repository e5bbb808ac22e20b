import { strict as assert } from 'node:assert';
import { render } from '#core/base/messages/message';
import { checkEdits } from '#core/base/text/edit/checked-edits';
import { insertKey, removePair, replaceScalar } from '#core/base/text/edit/edit';
import { removeEntries } from '#core/base/text/edit/remove-entries';
import { parseFile } from '#core/base/text/parse';
import type { Edit, MapNode, YamlNode } from '#core/base/text/tree/node';
import { asMap, asScalar, asSequence, find } from '#core/base/text/tree/walk';

type Make = (root: MapNode, text: string) => readonly Edit[];

const at = (root: YamlNode | undefined, path: string) =>
  path.split('.').reduce((node, key) => find(asMap(node), key)?.value, root);

const set =
  (value: string | number, ...paths: string[]): Make =>
  (root) =>
    paths.flatMap((path) => {
      const scalar = asScalar(at(root, path));
      return scalar === undefined ? [] : replaceScalar(scalar, value);
    });

const add =
  (path: string, key: string, value: Parameters<typeof insertKey>[2]): Make =>
  (root) =>
    insertKey(asMap(at(root, path)) ?? root, key, value);

const remove =
  (path: string, key: string): Make =>
  (root) => {
    const map = asMap(at(root, path)) ?? root;
    const pair = find(map, key);
    return pair === undefined ? [] : removePair(map, pair);
  };

const removeItem =
  (index: number): Make =>
  (root, text) => {
    const list = asSequence(at(root, 'a'));
    return list === undefined ? [] : removeEntries(text, list, new Set(list.items.slice(index, index + 1)));
  };

const replace =
  (old: string, newText: string): Make =>
  (root, text) => {
    const from = text.indexOf(old);
    return [
      { at: { block: { path: root.block.path, text, start: 0 }, from, to: from + old.length }, newText },
    ];
  };

const both =
  (...all: Make[]): Make =>
  (...args) =>
    all.flatMap((make) => make(...args));

/** A text, an edit, and the text afterwards or a part of the refusal. */
const rows: readonly [name: string, text: string, make: Make, wanted: string | RegExp][] = [
  [
    'makes an edit once if all users of an anchor ask for it',
    'a: &x { k: 1 }\nb: *x\n',
    set(2, 'a.k', 'b.k'),
    'a: &x { k: 2 }\nb: *x\n',
  ],
  [
    'does not count the section custom as a user',
    'custom: { c: &x 1 }\na: *x\nb: *x\n',
    set(2, 'a', 'b'),
    'custom: { c: &x 2 }\na: *x\nb: *x\n',
  ],
  ['replaces an alias for one user', 'a: &x 1\nb: *x\n', set(2, 'b'), 'a: &x 1\nb: 2\n'],
  [
    'overrides a merged key for one user',
    'a: &x { k: 1 }\nb:\n  <<: *x\n',
    set(2, 'b.k'),
    'a: &x { k: 1 }\nb:\n  <<: *x\n  k: 2\n',
  ],
  [
    'changes an anchored value that its users override',
    'a: &x { k: 1 }\nb: { <<: *x, k: 3 }\n',
    set(2, 'a.k'),
    'a: &x { k: 2 }\nb: { <<: *x, k: 3 }\n',
  ],
  [
    'refuses to change an anchor for its first user alone',
    'a: &x 1\nb: *x\n',
    set(2, 'a'),
    /also change b .*anchor/,
  ],
  [
    'refuses to add a key that other users would get',
    'a: &x\n  k: 1\nb: *x\n',
    add('a', 'l', 2),
    /also change b\.l .*anchor/,
  ],
  [
    'refuses to hide a merged map',
    'a: &x { m: { k: 1 } }\nb: { <<: *x }\n',
    add('b', 'm', { l: 2 }),
    /also change b\.m\.k/,
  ],
  [
    'refuses to uncover a merged value',
    'a: &x { k: 1 }\nb: { <<: *x, k: 3 }\n',
    remove('b', 'k'),
    /also change b\.k/,
  ],
  ['refuses to remove an anchor that is in use', 'a: &x 1\nb: *x\n', remove('', 'a'), /syntax error/],
  [
    'refuses to leave an alias to an earlier anchor',
    'a: &x 1\nb: &x 2\nc: *x\n',
    remove('', 'b'),
    /also change c/,
  ],
  ['refuses a second key of one name', 'a: 1\n', add('', 'a', 2), /syntax error/],
  ['refuses edits that overlap', 'a: 1\n', both(set(2, 'a'), set(3, 'a')), /syntax error/],
  [
    'refuses to move a key to another map',
    'a:\n  k: 1\nb:\n  l: 2\n',
    replace('b:\n', ''),
    /also change b\.l/,
  ],
  [
    'refuses to join two items',
    'a:\n- k: 1\n- l: 2\n  m: 3\n',
    replace('- l: 2\n', ''),
    /also change a\[1\]\.m/,
  ],
  ['refuses to break TOML in a string', 'config: |\n  k = 1\n', replace('1', 'one'), /syntax error/],
  ['repairs a syntax error', 'a: 1\n\tb: 2\n', replace('\t', ''), 'a: 1\nb: 2\n'],
  [
    'keeps JSON as JSON',
    '{"a": {"k": 1}}',
    add('a', 'l', { m: 'z1', n: 2 }),
    '{"a": {"k": 1, "l": { "m": "z1", "n": 2 }}}',
  ],
  [
    'removes the last item of JSON with the comma before it',
    '{"a": [\n  1,\n  2\n]}',
    removeItem(1),
    '{"a": [\n  1\n]}',
  ],
  ['refuses a comment in JSON', '{\n"a": 1}', replace('"a"', '# b\n"a"'), /syntax error/],
  ['removes the comment above an item', 'a:\n# old\n- k: x\n- k: y\n', removeItem(0), 'a:\n- k: y\n'],
  [
    'keeps a comment that heads several items',
    'a:\n# zone b\n- z: b\n- z: b\n',
    removeItem(0),
    'a:\n# zone b\n- z: b\n',
  ],
];

describe('checkEdits', () => {
  for (const [name, text, make, wanted] of rows) {
    it(name, () => {
      const file = parseFile('file.yaml', text);
      const root = asMap(file.documents[0]?.root);
      assert.ok(root !== undefined);
      const checked = checkEdits(make(root, text), [file]);
      const got = checked.ok ? (checked.result[0]?.after ?? '') : render(checked.problem, 'en');
      if (typeof wanted === 'string') assert.equal(got, wanted);
      else assert.match(got, wanted);
    });
  }
});
