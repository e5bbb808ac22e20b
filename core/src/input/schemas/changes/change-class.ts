/** How a setting or a field changes in a running cluster. */

/** Changes that take several steps in a fixed order. */
export type Procedure = 'encryption' | 'tls' | 'tiflash-bucket';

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
