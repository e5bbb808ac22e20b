import type { Language, ParsedFile } from '#core/base';
import { type Analysis, scenarioCluster } from '#core/check';
import {
  type Completion,
  type Hover,
  planHover,
  planOffers,
  planOrScenarioHover,
  scenarioCompletions,
} from '#core/editor';
import { type DocumentKind, scenarioTree } from '#core/input';
import { clustersOfDocument } from '../work/document-clusters';

/** The completion and hover support for one of Regionwise's own formats: plans or scenarios. */
export interface FormatSupport {
  readonly kind: DocumentKind;
  /** Matches the file names of this format, so that an empty file is recognised too. */
  readonly fileNamePattern: RegExp;
  /** Returns the completions at an offset of the file at `path`. */
  readonly completions: (
    text: string,
    offset: number,
    analysis: Analysis,
    path: string,
    language: Language,
  ) => Completion[];
  readonly hover: (parsed: ParsedFile, offset: number, language: Language) => Hover | undefined;
}

const supportedFormats: readonly FormatSupport[] = [
  {
    kind: 'plan',
    fileNamePattern: /\.plan\.ya?ml$/i,
    completions: (text, offset, analysis, path, language) =>
      planOffers(text, offset, clustersOfDocument(analysis, path), language),
    hover: planHover,
  },
  {
    kind: 'scenario',
    fileNamePattern: /\.scenario\.ya?ml$/i,
    completions: (text, offset, analysis, path, language) => {
      const cluster = scenarioCluster(analysis, path);
      return scenarioCompletions(text, offset, cluster, cluster && analysis.plans.get(cluster), language);
    },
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
