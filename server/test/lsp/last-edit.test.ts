import { strict as assert } from 'node:assert';
import { lastEditAfter } from '#server/lsp/documents/last-edit';

const text = 'pd_servers:\n  - host: a\n\n  - host: b\ntidb_servers:\n';
const edit = (line: number, character: number, endLine: number, endCharacter: number, text = '') => ({
  range: { start: { line, character }, end: { line: endLine, character: endCharacter } },
  text,
});

describe('the line of the last edit', () => {
  for (const [name, change, line] of [
    ['a deleted last item', edit(3, 0, 4, 0), 1],
    ['a deleted first item', edit(1, 0, 2, 0), 0],
    ['an emptied line', edit(3, 2, 3, 11), 1],
    ['a deleted character', edit(3, 10, 3, 11), 3],
    ['a deleted indentation', edit(3, 0, 3, 2), 3],
    ['an item pasted after a line break', edit(3, 11, 3, 11, '\n  - host: c'), 4],
    ['a whole text without an item', { text: text.replace('  - host: b\n', '') }, 1],
    ['a whole text with another value', { text: text.replace(': b', ': c') }, 3],
  ] as const)
    it(`is ${line} for ${name}`, () => assert.equal(lastEditAfter(undefined, text, change).line, line));
});
