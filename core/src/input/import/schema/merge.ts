import type { ImportedTable } from '../inventory';

/**
 * Joins what several sources say of each table; a later value replaces an earlier one. A name without its database joins the
 * only table of that name. If several databases have one, it stays apart.
 */
export function mergeTables(all: readonly ImportedTable[]): ImportedTable[] {
  const fullNames = new Map<string, Set<string>>();
  for (const { name } of all) {
    if (!name.includes('.')) continue;
    const short = name.slice(name.indexOf('.') + 1);
    fullNames.set(short, (fullNames.get(short) ?? new Set<string>()).add(name));
  }
  const merged = new Map<string, ImportedTable>();
  for (const table of all) {
    const candidates = fullNames.get(table.name);
    const [name = table.name] = candidates?.size === 1 ? candidates : [];
    merged.set(name, { ...merged.get(name), ...table, name });
  }
  return [...merged.values()];
}
