import { strict as assert } from 'node:assert';
import { fitLenses, type LensDraft } from '#server/lsp/lenses/lens-line';

const range = { start: { line: 3, character: 0 }, end: { line: 3, character: 0 } };
const lens = (titles: string[]): LensDraft => ({
  range,
  titles,
  command: { command: 'c' },
});
const later = (columns: number): LensDraft => ({ range, data: {}, columns });

describe('a line of lenses', () => {
  const simulate = lens(['Simulate…']);
  const change = lens(['Δ HEAD: adds 12 TiKV in z1', 'Δ adds 12 TiKV in z1', 'Δ 1 change', 'Δ HEAD', 'Δ']);
  const needs = ['Needs 9, has 6: limited by disk space', 'Needs 9, has 6', ''];
  const disks = {
    ...lens(['Disks 45 % full, limit 52 %', 'Disks 45 %, limit 52 %', 'Disks 45 % full']),
    hasLastResort: true,
  };
  const cached = (share: number) => lens([`Memory caches ${share} % of data`, `Data ${share} % cached`]);
  const rows: readonly (readonly [what: string, drafts: LensDraft[], line: string])[] = [
    ['has the longest titles that fit', [lens(needs), change], `${needs[0]} | Δ HEAD: adds 12 TiKV in z1`],
    [
      'keeps room for a title that comes later',
      [later(30), lens(needs), simulate],
      '(41) | Needs 9, has 6 | Simulate…',
    ],
    [
      'lets a lens go whose last title is empty',
      [later(48), lens(needs), simulate, change],
      '(49) | Simulate… | Δ HEAD',
    ],
    [
      'gives each lens a longer title before any gets its longest',
      [
        lens(['Needs 9, has 6: limited by disk space', 'Needs 9, has 6', 'Has 6']),
        lens(['Disk 1.6 of 3 TB', 'Disk 53 %']),
        lens(['Memory 47 of 64 GiB', 'Memory 73 %']),
      ],
      'Needs 9, has 6 | Disk 1.6 of 3 TB | Memory 47 of 64 GiB',
    ],
    [
      'lets a lens with an empty title go if the line is full',
      [later(50), simulate, lens(['64 GiB of memory', ''])],
      '(58) | Simulate…',
    ],
    [
      'keeps the limit before a later lens grows',
      [lens(['▲ Needs 12 TiKV, has 9']), disks, cached(4)],
      '▲ Needs 12 TiKV, has 9 | Disks 45 % full, limit 52 % | Data 4 % cached',
    ],
    [
      'keeps the limit before an earlier lens grows',
      [lens(['✓ 3 TiKV are enough, no spare', '✓ 3 TiKV are enough']), disks, cached(16)],
      '✓ 3 TiKV are enough | Disks 45 % full, limit 52 % | Data 16 % cached',
    ],
    [
      'drops a word before it drops the limit',
      [lens(['▲ Needs 15 TiKV, has 12']), disks, cached(100)],
      '▲ Needs 15 TiKV, has 12 | Disks 45 %, limit 52 % | Data 100 % cached',
    ],
    [
      'takes a last resort only if nothing else fits',
      [lens(['✕ Needs 9 TiKV, has 3']), lens(['▲ Memory may peak at 75 GiB']), disks],
      '✕ Needs 9 TiKV, has 3 | ▲ Memory may peak at 75 GiB | Disks 45 % full',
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
