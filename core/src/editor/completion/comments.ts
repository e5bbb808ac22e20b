/** Completes the comments that hold directives for Regionwise. */

import { ltsReleases } from '../../base/facts/versions';
import { type Language, tr, translate } from '../../base/messages/message';
import { absolute } from '../../base/text/tree/place';
import { lineEnd, lineStart } from '../../base/text/yaml/lexical';
import type { Analysis } from '../../check/analyse';
import { documented } from '../../rules/documented';
import { type Completion, completionOf, type Offer, valueOffer } from './offer';

/** Matches a comment line up to the cursor, if it may be the start of a directive. */
const comment = /^[ \t]*#[ \t]*(regionwise.*|r[a-z]*)$/;
/** Matches a directive that silences findings. The second group is the code that is being typed. */
const silence = /^regionwise-disable-(next-line|file)[ \t]+(?:[\w/-]+[ \t,]+)*([\w/-]*)$/;
const setting = /^regionwise:[ \t]*(?:\S+[ \t]+)*([\w-]*)$/;
const version = /^regionwise:.*\bversion=([\w.]*)$/;

const about = {
  'regionwise: version=': tr('The version of the cluster'),
  'regionwise: name=': tr('What TiUP calls the cluster'),
  'regionwise: base=': tr('The file that this one adds to, or replaces'),
  'regionwise-disable-next-line': tr('Silences findings of the next line'),
  'regionwise-disable-file': tr('Silences findings of the whole file'),
} as const;

/** Returns the completions in a directive comment, or none elsewhere. Codes found on the next line come first. */
export function commentCompletions(
  analysis: Analysis,
  path: string,
  offset: number,
  language: Language,
): Completion[] {
  const text = analysis.files.find((file) => file.path === path)?.parsed.text ?? '';
  const sentence = comment.exec(text.slice(lineStart(text, offset), offset))?.[1];
  if (sentence === undefined) return [];
  const { typed, words } = wordsFor(sentence, language, () => codesBelow(analysis, path, text, offset));
  const range = { from: offset - typed.length, to: offset };
  return words.map((word) => completionOf(word, range));
}

function wordsFor(
  text: string,
  language: Language,
  stated: () => readonly string[],
): { readonly typed: string; readonly words: readonly Offer[] } {
  const silenced = silence.exec(text);
  if (silenced !== null) return { typed: silenced[2] ?? '', words: codes(stated(), language) };
  const [, typedVersion] = version.exec(text) ?? [];
  if (typedVersion !== undefined) {
    return { typed: typedVersion, words: ltsReleases.map((label) => valueOffer(label)) };
  }
  const [, typedName] = setting.exec(text) ?? [];
  const all = Object.entries(about).map(([label, row]) => valueOffer(label, translate(row, language)));
  if (typedName === undefined) return { typed: text, words: all };
  const names = all.filter(({ label }) => label.startsWith('regionwise: '));
  return {
    typed: typedName,
    words: names.map(({ label, detail }) => valueOffer(label.replace('regionwise: ', ''), detail)),
  };
}

function codes(texts: readonly string[], language: Language): Offer[] {
  const known = new Map(documented.map(({ code, title }) => [code, translate(title, language)]));
  return [...new Set([...texts, ...known.keys()])].map((label) => valueOffer(label, known.get(label)));
}

/** Returns the codes of the findings on the next line with content, followed by all codes in the file. */
function codesBelow({ byFile }: Analysis, path: string, text: string, offset: number): string[] {
  const comments = /^(?:[ \t]*(?:#.*)?\r?\n)*/.exec(text.slice(lineEnd(text, offset) + 1))?.[0].length ?? 0;
  const from = lineEnd(text, offset) + 1 + comments;
  const to = lineEnd(text, from);
  const findings = (byFile.get(path) ?? []).map(({ code, at }) => ({ code, from: absolute(at).from }));
  const next = findings.filter((finding) => finding.from >= from && finding.from <= to);
  return [...next, ...findings].map(({ code }) => code);
}
