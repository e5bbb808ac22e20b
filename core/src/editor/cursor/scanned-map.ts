import type { EnclosingMap } from './cursor';

/** The keys and values of a map that encloses the cursor. They are filled in while the map's lines are read. */
export interface ScannedMap extends EnclosingMap {
  readonly keys: string[];
  readonly dottedKeys: string[];
  readonly values: Map<string, string>;
}

export function newScannedMap(): ScannedMap {
  return { keys: [], dottedKeys: [], values: new Map() };
}

/**
 * Adds a key to the last map, and its dotted path to that map and those around it, up to the nearest list item.
 * `steps[i]` is the key that opened `maps[i]`, `[]` for a list item, or undefined for the root.
 */
export function recordKey(
  maps: readonly ScannedMap[],
  steps: readonly (string | undefined)[],
  key: string,
): void {
  maps.at(-1)?.keys.push(key);
  let path = key;
  for (let index = maps.length - 1; index >= 0; index--) {
    maps[index]?.dottedKeys.push(path);
    const step = steps[index];
    if (step === undefined || step === '[]') return;
    path = `${step}.${path}`;
  }
}

export function unquoted(text: string): string {
  return /^(["']).*\1$/s.test(text) ? text.slice(1, -1) : text;
}
