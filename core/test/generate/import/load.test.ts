import { strict as assert } from 'node:assert';
import { render } from '#core/base/messages/message';
import { addToImport } from '#core/generate/import/addition';
import { type Imported, importFiles } from '#core/generate/import/import';
import { size, survive } from '#core/index';
import { box, display, instances, tsv, vertical, wrappings } from '../../input/import/pasted-texts';
import {
  before,
  grown,
  peak,
  printed,
  recorded,
  rowsOf,
  twoOutputs,
  type Values,
  valuesOf,
} from '../../input/import/statuses';
import { closedForms, openForms } from '../../input/import/tables/saved-forms';

const filesOf = (texts: readonly string[]) => texts.map((text, at) => ({ path: `${at}.txt`, text }));
const attempt = (...texts: string[]) => importFiles(filesOf(texts), { language: 'en' });

function imported(...texts: string[]): Imported {
  const answer = attempt(...texts);
  return answer.ok ? answer.result : assert.fail(render(answer.problem, 'en'));
}

function problemOf(...texts: string[]): string {
  const answer = attempt(...texts);
  return answer.ok ? assert.fail('It was imported.') : render(answer.problem, 'en');
}

const planOf = ({ files }: Imported) => String(files.find(({ path }) => path === 'topology.plan.yaml')?.text);
const keysOf = ({ result }: Imported) => result.measured.map(({ key, value }) => `${key.slice(9)}: ${value}`);
const between = (growth: Readonly<Record<string, number>>, start: Values = before) =>
  imported(printed(start), printed(grown(start, growth)));
const without = (values: Values, pattern: RegExp) =>
  Object.fromEntries(Object.entries(values).filter(([name]) => !pattern.test(name)));

const after = grown(before, peak);
const peakLoad = { seconds: 300, qps: 5000, reads: 0.9, prepared: 0, rowsRead: 20 };
const schema = 'CREATE TABLE orders (id char(36) PRIMARY KEY);\n';

describe('the import of SHOW GLOBAL STATUS', () => {
  it('writes the load between two outputs, and the source of each value', () => {
    const answer = imported(twoOutputs);
    assert.deepEqual(answer.result.load, peakLoad);
    assert.deepEqual(keysOf(answer), ['qps: 5000', 'reads: 90 %', 'connections: 300', 'costPerQuery: heavy']);
    assert.equal(planOf(answer).match(/^ {2}\w+: .* # SHOW GLOBAL STATUS, 5 min: /gm)?.length, 4);
    assert.deepEqual(answer.result.files, ['topology.plan.yaml']);
    assert.deepEqual([answer.result.outcome.status, answer.result.warnings], ['ok', []]);
    assert.match(String(answer.result.notes), /reads of MySQL’s replicas are missing/);
  });

  it('takes the busiest period of more outputs, in any order', () => {
    const later = grown(after, { Questions: 300_000, Uptime: 300 });
    assert.deepEqual(imported(...[later, before, after, before].map(printed)).result.load, peakLoad);
  });

  it('writes no QPS from one output, and gives the command for two', () => {
    const answer = imported(printed(before));
    const { load, missing, outcome } = answer.result;
    assert.deepEqual(
      [load?.qps, load?.seconds, load?.sinceStart, outcome.status],
      [1000, 864_000, true, 'warning'],
    );
    assert.deepEqual(keysOf(answer), ['reads: 92.6 %', 'connections: 900', 'costPerQuery: heavy']);
    assert.match(missing.at(-1)?.command ?? '', /STATUS; DO SLEEP\(300\); SHOW GLOBAL STATUS' > status\.tmp/);
  });

  for (const [name, texts, isOffered] of [
    ['a schema', [schema], true],
    ['a schema with a load', [schema, twoOutputs], false],
    ['a TiDB cluster', [display(instances), schema], false],
  ] as const)
    it(`${isOffered ? 'offers' : 'does not offer'} that command for ${name}`, () => {
      const { missing } = imported(...texts).result;
      assert.equal(
        missing.some(({ command }) => command.includes('SHOW GLOBAL STATUS')),
        isOffered,
      );
    });

  // The counters grew by this much while the applications ran on MySQL 8.4.
  for (const [application, growth, reads, prepared, cost] of [
    [
      'PowerDNS',
      { Questions: 10_011, Com_select: 9992, Com_stmt_execute: 9987, Com_stmt_prepare: 16 },
      1,
      9971 / 10_011,
      'typical',
    ],
    [
      'Gitea',
      {
        Questions: 12_205,
        Com_begin: 81,
        Com_commit: 81,
        Com_insert: 555,
        Com_update: 249,
        Com_stmt_execute: 12_021,
        Com_stmt_prepare: 12_376,
      },
      1 - 966 / 12_205,
      0,
      'heavy',
    ],
    // Only two of BEGIN, COMMIT and ROLLBACK count for each statement that changes rows.
    [
      'Optuna',
      { Questions: 4704, Com_commit: 853, Com_rollback: 853, Com_insert: 666, Com_update: 120 },
      1 - (3 * 786) / 4704,
      0,
      'heavy',
    ],
    [
      'MediaWiki',
      {
        Questions: 6152,
        Com_begin: 599,
        Com_commit: 599,
        Com_delete: 54,
        Com_insert: 169,
        Com_replace: 231,
        Com_update: 96,
      },
      1 - (3 * 550) / 6152,
      0,
      'heavy',
    ],
    ['80 % prepared', { Questions: 1000, Com_stmt_execute: 810, Com_stmt_prepare: 10 }, 1, 0.8, 'typical'],
    ['just below 80 %', { Questions: 100_000, Com_stmt_execute: 79_999 }, 1, 0.8, 'heavy'],
  ] as const)
    it(`finds the reads and the cost of ${application}`, () => {
      const answer = between({ ...growth, Uptime: 10 }, valuesOf('mysql-8.4.2'));
      const { load } = answer.result;
      assert.ok(Math.abs(Number(load?.reads) - reads) < 0.001, `${load?.reads}`);
      assert.ok(Math.abs(Number(load?.prepared) - prepared) < 0.001, `${load?.prepared}`);
      assert.equal(keysOf(answer).at(-1), `costPerQuery: ${cost}`);
    });

  for (const [name, growth, warning] of [
    ['1,000 rows a query', { Innodb_rows_read: 1.5e9 }, /^$/],
    ['more rows', { Innodb_rows_read: 3e9 }, /reads 2,000 rows.*does not hold/],
    ['a wait of a day', { Uptime: 86_400 }, /apart, so .* is a mean/],
    ['stored programs', { Com_select: 5_850_000 }, /ran 4 statements for each query/],
    ['an idle server', { Questions: 2 }, /less than one query a second/],
  ] as const)
    it(`has the right warning for ${name}, also in the plan file`, () => {
      const answer = between({ ...peak, ...growth });
      const { warnings, measured } = answer.result;
      assert.match(warnings.join(), warning);
      if (measured.length > 0) for (const text of warnings) assert.ok(planOf(answer).includes(text), text);
    });

  it('leaves out what the output has no counters for', () => {
    const answer = imported(...[before, after].map((one) => printed(without(one, /^Com_|rows|Threads/))));
    assert.deepEqual([answer.result.load, keysOf(answer)], [{ seconds: 300, qps: 5000 }, ['qps: 5000']]);
  });

  describe('real outputs', () => {
    // Each server had run 175 queries, and 100 of them reused a prepared statement. MariaDB has Rows_read.
    for (const [server, seconds, rows] of [
      ['mariadb-10.11', 13, 1763],
      ['mysql-5.7.20', 11, 1280],
      ['mysql-8.0.33', 8, 272],
      ['mysql-8.4.2', 28, 1272],
      ['mysql-9.6.0', 10, 1270],
    ] as const)
      it(`reads that of ${server}, and repeats none of its text`, () => {
        const answer = imported(recorded(server));
        const { load, warnings } = answer.result;
        assert.deepEqual(
          [load?.seconds, load?.prepared, load?.rowsRead, warnings],
          [seconds, 0.571, Number((rows / 175).toFixed(3)), []],
        );
        assert.doesNotMatch(JSON.stringify(answer), /PUBLIC KEY|MIIB|\.pem|OpenSSL|Buffer pool|270102/);
      });

    // Hundreds of counters are 0 and look alike, so only those that the load needs are kept.
    const varied = Object.entries(valuesOf('mysql-8.4.2')).filter(
      ([name, value]) => `${value}` !== '0' || name in before || name in peak,
    );
    const real = grown(Object.fromEntries(varied), { Questions: 12_000_000_000, Uptime: 4_000_000 });
    const oneLine = Object.fromEntries(
      Object.entries(real).map(([name, value]) => [name, `${value}`.replaceAll('\n', '')]),
    );
    const assertRead = (values: Values, print: (values: Values) => string) => {
      const [first = '', second = ''] = [values, grown(values, peak)].map(print);
      for (const texts of [[second, first], [first + second], [`${second}\n${first}`]]) {
        const { load, warnings } = imported(...texts).result;
        assert.deepEqual(load, peakLoad);
        assert.deepEqual(
          warnings.filter((one) => !/not a row/.test(one) || texts.length > 1),
          [],
        );
      }
    };
    for (const [name, form] of Object.entries({ ...closedForms, ...openForms }))
      it(`reads two in the form of ${name}`, () => assertRead(oneLine, (values) => form(rowsOf(values))));

    for (const [name, form] of Object.entries({
      ...wrappings,
      'mysql -B --raw': (rows) => rows.map((row) => `${row.join('\t')}\n`).join(''),
      'tabs without trailing blanks': (rows) => tsv(rows).replace(/\t$/gm, ''),
      'a mail': (rows) => box(rows).replace(/^(?=.)/gm, '> '),
      information_schema: ([, ...rows]) =>
        vertical([
          ['VARIABLE_NAME', 'VARIABLE_VALUE'],
          ...rows.map((row) => row.map((cell) => cell.toUpperCase())),
        ]),
    } satisfies typeof wrappings))
      it(`reads a value of several lines in the form of ${name}`, () =>
        assertRead(real, (values) => form(rowsOf(values))));
  });

  describe('bad input', () => {
    const restarted = {
      ...before,
      Com_insert: 9000,
      Com_select: 90_000,
      Innodb_rows_read: 9,
      Connections: 9,
      Queries: 99_000,
      Questions: 99_000,
      Uptime: 120,
    };
    const started = (time: string) => ({
      Innodb_buffer_pool_load_status: `Buffer pool(s) load completed at ${time}`,
    });
    for (const [name, one, other, cause] of [
      ['a restart', before, restarted, /restarted.*10 days in one, and only 2 min/],
      ['a restart after an hour', { ...before, Uptime: 3600 }, restarted, /seems to have restarted/],
      [
        'a restart after ten minutes',
        { ...before, Uptime: 600, ...started('270102 5:00:00') },
        { ...restarted, ...started('270102 5:11:00') },
        /different times at which InnoDB started/,
      ],
      ['falling queries', before, grown(after, { Questions: -2_000_000 }), /^Questions falls.*two servers/],
      ['falling inserts', before, grown(after, { Com_insert: -150_001 }), /^Com_insert falls.*two servers/],
      ['outputs 9 s apart', before, grown(before, { ...peak, Uptime: 9 }), /only 9 s apart/],
      ['one output twice', before, before, /only 0 s apart/],
      [
        'the counters of one connection',
        { ...before, Questions: 3 },
        { ...after, Questions: 4 },
        /only one connection/,
      ],
      ['an output without Uptime', before, without(after, /Uptime/), /lacks Uptime/],
      [
        'a number that a spreadsheet has rounded',
        before,
        { ...after, Questions: '8.655E+08' },
        /Questions is not a whole number/,
      ],
    ] as const)
      it(`refuses ${name}, in either order`, () => {
        assert.match(problemOf(printed(one), printed(other)), cause);
        assert.match(problemOf(printed(other) + printed(one)), cause);
      });

    it('accepts a server that had just started', () =>
      assert.equal(between({ ...peak, Uptime: 3600 }, valuesOf('mariadb-10.11')).result.load?.seconds, 3600));

    for (const command of ['mysql> show status;', 'mysql> SHOW SESSION STATUS;', '$ mysql -e "SHOW STATUS"'])
      it(`refuses the output of ${command}`, () =>
        assert.match(problemOf(`${command}\n${printed(before)}`), /without GLOBAL/));

    it('gives no other load for two outputs that are cut off anywhere', () => {
      for (const form of Object.values(wrappings)) {
        const text = [before, { ...after, Uptime_since_flush_status: 1 }]
          .map((one) => form(rowsOf(one)))
          .join('');
        for (let end = 0; end < text.length; end += 7) {
          const answer = attempt(text.slice(0, end));
          const { load, warnings = [] } = answer.ok ? answer.result.result : {};
          if (load && !load.sinceStart && warnings.length === 0) assert.deepEqual(load, peakLoad);
        }
      }
    });

    it('leaves out SHOW VARIABLES and the status of a TiDB', () => {
      for (const values of [
        { max_connections: 151, init_connect: 'a\nb' },
        { Ssl_cipher: '', Uptime: 50 },
      ]) {
        const { load, warnings } = imported(display(instances), display(instances) + printed(values)).result;
        assert.equal(load, undefined);
        assert.match(warnings.join(), /line \d+/i);
      }
    });
  });

  for (const language of ['en', 'zh-cn'] as const)
    describe(`added to an earlier import in ${language}`, () => {
      const first = (text: string) => {
        const answer = importFiles(filesOf([text]), { language });
        return answer.ok ? planOf(answer.result) : '';
      };
      const added = (plan: string, text: string) => {
        const folder = { topology: 'topology.yaml', files: [{ path: 'topology.plan.yaml', text: plan }] };
        const answer = addToImport(folder, filesOf([text]), { language });
        return answer.ok ? answer.result : assert.fail(render(answer.problem, 'en'));
      };
      const busier = printed(before) + printed(grown(before, { ...peak, Uptime: 150 }));

      it('joins a schema, in either order', () => {
        for (const answer of [added(first(schema), twoOutputs), added(first(twoOutputs), schema)]) {
          for (const pattern of [/qps: 5000 #/, /name: orders/]) assert.match(planOf(answer), pattern);
          assert.ok(answer.result.missing.every(({ command }) => !/STATUS|prometheus/.test(command)));
        }
      });

      it('replaces an earlier measurement', () => {
        for (const earlier of [twoOutputs, printed(before)]) {
          const answer = added(first(earlier), busier);
          for (const pattern of [/qps: 10000 #/, /reads: 90 % #/]) assert.match(planOf(answer), pattern);
          assert.deepEqual(answer.result.warnings, []);
        }
      });

      // The second measurement has 10,000 QPS.
      for (const [written, kept] of [
        [17_000, 17_000],
        [7000, 10_000],
      ])
        it(`makes ${kept} of the user’s ${written} QPS, and says so once`, () => {
          const answer = added(first(twoOutputs).replace(/qps: .*/, `qps: ${written}`), busier);
          assert.match(planOf(answer), new RegExp(`qps: ${kept}\\b`));
          assert.equal(answer.result.warnings.length, 1);
        });

      it('adds no share of reads to a mix of statements', () => {
        const plan = `${first(schema)}  statements: { pointGet: 70 %, write: 30 % }\n`;
        assert.doesNotMatch(planOf(added(plan, twoOutputs)), /reads:/);
      });

      it('keeps a peak if only one output is added', () =>
        assert.deepEqual(added(first(twoOutputs), printed(before)).files, []));
    });

  describe('given to other commands', () => {
    const status = { path: 'status.txt', text: twoOutputs };
    const topology = {
      path: 'topology.yaml',
      text: 'pd_servers: [{ host: a }]\ntidb_servers: [{ host: a }]\ntikv_servers: [{ host: a }]\n',
    };

    it('is no cluster', () => {
      for (const command of [size, survive]) {
        const answer = command([status]);
        assert.match(JSON.stringify(answer), /names no TiKV or PD/);
      }
    });

    it('is named as not used beside a topology', () =>
      assert.match(JSON.stringify(size([topology, status])), /The load in status\.txt is not used/));
  });
});
