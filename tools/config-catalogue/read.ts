/** Reads the catalogue of the servers' settings and its translation. */
import { readFileSync } from 'node:fs';
import type { SourceKey } from './compile';

export const chinesePath = 'tools/config-catalogue/zh-cn.json';

/** Chinese texts by their English. `values` has the defaults, bounds, units and successors that are given in words. */
type Chinese = Readonly<Record<'meanings' | 'values', Readonly<Record<string, string>>>>;

export function readKeys(): SourceKey[] {
  const lines = readFileSync('tools/config-catalogue/keys.jsonl', 'utf8').trim().split('\n');
  return lines.map((line) => JSON.parse(line));
}

export function readChinese(): Chinese {
  return JSON.parse(readFileSync(chinesePath, 'utf8'));
}
