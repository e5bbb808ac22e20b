/** How a setting or a field changes in a running cluster. */

import { cached } from '../../../base/collections/maps';

/** Changes that take several steps in a fixed order. */
export type Procedure = 'api-version' | 'encryption' | 'tls' | 'tiflash-bucket';

/** What depends on a value that cannot change. */
export type Dependence =
  /** It is read only when the cluster is created. */
  | 'bootstrap'
  /** The stored data of the whole cluster has this format. */
  | 'format'
  /** The files of one node are there, or were written with it. */
  | 'files'
  /** Titan's blob files hold values. */
  | 'blobs'
  /** Other nodes know the node or its cluster by it. */
  | 'identity'
  /** All nodes must have the same value at the same time. */
  | 'peers';

/** `source`: the function or the page of the manual that shows it. */
export type ChangeClass =
  | { readonly how: 'online' | 'restart'; readonly source: string }
  | { readonly how: 'procedure'; readonly procedure: Procedure; readonly source: string }
  | { readonly how: 'never'; readonly because: Dependence; readonly source: string };

/** The one direction in which a restart is enough for a value that otherwise needs a procedure, or cannot change. */
export type Direction = 'switched-on' | 'raised' | 'appended' | 'first-set' | 'replaced' | 'taken-out';

/** What must be there before a server starts with the new value. */
export type Need = 'certificates' | 'common-names';

export type SettingClass = ChangeClass & {
  readonly except?: Direction;
  readonly needs?: Need;
  /** A restart applies it, but whether that does harm depends on what no file shows. Such a change gets no tick. */
  readonly isDoubtful?: true;
};

/**
 * Keys, apart by white space, with their class. `*` stands for one part of a key, and `**` for one or more. The first row that fits
 * counts. A row that says `restart` means `online` for a key that the program takes while it runs.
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

/** The certificates between the components. A node that starts with them cannot talk to one without. */
export function clusterTls(): SettingClass {
  return { ...procedure('tls', 'docs: enable-tls-between-components', 'replaced'), needs: 'certificates' };
}

/** The deployer gives it on the command line, so a value in the file has no effect and may go. */
export function deployed(because: Dependence): SettingClass {
  return never(because, 'TiUP: embed/templates/scripts', 'taken-out');
}

/** The class of the first row that has the key. */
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
