/** Finds the mistakes in a screen that a machine can see. It cannot tell whether an answer is true or clear. */

export interface Flaw {
  readonly kind: string;
  readonly text: string;
}

const units = '%|[kKMGTP]i?B|ms|min';

/** The flaws that a pattern finds. Each is tried on the whole text, because some span two lines. */
const patterns: Readonly<Record<string, RegExp>> = {
  'a value that is missing': /\b(?:undefined|NaN|Infinity)\b|\[object \w+\]|(?<=[a-z] )null\b/g,
  'a placeholder that is not filled': /(?<![$\w{])\{[a-z]\w*(?::\w+)?\}(?!\})/g,
  'an empty placeholder':
    /“”|（）|(?<!`)``(?!`)|\S \(\)(?! \{)|[a-z] ,| \.(?= |$)(?<=[a-z] \.)(?<!(?:regionwise|kubectl) .*)|, ,|[：，、][，。、]/gm,
  // The name of a command may end with an ellipsis, and so may an operand such as `PATH…`. Both begin with a capital letter.
  'a cut inside a word or a figure':
    /…(?<=(?:[\p{L}\d%,+]|\d\.)…)(?<!(?:(?:\| |lens: )\p{Lu}[\p{L} ]*|\b[A-Z]{2,})…)/gu,
  'a figure without its unit': new RegExp(`\\d\\n *(?:${units})(?![\\w-])`, 'g'),
  'a doubled line': /^(?=.*\p{L})(.+)\n\1$/gmu,
  'a doubled word': /(?<![\w./-])([a-z]{2,}) \1(?![\w./-])/g,
};

/** Returns the flaws that show in the text alone, each with the lines that have it. */
export function flawsOf(text: string): Flaw[] {
  // An excerpt such as `12 | port: {port}` quotes the user's file.
  const screen = text.replace(/^ *\d+ \|.*/gm, '');
  return Object.entries(patterns).flatMap(([kind, pattern]) =>
    [...screen.matchAll(pattern)].map(({ index, 0: found }) => {
      const end = screen.indexOf('\n', index + found.length);
      return { kind, text: screen.slice(screen.lastIndexOf('\n', index) + 1, end < 0 ? undefined : end) };
    }),
  );
}

/**
 * Returns a function that finds an empty placeholder between two words, which leaves no trace in the punctuation.
 * For the template `If {lost} does not come back`, it looks for `If does not come back`.
 */
export function gapFinder(templates: readonly string[]): (screen: string) => Flaw[] {
  const wording = templates.join('\n');
  const gapsByJoint = new Map<string, string[]>();
  for (const template of templates) {
    const pieces = template.split(/\{[^}]*\}/);
    for (const [at, after] of pieces.entries()) {
      const before = pieces[at - 1] ?? '';
      const [last, first] = [before.match(/(\S+) $/)?.[1], after.match(/^ (\S+)/)?.[1]];
      const gap = (before + after.trimStart()).trim();
      // A few words may meet by chance.
      if (last === undefined || first === undefined || gap.split(' ').length < 4) continue;
      const joint = `${last} ${first}`;
      gapsByJoint.set(joint, [...(gapsByJoint.get(joint) ?? []), gap]);
    }
  }
  return (screen) => {
    const words = screen.split(/\s+/);
    const text = words.join(' ');
    const gaps = new Set(words.flatMap((word, at) => gapsByJoint.get(`${word} ${words[at + 1]}`) ?? []));
    // Another template may have the same words without a placeholder.
    return [...gaps]
      .filter((gap) => text.includes(gap) && !wording.includes(gap))
      .map((gap) => ({ kind: 'an empty placeholder', text: gap }));
  };
}
