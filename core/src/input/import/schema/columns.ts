/**
 * Stores the columns of a table compactly, because a large schema has hundreds of thousands of columns, and few are
 * ever read.
 */

/**
 * How a column's values are generated, in the words of the plan's `workload.tables[].primary`. Undefined for an
 * ordinary column.
 */
export type Pattern = 'auto_increment' | 'auto_random' | 'sequential' | undefined;

export interface Columns {
  /** The names of all columns, joined by a NUL character, which no name can contain. */
  readonly names: string;
  /** The columns that have a pattern. */
  readonly patterns: readonly Column[];
}

export interface Column {
  readonly name: string;
  readonly pattern: Pattern;
}

export function packColumns(columns: readonly Column[]): Columns {
  return {
    names: columns.map(({ name }) => name).join('\0'),
    patterns: columns
      .filter(({ pattern }) => pattern !== undefined)
      .map(({ name, pattern }) => ({ name, pattern })),
  };
}

/** Returns the pattern of each column by its name. */
export function unpackColumns({ names, patterns }: Columns): Map<string, Pattern> {
  const columns = new Map<string, Pattern>(names.split('\0').map((name) => [name, undefined]));
  for (const { name, pattern } of patterns) columns.set(name, pattern);
  return columns;
}
