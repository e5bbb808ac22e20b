import { toEnd } from '#core/base/steps';
import { designing } from '#core/generate/design/design';
import { importFiles } from '#core/generate/import/import';
import type { Figure } from './figures';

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
