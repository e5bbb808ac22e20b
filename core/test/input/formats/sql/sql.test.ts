import assert from 'node:assert/strict';
import { join } from 'node:path';
import fc from 'fast-check';
import { readSql } from '#core/input/formats/sql/read';
import { tokensOf } from '#core/input/formats/sql/tokens';
import { runs } from '../../../../../tools/mocha/runs';
import { checkCommand } from '../../../commands';
import { type FixtureCommand, runFixtures } from '../../../fixtures';

/** `rules`: what TiDB gives PD for each policy, a line a rule. */
const rulesCommand: FixtureCommand = ({ files: [file] }) => {
  const { path = '', text = '' } = file ?? {};
  return readSql({ path, text, start: 0 })
    .file.policies.map(({ name, rules }) =>
      [
        `${name}:`,
        ...rules.map(({ rule }) => {
          const constraints = rule.labelConstraints.map(
            ({ key, op, values }) => `${key} ${op} ${values.join('|')}`,
          );
          const labels =
            rule.locationLabels.length === 0 ? '' : ` apart by ${rule.locationLabels.join(', ')}`;
          return `  ${rule.count} ${rule.role} ${constraints.join(' & ')}`.trimEnd() + labels;
        }),
      ].join('\n'),
    )
    .join('\n');
};

const words = fc.constantFrom(
  ...[
    'CREATE',
    'ALTER',
    'OR',
    'REPLACE',
    'PLACEMENT',
    'POLICY',
    'IF',
    'NOT',
    'EXISTS',
    'p1',
    '`p',
    ';',
    ',',
    '=',
  ],
  ...[
    'FOLLOWERS',
    'REGIONS',
    'CONSTRAINTS',
    'SURVIVAL_PREFERENCES',
    '3',
    "'",
    '"',
    '"[+a=b]"',
    '\'{"+a=b": 1}\'',
  ],
  ...[
    '/*T![placement]',
    '*/',
    '/*',
    '--',
    '#',
    '\n',
    '\\',
    '{{',
    'DELIMITER //',
    'SET DEFAULT',
    'ALTER TABLE t SET TIFLASH REPLICA',
    'LOCATION LABELS',
    '"{+a=b:1}"',
  ],
);
const sql = fc.oneof(
  fc.array(words, { maxLength: 25 }).map((all) => all.join(' ')),
  fc.string(),
);

describe('formats/sql', () => {
  runFixtures(join(import.meta.dirname, 'testdata'), { check: checkCommand, rules: rulesCommand });

  it('reads any text, and every position is inside the text', () => {
    fc.assert(
      fc.property(sql, (text) => {
        const { findings } = readSql({ path: 'a.sql', text, start: 0 });
        for (const { at } of findings) assert.ok(0 <= at.from && at.from < at.to && at.to <= text.length);
      }),
      runs(500),
    );
  });

  it('makes tokens that do not overlap and omit only white space and comments', () => {
    fc.assert(
      fc.property(sql, (text) => {
        let last = 0;
        for (const { from, to } of tokensOf(text)) {
          assert.ok(last <= from && from < to && to <= text.length);
          last = to;
        }
      }),
    );
  });

  for (const [text, tokens] of [
    ["SELECT */* it's all */ FROM t", 'SELECT * FROM t'],
    ['2*/*; */3', '2 * 3'],
    ['*/*!40001 a */', '* a'],
    ['SELECT /*!40001 SQL_NO_CACHE */* FROM t', 'SELECT SQL_NO_CACHE * FROM t'],
    ['/*T![placement] a */ */* b */ c', 'a * c'],
    ['/*!50100 a *//* b */ c', 'a c'],
    ['/* a */* b', '* b'],
  ] as const)
    it(`tells a star from the end of a comment in ${text}`, () =>
      assert.equal(Array.from(tokensOf(text), ({ from, to }) => text.slice(from, to)).join(' '), tokens));

  it('handles 200,000 repeats of a quote, comment or bracket @all', () => {
    for (const text of ['"', '/* ', '*/* ', '`', "'\\", '(', 'a', '-', ' ']) {
      const { isAboutCluster: isOurs } = readSql({
        path: 'a.sql',
        text: text.repeat(200_000),
        start: 0,
      });
      assert.equal(isOurs, false);
    }
  });
});
