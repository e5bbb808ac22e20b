/** Defines a draft: the parts of a proposal, as a page holds them and an editor stores them. */

import type { ControlStep } from './what-if';

export interface ProposalDraft {
  /** The values that the user has changed, by control name. */
  readonly chosen: Readonly<Record<string, ControlStep>>;
  /** The kind of the chosen remedy. A remedy and single values exclude one another. */
  readonly remedy?: string | undefined;
  /** The edits of the tab *Design*. */
  readonly edits: readonly string[];
}

export const emptyDraft: ProposalDraft = { chosen: {}, edits: [] };

/** Returns a draft in the format of `regionwise/whatIf`. */
export function valuesOf({ chosen, remedy, edits }: ProposalDraft): Record<string, string> {
  const values = Object.entries(chosen).map(([name, { value }]) => [name, String(value)]);
  return {
    ...(remedy === undefined ? Object.fromEntries(values) : { remedy }),
    ...(edits.length > 0 && { edits: edits.join('\n') }),
  };
}

export function isEmpty(draft: ProposalDraft): boolean {
  return Object.keys(valuesOf(draft)).length === 0;
}
