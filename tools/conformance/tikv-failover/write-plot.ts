/** `npm run plot:failover` writes the manual's plot from the recorded failures. */
import { readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { measurementsOf } from '../measurements';
import { compareFailovers } from './comparison';
import { plot } from './plot';

const target = 'docs/images/failover-measured.svg';

const folder = measurementsOf('tikv-failover');
const files = readdirSync(folder).map((path) => ({ path, text: readFileSync(join(folder, path), 'utf8') }));
writeFileSync(target, plot(compareFailovers(files)));
process.stdout.write(`wrote ${target}\n`);
