/** The disk space that `import` derives from a sample of rows, against RocksDB. `measurements/README.md` describes the tables. */

import { importFiles } from '#core/generate/import/import';
import { quantile } from '../calibrate/errors';
import type { CaseFile, Suite } from './suite';

interface Truth {
  readonly table: string;
  readonly rows: number;
  readonly diskPerRow: Readonly<Record<'bulk' | 'inserted' | 'rewritten', number>>;
}

/** Returns statistics that give only the number of a table's rows. */
export function rowCountFile(table: string, count: number): CaseFile {
  return { path: 'sizes.tsv', text: `TABLE_NAME\tTABLE_ROWS\n${table}\t${count}\n` };
}

export const rows: Suite = {
  kind: 'aims',
  endings: ['truth.json', '.sql', '.csv', '.csv.gz'],
  run: (files) => {
    const folderOf = (path: string) => path.replace(/[^/]*$/, '');
    const tables = files
      .filter(({ path }) => path.endsWith('truth.json'))
      .map((truth) => {
        const { table, rows: count, diskPerRow: measured } = JSON.parse(truth.text) as Truth;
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
