import { spawnSync } from 'node:child_process';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { type Figure, median } from '../figures';

/** Returns an export of Grafana in which each store has 1 TB, and grows by 2 GB a day. */
function exportOf(stores: number, days: number, minutes: number): string {
  const names = Array.from({ length: stores }, (_, store) => `"10.0.0.${store + 1}:20180"`);
  const rows = Array.from({ length: (days * 1440) / minutes }, (_, row) => {
    const time = new Date(Date.UTC(2026, 0) + row * minutes * 60_000)
      .toISOString()
      .slice(0, 19)
      .replace('T', ' ');
    return [time, ...names.map((_, store) => Math.round(1e12 + store * 1e9 + (2e9 * row * minutes) / 1440))];
  });
  return [['"Time"', ...names], ...rows].join('\r\n');
}

/** The time of the whole command `import` for histories of several sizes. */
export function measureHistoryImport(): Figure[] {
  const cwd = mkdtempSync(join(tmpdir(), 'regionwise-bench-'));
  const timesOf = (text: string) => {
    writeFileSync(join(cwd, 'history.csv'), text);
    return Array.from({ length: 3 }, () => {
      const start = performance.now();
      const { status } = spawnSync(
        process.execPath,
        [resolve('server/bin/regionwise.mjs'), 'import', 'history.csv'],
        { cwd },
      );
      if (status !== 0) throw new Error(`import ended with ${status}`);
      return performance.now() - start;
    });
  };
  try {
    const [hourly, tenfold] = [timesOf(exportOf(100, 90, 60)), timesOf(exportOf(100, 90, 6))];
    return [
      { name: 'import of 90 days of hourly values for 100 stores', unit: 'ms', aim: 2000, values: hourly },
      {
        name: 'the same with ten times the rows',
        unit: '×',
        aim: 12,
        values: tenfold.map((ms) => ms / median(hourly)),
      },
      { name: 'import of a year of one value a minute', unit: 'ms', values: timesOf(exportOf(1, 365, 1)) },
    ];
  } finally {
    rmSync(cwd, { recursive: true, force: true });
  }
}
