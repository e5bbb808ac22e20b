/** Defines the symptoms in the JSON of `why`: what is odd about a running cluster, and what may cause that. */

import type { Words } from '../../base/messages/rendered';
import type { BudgetPart } from './budget';
import type { NextStep } from './next-step';

export type SymptomName =
  | 'not-repaired'
  | 'not-leaving'
  | 'fuller'
  | 'few-regions'
  | 'few-leaders'
  | 'many-leaders'
  | 'many-regions'
  | 'disk-use';

export interface SymptomResult {
  readonly what: SymptomName;
  /** The address of a store, or `cluster`. */
  readonly subject: string;
  readonly text: Words;
  /** `text` in a few words, if it has such a form. */
  readonly short?: Words;
  readonly causes: readonly CauseResult[];
  /** What fills the disk, for a symptom that is about space. */
  readonly disk?: DiskAccount;
}

/** A symptom as the editor gets it. `unnamed` has its words without the store, if they name one. */
export interface MarkedSymptom extends SymptomResult {
  readonly unnamed?: { readonly text: Words; readonly short: Words };
}

export interface DiskAccount {
  readonly address: string;
  readonly sizeBytes: number;
  readonly parts: readonly { readonly name: BudgetPart['name']; readonly bytes: number }[];
}

export interface CauseResult {
  readonly id: string;
  /** A few words that name it in a list. */
  readonly name: Words;
  readonly status: 'found' | 'ruled-out' | 'unseen';
  /** The `code` of the obstacle, or the `reason` of the stuck Regions, that proves a found cause. */
  readonly code?: string;
  /** True for what PD does by design. A setting that may be wanted, such as a weight, is not harmless. */
  readonly harmless: boolean;
  /** For a found cause, a sentence with its proof. Otherwise its name. */
  readonly text: Words;
  /** The cure of a found cause, or the way to see an unseen one. */
  readonly next: readonly NextStep[];
}

/** The figures by which the TiKV stores of a dump are compared. */
export interface ComparedStore {
  readonly address: string;
  /** The value of the widest location label, unless that only names the machine. */
  readonly place: string;
  readonly leaders: number;
  readonly regions: number;
  /** Set if the input lacks the number of leaders, so that `leaders` means nothing. */
  readonly lacksLeaders?: true;
  /** Set if the input lacks the number of Regions, so that `regions` means nothing. */
  readonly lacksRegions?: true;
  /** The used fraction of the disk. Null if its size is unknown. */
  readonly fill: number | null;
}

/** Returns true if a symptom has a cause that was found, and all such causes are harmless. */
export function isHarmless({
  causes,
}: {
  readonly causes: readonly Pick<CauseResult, 'status' | 'harmless'>[];
}): boolean {
  const found = causes.filter(({ status }) => status === 'found');
  return found.length > 0 && found.every(({ harmless }) => harmless);
}
