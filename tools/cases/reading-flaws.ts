/** Finds what makes a first screen hard to read: a repeated topic, a broken sentence, and terms that users do not know. */

import { width } from '#core/model/results/width';
import type { Flaw } from './flaws';

/** The answers that have the parts of a first screen. `change` is a script, and `check` a list of findings. */
const answerCommand = /^\$ regionwise (?:size|design|compare|simulate|survive|why|network|import) /;
const otherOutput = / --(?:all|format|explain|regions|help)\b/;
const titles = /^(?:Why|Also|Assumed)$/;

/** A line that is this wide may have been wrapped. The screen has 100 columns, and a command in backticks is one word. */
const wrappedWidth = 60;

/** Our own terms, and the phrases that readers did not understand. */
const terms: readonly RegExp[] = [
  /(?<![\w-])(?:stand-ins?|ticks?|futures|doubts?)(?![\w-])/i,
  /(?<!SQL |core )\bdumps?\b/i,
  /\b(?:\d+|one|two|three|five|each|every|its|their|missing) cop(?:y|ies)\b(?! of the (?:file|topology))/i,
  /\b[Tt]he plan\b(?! files?| cache)/,
  /\b(?:Add|Order) [^.]*: limited by\b/,
  /\b[Kk]eeps? no room to rebuild a store\b|\w: \w+ keeps room for it/,
  /^Can take\b|^The proposal also\b|^Assumes that\b/,
  /\d\/s \(\d/,
];

interface Statement {
  readonly text: string;
  /** True for an action, which may repeat a topic to say how. */
  readonly isAction: boolean;
}

/** Returns the flaws of the first screens in a case's stored text. */
export function readingFlawsOf(screens: string): Flaw[] {
  return screens
    .split(/^(?=\$ )/m)
    .filter((screen) => answerCommand.test(screen) && !otherOutput.test(screen.split('\n')[0] ?? ''))
    .map(statementsOf)
    .flatMap((statements) => [
      ...statements.flatMap(({ text }) => [
        ...(isWhole(text) ? [] : [{ kind: 'a sentence that breaks off', text }]),
        ...(hasTerm(text) ? [{ kind: 'a term that users do not know', text }] : []),
      ]),
      ...repeatsIn(statements.flatMap(({ text, isAction }) => (isAction ? [] : text))),
    ]);
}

/** Returns the headline and the statements of a screen, each on one line. Tables, figures and commands are left out. */
function statementsOf(screen: string): Statement[] {
  const start = screen.search(/^[✓▲✕?] /m);
  const blocks = start < 0 ? [] : screen.slice(start).split('\n\n');
  return blocks.flatMap((block, index) => {
    const lines = block.split('\n');
    const [title = ''] = lines;
    // A block of figures has no title.
    if (index > 0 && /^\s/.test(title)) return [];
    const isAction = index > 0 && !titles.test(title);
    return unwrapped(lines.slice(index === 0 ? 0 : 1)).map((text) => ({ text, isAction }));
  });
}

function unwrapped(lines: readonly string[]): string[] {
  const texts: string[] = [];
  let isOpen = false;
  for (const line of lines) {
    const text = line.replace(/^ *(?:\d+ {2})?(?:[✓▲✕?] )?/, '');
    const isProse = /^[\p{Lu}\p{Lo}\d]/u.test(text) && !/ {2}| · |^\w+=|^EOF$/.test(text);
    // The rest of a table's cell stands further in than any statement.
    if (/^ {12}/.test(line)) continue;
    if (isOpen && text !== '' && !/ {2}/.test(text)) texts.push(`${texts.pop()} ${text}`);
    else if (isProse) texts.push(text);
    else continue;
    isOpen = !isWhole(texts.at(-1) ?? '') && width(line) >= wrappedWidth;
  }
  return texts;
}

/** A statement ends with a stop, or with a colon before its command or table. No stop follows a word that needs another. */
function isWhole(text: string): boolean {
  return /[.:;?。：？]$/.test(text) && !/\b(?:the|an|and|or|but|until|because|than)\.(?: |$)/.test(text);
}

function hasTerm(text: string): boolean {
  const prose = text.replace(/`[^`]*`/g, '');
  return terms.some((term) => term.test(prose));
}

/** A sentence repeats another if that has all its words and figures. Short sentences may meet by chance. */
function repeatsIn(statements: readonly string[]): Flaw[] {
  const sentences = statements.flatMap((text, statement) =>
    text.split(/(?<=\.) (?=[A-Z\d])/).map((sentence) => ({
      sentence,
      statement,
      words: [...(sentence.toLowerCase().match(/[\p{L}\d]+(?:[.:,-][\p{L}\d]+)*/gu) ?? [])],
    })),
  );
  return sentences.flatMap(({ sentence, statement, words }, index) =>
    sentences.slice(0, index).some((earlier) => {
      const [shorter = [], longer = []] = [earlier.words, words].sort((a, b) => a.length - b.length);
      return (
        earlier.statement !== statement &&
        shorter.length >= 6 &&
        shorter.every((word) => longer.includes(word))
      );
    })
      ? { kind: 'a topic that stands twice', text: sentence }
      : [],
  );
}
