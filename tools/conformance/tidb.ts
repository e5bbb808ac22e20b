/** Settings, placement statements and statistics with the replies of a real TiDB v8.5.0. */
import { logicalBytes } from '#core/generate/import/table-sizes';
import { check } from '#core/index';
import { readPasted } from '#core/input/import/read';
import { withSamples } from '#core/input/import/rows/samples';
import { schemaOf } from '#core/input/import/schema/schema';
import type { Aim, Suite } from './suite';

/** `remark` is a finding that is no error. A record with null is not judged. */
type Expectation = 'error' | 'no-error' | 'finding' | 'remark' | null;

interface Trial {
  readonly id: string;
  readonly lines?: readonly string[];
  readonly sql?: readonly string[];
  readonly expect?: Expectation;
}

interface Table {
  readonly id: string;
  readonly schema: string;
  readonly rowMvcc: number;
  readonly indexMvcc: number;
  readonly tableRows: number;
  readonly dataLength: number;
  readonly indexLength: number;
}

export const tidb: Suite = {
  kind: 'aims',
  endings: ['.json'],
  run(files) {
    const read = <Row>(name: string): Row[] =>
      JSON.parse(files.find(({ path }) => path.endsWith(name))?.text ?? '[]');
    const trials = [...read<Trial>('settings.json'), ...read<Trial>('policies.json')];
    const absentKeys = read<Trial>('absent-keys.json');
    const tables = read<Table>('rows.json');
    return [
      aim(
        'settings and statements that check judges otherwise',
        trials.filter(({ expect }) => expect),
        3,
        agrees,
      ),
      aim('keys of later releases without a finding', absentKeys, 0, ({ id }) =>
        findingsOf({ id, lines: [`${id}: 1`] }).some(({ code }) => code === 'config/not-yet'),
      ),
      aim('tables outside the range of import', tables, Math.floor((tables.length * 3) / 16), isInRange),
    ];
  },
};

function aim<Row extends { readonly id: string }>(
  name: string,
  rows: readonly Row[],
  most: number,
  holds: (row: Row) => boolean,
): Aim {
  const missed = rows.filter((row) => !holds(row)).map(({ id }) => id);
  return {
    name,
    wanted: `at most ${most}`,
    got: `${missed.length} of ${rows.length} ${missed.join(' ')}`.trim(),
    ok: rows.length > 0 && missed.length <= most,
  };
}

/** Returns the findings on the lines of a trial. */
function findingsOf({ lines = [], sql }: Trial) {
  const servers = ['pd', 'tidb', 'tikv'].map(
    (role, index) =>
      `${role}_servers:\n${[1, 2, 3].map((last) => `  - host: 10.0.${index}.${last}\n`).join('')}`,
  );
  const file = sql
    ? { path: 'policies.sql', text: `${sql.join(';\n')};\n` }
    : {
        path: 'topology.yaml',
        text: `server_configs:\n  tidb:\n${lines.map((line) => `    ${line}\n`).join('')}${servers.join('')}`,
      };
  const answer = check([file], { clusterVersion: 'v8.5.0' });
  const findings = answer.ok ? (answer.result.files[0]?.findings ?? []) : [];
  return findings.filter(({ range: { start } }) => sql || (start.line >= 2 && start.line < 2 + lines.length));
}

function agrees(trial: Trial): boolean {
  const findings = findingsOf(trial);
  const hasError = findings.some(({ severity }) => severity === 'error');
  const holds = {
    error: hasError,
    'no-error': !hasError,
    finding: findings.length > 0,
    remark: findings.length > 0 && !hasError,
  };
  return holds[trial.expect ?? 'finding'];
}

function isInRange({ schema, rowMvcc, indexMvcc, tableRows, dataLength, indexLength }: Table): boolean {
  const name = /CREATE TABLE `?(\w+)/.exec(schema)?.[1];
  const sizes = `TABLE_NAME\tTABLE_ROWS\tAVG_ROW_LENGTH\tDATA_LENGTH\tINDEX_LENGTH\tTIDB_PK_TYPE
${[name, tableRows, Math.floor(dataLength / tableRows), dataLength, indexLength, 'NULL'].join('\t')}\n`;
  const files = [schema, sizes].map((text, index) => {
    const read = readPasted(text);
    return { path: `${index}.txt`, parts: read?.ok ? read.result : [] };
  });
  const imported = withSamples(schemaOf(files), []);
  const [table] = imported.ok ? imported.result.tables : [];
  const [bytes, truth] = [table && logicalBytes(table), tableRows * (rowMvcc + indexMvcc)];
  return bytes !== undefined && bytes.low <= truth && truth <= bytes.high;
}
