// Reads what the switches have noted.
import { readFileSync, writeFileSync } from 'node:fs';

/** Returns the indexes of the mutants that would have changed a value since the last call. */
export function takeChanged(changedFile) {
  const indexes = readFileSync(changedFile, 'utf8').match(/\d+/g) ?? [];
  writeFileSync(changedFile, '');
  return [...new Set(indexes)].map(Number);
}
