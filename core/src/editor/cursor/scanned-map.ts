import type { Surrounding } from './cursor';

/** A mutable `Surrounding`, which is filled in while the lines of its map are read. */
export interface ScannedMap extends Surrounding {
  readonly keys: string[];
  readonly below: string[];
  readonly values: Map<string, string>;
}

export function newScannedMap(): ScannedMap {
  return { keys: [], below: [], values: new Map() };
}

/** Adds a key to the last map, and its dotted path to the enclosing maps. `steps[i]` is the key that opened `maps[i]`. */
export function recordKey(
  maps: readonly ScannedMap[],
  steps: readonly (string | undefined)[],
  key: string,
): void {
  maps.at(-1)?.keys.push(key);
  let path = key;
  for (let index = maps.length - 1; index >= 0; index--) {
    maps[index]?.below.push(path);
    const step = steps[index];
    if (step === undefined || step === '[]') return;
    path = `${step}.${path}`;
  }
}

export function unquoted(text: string): string {
  return /^(["']).*\1$/s.test(text) ? text.slice(1, -1) : text;
}
