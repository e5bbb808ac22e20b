/** Derives from the names of SQL files in which order they run, and to which database they belong. */

/**
 * Matches Flyway's `V1_2__name.sql`, golang-migrate's `12_name.up.sql`, and `012_name.sql`. In the last form, a
 * number of four or more digits must start with 0, because it might otherwise be a date.
 */
const migrationName = /^[VB](\d+(?:[._]\d+)*)__|^(\d+)_.*\.up\.sql$|^(\d{1,3}|0\d{3,5})[_-].*\.sql$/i;

export const fileName = (path: string) =>
  path.slice(Math.max(path.lastIndexOf('/'), path.lastIndexOf('\\')) + 1);

/**
 * Returns the parts of a migration's version, or undefined for another file. Flyway runs `R__name.sql` after all
 * others, so it gets a huge version.
 */
function versionOf(path: string): readonly bigint[] | undefined {
  if (fileName(path).startsWith('R__')) return [10n ** 30n];
  const version = migrationName.exec(fileName(path))?.slice(1).find(Boolean);
  return version?.split(/[._]/).map(BigInt);
}

/** Returns whether a file's name is that of a migration. */
export function isMigration(path: string): boolean {
  return versionOf(path) !== undefined;
}

/** Returns whether a file's name is that of a down migration, which undoes another migration. */
export function isDownMigration(path: string): boolean {
  return /^U\d+(?:[._]\d+)*__|(?:^|\.)down\.sql$/.test(fileName(path));
}

/**
 * Sorts migrations by their versions, because a shell puts `V10` before `V2`. All other files keep their positions in
 * the list.
 */
export function inRunningOrder<File extends { readonly path: string }>(files: readonly File[]): File[] {
  const migrations = files
    .flatMap((file) => {
      const version = versionOf(file.path);
      return version === undefined ? [] : { file, version };
    })
    .sort((a, b) => compare(a.version, b.version));
  let nextMigration = 0;
  return files.map((file) => (isMigration(file.path) ? (migrations[nextMigration++]?.file ?? file) : file));
}

function compare(a: readonly bigint[], b: readonly bigint[]): number {
  for (let index = 0; index < Math.max(a.length, b.length); index++) {
    const difference = (a[index] ?? 0n) - (b[index] ?? 0n);
    if (difference !== 0n) return Number(difference);
  }
  return 0;
}

/** Extracts the database from a Dumpling file's name: `shop` from `shop.orders-schema.sql`. The SQL itself omits it. */
export function dumplingDatabase(path: string): string | undefined {
  return /^([^.]+)\.[^.]+-schema(?:-view)?\.sql$/.exec(fileName(path))?.[1];
}
