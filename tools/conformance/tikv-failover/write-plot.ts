/** `npm run plot:failover -- DIR`: writes the manual's plot from the recorded failures in DIR. */
import { readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { compareFailovers } from './comparison';
import { plot } from './plot';

const target = 'docs/images/failover-measured.svg';

try {
  const [folder, ...surplus] = process.argv.slice(2);
  if (folder === undefined || surplus.length > 0) throw new Error('usage: npm run plot:failover -- DIR');
  const paths = readdirSync(folder).filter((path) => /\.(?:json|yaml)$/.test(path));
  const files = paths.map((path) => ({ path, text: readFileSync(join(folder, path), 'utf8') }));
  writeFileSync(target, plot(compareFailovers(files)));
  process.stdout.write(`wrote ${target}\n`);
} catch (error) {
  process.stderr.write(`plot:failover: ${error instanceof Error ? error.message : error}\n`);
  process.exitCode = 1;
}
