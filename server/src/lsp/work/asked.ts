import type { Language } from '#core/base';

/** What every work is told: the document that it is about, and the reader's language. */
export interface Asked {
  readonly path: string;
  readonly language: Language;
}
