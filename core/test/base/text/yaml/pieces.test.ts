import assert from 'node:assert/strict';
import fc from 'fast-check';
import { parseFile } from '#core/base/text/parse';
import { limits } from '#core/base/text/tree/limits';
import type { Block } from '#core/base/text/tree/node';
import { absolute } from '#core/base/text/tree/place';
import { asMap, find } from '#core/base/text/tree/walk';
import type { BlockContent } from '#core/base/text/yaml/convert';
import { splitDocuments } from '#core/base/text/yaml/documents';
import { readInPieces } from '#core/base/text/yaml/pieces';
import { readBlock } from '#core/base/text/yaml/read-block';
import { runs } from '../../../../../tools/mocha/runs';
import { edits, topologies } from '../arbitrary';

/** Asserts that the pieces give the content of the whole block, when they are new and when they are known. */
function agrees(text: string, repairsErrors = true): void {
  const block: Block = { path: 'x.yaml', text, start: 0 };
  const said = (content: BlockContent) =>
    JSON.stringify(content, (key, value) => (key === 'block' ? value === block : value));
  const whole = said(readBlock(block, repairsErrors));
  for (const round of ['new', 'known'])
    assert.equal(said(readInPieces(block, repairsErrors)), whole, `${round}: ${JSON.stringify(text)}`);
}

const texts: readonly string[] = [
  'a:\n  b: "x" # note\n  c: \'y\'\n',
  'a: # note\n- b\n- c: 1\n  d: 2\n-\n- \ne: 1',
  'a:\n  - b:\n      c: 1\n    d:\n    - 1\n',
  '# comment\n\na: 1\r\nb: 2\r\n',
  'a: |\n\n  x\n    y # z\n\n  {{ t }}\n\n# end\nb: 1\n',
  'a:\n  b: |+\n    x\n\n  c: |2\n     y\n',
  'a:\n  b: 1\n  <<: { c: 2 }\n',
  'a:\n  some\n  words\n',
  'a:#b\n  c: 1\n',
  'a:\n  b: 1\n  b: 2\n',
  'a:\n  b: &x 1\n  c: *x\n',
  'a:\n  b: "x\n  c: y"\n',
  'a:\n  b: [x,\n  y]\n',
  'a:\n  b: 1\n c: 2\n',
  'a:\n  b: 1\n- c\n',
  'a:\n  b: 1\n  c：2\n',
  'a:\n  b: x {{\n  c: y }}\n',
  '- a: 1\n  a: 2\n',
  '- a:\n  - b\n  c: 1\n',
  '- a: 1\n b: 2\n',
  '-   a: |\n      x\n    b: 2\n',
  'a:\n\t\n  b: 1\n',
];

describe('text/pieces', () => {
  for (const text of texts) it(`agree with the whole block for ${JSON.stringify(text)}`, () => agrees(text));

  it('agree with the whole block, for any topology and any edit', () => {
    fc.assert(
      fc.property(topologies, fc.array(edits, { maxLength: 3 }), fc.boolean(), (start, changes, repairs) => {
        const text = changes.reduce((changed, change) => change(changed), start).replace(/\r(?!\n)/g, '\n');
        for (const { from, to } of splitDocuments(text)) agrees(text.slice(from, to), repairs);
      }),
      runs(1500),
    );
  });

  it('give a known text the path and the offsets of its own file', () => {
    const [one, other] = [parseFile('one.yaml', 'b: 1\n'), parseFile('other.yaml', 'a: 1\nb: 1\n')].map(
      ({ documents }) => find(asMap(documents[0]?.root), 'b'),
    );
    assert.deepEqual(one && [one.block.path, absolute(one)], ['one.yaml', { from: 0, to: 4 }]);
    assert.deepEqual(other && [other.block.path, absolute(other)], ['other.yaml', { from: 5, to: 9 }]);
  });

  it('let a section be longer than one run of the parser may be', () => {
    const hosts = Array.from(
      { length: 1024 },
      (_, at) => `  h${at}: ${'x'.repeat(limits.yamlLength / 1024)}\n`,
    );
    const { documents, problems } = parseFile('x.yaml', `hosts:\n${hosts.join('')}`);
    assert.deepEqual(problems, []);
    assert.equal(asMap(find(asMap(documents[0]?.root), 'hosts')?.value)?.pairs.length, 1024);
  });
});
