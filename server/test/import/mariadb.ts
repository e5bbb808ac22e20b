/** What a real MariaDB and its clients print, through `import`. The server has only a socket, in a temporary folder. */

import { strict as assert } from 'node:assert';
import { type ChildProcess, execFileSync, spawn, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir, userInfo } from 'node:os';
import { join } from 'node:path';
import { setTimeout } from 'node:timers/promises';
import { render } from '#core/base/messages/message';
import { randomStream } from '#core/base/random';
import { importFiles } from '#core/generate/import/import';
import type { DesignResult } from '#core/model/results/design-result';
import type { ImportResult } from '#core/model/results/import-result';
import { drawMigration } from '../../../tools/fuzz/migrations';
import { runs } from '../../../tools/mocha/runs';
import { Desk } from '../cli/command';
import { patienceMs } from './servers/run';

const schema = `
CREATE DATABASE shop CHARACTER SET utf8mb4; USE shop;
CREATE TABLE customers (id char(36) PRIMARY KEY COMMENT 'was AUTO_INCREMENT | it''s (a UUID', doc json);
CREATE TABLE orders (
  id bigint AUTO_INCREMENT PRIMARY KEY, \`key\` int UNIQUE, customer char(36), note varchar(200),
  FOREIGN KEY (customer) REFERENCES customers (id)
) COMMENT 'a; b | c';
CREATE TABLE events (day date, id int, PRIMARY KEY (day, id)) PARTITION BY RANGE COLUMNS (day) (
  PARTITION old VALUES LESS THAN ('2020-01-01'), PARTITION new VALUES LESS THAN (MAXVALUE));
CREATE TABLE \`日志: #1\` (line int) PARTITION BY HASH (line) PARTITIONS 3;
CREATE VIEW open_orders AS SELECT id FROM orders;
CREATE TRIGGER trim_note BEFORE INSERT ON orders FOR EACH ROW SET NEW.note = trim(NEW.note);
CREATE PROCEDURE archive() CREATE TABLE archived (id int);
INSERT INTO orders (note) SELECT repeat('x', 200) FROM seq_1_to_2000;
ANALYZE TABLE orders;`;

/** Name, primary, indexes, partitions. */
const expected = [
  ['customers', undefined, 0, undefined],
  ['events', 'sequential', 0, 2],
  ['orders', 'auto_increment', 2, undefined],
  ['日志: #1', undefined, 0, 3],
] as const;

const formats = { box: ['--table'], batch: ['--batch'], vertical: ['--vertical'] };

function imported(...texts: string[]) {
  const files = texts.map((text, at) => ({ path: `${at}.txt`, text }));
  const answer = importFiles(files, { language: 'en' });
  if (!answer.ok) assert.fail(render(answer.problem, 'en'));
  return answer.result;
}

function assertKeys(texts: string[], prefix: string): void {
  const { tables } = imported(...texts).result;
  assert.deepEqual(
    tables.map(({ name, primary, indexes, partitions }) => [name, primary, indexes, partitions]).sort(),
    expected.map(([name, ...rest]) => [prefix + name, ...rest]),
  );
}

/** Each table of a database: its name, how its key rises, its secondary indexes, and its partitions. */
const catalogueQuery = `
SELECT t.table_name,
  coalesce((SELECT CASE WHEN extra LIKE '%auto_increment%' THEN 'auto_increment' WHEN data_type LIKE 'date%' THEN 'sequential' END
    FROM information_schema.columns c JOIN information_schema.statistics s USING (table_name, column_name)
    WHERE c.table_schema = database() AND s.table_schema = database() AND table_name = t.table_name
    AND index_name = 'PRIMARY' AND seq_in_index = 1), '-'),
  (SELECT count(DISTINCT index_name) FROM information_schema.statistics
    WHERE table_schema = database() AND table_name = t.table_name AND index_name <> 'PRIMARY'),
  (SELECT count(partition_name) FROM information_schema.partitions
    WHERE table_schema = database() AND table_name = t.table_name)
FROM information_schema.tables t WHERE table_schema = database() AND table_type = 'BASE TABLE'`;

/** Flyway's files with two statements each, in the order of a shell. A temporary table lasts to the end of its file. */
function asFlywayFiles(statements: readonly string[]) {
  const temporary = statements.findIndex((statement) => statement.includes('TEMPORARY'));
  const texts: string[] = [];
  for (const [at, statement] of statements.entries()) {
    const file = Math.floor((temporary < 0 ? at : Math.min(at, temporary)) / 2);
    texts[file] = `${texts[file] ?? ''}${statement};\n`;
  }
  return texts
    .map((text, at) => ({ path: `V${at + 5}__step.sql`, text }))
    .sort((a, b) => (a.path < b.path ? -1 : 1));
}

describe('import from a real MariaDB', function () {
  this.timeout(patienceMs);
  let folder = '';
  let server: ChildProcess | undefined;
  // Debian has the server in /usr/sbin.
  const env = { PATH: `${process.env.PATH}:/usr/sbin` };
  const connection = () => [
    '--no-defaults',
    `--socket=${join(folder, 'socket')}`,
    '--protocol=socket',
    '--user=root',
  ];
  const client = (program: string, ...args: string[]) =>
    execFileSync(program, [...connection(), '--default-character-set=utf8mb4', ...args], {
      encoding: 'utf8',
      env,
    });
  const dump = (...args: string[]) => client('mysqldump', ...args);

  before(async () => {
    folder = mkdtempSync(join(tmpdir(), 'regionwise-mariadb-'));
    const options = [
      '--no-defaults',
      `--datadir=${join(folder, 'data')}`,
      `--user=${userInfo().username}`,
      '--innodb-log-file-size=4M',
      '--innodb-flush-log-at-trx-commit=0',
      '--innodb-file-per-table=0',
      '--debug-no-sync',
    ];
    execFileSync(
      'mariadb-install-db',
      [...options, '--auth-root-authentication-method=normal', '--skip-test-db', '--skip-name-resolve'],
      { env, stdio: 'pipe' },
    );
    server = spawn('mariadbd', [...options, '--skip-networking', `--socket=${join(folder, 'socket')}`], {
      env,
      stdio: 'ignore',
    });
    for (
      let tries = 0;
      spawnSync('mariadb-admin', [...connection(), 'ping'], { env }).status !== 0;
      tries++
    ) {
      assert.ok(tries < 300 && server.exitCode === null, 'MariaDB did not start');
      await setTimeout(100);
    }
    client('mariadb', '--execute', schema);
  });

  after(async () => {
    if (server?.kill('SIGKILL')) await once(server, 'exit');
    rmSync(folder, { recursive: true, force: true });
  });

  for (const [args, prefix] of [
    ['--no-data --routines shop', 'shop.'],
    ['--no-data --all-databases', 'shop.'],
    ['--no-data --compact shop', ''],
    ['--no-data --skip-quote-names --databases shop', 'shop.'],
    ['--databases shop', 'shop.'],
  ] as const)
    it(`reads mysqldump ${args}`, () => assertKeys([dump(...args.split(' '))], prefix));

  for (const [format, flags] of Object.entries(formats)) {
    const query = (sql: string) => client('mariadb', ...flags, '--database=shop', '--execute', sql);

    it(`reads SHOW CREATE TABLE as ${format}`, () => {
      const names = [...expected.map(([name]) => name), 'open_orders'];
      assertKeys([query(names.map((name) => `SHOW CREATE TABLE \`${name}\`;`).join(''))], '');
    });

    it(`joins information_schema.TABLES as ${format} to a dump`, () => {
      const texts = [
        dump('--no-data', '--compact', 'shop'),
        query('SELECT * FROM information_schema.TABLES'),
      ];
      assertKeys(texts, 'shop.');
      const sql = `SELECT table_rows, data_length + index_length FROM information_schema.TABLES WHERE table_name = 'orders'`;
      const counts = client('mariadb', '--skip-column-names', '--execute', sql).split('\t').map(Number);
      const { result, files } = imported(...texts);
      const orders = result.tables.find(({ name }) => name === 'shop.orders');
      assert.deepEqual([orders?.rows, orders?.dataBytes], counts);
      assert.match(
        String(files.find(({ path }) => path === 'topology.plan.yaml')?.text),
        /^ {2}innodbSize: \d/m,
      );
    });
  }

  describe('samples of rows', () => {
    let desk: Desk;
    before(() => {
      desk = new Desk();
      client(
        'mariadb',
        '--execute',
        `CREATE DATABASE big CHARACTER SET utf8mb4; USE big;
        CREATE TABLE \`订单 1\` (id int PRIMARY KEY, note text, hash varbinary(16), price decimal(12,2), at datetime(3),
          kind enum('a','b'), flag bit(1), doc json, wait time, twice int AS (id * 2), KEY (note(8)), KEY (at));
        INSERT INTO \`订单 1\` (id, note, hash, price, at, kind, flag, doc, wait)
          SELECT seq, if(seq % 9, concat('"MARKED" 备注'';\\nDROP TABLE MARKED;\\t\\\\', seq), NULL), unhex(md5(seq)), seq / -7,
          from_unixtime(seq * 999), 1 + seq % 2, seq % 2, json_object('k', seq), sec_to_time(seq) FROM seq_1_to_6000;
        ANALYZE TABLE \`订单 1\``,
      );
    });
    after(() => {
      desk.clear();
      client('mariadb', '--execute', 'DROP DATABASE big');
    });
    const shell = (...lines: readonly string[]) => {
      const clients = ['mysql', 'mysqldump'].map(
        (name) =>
          `${name}() { command ${name} ${connection().join(' ')} --default-character-set=utf8mb4 "$@"; }`,
      );
      const { code, out, err } = desk.shell(['set -e', 'DATABASE=big', ...clients, ...lines].join('\n'), {
        shell: 'bash',
      });
      assert.equal(code, 0, err);
      assert.doesNotMatch(out + err, /MARKED/i);
      return out;
    };

    for (const tables of ['[{ name: big.订单 1, primary: auto_increment }]', '[]'])
      it(`runs the commands that design prints for the tables ${tables}`, () => {
        desk.write({ 'a.plan.yaml': `workload: { innodbSize: 20 TB, growth: 0 %/year, tables: ${tables} }` });
        const { guesses } = JSON.parse(shell('regionwise design a.plan.yaml --format json')) as DesignResult;
        const out = shell('rm -rf sampled', ...(guesses[0]?.commands ?? []), 'cat sampled/*');
        assert.match(out, /Rows of 1 of 1 table were sampled.*compression_ratio/s);
      });

    it('measures the same from the output of each client', () => {
      const [first, ...others] = [
        'mysqldump --hex-blob big',
        'mysqldump big | gzip',
        'mysqldump -t --compact --complete-insert --skip-extended-insert big',
        "mysql -Be 'SELECT * FROM `订单 1`' big",
      ].map((command) => {
        const out = shell(`${command} | regionwise import <(mysqldump -d big) - --format json`);
        return (JSON.parse(out) as ImportResult).tables[0];
      });
      assert.equal(first?.sample?.rows, 5000);
      for (const other of others) assert.deepEqual(other, first);
    });
  });

  describe('the load', () => {
    let desk: Desk;
    before(() => {
      desk = new Desk();
    });
    after(() => desk.clear());
    const shell = (...lines: readonly string[]) =>
      desk.shell([`mysql() { command mysql ${connection().join(' ')} "$@"; }`, ...lines].join('\n'), {
        shell: 'bash',
      });
    /** Returns the command that `import` prints for a schema, with a wait of 11 s. */
    const printedCommand = () => {
      desk.write({
        'schema.sql': dump('--no-data', 'shop'),
        'sizes.tsv': client('mariadb', '--batch', '--execute', 'SELECT * FROM information_schema.tables'),
      });
      const { out } = shell('regionwise import schema.sql sizes.tsv');
      return (
        /^ +(mysql .* status\.txt)$/m.exec(out)?.[1]?.replace('SLEEP(300)', 'SLEEP(11)') ?? assert.fail(out)
      );
    };

    it('is measured by the printed command, and leads to a design', () => {
      // Each round has 17 executions of one prepared statement, and a transaction that changes a row.
      const round = `${'EXECUTE one;'.repeat(17)} BEGIN; UPDATE orders SET customer = NULL WHERE id = 1; COMMIT;\n`;
      desk.write({
        'load.sql': `PREPARE one FROM 'SELECT note FROM orders WHERE id = 7';\n${round.repeat(200)}`,
      });
      const { code, out, err } = shell(
        'set -e',
        `{ ${printedCommand()}; } & saving=$!`,
        // The load starts once the first output is taken.
        `until mysql -Be 'SHOW PROCESSLIST' | grep -q 'DO SLEEP'; do kill -0 $saving; sleep 0.2; done`,
        'mysql shop < load.sql > /dev/null',
        'wait $saving',
        'regionwise import schema.sql sizes.tsv status.txt --output shop --format json',
        'regionwise design shop/topology.plan.yaml >&2',
      );
      assert.equal(code, 0, err);
      const { load, measured } = JSON.parse(out) as ImportResult;
      const { seconds = 0, qps = 0, reads = 0, prepared = 0, rowsRead = 0 } = load ?? {};
      const isNear = (value: number, wanted: number) => Math.abs(value / wanted - 1) < 0.02;
      assert.ok(
        seconds >= 11 &&
          isNear(qps * seconds, 4000) &&
          isNear(reads, 0.85) &&
          isNear(prepared, 0.85) &&
          isNear(rowsRead, 0.9),
        JSON.stringify(load),
      );
      assert.equal(measured.find(({ key }) => key === 'workload.costPerQuery')?.value, 'typical');
      assert.match(err, /^✓ Use \d+ TiKV/m);
    });

    it('keeps the old file if the client fails after the first output', () => {
      const failing = printedCommand().replace('SLEEP(11)', 'no_such_function()');
      const { out } = shell('echo earlier > status.txt', failing, 'cat status.txt');
      assert.equal(out, 'earlier\n');
    });

    for (const [format, flags] of Object.entries(formats))
      it(`reads the status as ${format}, and refuses that of one connection`, () => {
        const status = (sql: string) => client('mariadb', ...flags, '--execute', sql);
        assert.equal(imported(status('SHOW GLOBAL STATUS')).result.load?.sinceStart, true);
        assert.throws(() => imported(status('SHOW STATUS')), /only one connection/);
      });
  });

  describe('the sizes of tables whose comments have several lines', () => {
    const own = "FROM information_schema.TABLES WHERE table_schema = 'notes'";
    before(() => {
      const comments = ['Old.\\n\\nUnused since\\n2020', '"a\\tb', '5"'];
      const tables = comments.map(
        (comment, at) => `CREATE TABLE notes.t${at} (id int) COMMENT '${comment}';`,
      );
      client('mariadb', '--execute', `CREATE DATABASE notes; ${tables.join('')}`);
    });
    after(() => client('mariadb', '--execute', 'DROP DATABASE notes'));

    for (const [name, sql] of Object.entries({
      'all columns': `SELECT * ${own}`,
      'the comment last': `SELECT table_schema, table_name, data_length, table_comment ${own}`,
      'WITH ROLLUP': `SELECT table_schema, table_name, sum(data_length) AS data_length ${own} GROUP BY 1, 2 WITH ROLLUP`,
    })) {
      it(`reads each table once from ${name}, in each format`, () => {
        for (const flags of [...Object.values(formats), ['--batch', '--raw']]) {
          const { tables } = imported(client('mariadb', ...flags, '--execute', sql)).result;
          assert.deepEqual(
            tables.map((table) => `${table.name} ${table.dataBytes}`).sort(),
            [0, 1, 2].map((at) => `notes.t${at} 16384`),
            flags.join(' '),
          );
        }
      });
    }
  });

  /** Runs the statements in a new database, and returns those that the server took. */
  function accepted(statements: readonly string[], database: string): string[] {
    // After an error the count of rows is -1.
    const input = [
      `DROP DATABASE IF EXISTS ${database}; CREATE DATABASE ${database}; USE ${database};`,
      ...statements.map((one) => `${one}; SELECT row_count();`),
    ].join('\n');
    const { stdout } = spawnSync('mariadb', [...connection(), '--force', '--skip-column-names'], {
      input,
      encoding: 'utf8',
      env,
    });
    const counts = stdout.trim().split('\n');
    assert.equal(counts.length, statements.length);
    const taken = statements.filter((_, at) => counts[at] !== '-1');
    // A refused RENAME INDEX still keeps MariaDB from dropping a foreign key's index, so the rest runs again alone.
    return taken.length === statements.length ? taken : accepted(taken, database);
  }

  for (let run = 0; run < runs(100, 3).numRuns; run++)
    it(`ends drawn migration ${run} with the server’s tables and keys`, () => {
      const database = `drawn${run}`;
      const drawn = drawMigration(randomStream(Number(process.env.SEED ?? 1), database));
      const statements = accepted(drawn, database);
      const rows = client(
        'mariadb',
        '--skip-column-names',
        database,
        '--execute',
        `${catalogueQuery}; DROP DATABASE ${database}`,
      );
      const answer = importFiles(asFlywayFiles(statements), { language: 'en' });
      if (!answer.ok) assert.fail(render(answer.problem, 'en'));
      const { tables, warnings } = answer.result.result;
      const ours = tables.map(({ name, primary = '-', indexes, partitions = 0 }) =>
        [name, primary, indexes, partitions].join('\t'),
      );
      const [found, wanted] = [
        [...ours.sort(), ...warnings.filter((one) => !one.startsWith('Inserts'))],
        rows.trim().split('\n').sort(),
      ];
      assert.deepEqual(found, wanted, [...statements, 'ours:', ...found, 'MariaDB:', ...wanted].join('\n'));
    });

  it('refuses a dump that breaks off', () => {
    const text = dump('--no-data', 'shop');
    const answer = importFiles([{ path: 'cut.sql', text: text.slice(0, text.indexOf('FOREIGN KEY (')) }], {
      language: 'en',
    });
    assert.match(answer.ok ? '' : render(answer.problem, 'en'), /cut\.sql.*\d.*orders.*never closed/);
  });
});
