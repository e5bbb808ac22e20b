/** Figures as they are printed: a name, what was aimed at, and what was measured. */

export type Unit = 'ms' | 'ns' | 'MiB' | 'bytes' | 'commits/s' | 'fits/s' | 'checks/s' | '%' | '×';

/** Units of which more is better: there the aim is the least, and the fastest the most. */
const rates: readonly Unit[] = ['commits/s', 'fits/s', 'checks/s'];

export interface Figure {
  readonly name: string;
  readonly unit: Unit;
  /** What is aimed at, at most (of a rate: at least); absent for figures that are only of interest. */
  readonly aim?: number;
  readonly values: readonly number[];
  /** The share of the values that must be at or below the figure; the median unless it says otherwise. */
  readonly quantile?: number;
  /** The same measurement of another build. */
  readonly baseValues?: readonly number[];
}

/** The value at or below which the given share of the values lie. */
export function quantile(values: readonly number[], share: number): number {
  const sorted = [...values].sort((one, other) => one - other);
  return sorted[Math.max(0, Math.ceil(share * sorted.length) - 1)] ?? Number.NaN;
}

export function median(values: readonly number[]): number {
  return (
    (quantile(values, 0.5) +
      -quantile(
        values.map((value) => -value),
        0.5,
      )) /
    2
  );
}

/** Returns a table with one line for each figure. `title` heads its first column. */
export function print(title: string, figures: readonly Figure[]): string {
  const heading = [title, 'aim', 'measured', 'fastest', 'n'];
  if (figures.some(({ baseValues }) => baseValues !== undefined)) heading.push('base', 'ratio');
  const rows = [heading, ...figures.map(row)];
  const widths = heading.map((_, at) => Math.max(...rows.map((cells) => cells[at]?.length ?? 0)));
  return rows
    .map((cells) =>
      cells
        .map((cell, at) => (at === 0 ? cell.padEnd(widths[at] ?? 0) : cell.padStart(widths[at] ?? 0)))
        .join('  '),
    )
    .join('\n');
}

function row({ name, unit, aim, values, baseValues, quantile: share }: Figure): string[] {
  const say = (value: number) =>
    `${value < 10 ? value.toFixed(1) : value.toFixed(0).replace(/\B(?=(?:\d{3})+$)/g, ',')} ${unit}`;
  const summary = (all: readonly number[]) => (share === undefined ? median(all) : quantile(all, share));
  const measured = summary(values);
  const base = baseValues && summary(baseValues);
  return [
    name,
    aim === undefined ? '' : say(aim),
    say(measured),
    say(rates.includes(unit) ? Math.max(...values) : Math.min(...values)),
    `${values.length}`,
    ...(base === undefined ? [] : [say(base), (measured / base).toFixed(2)]),
  ];
}
