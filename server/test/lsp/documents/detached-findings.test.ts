import { strict as assert } from 'node:assert';
import { movedFindings } from '#server/lsp/documents/detached-findings';

describe('a finding of the slow rules after an edit', () => {
  // The finding underlines `host`, and its fix inserts text at the end.
  const path = 'a.yaml';
  const before = 'a: 1\nhost: b\nc: 2\n';
  const fixes = [{ title: '', safe: false, alsoAt: [], edits: [{ path, from: 18, to: 18, text: 'd: 3\n' }] }];
  const findings = [
    { path, from: 5, to: 9, text: '', code: 'a/b', severity: 'warning', related: [], fixes },
  ] as const;
  for (const [name, after, from, fixFrom] of [
    ['nothing', before, 5, 18],
    ['a line above', `#\n${before}`, 7, 20],
    ['a line directly above', 'a: 1\n#\nhost: b\nc: 2\n', 7, 20],
    ['a removed line', 'host: b\nc: 2\n', 0, 13],
    ['a value between the two', 'a: 1\nhost: bb\nc: 2\n', 5, 19],
    ['the place of the fix', `${before}# end`, 5, undefined],
    ['the underlined word', 'a: 1\nhosts: b\nc: 2\n', undefined, undefined],
  ] as const)
    it(`of ${name}`, () => {
      const moved = movedFindings(
        { key: 'key', findings, texts: new Map([[path, before]]) },
        new Map([[path, after]]),
      );
      const [finding] = moved.findings;
      assert.deepEqual([finding?.from, finding?.fixes[0]?.edits[0]?.from], [from, fixFrom]);
      assert.equal(moved.key, fixFrom === undefined ? undefined : 'key');
    });

  // Long texts are compared in slices, whose ends must not matter.
  for (const length of [57, 58, 59, 64, 4090, 4091, 4096, 10_000])
    it(`moves by an inserted line between ${length} other characters on each side`, () => {
      const padded = (text: string) => new Map([[path, '#'.repeat(length) + text + '#'.repeat(length)]]);
      const at = (from: number) => ({
        ...findings[0],
        fixes: [],
        from: length + from,
        to: length + from + 1,
      });
      const slow = { key: 'key', findings: [at(3), at(5)], texts: padded(before) };
      assert.deepEqual(movedFindings(slow, padded('a: 1\n#\nhost: b\nc: 2\n')).findings, [at(3), at(7)]);
    });
});
