// npm run translations
// Brings the catalogues into step with the code: sorts them, removes unused entries, and adds new texts with null as their translation.
import { readFileSync, writeFileSync } from 'node:fs';
import { catalogueText, type Entry, entriesOf, isWordless } from './faults';
import { catalogueFiles, sourceTexts } from './sources';

const keys = [...new Set(sourceTexts().map(({ key }) => key))];
for (const path of catalogueFiles()) {
  const known = new Map(
    entriesOf(readFileSync(path, 'utf8')).filter(([, translation]) => translation !== null),
  );
  const entries = keys
    .filter((key) => known.has(key) || !isWordless(key))
    .map((key): Entry => [key, known.get(key) ?? null]);
  writeFileSync(path, catalogueText(entries));
  for (const [key, translation] of entries)
    if (translation === null) console.log(`${path}: translate ${JSON.stringify(key)}`);
}
