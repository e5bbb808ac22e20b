import { strict as assert } from 'node:assert';
import { fitted, growing, heightPxOf, passage } from '#core/editor/hover/fit';

describe('the size of a hover', () => {
  // A line has 19 px and 100 columns. A paragraph adds 8 px, and a row of a table 4 px.
  for (const [name, markdown, px] of [
    ['a full line', `**${'a'.repeat(100)}**`, 27],
    ['a wrapped line of Chinese', '盘'.repeat(51), 46],
    ['a long link', `[a](command:${'x'.repeat(200)})`, 27],
    ['a title and a table', 'a\n\n| b | c |\n| --: | :-- |\n| d | e |', 27 + 8 + 2 * 23],
  ] as const)
    it(`is ${px} px for ${name}`, () => assert.equal(heightPxOf(markdown), px));

  const passages = [
    passage('background', '', 'a'),
    passage('answer', 'b'),
    passage('detail', '', ...growing(['c', 'd'])),
    passage('reason', '', ...growing(['e', 'f'])),
  ];
  for (const [count, shown] of ['b', 'b', 'be', 'bef', 'bcef', 'abcef', 'abcdef'].entries())
    it(`leaves ${shown} in the room of ${count} paragraphs`, () =>
      assert.equal(fitted(passages, count * 27).replaceAll('\n', ''), shown));
});
