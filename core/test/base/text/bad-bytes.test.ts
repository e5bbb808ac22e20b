import { strict as assert } from 'node:assert';
import { firstBadByte } from '#core/base/text/bad-bytes';

/** In each text, `?` stands for a bad byte. */
const rows: readonly (readonly [syntax: 'hash' | 'sql' | undefined, text: string, line?: number])[] = [
  ['hash', '# ?\na: 1 # ?\r\n  # ?'],
  ['hash', "a: it's # ?"],
  ['hash', 'config: |\n  level = "info" # ?'],
  ['hash', '# ?\n\na: ?', 3],
  ['hash', '# ?\ra: ?', 2],
  ['hash', '?: 1 # ?', 1],
  ['hash', 'a: b#?', 1],
  ['hash', 'a: "b # ?"', 1],
  ['hash', "a: 'it''s # ?'", 1],
  ['hash', 'a: b -- ?', 1],
  ['sql', '-- ?\n# ?\n/* a\n? */ SELECT 1; -- ?'],
  ['sql', "CREATE TABLE t (a int COMMENT 'it''s ?') comment='?';"],
  ['sql', "CREATE TABLE t (a int COMMENT '?\\', b int COMMENT 'b');", 1],
  ['sql', "CREATE TABLE t (\na enum('-- ?'));", 2],
  ['sql', 'CREATE TABLE `a # ?` (a int);', 1],
  ['sql', '/* ? */\n/*T![placement] PLACEMENT POLICY=`?` */', 2],
  [undefined, 'date,Store # ?', 1],
  [undefined, 'date,已用'],
];

describe('a bad byte', () => {
  for (const [syntax, text, line] of rows)
    it(`${line === undefined ? 'passes' : `is found in line ${line}`} in ${JSON.stringify(text)}`, () => {
      assert.equal(firstBadByte(text.replaceAll('?', '\ufffd'), syntax)?.line, line);
    });
});
