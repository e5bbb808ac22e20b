/** Lets a result be built with untranslated messages, and translates them all in one final step. */

import { type Language, type Message, render, type Wording } from './message';

/** Marks a string of a result that is in the reader's language. Any string is assignable to it. */
export type Words = string & { readonly inReadersLanguage?: true };

/** A result before translation: each field of the type `Words` may still be a message. */
export type Unrendered<T> = T extends string
  ? 'inReadersLanguage' extends keyof T
    ? Wording
    : T
  : T extends object
    ? { [Key in keyof T]: Unrendered<T[Key]> }
    : T;

/** Returns the result with all its messages rendered. Parts without a message are not copied. */
export function rendered<T>(result: NoInfer<Unrendered<T>>, language: Language): T {
  return renderAll(result, language) as T;
}

function renderAll(value: unknown, language: Language): unknown {
  if (typeof value !== 'object' || value === null) return value;
  if (Array.isArray(value)) {
    const items = value.map((item) => renderAll(item, language));
    return items.some((item, at) => item !== value[at]) ? items : value;
  }
  if (isMessage(value)) return render(value, language);
  const fields = value as Record<string, unknown>;
  let copy = fields;
  for (const key in fields) {
    const field = renderAll(fields[key], language);
    if (field === fields[key]) continue;
    if (copy === fields) copy = { ...fields };
    copy[key] = field;
  }
  return copy;
}

/** Returns whether a value is a message. A store may have a label named `template`, but a label's value is a string. */
function isMessage(value: object): value is Message {
  return 'template' in value && typeof value.template === 'object';
}
