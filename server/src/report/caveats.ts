import type { Summary } from '#core/present';

/** Moves the caveats from the notes into the fold of the assumptions. The chips keep in view what can turn the headline round. */
export function withCaveatsFolded(summary: Summary): Summary {
  const { notes, sections } = summary;
  const assumptions = sections.find(({ id }) => id === 'assumptions');
  if (assumptions === undefined) return summary;
  const items = [...notes.filter(({ isCaveat }) => isCaveat), ...(assumptions.items ?? [])];
  return {
    ...summary,
    notes: notes.filter(({ isCaveat }) => !isCaveat),
    sections: sections.map((section) => (section === assumptions ? { ...section, items } : section)),
  };
}
