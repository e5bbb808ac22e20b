/** The disk space that `import` derives from a sample of rows, against RocksDB. `measurements/README.md` describes the tables. */

import { importFiles } from '#core/generate/import/import';
import { sampledPlan } from '#core/generate/import/sampled-plan';
import { quantile } from '../calibrate/errors';
import { errorAim, figureOf, planned, scaledBytes, type Trial } from './disks';
import type { CaseFile, Suite } from './suite';

interface Truth {
  readonly table: string;
  readonly rows: number;
  readonly textBytes: number;
  readonly innodb: Readonly<Record<'tableRows' | 'dataLength' | 'indexLength', number>>;
  readonly diskPerRow: Readonly<Record<'bulk' | 'inserted' | 'rewritten', number>>;
}

/** Returns statistics that give only the number of a table's rows. */
export function rowCountFile(table: string, count: number): CaseFile {
  return { path: 'sizes.tsv', text: `TABLE_NAME\tTABLE_ROWS\n${table}\t${count}\n` };
}

/** Returns the disk space of a plan that states the table's size, after the editor has measured the sample. */
function inPlan({ table, rows: count, diskPerRow, innodb, textBytes }: Truth, sample: readonly CaseFile[]) {
  const trial = (key: string, bytes: number, ...statistics: CaseFile[]): Trial => {
    const stated = Math.round((bytes * scaledBytes) / (count * diskPerRow.inserted));
    const file = { path: 'topology.plan.yaml', text: `workload: { ${key}: ${stated} B }\n` };
    const sampled = sampledPlan(planned(file.text), file, [...sample, ...statistics], 'en');
    return [figureOf('storage_per_store', sampled.ok ? sampled.result.text : ''), scaledBytes];
  };
  const { tableRows, dataLength, indexLength } = innodb;
  const text = `TABLE_NAME\tENGINE\tTABLE_ROWS\tDATA_LENGTH\tINDEX_LENGTH\n${[table, 'InnoDB', tableRows, dataLength, indexLength].join('\t')}\n`;
  return {
    mysql: trial('innodbSize', dataLength + indexLength),
    exported: trial('exportSize', textBytes),
    counted: trial('innodbSize', dataLength + indexLength, { path: 'sizes.tsv', text }),
  };
}

export const rows: Suite = {
  kind: 'aims',
  endings: ['truth.json', '.sql', '.csv', '.csv.gz'],
  run: (files) => {
    const folderOf = (path: string) => path.replace(/[^/]*$/, '');
    const tables = files
      .filter(({ path }) => path.endsWith('truth.json'))
      .map((truth) => {
        const known = JSON.parse(truth.text) as Truth;
        const { table, rows: count, diskPerRow: measured } = known;
        const own = files.filter((file) => file !== truth && folderOf(file.path) === folderOf(truth.path));
        const answer = importFiles([...own, rowCountFile(table, count)], { language: 'en' });
        // A table without an estimate counts as an error of 100 %.
        const {
          low = 0,
          mid = 0,
          high = 0,
        } = (answer.ok && answer.result.result.tables[0]?.diskPerRow) || {};
        const error = 100 * (mid / measured.inserted - 1);
        return {
          error: Math.abs(error),
          ...inPlan(known, own),
          inRange: [measured.bulk, measured.inserted, measured.rewritten].filter(
            (bytes) => bytes >= low && bytes <= high,
          ),
          note: `${table}: measured ${measured.inserted} B, predicted ${mid} B (${low} to ${high}), ${error.toFixed(1)} %`,
        };
      });
    const median = quantile(
      tables.map(({ error }) => error),
      0.5,
    );
    const close = tables.filter(({ error }) => error <= 15).length;
    return [
      ...tables.map(({ note }) => ({ note })),
      {
        note: `histories of writes in range: ${tables.flatMap(({ inRange }) => inRange).length} of ${3 * tables.length}`,
      },
      errorAim(
        'a sample, with a size in MySQL',
        tables.map(({ mysql }) => mysql),
        20,
      ),
      errorAim(
        'a sample, with the size of an export',
        tables.map(({ exported }) => exported),
        25,
      ),
      errorAim(
        'a sample, with a size in MySQL and its statistics',
        tables.map(({ counted }) => counted),
        20,
      ),
      { name: 'median error', wanted: 'at most 8 %', got: `${median.toFixed(1)} %`, ok: median <= 8 },
      {
        name: 'tables within 15 %',
        wanted: 'at least 75 %',
        got: `${close} of ${tables.length}`,
        ok: close >= 0.75 * tables.length,
      },
    ];
  },
};
