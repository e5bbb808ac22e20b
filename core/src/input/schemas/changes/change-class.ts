/** Defines change classes, which say how a setting or a field can be changed in a running cluster. */

import { cached } from '../../../base/collections/maps';

/** Changes that take several steps in a fixed order. */
export type Procedure = 'api-version' | 'encryption' | 'tls' | 'tiflash-bucket';

/** The reason why a value cannot change. */
export type Dependence =
  /** The value is read only when the cluster is created. */
  | 'bootstrap'
  /** The value determines the format of the whole cluster's stored data. */
  | 'format'
  /** The value determines the location or the format of one node's files. */
  | 'files'
  /** Titan's blob files hold stored values that depend on the setting. */
  | 'blobs'
  /** Other nodes identify the node or its cluster by the value. */
  | 'identity'
  /** All nodes must have the same value at the same time. */
  | 'peers';

/** How a value can be changed. `source` names the function or the page of the manual that is the evidence. */
export type ChangeClass =
  | { readonly how: 'online' | 'restart'; readonly source: string }
  | { readonly how: 'procedure'; readonly procedure: Procedure; readonly source: string }
  | { readonly how: 'never'; readonly because: Dependence; readonly source: string };

/** The one direction in which a restart is enough for a value that otherwise needs a procedure, or cannot change. */
export type Direction = 'switched-on' | 'raised' | 'appended' | 'first-set' | 'replaced' | 'taken-out';

/** The files or names that must exist before a server starts with the new value. */
export type Need = 'certificates' | 'common-names';

export type SettingClass = ChangeClass & {
  readonly except?: Direction;
  readonly needs?: Need;
  /**
   * True if a restart applies the change, but its safety depends on facts that no file shows. Such a change gets no
   * tick.
   */
  readonly isDoubtful?: true;
};

/**
 * A table of space-separated keys with their class. `*` matches one part of a key, and `**` one or more. The first
 * matching row wins. `restart` becomes `online` for a key that the program can change while it runs.
 */
export type Rows<Class = SettingClass> = readonly (readonly [keys: string, Class])[];

export function restart(source: string, needs?: Need): SettingClass {
  return { how: 'restart', source, ...(needs && { needs }) };
}

export function doubtful(source: string, except?: Direction): SettingClass {
  return { how: 'restart', source, isDoubtful: true, ...(except && { except }) };
}

export function procedure(name: Procedure, source: string, except?: Direction): SettingClass {
  return { how: 'procedure', procedure: name, source, ...(except && { except }) };
}

export function never(because: Dependence, source: string, except?: Direction): SettingClass {
  return { how: 'never', because, source, ...(except && { except }) };
}

/** Returns the class of the certificates between components. A node with TLS cannot talk to a node without it. */
export function clusterTls(): SettingClass {
  return { ...procedure('tls', 'docs: enable-tls-between-components', 'replaced'), needs: 'certificates' };
}

/**
 * Returns the class of a key that the deployer passes as a flag. A value in the file has no effect, so it may be
 * removed.
 */
export function deployed(because: Dependence): SettingClass {
  return never(because, 'TiUP: embed/templates/scripts', 'taken-out');
}

/** Returns the class of the first row that matches the key. */
export function lookUp<Class>(rows: Rows<Class>, key: string): Class | undefined {
  return rows.find(([keys]) => cached(patterns, keys, patternOf).test(key))?.[1];
}

const patterns = new Map<string, RegExp>();

function patternOf(keys: string): RegExp {
  const names = keys
    .trim()
    .replaceAll('.', '\\.')
    .replace(/\*+/g, (stars) => (stars === '*' ? '[^.]+' : '.+'))
    .replace(/\s+/g, '|');
  return new RegExp(`^(?:${names})$`);
}
