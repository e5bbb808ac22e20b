/** Lets a result be built with untranslated messages, and translates them all in one final step. */

import { type Language, type Message, render, type Wording } from './message';

/**
 * The type of a result's field that holds translated text. The optional property never exists at run time; it only
 * lets `Unrendered` recognize the field. Any string is assignable to this type.
 */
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
    return items.some((item, index) => item !== value[index]) ? items : value;
  }
  if (isMessage(value)) return render(value, language);
  const fields = value as Record<string, unknown>;
  let copy = fields;
  const isInterval = typeof fields.mid === 'number';
  for (const key in fields) {
    // The ends of an interval are numbers, and may be computed only when they are read. Most are never shown.
    if (isInterval && (key === 'low' || key === 'high')) continue;
    const renderedField = renderAll(fields[key], language);
    if (renderedField === fields[key]) continue;
    if (copy === fields) copy = { ...fields };
    copy[key] = renderedField;
  }
  return copy;
}

/**
 * Returns whether a value is a message. The labels of a store may also have a key `template`, but its value is then a
 * string, so the type of the value tells the two apart.
 */
function isMessage(value: object): value is Message {
  return 'template' in value && typeof value.template === 'object';
}
