import type { Language } from '#core/base';

/** The parameters that every background job receives: the path of its document and the user's language. */
export interface JobParams {
  readonly path: string;
  readonly language: Language;
}
