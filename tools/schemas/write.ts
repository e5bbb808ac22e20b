/** `npm run schemas`: writes the JSON Schemas of plans, scenarios and settings, and the keys in docs/reference/plan.md. */
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { planPage, withKeys } from './plan-page';
import { schemas } from './schemas';

mkdirSync('schemas', { recursive: true });
for (const [name, text] of schemas()) writeFileSync(join('schemas', name), text);
writeFileSync(planPage, withKeys(readFileSync(planPage, 'utf8')));
