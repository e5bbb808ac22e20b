import { strict as assert } from 'node:assert';
import { render } from '#core/base/messages/message';
import { importFiles } from '#core/generate/import/import';
import { survive, why } from '#core/index';
import { readPasted } from '#core/input/import/read';
import { closedForms, openForms, unreadForms } from './saved-forms';

const label = (zone: string) =>
  `[{"key": "zone", "value": "${zone}"}, {"key": "host", "value": "h_${zone}"}]`;
const columns =
  'STORE_ID ADDRESS STORE_STATE_NAME LABEL CAPACITY AVAILABLE LEADER_COUNT LEADER_WEIGHT REGION_SCORE REGION_COUNT';
const rows = [
  columns.split(' '),
  ['1', '10.0.0.1:20160', 'Up', label('a'), '1.719TiB', '900GiB', '3000', '1', '576000.25', '6000'],
  ['1004', '10.0.0.2:20160', 'Up', label('b'), '1.719TiB', '900GiB', '3000', '1.125', '1250', '6000'],
  ['5', '10.0.0.3:20160', 'Down', label('c'), '1.719TiB', '900GiB', '0', '0.5', '1234567.891', '5990'],
  ['6', '10.0.0.4:20160', 'Up', 'NULL', '1.719TiB', '1.7TiB', '0', '1', '0', '10'],
];
const forms = { ...closedForms, ...openForms };
const options = { language: 'en' } as const;

/** Returns the stores as `pd-ctl store` lists them, or the refusal. */
function storesIn(
  text: string,
): { store: Record<string, unknown>; status: Record<string, unknown> }[] | string {
  const read = readPasted(text);
  if (!read?.ok) return read ? render(read.problem, 'en') : 'unknown';
  return read.result.flatMap(({ dumps = [] }) =>
    dumps.flatMap((dump) => JSON.parse([...dump.text].join('')).stores),
  );
}

function answersTo(text: string) {
  const files = [{ path: 'stores.txt', text }];
  return JSON.parse(
    JSON.stringify([why(files, options), survive(files, options), importFiles(files, options)]),
  );
}

describe('a table of stores', () => {
  const reference = closedForms.mysql?.(rows) ?? assert.fail();

  it('has the figures of its cells', () => {
    const stores = storesIn(reference);
    assert.ok(Array.isArray(stores));
    assert.deepEqual(
      stores.map(({ store, status }) => [
        store.id,
        status.leader_weight,
        status.region_score,
        status.region_count,
      ]),
      [
        [1, 1, 576_000.25, 6000],
        [1004, 1.125, 1250, 6000],
        [5, 0.5, 1_234_567.891, 5990],
        [6, 1, 0, 10],
      ],
    );
  });

  for (const [name, write] of Object.entries(forms)) {
    const text = write(rows);

    it(`gives the same stores as ${name}, also indented or quoted`, () => {
      for (const prefix of ['', '    ', '> '])
        assert.deepEqual(storesIn(text.replace(/^(?=.)/gm, prefix)), storesIn(reference), prefix);
    });

    it(`is never read with a cut row as ${name}, unless a warning says so`, () => {
      const whole = storesIn(text);
      const from = text.indexOf('10.0.0.3');
      for (let length = from; length < text.indexOf('1234567') + 80 && length < text.length; length++) {
        const read = readPasted(text.slice(0, length));
        if (!read?.ok || read.result.some(({ warnings = [] }) => warnings.length > 0)) continue;
        const stores = storesIn(text.slice(0, length));
        assert.deepEqual(
          stores,
          whole.slice(0, name in closedForms ? 4 : Math.max(3, stores.length)),
          text.slice(from, length),
        );
      }
    });

    it(`is refused as ${name} if dots replace a row`, () => {
      assert.equal(typeof storesIn(text.replace(/^.*10\.0\.0\.2.*$/m, '...')), 'string');
    });
  }

  // The ticket has a second table, which earns a warning.
  const plainForms = Object.entries(forms).filter(([name]) => name !== 'Markdown in a ticket');
  for (const [name, write] of plainForms)
    it(`gives the same answers of why, survive and import as ${name}`, () => {
      const wanted = answersTo(reference);
      assert.ok(wanted.every(({ ok }: { ok: boolean }) => ok));
      assert.deepEqual(answersTo(write(rows)), wanted);
    });

  // The heartbeats of a store that is Up and of one that is Offline, and how the latter is read.
  for (const [newest, other, wanted] of [
    ['2026-12-31 16:12:52', '2026-12-31 16:10:55.0', '2026-12-31 16:10:55.0'],
    ['31.12.2026 16:12', '03.12.2026 16:10', '2026-12-03 16:10:00'],
    ['2026/12/31 16:12', '2026/1/2 6:10:55', '2026-01-02 06:10:55'],
    ['31/12/2026 16:12', '03/04/2026 16:10', '2026-04-03 16:10:00'],
    ['12/31/26 4:12 PM', '3/4/26 12:10 AM', '2026-03-04 00:10:00'],
    ['31.12.2026 16:12', '31.12.2026 16:11', '2026-12-31 16:12:00'],
    ['31.12.2026 16:12:00', '31.12.2026 16:11:00', '2026-12-31 16:11:00'],
    ['3/4/2026 16:12', '3/4/2026 16:10', 'refused'],
    ['46387.675', '46387.674', 'refused'],
  ])
    it(`reads the heartbeat ${other} beside ${newest} as ${wanted}`, () => {
      const stores = storesIn(
        `STORE_ID;ADDRESS;STORE_STATE_NAME;LAST_HEARTBEAT_TS\n1;a:1;Up;${newest}\n2;b:1;Offline;${other}\n`,
      );
      assert.equal(
        typeof stores === 'string'
          ? /ambiguous/.test(stores) && 'refused'
          : stores[1]?.status.last_heartbeat_ts,
        wanted,
      );
    });

  for (const [name, write] of Object.entries(unreadForms))
    it(`is refused for its layout as ${name}`, () =>
      assert.match(String(storesIn(write(rows))), /has a layout.*CSV/));

  for (const [name, text, wanted] of [
    ['fewer rows than its footer counts', openForms.psql?.(rows).replace('(4', '(5'), /counts 5 rows, but 4/],
    [
      'a number that a spreadsheet has hidden',
      'STORE_ID;ADDRESS;REGION_COUNT\n1;a:1;####\n',
      /“####” is not a value of REGION_COUNT/,
    ],
    ['a fraction of a Region', 'STORE_ID;ADDRESS;REGION_COUNT\n1;a:1;6.5\n', /“6.5” is not/],
    [
      'a comment that lists its columns',
      '# store_id, address\n# store_id,address\nglobal: {}\n',
      /^unknown$/,
    ],
    ['only its query', 'SELECT address,\n  store_state_name\nFROM tikv_store_status;\n', /^unknown$/],
  ] as const)
    it(`is not read from ${name}`, () => assert.match(String(storesIn(text ?? '')), wanted));
});
