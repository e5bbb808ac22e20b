import { type Language, message, render } from '#core/base';
import type { FindingResult } from '#core/model';
import { words } from './messages';

/** A finding with the others that say the same of other places. */
export interface Alike {
  readonly first: FindingResult;
  readonly others: readonly FindingResult[];
}

/**
 * Findings of one file that differ in addresses and numbers alone, together: what a template writes for sixty stores is one
 * thing to mend. In the order of the first of each.
 */
export function alike(findings: readonly FindingResult[]): readonly Alike[] {
  const groups = new Map<string, { readonly first: FindingResult; readonly others: FindingResult[] }>();
  for (const finding of findings) {
    const key = `${finding.severity} ${finding.code} ${shapeOf(finding.message)}`;
    const known = groups.get(key);
    if (known === undefined) groups.set(key, { first: finding, others: [] });
    else known.others.push(finding);
  }
  return [...groups.values()];
}

function shapeOf(message: string): string {
  return message.replace(/\d+(?:[.:]\d+)*/g, '#');
}

/** The lines of further findings, as many as fit in one. */
const linesShown = 12;

/** `the same in lines 12, 18`. */
export function elsewhere(others: readonly FindingResult[], language: Language): string {
  const lines = [...new Set(others.map(({ range }) => range.start.line + 1))];
  const hidden = lines.length - linesShown;
  const shown = lines.slice(0, linesShown).join(', ') + (hidden > 0 ? `, … (+${hidden})` : '');
  return render(message(words.elsewhere, { lines: shown }), language);
}
