/** Reads and writes the text of the file that lists the alternatives of a topology. */

import { type Wanted, whatIfKeys } from '../../generate/what-if/control-definition';
import { remedyKinds } from '../../model/results/remedy';

/** The name of the list in that folder. */
export const alternativeListName = 'list.json';

/** A proposal with a name. `cluster` is set for a manifest, which may have several clusters. */
export type ListEntry = Wanted & { readonly name: string; readonly cluster?: string };

/** Returns the entries, or undefined if any part of the text is not understood. Rewriting it would lose that part. */
export function parseList(text: string): readonly ListEntry[] | undefined {
  try {
    const { alternatives = [], ...others } = JSON.parse(text.trim() || '{}');
    const entries: unknown = alternatives;
    if (Object.keys(others).length > 0 || !Array.isArray(entries) || !entries.every(isEntry))
      return undefined;
    return new Set(entries.map(({ name }) => name)).size === entries.length ? entries : undefined;
  } catch {
    return undefined;
  }
}

export function printList(alternatives: readonly ListEntry[]): string {
  return `${JSON.stringify({ alternatives }, undefined, 2)}\n`;
}

/** Returns the proposal of an entry. */
export function wantedOf({ name: _name, cluster: _cluster, ...wanted }: ListEntry): Wanted {
  return wanted;
}

function isEntry(entry: unknown): entry is ListEntry {
  if (typeof entry !== 'object' || entry === null || !('name' in entry)) return false;
  const isLine = (value: unknown) => typeof value === 'string' && /^.+$/.test(value);
  return Object.entries(entry).every(([key, value]) => {
    if (key === 'name' || key === 'cluster') return isLine(value);
    if (key === 'edits') return Array.isArray(value) && value.every(isLine);
    if (key === 'remedy') return remedyKinds.some((kind) => kind === value);
    return whatIfKeys.some((one) => one === key) && Number.isFinite(value) && Number(value) >= 0;
  });
}
