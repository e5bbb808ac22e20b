import { strict as assert } from 'node:assert';
import { moveMarks } from '../../src/marks';

/** A text with two marked stores and two identical lines. */
const text = 'tikv:\n  - host: a\n    port: 1\n  - host: b\n    port: 1';
const marks = [{ line: 1 }, { line: 3 }];

const edits: readonly (readonly [what: string, now: string, lines: readonly number[]])[] = [
  ['nothing changed', text, [1, 3]],
  ['a word typed in a marked line', text.replace('host: a', 'host: aa'), [1, 3]],
  ['a line typed above', `# new\n${text}`, [2, 4]],
  ['a line break before the dash', text.replace('  - host: b', '  \n  - host: b'), [1, 4]],
  ['a line break at the end of a marked line', text.replace('host: a', 'host: a\n'), [1, 4]],
  ['a line typed below', `${text}\npd:`, [1, 3]],
  ['the line before deleted', text.replace('tikv:\n', ''), [0, 2]],
  ['a marked line deleted', text.replace('  - host: a\n', ''), [2]],
  ['lines typed at both ends', `# new\n${text}\npd:`, [2, 4]],
  [
    'a line above, and another indentation, as formatters do',
    `# new\n${text.replaceAll('  -', '-')}`,
    [2, 4],
  ],
  ['a marked line twice', `# new\n${text}\n  - host: b`, [2]],
  ['everything deleted', '', []],
];

describe('marks on lines that are edited', () => {
  for (const [what, editedText, lines] of edits) {
    it(what, () =>
      assert.deepEqual(
        moveMarks(marks, text, editedText).map(({ line }) => line),
        lines,
      ),
    );
  }
});
