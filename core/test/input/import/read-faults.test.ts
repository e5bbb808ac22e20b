import { strict as assert } from 'node:assert';
import fc from 'fast-check';
import { render } from '../../../src/base/messages/message';
import { looksPasted, readPasted } from '../../../src/input/import/read';
import {
  created,
  info,
  nodesOf,
  shown,
  shownJson,
  statement,
  upTo,
  warningsOf,
  without,
} from './pasted-parts';
import { box, pods, stores, tsv, vertical, wrappings } from './pasted-texts';

describe('pasted output with a fault', () => {
  const query = 'mysql> select * from information_schema.tikv_store_status;\n';
  const problems: readonly (readonly [string, string, number, RegExp])[] = [
    ['a display without its last line', upTo(shown, 'Total'), 9, /Total nodes/],
    ['a display that ends in a row', upTo(shown, '/20180'), 8, /Total nodes/],
    ['a display that ends in its head', upTo(shown, 'ID'), 3, /Total nodes/],
    ['a display without its top', shown.slice(shown.indexOf('c:9000')), 2, /from its head/],
    ['a display that lost a row', shown.replace(/^b:.*\n/m, ''), 9, /4 rows, but 3/],
    ['cut JSON of TiUP', upTo(shownJson, '"role"'), 10, /JSON/],
    ['cut JSON of pd-ctl', '» store\n{\n  "count": 3,\n  "sto', 4, /JSON/],
    ['a box without its closing line', upTo(box(stores), '| 3'), 5, /closing line/],
    ['a box that ends in a row', upTo(box(stores), 'Disc'), 5, /row breaks off/],
    ['a box that ends in its header', query + upTo(box(stores), 'ADDRESS'), 2, /not complete/],
    ['a box that lost a row', box(stores).replace(/^\| 2.*\n/m, ''), 7, /3 rows, but 2/],
    ['a short last row of \\G', upTo(vertical(stores), 'Disc'), 15, /row breaks off/],
    ['\\G at a prompt without its count', query + upTo(vertical(stores), '3 rows'), 31, /rows in set/],
    ['a short last row with tabs', upTo(tsv(stores), '\tDisc'), 3, /row breaks off/],
    ['a cut last value', 'ADDRESS,STORE_STATE_NAME\na:20160,Disc', 2, /“Disc”/],
    ['a quote that never closes', 'TABLE_NAME;TABLE_ROWS;TABLE_COMMENT\na;1;"x\n', 2, /row breaks off/],
    ['a cut statement', upTo(vertical(created), '  KEY'), 2, /never closed/],
    [
      'a cut schema after other output',
      `${shown}$ cat a.sql\n${upTo(statement, '  KEY')}`,
      12,
      /never closed/,
    ],
    ['a short row of Pods', upTo(pods(['c-pd-0'], ['c-pd-1', '1/1', 'Error']), 'Error'), 3, /row breaks off/],
    [
      'Pods that are left out',
      pods(['c-pd-0'], ['c-pd-1']).replace('c-pd-1', '...\n$&'),
      3,
      /row breaks off/,
    ],
    ['two PD groups of Operator v2', pods(['a-pd-x7k2mq'], ['b-pd-x7k2mq']), 1, /PD groups a, b/],
  ];
  for (const [name, text, line, pattern] of problems) {
    it(`refuses ${name}`, () => {
      const read = readPasted(text);
      assert.ok(read?.ok === false);
      assert.match(render(read.problem, 'en'), pattern);
      assert.equal(read.line, line);
    });
  }

  const warnings: readonly (readonly [string, string, RegExp])[] = [
    ['a filter', `$ tiup cluster display shop -R tikv\n${shown}`, /filter/],
    ['stores without their state', tsv(without(stores, 'STORE_STATE_NAME')), /STORE_STATE_NAME/],
    ['stores without their labels', tsv(without(stores, 'LABEL')), /LABEL/],
    ['stores without their ids', tsv(without(stores, 'STORE_ID')), /STORE_ID/],
    ['a last value that may be cut', tsv(stores).trimEnd(), /line 4 without a line break/],
    ['a table of another kind', shown + box([['a'], ['1']]), /line 11 is in no known format/],
  ];
  for (const [name, text, pattern] of warnings)
    it(`warns of ${name}`, () => assert.match(warningsOf(text).join(), pattern));

  it('takes the exit code that TiUP prints after its JSON as a part of the output', () =>
    assert.deepEqual(readPasted(`${shownJson}\n{"exit_code":0}\n`), readPasted(shownJson)));

  const others = {
    nothing: '',
    'a topology': 'global:\n  user: tidb\ntikv_servers:\n  - host: a\n',
    'a manifest': 'kind: TidbCluster\nmetadata:\n  annotations:\n    a: |\n      {"rules": []}\n',
    'placement policies': 'CREATE PLACEMENT POLICY p FOLLOWERS=4;\nALTER TABLE t PLACEMENT POLICY=p;\n',
    'a query': 'SELECT\ntable_name, table_rows\nFROM information_schema.tables;\n',
    'other JSON': '{"name": "x"}',
    CLUSTER_CONFIG: box([
      ['TYPE', 'INSTANCE', 'KEY', 'VALUE'],
      ['pd', 'a:2379', 'k', 'v'],
    ]),
    'a cluster of DM': shown.replace('tidb', 'dm'),
  };
  for (const [name, text] of Object.entries(others)) {
    it(`does not know ${name}`, () =>
      assert.deepEqual([readPasted(text), looksPasted(text)], [undefined, false]));
  }

  it('never throws if a piece is missing, and reports a position inside the text', () => {
    const wrapped = Object.values(wrappings).flatMap((wrap) => [stores, info, created].map(wrap));
    const texts = fc.array(fc.constantFrom(shown, shownJson, pods(['c-pd-0']), ...wrapped), {
      minLength: 1,
      maxLength: 3,
    });
    fc.assert(
      fc.property(texts, fc.nat(), fc.nat(3000), (list, from, length) => {
        const whole = list.join('\n');
        const text = whole.slice(0, from % whole.length) + whole.slice((from % whole.length) + length);
        const read = readPasted(text);
        if (read?.ok === false) assert.ok(read.line && read.line <= text.split('\n').length);
      }),
      { numRuns: 500 },
    );
  });

  it('returns all nodes or none, wherever output with a closing line is truncated', () => {
    for (const whole of [shown, shownJson, box(stores), query + vertical(stores)]) {
      for (let length = 0; length < whole.length; length++) {
        const text = whole.slice(0, length);
        if (readPasted(text)?.ok) assert.deepEqual(nodesOf(text), nodesOf(whole), text);
      }
    }
  });
});
