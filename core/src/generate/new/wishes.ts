/** What somebody wants of a new cluster, as far as its files depend on it. */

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
  /** One copy with its indexes, as a plan writes it: `500 GB`. */
  readonly data: string;
}

/** What the comments in a topology tell of the wishes. */
export interface Purpose extends Pick<Wishes, 'machines' | 'zones'> {
  readonly survive: Survival | 'rack' | 'region';
}

/** Addresses of machines or names of zones; where only their number was given, they are made up. */
export interface Names {
  readonly count: number;
  readonly given?: readonly string[];
}

/** Copies of all data where the loss of one must be borne: two of three are a majority. */
export const replicas = 3;
