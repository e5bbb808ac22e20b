/** `npm run elections`: writes the table of election times. */
import { writeFileSync } from 'node:fs';
import { newestLts } from '#core/base/facts/versions';
import { tablePath, tableSource } from './table';

writeFileSync(tablePath, tableSource(newestLts));
