/** Defines the user's requirements for a new cluster, as far as they affect its files. */

export const platforms = ['tiup', 'kubernetes'] as const;
export type Platform = (typeof platforms)[number];

/** The largest part that may fail while the cluster keeps serving. */
export const survivals = ['zone', 'machine', 'nothing'] as const;
export type Survival = (typeof survivals)[number];

export interface Wishes {
  readonly platform: Platform;
  readonly machines: Names;
  readonly zones: Names;
  readonly survive: Survival;
  /** The size of one copy with its indexes, in a plan's notation, such as `500 GB`. */
  readonly data: string;
}

/** The requirements that the comments in a topology mention. */
export interface Purpose extends Pick<Wishes, 'machines' | 'zones'> {
  readonly survive: Survival | 'rack' | 'region';
}

/** The addresses of machines or the names of zones. If only their number was given, example names are generated. */
export interface Names {
  readonly count: number;
  readonly given?: readonly string[];
}

/** The number of copies needed to survive the loss of one: two of three are a majority. */
export const replicas = 3;
