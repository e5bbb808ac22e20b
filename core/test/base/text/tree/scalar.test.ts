import assert from 'node:assert/strict';
import { parseFile } from '#core/base/text/parse';
import type { ScalarNode } from '#core/base/text/tree/node';
import {
  type FieldValue,
  isNull,
  readBoolean,
  readInteger,
  type ScalarProfile,
} from '#core/base/text/tree/scalar';
import { asMap, find } from '#core/base/text/tree/walk';

/**
 * Text; then as integer and as boolean. A problem stands in brackets. Checked against go-yaml v3.0.1
 * into typed fields, and sigs.k8s.io/yaml v1.4.0 followed by a decode into typed fields.
 */
const tiup = `
1                     | 1       | [type]
-1                    | -1      | [type]
+1                    | 1       | [type]
007                   | 7       | [type]
0777                  | 511     | [type]
08                    | 8       | [type]
0o17                  | 15      | [type]
-0o17                 | -15     | [type]
0x1F                  | 31      | [type]
-0x10                 | -16     | [type]
0b101                 | 5       | [type]
4_000                 | 4000    | [type]
_1                    | [type]  | [type]
1_                    | 1       | [type]
4000.7                | 4000    | [type]
-0.5                  | 0       | [type]
.5                    | 0       | [type]
5.                    | 5       | [type]
1e3                   | 1000    | [type]
12e                   | [type]  | [type]
9223372036854775808   | [range] | [type]
1e30                  | [range] | [type]
.inf                  | [range] | [type]
.nan                  | [range] | [type]
~                     | [null]  | [null]
null                  | [null]  | [null]
nULL                  | [type]  | [type]
true                  | [type]  | true
tRUE                  | [type]  | [type]
yes                   | [type]  | true
yEs                   | [type]  | [type]
off                   | [type]  | false
n                     | [type]  | false
"1"                   | [quoted]| [type]
'1.5'                 | [quoted]| [type]
"yes"                 | [type]  | true
"true"                | [type]  | [quoted]
""                    | [type]  | [type]
abc                   | [type]  | [type]
1:30                  | [type]  | [type]
2001-01-01            | [type]  | [type]
0x                    | [type]  | [type]
16GB                  | [type]  | [type]
10.0.1.1              | [type]  | [type]
+                     | [type]  | [type]
--1                   | [type]  | [type]
!!str 1               | [type]  | [type]
!!int "1"             | 1       | [type]
!x 1                  | [type]  | [type]
{{ .x }}              | [template] | [template]
`;

const kubernetes = `
1        | 1        | [type]
0777     | 511      | [type]
1_000    | 1000     | [type]
3.0      | 3        | [type]
3.5      | [type]   | [type]
~        | [null]   | [null]
yes      | [type]   | true
no       | [type]   | false
on       | [type]   | true
y        | [type]   | true
true     | [type]   | true
"true"   | [type]   | [quoted]
"no"     | [type]   | [quoted]
"3"      | [quoted] | [type]
10Gi     | [type]   | [type]
2001-01-01 | [type] | [type]
`;

const yaml12 = `
1        | 1        | [type]
0777     | 777      | [type]
0o17     | 15       | [type]
1_000    | [type]   | [type]
0b1      | [type]   | [type]
1.0      | 1        | [type]
1.5      | [type]   | [type]
yes      | [type]   | [type]
True     | [type]   | true
60 %     | [type]   | [type]
~        | [null]   | [null]
`;

function scalarOf(text: string): ScalarNode {
  const node = find(asMap(parseFile('x.yaml', `v: ${text}\n`).documents[0]?.root), 'v')?.value;
  assert.equal(node?.kind, 'scalar', text);
  return node;
}

function shown(reading: FieldValue<number | boolean>): string {
  return reading.ok ? String(reading.value) : `[${reading.problem}]`;
}

function check(profile: ScalarProfile, table: string): void {
  for (const row of table.trim().split('\n')) {
    const [text = '', ...wants] = row.split('|').map((cell) => cell.trim());
    it(`${profile}: ${text}`, () => {
      const node = scalarOf(text);
      const got = [readInteger(node, profile), readBoolean(node, profile)];
      assert.deepEqual(got.map(shown), wants);
      assert.equal(isNull(node, profile), wants[0] === '[null]');
    });
  }
}

describe('text/scalar', () => {
  check('tiup', tiup);
  check('kubernetes', kubernetes);
  check('yaml12', yaml12);
});
