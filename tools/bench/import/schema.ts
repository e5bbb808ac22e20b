import { spawnSync } from 'node:child_process';
import { appendFileSync, mkdtempSync, readdirSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { gunzipSync } from 'node:zlib';
import { toEnd } from '#core/base/steps';
import { designing } from '#core/generate/design/design';
import { importFiles } from '#core/generate/import/import';
import { measurementsOf } from '../../conformance/measurements';
import type { Figure } from '../figures';
import { measuringScript } from '../inputs';

const count = 10_000;

/** As mysqldump writes a table of 16 columns and two indexes. */
function tableText(at: number): string {
  const columns = Array.from(
    { length: 15 },
    (_, column) => `  \`c${column}\` varchar(64) NOT NULL DEFAULT '' COMMENT 'column ${column}',`,
  );
  return `--\n-- Table structure for table \`t${at}\`\n--\n
DROP TABLE IF EXISTS \`t${at}\`;
/*!40101 SET @saved_cs_client     = @@character_set_client */;
CREATE TABLE \`t${at}\` (
  \`id\` bigint NOT NULL AUTO_INCREMENT,
${columns.join('\n')}
  PRIMARY KEY (\`id\`),
  UNIQUE KEY \`u\` (\`c0\`),
  KEY \`k\` (\`c1\`,\`c2\`)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4;
/*!40101 SET character_set_client = @saved_cs_client */;\n`;
}

function timed<T>(run: () => T): [T, number] {
  const start = process.cpuUsage();
  const result = run();
  const { user, system } = process.cpuUsage(start);
  return [result, (user + system) / 1000];
}

/** Processor time of `import` for a large schema with its sizes, and of `design` for the plan that it writes. */
export function measureSchemaImport(): Figure[] {
  const numbers = Array.from({ length: count }, (_, at) => at + 1);
  const sizes = [
    'TABLE_SCHEMA\tTABLE_NAME\tTABLE_ROWS\tAVG_ROW_LENGTH\tDATA_LENGTH\tINDEX_LENGTH',
    ...numbers.map((at) => `shop\tt${at}\t${at * 256}\t256\t${at * 65_536}\t${at * 16_384}`),
  ];
  const files = [
    { path: 'schema.sql', text: `USE \`shop\`;\n${numbers.map(tableText).join('\n')}` },
    { path: 'sizes.tsv', text: `${sizes.join('\n')}\n` },
  ];
  const [answer, importMs] = timed(() => importFiles(files, { language: 'en' }));
  if (!answer.ok || answer.result.result.tables.length !== count) throw new Error('the schema was not read');
  const plan = answer.result.files.find(({ path }) => path === 'topology.plan.yaml');
  if (typeof plan?.text !== 'string') throw new Error('no plan was written');
  const file = { path: plan.path, text: plan.text };
  const [design, designMs] = timed(() => toEnd(designing(file, { language: 'en' })));
  if (!design.ok || !design.result.result.ok) throw new Error('no design for the imported plan');
  return [
    { name: 'import of 10,000 tables with their sizes', unit: 'ms', aim: 3000, values: [importMs] },
    { name: 'design for the plan of that import', unit: 'ms', values: [designMs] },
  ];
}

/** Processor time of `import` for each table of the suite `rows`, and its time and memory for a large dump. */
export function measureSamples(): Figure[] {
  const folder = measurementsOf('rows');
  const values = readdirSync(folder).map((table) => {
    const read = (name: string) => readFileSync(join(folder, table, name));
    const files = [
      { path: 'schema.sql', text: read('schema.sql').toString() },
      { path: 'sample.csv', text: gunzipSync(read('sample.csv.gz')).toString() },
    ];
    return timed(() => importFiles(files, { language: 'en' }))[1];
  });
  const cwd = mkdtempSync(join(tmpdir(), 'regionwise-bench-'));
  try {
    // Each of 40 tables has 25 statements of 1 MB.
    const rows = Array.from({ length: 5000 }, (_, id) => `(${id}${`,'${1e9 + id * 7919}'`.repeat(15)})`).join(
      ',\n',
    );
    for (let at = 0; at < 40; at++)
      appendFileSync(
        join(cwd, 'dump.sql'),
        tableText(at) + `INSERT INTO t${at} VALUES ${rows};\n`.repeat(25),
      );
    const { status, output } = spawnSync(process.execPath, ['-e', measuringScript(['import', 'dump.sql'])], {
      cwd,
      stdio: ['ignore', 'ignore', 'ignore', 'pipe'],
    });
    if (status !== 0) throw new Error(`import ended with ${status}`);
    const [cpuMs = Number.NaN, mib = Number.NaN] = JSON.parse(String(output[3])) as number[];
    const name = 'import of a dump of 1 GB with 40 tables';
    return [
      { name: 'import of a sample of rows, for each table', unit: 'ms', aim: 300, values },
      { name: `${name}: processor time`, unit: 'ms', values: [cpuMs] },
      { name: `${name}: memory`, unit: 'MiB', aim: 300, values: [mib] },
    ];
  } finally {
    rmSync(cwd, { recursive: true, force: true });
  }
}
