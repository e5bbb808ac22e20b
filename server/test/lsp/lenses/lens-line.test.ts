import { strict as assert } from 'node:assert';
import { fitLenses, type LensDraft } from '#server/lsp/lenses/lens-line';

const range = { start: { line: 3, character: 0 }, end: { line: 3, character: 0 } };
const lens = (titles: string[], isMinor = false): LensDraft => ({
  range,
  titles,
  isMinor,
  command: { command: 'c' },
});
const later = (columns: number): LensDraft => ({ range, data: {}, columns });

describe('a line of lenses', () => {
  const simulate = lens(['Simulate…']);
  const change = lens(['Δ HEAD: adds 12 TiKV in z1', 'Δ adds 12 TiKV in z1', 'Δ 1 change', 'Δ HEAD', 'Δ']);
  const needs = ['Needs 9, has 6: limited by disk space', 'Needs 9, has 6', ''];
  const rows: readonly (readonly [what: string, drafts: LensDraft[], line: string])[] = [
    ['has the longest titles that fit', [lens(needs), change], `${needs[0]} | Δ HEAD: adds 12 TiKV in z1`],
    [
      'keeps room for a title that comes later',
      [later(30), lens(needs), simulate],
      '(41) | Needs 9, has 6 | Simulate…',
    ],
    [
      'serves the first lens first',
      [later(30), lens(needs), simulate, change],
      '(32) | Needs 9, has 6 | Simulate… | Δ HEAD',
    ],
    [
      'lets a minor lens go',
      [later(30), lens(needs, true), simulate, change],
      '(35) | Simulate… | Δ adds 12 TiKV in z1',
    ],
    ['shares the room among titles that come later', [later(0), later(0), later(0)], '(21) | (21) | (21)'],
  ];
  for (const [what, drafts, line] of rows) {
    it(what, () => {
      assert.equal(
        fitLenses(drafts)
          .map(({ command, data }) => command?.title ?? `(${data.room})`)
          .join(' | '),
        line,
      );
    });
  }
});
