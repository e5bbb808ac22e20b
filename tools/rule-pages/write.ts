/** `npm run docs:rules`: writes the rule reference. */
import { writeFileSync } from 'node:fs';
import { rulePages } from './pages';

for (const [path, text] of rulePages()) writeFileSync(path, text);
