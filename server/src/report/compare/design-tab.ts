/** Defines what the tab *Design* is drawn from. */

import type { NetworkSheet, ProposalPart } from '#core/commands';
import type { EditChoice, ReshapeChoices } from '#core/generate';
import type { CompareResult, OptionSheet } from '#core/model';
import type { FollowedRequest } from '#core/present';
import type { AlternativeRow } from './alternatives';

export interface DesignTab {
  readonly result: CompareResult;
  /** True if the last option of `result` is the proposal. */
  readonly hasProposal: boolean;
  /** The drawing and the choices of the proposal, or of today's cluster while there is none. */
  readonly sheet: OptionSheet;
  readonly network: NetworkSheet | undefined;
  readonly followed: FollowedRequest | undefined;
  /** True if the figures of `network` that take time are still to come. */
  readonly isQuick: boolean;
  readonly choices: ReshapeChoices;
  readonly todaysChoices: ReshapeChoices;
  /** The addresses of the machines for which a drag only records the zone. */
  readonly toPlace: ReadonlySet<string>;
  /** The edits that the caveats recommend. */
  readonly next: readonly EditChoice[];
  readonly parts: readonly ProposalPart[];
  readonly alternatives: { readonly rows: readonly AlternativeRow[]; readonly problem: string | undefined };
  /** Set if some edits cancel each other. The page then takes the shorter list. */
  readonly shortened: Readonly<Record<'from' | 'to', readonly string[]>> | undefined;
  readonly subtitles: readonly (string | undefined)[];
}
