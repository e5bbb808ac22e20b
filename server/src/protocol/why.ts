/** This module defines the request that explains pasted output. */

import type { ImportPage } from './import';

/** Answers as `regionwise why -` does for the same text. */
export const whyRequest = 'regionwise/why';

export interface WhyParams {
  readonly text: string;
}

export type WhyAnswer = { readonly problem: string } | ImportPage;
