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
  /** The types of all columns, joined likewise. */
  readonly types: string;
  /** The columns that have a pattern. */
  readonly patterns: readonly Omit<SchemaColumn, 'type'>[];
}

export interface SchemaColumn {
  readonly name: string;
  readonly pattern: Pattern;
  /**
   * The type and the attributes that decide how a value is stored, as words in upper case. Each argument of the type
   * follows after a line break: `DECIMAL UNSIGNED\n12\n2`.
   */
  readonly type: string;
}

/** Returns true if a `SchemaColumn.type` is that of a generated column whose values are not stored. */
export function isVirtualType(type: string): boolean {
  return /^.* AS\b(?!.* (?:STORED|PERSISTENT))/.test(type);
}

export function packColumns(columns: readonly SchemaColumn[]): Columns {
  return {
    names: columns.map(({ name }) => name).join('\0'),
    types: columns.map(({ type }) => type).join('\0'),
    patterns: columns
      .filter(({ pattern }) => pattern !== undefined)
      .map(({ name, pattern }) => ({ name, pattern })),
  };
}

/** Returns the columns by their names. */
export function unpackColumns({ names, types, patterns }: Columns): Map<string, SchemaColumn> {
  const typeList = types.split('\0');
  const columns = new Map<string, SchemaColumn>();
  for (const [index, name] of names.split('\0').entries())
    columns.set(name, {
      name,
      type: typeList[index] ?? '',
      pattern: patterns.find((one) => one.name === name)?.pattern,
    });
  return columns;
}
