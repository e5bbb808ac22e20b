/** The columns of a table, kept small: a large schema has hundreds of thousands, and few are ever looked at. */

/** How the values of a column follow one another, in the plan's words. */
export type Pattern = 'auto_increment' | 'auto_random' | 'sequential' | undefined;

export interface Columns {
  /** Joined by a character that no name may have. */
  readonly names: string;
  /** Only of the columns that have one. */
  readonly patterns: readonly Column[];
}

export interface Column {
  readonly name: string;
  readonly pattern: Pattern;
}

export function packed(columns: readonly Column[]): Columns {
  return {
    names: columns.map(({ name }) => name).join('\0'),
    patterns: columns
      .filter(({ pattern }) => pattern !== undefined)
      .map(({ name, pattern }) => ({ name, pattern })),
  };
}

/** The pattern of each column by its name. */
export function unpacked({ names, patterns }: Columns): Map<string, Pattern> {
  const columns = new Map<string, Pattern>(names.split('\0').map((name) => [name, undefined]));
  for (const { name, pattern } of patterns) columns.set(name, pattern);
  return columns;
}
