/** Derives the order and the databases of SQL files from their names. */

/**
 * Matches Flyway's `V1_2__name.sql`, golang-migrate's `12_name.up.sql`, and `012_name.sql`. A longer number may be a
 * date.
 */
const versioned = /^[VB](\d+(?:[._]\d+)*)__|^(\d+)_.*\.up\.sql$|^(\d{1,3}|0\d{3,5})[_-].*\.sql$/i;

const fileName = (path: string) => path.slice(Math.max(path.lastIndexOf('/'), path.lastIndexOf('\\')) + 1);

/** Returns the parts of a migration's version. Flyway runs `R__name.sql` after all others. */
function versionOf(path: string): readonly bigint[] | undefined {
  if (fileName(path).startsWith('R__')) return [10n ** 30n];
  const version = versioned.exec(fileName(path))?.slice(1).find(Boolean);
  return version?.split(/[._]/).map(BigInt);
}

/** Returns whether a file's name is that of a migration. */
export function isMigration(path: string): boolean {
  return versionOf(path) !== undefined;
}

/** Returns whether a file's name is that of a down migration. */
export function isUndoing(path: string): boolean {
  return /^U\d+(?:[._]\d+)*__|(?:^|\.)down\.sql$/.test(fileName(path));
}

/** Sorts migrations by their versions, because a shell puts `V10` before `V2`. All other files keep their places. */
export function inRunningOrder<File extends { readonly path: string }>(files: readonly File[]): File[] {
  const migrations = files
    .flatMap((file) => {
      const version = versionOf(file.path);
      return version === undefined ? [] : { file, version };
    })
    .sort((a, b) => compare(a.version, b.version));
  let next = 0;
  return files.map((file) => (isMigration(file.path) ? (migrations[next++]?.file ?? file) : file));
}

function compare(a: readonly bigint[], b: readonly bigint[]): number {
  for (let at = 0; at < Math.max(a.length, b.length); at++) {
    const difference = (a[at] ?? 0n) - (b[at] ?? 0n);
    if (difference !== 0n) return Number(difference);
  }
  return 0;
}

/** Returns the database in the name of a Dumpling file, such as `shop.orders-schema.sql`. The content does not name it. */
export function dumplingDatabase(path: string): string | undefined {
  return /^([^.]+)\.[^.]+-schema(?:-view)?\.sql$/.exec(fileName(path))?.[1];
}
