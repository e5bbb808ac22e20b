/** Compares a catalogue with the English texts of the code. */

/** One line of a catalogue. `npm run translations` writes null for a text that is not translated yet. */
export type Entry = readonly [key: string, translation: string | null];

/** Returns the entries of a catalogue's text in their order. Unlike `JSON.parse`, it keeps both entries of a repeated key. */
export function entriesOf(json: string): Entry[] {
  const lines = json.matchAll(/^ {4}("(?:[^"\\]|\\.)*"): (.*?),?\r?$/gm);
  return [...lines].map(([, key = '', value = '']) => [JSON.parse(key), JSON.parse(value)]);
}

/** Returns the text of a catalogue with these entries, sorted so that edits of two people rarely meet. */
export function catalogueText(entries: readonly Entry[]): string {
  const lines = entries
    .toSorted(([a], [b]) => (a < b ? -1 : 1))
    .map(([key, translation]) => `    ${JSON.stringify(key)}: ${JSON.stringify(translation)}`);
  return `{\n  "messages": {\n${lines.join(',\n')}\n  }\n}\n`;
}

/** Returns whether a text has only holes and signs, such as `{a} = {b}`, and no punctuation. A catalogue may leave it out. */
export function isWordless(key: string): boolean {
  return !/[\p{L}.,:;(]/u.test(key.replace(/\{\w+\}/g, ''));
}

/** A language may say these with other arguments: "and three more" as "eight in all", and a month by its number. */
const otherHoles = new Set([
  '{names} and {count} more [with the total]',
  '{name} {year}',
  '{day} {name}',
  '{day} {name} {year}',
]);

function holesOf(text: string): string {
  return [...new Set(text.replaceAll(':term}', '}').match(/\{\w+\}|<\/?cli>/g))].sort().join();
}

/** Returns a line for each translation that is missing, unused or ambiguous, or that has other holes than its English text. */
export function faultsOf(keys: ReadonlySet<string>, entries: readonly Entry[]): string[] {
  const known = new Map(entries);
  const isMissing = (key: string) => known.get(key) === null || (!known.has(key) && !isWordless(key));
  return [
    ...[...keys].filter(isMissing).map((key) => `missing: ${key}`),
    ...entries.flatMap(([key, translation]) => {
      if (!keys.has(key)) return `unused: ${key}`;
      if (known.get(key) !== translation) return `ambiguous: ${key}`;
      const isSame = translation === null || otherHoles.has(key) || holesOf(key) === holesOf(translation);
      return isSame ? [] : `other holes: ${key}`;
    }),
  ];
}
