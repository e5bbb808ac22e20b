import type { Language, ParsedFile } from '#core/base';
import { type Completion, completionsAt, type Hover, hoverAt, planHover, planOffers } from '#core/editor';
import { type Cluster, type DocumentKind, scenarioTree } from '#core/input';

/** What helps to write a file of our own kind. */
export interface OwnFile {
  readonly kind: DocumentKind;
  /** Under such a name it is meant, even while nothing stands in it. */
  readonly name: RegExp;
  /** `clusters`: those that the file belongs to. */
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

/** By what a document was recognised as; by its name while it is nothing yet. */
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
