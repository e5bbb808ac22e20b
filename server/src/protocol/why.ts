/** This module defines the request that explains pasted output. */

import type { ImportPage } from './import';

/** Answers as `regionwise why -` does for the same text. */
export const whyRequest = 'regionwise/why';

export interface WhyParams {
  readonly text: string;
}

export interface WhyPage extends ImportPage {
  /** True if the text has PD's figures of stores, unlike the output of TiUP or kubectl. */
  readonly listsStores: boolean;
}

export type WhyAnswer = { readonly problem: string } | WhyPage;
