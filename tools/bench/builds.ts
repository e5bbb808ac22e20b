import { existsSync, rmSync } from 'node:fs';
import { join, resolve } from 'node:path';
import type { Figure } from './figures';

/** A built checkout, with the scripts that a shell and the extension start. */
export interface Build {
  readonly folder: string;
  readonly command: string;
  readonly server: string;
}

function buildIn(folder: string): Build {
  const bundle = resolve(folder, 'dist/server.js');
  if (!existsSync(bundle)) throw new Error(`${bundle} is missing: run \`npm run build\` there`);
  const launcher = resolve(folder, 'server/bin/server.cjs');
  // Older checkouts start the bundle itself.
  const server = existsSync(launcher) ? launcher : bundle;
  return { folder, command: resolve(folder, 'server/bin/regionwise.mjs'), server };
}

/** Makes the next start like the first one after an install. */
export function dropCodeCache({ folder }: Build, name: 'server' | 'check'): void {
  rmSync(join(folder, 'dist', `${name}.cache`), { force: true });
}

/** The two builds take turns, so that other load on the machine slows both alike. */
const rounds = 3;

/** Measures this checkout and, if `$BASE` names one, another built checkout. */
export async function compareBuilds(measure: (build: Build) => Promise<Figure[]>): Promise<Figure[]> {
  const { BASE } = process.env;
  if (!BASE) return measure(buildIn('.'));
  const own: Figure[][] = [];
  const base: Figure[][] = [];
  for (let round = 0; round < rounds; round++) {
    base.push(await measure(buildIn(BASE)));
    own.push(await measure(buildIn('.')));
  }
  const valuesAt = (runs: Figure[][], at: number) => runs.flatMap((figures) => figures[at]?.values ?? []);
  return (own[0] ?? []).map((figure, at) => ({
    ...figure,
    values: valuesAt(own, at),
    baseValues: valuesAt(base, at),
  }));
}
