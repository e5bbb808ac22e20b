/**
 * Compares what the core's table says of a program's keys with the program's sources, release by release:
 *
 *   npx tsx tools/config-catalogue/compare.ts tikv|pd|tiflash <git repository>
 *
 * Prints each key that a release has and the table denies, or the other way round, and exits with 1 if there are any.
 */
import { configKey, configKeys } from '#core/input/schemas/config/catalogue';
import { keysOfPD } from './sources/go';
import { openRepository, type Repository } from './sources/repository';
import { keysOfTiKV } from './sources/rust';
import { keysOfTiFlash } from './sources/settings';

interface Program {
  readonly keysOf: (repository: Repository, release: string) => string[];
  /** Sections that the structs leave to a library or to an enum. */
  readonly elsewhere: RegExp;
}

const programs = {
  tikv: {
    keysOf: keysOfTiKV,
    elsewhere: /^(?:raft-engine|security\.encryption|coprocessor-v2|rocksdb\.ver-defaultcf)(?:\.|$)/,
  },
  pd: {
    keysOf: keysOfPD,
    elsewhere: /^(?:log|metering|enable-grpc-gateway|controller\.ru-version-policy)(?:\.|$)/,
  },
  tiflash: { keysOf: keysOfTiFlash, elsewhere: /^(?!profiles\.default\.)|\.profile$/ },
} as const satisfies Readonly<Record<string, Program>>;

function differences(component: keyof typeof programs, repository: Repository): Map<string, string[]> {
  const { keysOf, elsewhere } = programs[component];
  const found = new Map<string, string[]>();
  for (const release of repository.releases) {
    const there = new Set(keysOf(repository, release));
    for (const key of new Set([...there, ...configKeys(component).keys()])) {
      const isTold = configKey(component, key)?.presence(release) === 'present';
      if (elsewhere.test(key) || isTold === there.has(key)) continue;
      const what = `${key}: ${isTold ? 'not' : 'only'} in the sources of`;
      found.set(what, [...(found.get(what) ?? []), release]);
    }
  }
  return found;
}

const [, , component = '', folder = ''] = process.argv;
const repository = openRepository(folder);
if (component !== 'tikv' && component !== 'pd' && component !== 'tiflash') {
  console.error('usage: compare.ts tikv|pd|tiflash <git repository>');
  process.exitCode = 2;
} else if (repository.releases.length === 0) {
  console.error(`Found no release in '${folder}'. Give a git repository with its tags.`);
  process.exitCode = 2;
} else {
  const found = differences(component, repository);
  for (const [what, releases] of found) console.log(`${what} ${releases.join(' ')}`);
  process.exitCode = found.size === 0 ? 0 : 1;
}
