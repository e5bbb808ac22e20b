import type { Language } from '#core/base';

/** The parameters that every work receives: the path of its document and the user's language. */
export interface Asked {
  readonly path: string;
  readonly language: Language;
}
