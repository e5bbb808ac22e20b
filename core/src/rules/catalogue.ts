import * as all from './all';
import type { Rule } from './rule';

/** Every rule, in the order of their codes. */
export const catalogue: readonly Rule[] = Object.values(all).sort((a, b) => (a.code < b.code ? -1 : 1));
