import type { Language, ParsedFile } from '#core/base';
import {
  type Completion,
  type Hover,
  planHover,
  planOffers,
  planOrScenarioCompletions,
  planOrScenarioHover,
} from '#core/editor';
import { type Cluster, type DocumentKind, scenarioTree } from '#core/input';

/** The completion and hover support for one of Regionwise's own formats: plans or scenarios. */
export interface FormatSupport {
  readonly kind: DocumentKind;
  /** Matches the file names of this format, so that an empty file is recognised too. */
  readonly fileNamePattern: RegExp;
  /** Returns the completions at an offset. `clusters` are the clusters that the file belongs to. */
  readonly completions: (
    text: string,
    offset: number,
    clusters: readonly Cluster[],
    language: Language,
  ) => Completion[];
  readonly hover: (parsed: ParsedFile, offset: number, language: Language) => Hover | undefined;
}

const supportedFormats: readonly FormatSupport[] = [
  { kind: 'plan', fileNamePattern: /\.plan\.ya?ml$/i, completions: planOffers, hover: planHover },
  {
    kind: 'scenario',
    fileNamePattern: /\.scenario\.ya?ml$/i,
    completions: (text, offset, _clusters, language) =>
      planOrScenarioCompletions(text, offset, scenarioTree, language),
    hover: (parsed, offset, language) => planOrScenarioHover(parsed, offset, scenarioTree, language),
  },
];

/** Returns the support for a document by its kind, or by its file name if the kind is not recognised yet. */
export function planOrScenarioSupport({
  path,
  kind,
}: {
  readonly path: string;
  readonly kind: DocumentKind | undefined;
}) {
  const isUnrecognised = kind === undefined || kind === 'none';
  return supportedFormats.find((format) =>
    isUnrecognised ? format.fileNamePattern.test(path) : format.kind === kind,
  );
}
