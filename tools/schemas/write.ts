/** `npm run schemas` writes the JSON Schemas of plans, scenarios and settings, and the manual's pages of keys and flags. */
import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { generatedPages } from './pages';
import { schemas } from './schemas';

mkdirSync('schemas', { recursive: true });
for (const [name, text] of schemas()) writeFileSync(join('schemas', name), text);
for (const [path, text] of generatedPages()) writeFileSync(path, text);
