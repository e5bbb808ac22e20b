/** Tells what a named file is, since one SQL file may have a schema to import as well as policies and variables. */

import { remembered } from '../../base/collections/remembered';
import { sourceOf } from '../../base/text/tree/place';
import type { Inventory } from '../../input/import/inventory';
import type { SqlStatement } from '../../input/import/schema/script';
import type { InputFile } from '../../workspace/files';
import { analyseFile } from '../../workspace/workspace';

const readOf = remembered(({ path, text }: InputFile) => analyseFile(path, text).read);

/** Returns the kind of a file without its `SET GLOBAL` statements, which make a schema no less a schema. */
export function kindOf(file: InputFile) {
  const { kind, sql } = readOf(file);
  return sql?.hasPlacement === false ? 'none' : kind;
}

/** Returns the `SET GLOBAL` statements of a file alone. An import does not write them into its files. */
export function variablesIn(file: InputFile): string {
  const statements = readOf(file).sql?.assignments.map(
    ({ name, at }) => `SET GLOBAL \`${name}\` = ${sourceOf(at)};\n`,
  );
  return statements?.join('') ?? '';
}

export function isReadAsSql(file: InputFile): boolean {
  return readOf(file).sql !== undefined;
}

/** Returns true for a file that needs no import: one of policies, or one that sets variables and creates no table. */
export function isOnlySql(file: InputFile, parts: readonly Inventory[]): boolean {
  const hasTables = parts.some(
    ({ tables, script }) => tables?.length || script?.statements.some(createsTable),
  );
  return kindOf(file) === 'sql' || (isReadAsSql(file) && !hasTables);
}

export function createsTable({ changes }: SqlStatement): boolean {
  return changes.some(({ kind }) => kind === 'createTable');
}
