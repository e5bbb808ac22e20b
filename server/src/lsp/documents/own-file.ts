import type { Language, ParsedFile } from '#core/base';
import { type Completion, completionsAt, type Hover, hoverAt, planHover, planOffers } from '#core/editor';
import { type Cluster, type DocumentKind, scenarioTree } from '#core/input';

/** The completion and hover support for one of Regionwise's own formats: plans or scenarios. */
export interface OwnFile {
  readonly kind: DocumentKind;
  /** Matches the file names of this format, so that an empty file is recognised too. */
  readonly name: RegExp;
  /** Returns the completions at an offset. `clusters` are the clusters that the file belongs to. */
  readonly completions: (
    text: string,
    offset: number,
    clusters: readonly Cluster[],
    language: Language,
  ) => Completion[];
  readonly hover: (parsed: ParsedFile, offset: number, language: Language) => Hover | undefined;
}

const ownFiles: readonly OwnFile[] = [
  { kind: 'plan', name: /\.plan\.ya?ml$/i, completions: planOffers, hover: planHover },
  {
    kind: 'scenario',
    name: /\.scenario\.ya?ml$/i,
    completions: (text, offset, _clusters, language) => completionsAt(text, offset, scenarioTree, language),
    hover: (parsed, offset, language) => hoverAt(parsed, offset, scenarioTree, language),
  },
];

/** Returns the support for a document by its kind, or by its file name if the kind is not recognised yet. */
export function ownFileOf({
  path,
  kind,
}: {
  readonly path: string;
  readonly kind: DocumentKind | undefined;
}) {
  const isNothing = kind === undefined || kind === 'none';
  return ownFiles.find((file) => (isNothing ? file.name.test(path) : file.kind === kind));
}
