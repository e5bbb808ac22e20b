/** Completes the YAML comments that hold directives for Regionwise, such as `# regionwise: version=v8.5.0`. */

import { ltsReleases } from '../../base/facts/versions';
import { type Language, tr, translate } from '../../base/messages/message';
import { absolute } from '../../base/text/tree/place';
import { lineEnd, lineStart } from '../../base/text/yaml/lexical';
import type { Analysis } from '../../check/analyse';
import { documentedRules } from '../../rules/documented';
import { type Completion, type CompletionOffer, completionOf, valueOffer } from './offer';

/** Matches a comment line up to the cursor, if its text may be the start of a directive. The group is that text. */
const directiveCommentPattern = /^[ \t]*#[ \t]*(regionwise.*|r[a-z]*)$/;
/** Matches a directive that silences findings. The second group is the partly typed rule code. */
const silencePattern = /^regionwise-disable-(next-line|file)[ \t]+(?:[\w/-]+[ \t,]+)*([\w/-]*)$/;
/** Matches a `regionwise:` directive. The group is the name of the setting that is being typed. */
const settingNamePattern = /^regionwise:[ \t]*(?:\S+[ \t]+)*([\w-]*)$/;
/** Matches a `regionwise:` directive that ends in `version=…`. The group is the version that is being typed. */
const versionPattern = /^regionwise:.*\bversion=([\w.]*)$/;

const directiveDescriptions = {
  'regionwise: version=': tr('The version of the cluster'),
  'regionwise: name=': tr('What TiUP calls the cluster'),
  'regionwise: base=': tr('The file that this one adds to, or replaces'),
  'regionwise-disable-next-line': tr('Silences findings of the next line'),
  'regionwise-disable-file': tr('Silences findings of the whole file'),
} as const;

/** Returns the completions in a directive comment, or none elsewhere. */
export function commentCompletions(
  analysis: Analysis,
  path: string,
  offset: number,
  language: Language,
): Completion[] {
  const text = analysis.files.find((file) => file.path === path)?.parsed.text ?? '';
  const commentText = directiveCommentPattern.exec(text.slice(lineStart(text, offset), offset))?.[1];
  if (commentText === undefined) return [];
  const { typed, offers } = directiveOffers(commentText, language, () =>
    findingCodesOf(analysis, path, text, offset),
  );
  const range = { from: offset - typed.length, to: offset };
  return offers.map((offer) => completionOf(offer, range));
}

/** Returns the offers for a comment. `typed` is the suffix of `text` that an accepted offer replaces. */
function directiveOffers(
  text: string,
  language: Language,
  codesInFile: () => readonly string[],
): { readonly typed: string; readonly offers: readonly CompletionOffer[] } {
  const silenceMatch = silencePattern.exec(text);
  if (silenceMatch !== null)
    return { typed: silenceMatch[2] ?? '', offers: codeOffers(codesInFile(), language) };
  const [, typedVersion] = versionPattern.exec(text) ?? [];
  if (typedVersion !== undefined) {
    return { typed: typedVersion, offers: ltsReleases.map((label) => valueOffer(label)) };
  }
  const [, typedName] = settingNamePattern.exec(text) ?? [];
  const directives = Object.entries(directiveDescriptions).map(([label, description]) =>
    valueOffer(label, translate(description, language)),
  );
  if (typedName === undefined) return { typed: text, offers: directives };
  const settings = directives.filter(({ label }) => label.startsWith('regionwise: '));
  return {
    typed: typedName,
    offers: settings.map(({ label, detail }) => valueOffer(label.replace('regionwise: ', ''), detail)),
  };
}

/** Offers `firstCodes`, and then the codes of all documented rules. */
function codeOffers(firstCodes: readonly string[], language: Language): CompletionOffer[] {
  const titleByCode = new Map(documentedRules.map(({ code, title }) => [code, translate(title, language)]));
  return [...new Set([...firstCodes, ...titleByCode.keys()])].map((label) =>
    valueOffer(label, titleByCode.get(label)),
  );
}

/** Returns the codes of the findings on the next line with content, followed by all codes in the file. */
function findingCodesOf({ byFile }: Analysis, path: string, text: string, offset: number): string[] {
  const skippedLength =
    /^(?:[ \t]*(?:#.*)?\r?\n)*/.exec(text.slice(lineEnd(text, offset) + 1))?.[0].length ?? 0;
  const from = lineEnd(text, offset) + 1 + skippedLength;
  const to = lineEnd(text, from);
  const findings = (byFile.get(path) ?? []).map(({ code, at }) => ({ code, from: absolute(at).from }));
  const onNextLine = findings.filter((finding) => finding.from >= from && finding.from <= to);
  return [...onNextLine, ...findings].map(({ code }) => code);
}
