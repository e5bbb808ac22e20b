import type { Summary } from '#core/present';
import type { Links } from './links';

/**
 * Moves the notes that are caveats into the collapsed section of assumptions. They need not be visible, because the
 * chips already show the assumptions that can change the verdict. A page that is saved as a file has no chips, so its
 * caveats stay visible.
 */
export function withCaveatsFolded(summary: Summary, { hrefOf }: Links): Summary {
  const { notes, sections } = summary;
  const assumptions = sections.find(({ id }) => id === 'assumptions');
  const isSavedPage = hrefOf !== undefined;
  if (assumptions === undefined || isSavedPage) return summary;
  const items = [...notes.filter(({ isCaveat }) => isCaveat), ...(assumptions.items ?? [])];
  return {
    ...summary,
    notes: notes.filter(({ isCaveat }) => !isCaveat),
    sections: sections.map((section) => (section === assumptions ? { ...section, items } : section)),
  };
}
