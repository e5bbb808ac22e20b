/**
 * Defines change classes, which say how a setting or a field can be changed in a running cluster: online, with a
 * restart, by a procedure, or never. Also provides the functions that build and search tables of these classes.
 * A class does not say whether a value is safe. `hazards.ts` does that.
 */

import { cached } from '../../../base/collections/maps';

/** Changes that take several steps in a fixed order. */
export type ChangeProcedure = 'api-version' | 'encryption' | 'tls' | 'tiflash-bucket' | 'ticdc-architecture';

/** The reason why a value can never change. */
export type ImmutabilityReason =
  /** The value is read only when the cluster is created. */
  | 'bootstrap'
  /** The value determines the format of the whole cluster's stored data. */
  | 'format'
  /** The value determines the location or the format of one node's files. */
  | 'files'
  /** The setting affects existing blob files of Titan, TiKV's store for large values. */
  | 'blobs'
  /** Other nodes identify the node or its cluster by the value. */
  | 'identity'
  /** All nodes must have the same value at the same time. */
  | 'peers';

/** How a value can be changed. `source` names the evidence: a function in the program's code, or a page of its manual. */
export type ChangeClass =
  | { readonly how: 'online' | 'restart'; readonly source: string }
  | { readonly how: 'procedure'; readonly procedure: ChangeProcedure; readonly source: string }
  | { readonly how: 'never'; readonly because: ImmutabilityReason; readonly source: string };

/**
 * A kind of change, such as raising the value. `first-set` sets a value that was empty, `replaced` swaps one value
 * for another, and `taken-out` removes the key from the file.
 */
export type ChangeDirection = 'switched-on' | 'raised' | 'appended' | 'first-set' | 'replaced' | 'taken-out';

/** The files or names that must exist before a server starts with the new value. */
export type RestartPrerequisite = 'certificates' | 'common-names';

export type SettingClass = ChangeClass & {
  /** The one kind of change for which a restart is enough, whatever `how` says. */
  readonly except?: ChangeDirection;
  readonly needs?: RestartPrerequisite;
};

/**
 * A table of rows, each with space-separated key patterns and their class. `*` matches any text within one part of a
 * dotted key, and `**` also across parts. The first matching row wins. Keys that can change at run time need no separate row:
 * `settingClass` turns their `restart` into `online`.
 */
export type ChangeRows<Class = SettingClass> = readonly (readonly [keys: string, Class])[];

export function restart(source: string, needs?: RestartPrerequisite): SettingClass {
  return { how: 'restart', source, ...(needs && { needs }) };
}

export function procedure(name: ChangeProcedure, source: string, except?: ChangeDirection): SettingClass {
  return { how: 'procedure', procedure: name, source, ...(except && { except }) };
}

export function neverChanges(
  because: ImmutabilityReason,
  source: string,
  except?: ChangeDirection,
): SettingClass {
  return { how: 'never', because, source, ...(except && { except }) };
}

/**
 * Returns the class of the certificate settings for TLS between components. Switching TLS needs a procedure, because
 * a node with TLS cannot talk to a node without it.
 */
export function clusterTls(): SettingClass {
  return { ...procedure('tls', 'docs: enable-tls-between-components', 'replaced'), needs: 'certificates' };
}

/**
 * Returns the class of a key that TiUP or TiDB Operator passes as a command-line flag. A value in the file has no
 * effect, so it may be removed.
 */
export function passedAsFlag(because: ImmutabilityReason): SettingClass {
  return neverChanges(because, 'TiUP: embed/templates/scripts', 'taken-out');
}

/** Returns the class of the first row that matches the key. */
export function findChangeClass<Class>(rows: ChangeRows<Class>, key: string): Class | undefined {
  return rows.find(([keys]) => cached(patternCache, keys, patternOf).test(key))?.[1];
}

const patternCache = new Map<string, RegExp>();

function patternOf(keys: string): RegExp {
  const alternatives = keys
    .trim()
    .replaceAll('.', '\\.')
    .replace(/\*+/g, (stars) => (stars === '*' ? '[^.]*' : '.*'))
    .replace(/\s+/g, '|');
  return new RegExp(`^(?:${alternatives})$`);
}
