const systemSchemas = new Set(['information_schema', 'metrics_schema', 'mysql', 'performance_schema', 'sys']);

/** Whether a database is one of MySQL's or TiDB's own. These hold no data to plan for. */
export function isSystemSchema(database: string | undefined): boolean {
  return database !== undefined && systemSchemas.has(database.toLowerCase());
}
