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
 * Records a key in the innermost map, the last of `maps`. Each map up to the nearest list item also gets the key's
 * dotted path: for `a: {b: 1}`, the inner map gets `b` and the outer map `a.b`. `steps[i]` is the key that opened
 * `maps[i]`, `[]` for a list item, or undefined for the root.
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
