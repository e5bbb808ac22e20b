import { groupBy } from '../../base/collections/maps';
import type { ConfigComponent } from '../../input/schemas/config/catalogue';

/** Something to be written at a cursor; where it goes and how it is quoted is not its business yet. */
export interface Offer {
  readonly label: string;
  readonly kind: 'key' | 'value' | 'snippet';
  /** What is written; lines after the first are indented from the column of the first. */
  readonly text: string;
  /** The text has places to fill in, `${1:name}`. */
  readonly isSnippet?: true;
  /** The text is a string, to be quoted where the place needs that; else it is written as it is. */
  readonly isString?: boolean;
  readonly detail?: string | undefined;
  readonly documentation?: string | undefined;
  readonly deprecated?: true;
  /** The documentation is that of a configuration key, made when it is asked for. */
  readonly config?: { readonly component: ConfigComponent; readonly key: string; readonly version: string };
}

/** An offer with its place in the file. */
export interface Completion extends Omit<Offer, 'text' | 'isString'> {
  /** What to put in place of the range `from`..`to` of the file. */
  readonly newText: string;
  readonly from: number;
  /** Where the cursor is. */
  readonly to: number;
  /** Where the word ends of which a part stands behind the cursor, for editors that replace it. */
  readonly end?: number;
  readonly detail: string;
  readonly documentation: string;
}

/** Returns the completion that writes an offer's text over a range of the file. */
export function completionOf(
  { text, isString, detail = '', documentation = '', ...offer }: Offer,
  range: Pick<Completion, 'from' | 'to' | 'end'>,
): Completion {
  return { ...offer, ...range, newText: text, detail, documentation };
}

/** Offers a value that is written as it is, such as a number. */
export function valueOffer(text: string, detail?: string): Offer {
  return { label: text, kind: 'value', text, detail };
}

/** Offers a string, which is quoted where its place needs that. */
export function stringOffer(text: string, detail?: string): Offer {
  return { label: text, kind: 'value', text, isString: true, detail };
}

/** Offers text with places to fill in. */
export function snippetOffer(label: string, text: string, detail?: string): Offer {
  return { label, kind: 'snippet', isSnippet: true, text, detail };
}

/** Each text once, the first of each. */
export function distinct(offers: readonly Offer[]): Offer[] {
  return [...groupBy(offers, ({ label }) => label).values()].map(([first]) => first);
}

/** A text as it must stand in a snippet to mean itself. */
export function literal(text: string): string {
  return text.replace(/[\\$}]/g, '\\$&');
}

/** A place to fill in: one of several, the first by default. */
export function choice(index: number, values: readonly string[]): string {
  const [first = ''] = values;
  if (values.length < 2) return `\${${index}:${literal(first)}}`;
  return `\${${index}|${values.map((value) => value.replace(/[\\$},|]/g, '\\$&')).join(',')}|}`;
}

/** A snippet with its first choices made, for editors without snippets. */
export function withoutTabStops(text: string): string {
  return text
    .replace(/\$\{\d+\|((?:\\.|[^,|\\])*)(?:,(?:\\.|[^|\\])*)?\|\}/g, '$1')
    .replace(/\$\{\d+:((?:\\.|[^}\\])*)\}/g, '$1')
    .replace(/\$\{?\d+\}?/g, '')
    .replace(/\\([\\$},|])/g, '$1');
}
