import { strict as assert } from 'node:assert';
import { applyPatch } from 'diff';
import { unifiedDiff } from '#server/cli/output/diff';

describe('a unified diff', () => {
  for (const [name, before, after] of [
    ['no final line break', 'a\nb', 'a\nc'],
    ['CRLF', 'a\r\nb\r\n', 'a\r\nc\r\n'],
    ['thousands of changed lines', `${'\ta\n'.repeat(2100)}z`, `${'  a\n'.repeat(2100)}z`],
  ] as const) {
    it(`applies to a file with ${name}`, () => {
      assert.equal(applyPatch(before, unifiedDiff('a.yaml', before, after)), after);
    });
  }
});
