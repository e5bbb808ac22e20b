import { type Language, render } from '#core/base';
import type { Analysis } from '#core/check';
import type { Cluster } from '#core/input';
import { inlineMarkdown } from '#core/present';
import { unanswerable, unfilled } from '#core/workspace';
import type { ReportTab } from '../../protocol/requests';
import { messages } from '../messages';

/** An answer as a lens and its hover show it. */
export interface LensAnswer {
  /** The same in ever fewer words, each with its mark. */
  readonly titles: readonly string[];
  readonly markdown: string;
  /** The tab of the report that a click opens. */
  readonly tab: ReportTab;
}

/** What stands in place of every answer where a cluster is a template, or too large. */
export function refusalOf(
  cluster: Cluster,
  analysis: Analysis,
  language: Language,
): (LensAnswer & { readonly sentence: string }) | undefined {
  const problem = unanswerable(cluster, analysis);
  if (problem === undefined) return undefined;
  const sentence = render(problem, language);
  const title = (unfilled(cluster, analysis) ? messages.notFilledIn : messages.tooLarge)[language];
  return { titles: [title, '?'], markdown: inlineMarkdown(sentence), tab: 'overview', sentence };
}
