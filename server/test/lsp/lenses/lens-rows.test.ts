import { strict as assert } from 'node:assert';
import { placeRows } from '#server/lsp/lenses/lens-rows';

describe('rows of lenses', () => {
  // Each row as the first and last line that it may take, in the order verdict, sections, changes.
  const rows: readonly (readonly [what: string, wanted: string, lines: string])[] = [
    ['stand where they want to', '0-0 4-7 8-20', '0 4 8'],
    ['give a change the line below its section', '0-0 4-7 8-20 8-20', '0 4 8 9'],
    ['move a section on the first line below the verdict', '0-0 0-3 0-3', '0 1 2'],
    ['share the line of a section that has only one', '0-0 4-4 5-9 4-4', '0 4 5 4'],
  ];
  for (const [what, wanted, lines] of rows) {
    it(what, () => {
      const placed = placeRows(
        wanted.split(' ').map((span) => {
          const [first = 0, last = 0] = span.split('-').map(Number);
          return { lines: { first, last }, lenses: [{ data: {}, columns: 0 }] };
        }),
      );
      assert.equal(placed.map(({ range }) => range.start.line).join(' '), lines);
    });
  }
});
