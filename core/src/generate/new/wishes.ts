/** Defines the user's requirements for a new cluster, as far as they affect its files. */

import type { SizeKind } from '../../input/formats/plan/other-sizes';

export const platforms = ['tiup', 'kubernetes'] as const;
export type Platform = (typeof platforms)[number];

/** The choices for the largest failure domain that may fail while the cluster keeps serving. */
export const survivals = ['zone', 'machine', 'nothing'] as const;
export type SurvivalWish = (typeof survivals)[number];

/** The parsed answers to the questions of `new`. */
export interface StarterRequirements {
  readonly platform: Platform;
  readonly machines: CountOrNames;
  readonly zones: CountOrNames;
  readonly survive: SurvivalWish;
  /** The amount of data in a plan's notation, such as `500 GB`. */
  readonly data: string;
  /** What `data` measures. The default is keys and values before compression. */
  readonly dataKind?: SizeKind;
}

/**
 * The requirements that are described in the header comment of a generated topology. A topology from `design` may also
 * have to survive the loss of a rack or of a geographic region.
 */
export interface Purpose extends Pick<StarterRequirements, 'machines' | 'zones'> {
  readonly survive: SurvivalWish | 'rack' | 'region';
}

/** Machines or zones as the user gave them: as a number, or as a list of addresses or names. */
export interface CountOrNames {
  readonly count: number;
  /** The listed addresses or names. If only a number was given, this is absent and examples are generated. */
  readonly given?: readonly string[];
}

/** The default number of copies. Three are the fewest that keep a majority after the loss of one copy. */
export const defaultCopies = 3;
