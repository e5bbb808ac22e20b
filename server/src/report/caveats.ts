import type { Summary } from '#core/present';
import type { Links } from './links';

/**
 * Moves the caveats from the notes into the collapsed assumptions section, because the chips already show the
 * assumptions that can change the verdict. A saved page has no chips, so its caveats stay visible.
 */
export function withCaveatsFolded(summary: Summary, { hrefOf }: Links): Summary {
  const { notes, sections } = summary;
  const assumptions = sections.find(({ id }) => id === 'assumptions');
  if (assumptions === undefined || hrefOf !== undefined) return summary;
  const items = [...notes.filter(({ isCaveat }) => isCaveat), ...(assumptions.items ?? [])];
  return {
    ...summary,
    notes: notes.filter(({ isCaveat }) => !isCaveat),
    sections: sections.map((section) => (section === assumptions ? { ...section, items } : section)),
  };
}
