import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Sample } from './page/sample';
import { inChinese } from './samples-in-chinese';

const folder = 'samples';

/** The samples in the order of their page, each with its line there and all its files. */
export function readSamples(): Sample[] {
  const page = readFileSync(join(folder, 'README.md'), 'utf8');
  return [...page.matchAll(/^\| \[([\w-]+)\]\([^)]*\) \| (.+) \|$/gm)].map(([, name = '', line = '']) => {
    const en = line.replaceAll('`', '');
    return { name, about: { en, 'zh-cn': inChinese[name] ?? en }, files: filesOf(name) };
  });
}

function filesOf(sample: string): Sample['files'] {
  return readdirSync(join(folder, sample), { recursive: true, encoding: 'utf8' })
    .filter((name) => /\.(?:yaml|sql|json)$/.test(name))
    .sort((one, other) => rank(one) - rank(other) || one.localeCompare(other))
    .map((name) => ({
      name: name.replaceAll('\\', '/'),
      text: readFileSync(join(folder, sample, name), 'utf8'),
    }));
}

/** The cluster first, then its plan, then what else belongs to it. */
function rank(name: string): number {
  if (!name.endsWith('.yaml') || name.endsWith('.scenario.yaml') || name === 'scale-out.yaml') return 2;
  return name.endsWith('.plan.yaml') ? 1 : 0;
}
