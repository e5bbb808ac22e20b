import { type Language, render, translate } from '#core/base';
import type { Analysis } from '#core/check';
import type { Cluster } from '#core/input';
import { statusMarks } from '#core/model';
import { inlineMarkdown } from '#core/present';
import { refusingFile, unanswerable, unfilled, unreadHeadline } from '#core/workspace';
import type { ReportTab } from '../../protocol/requests';
import { forEditor } from '../../report/sentences';
import { messages } from '../messages';

/** An answer in the form that a lens and its hover show. */
export interface LensAnswer {
  /** Alternative titles, from longest to shortest, each with its mark. */
  readonly titles: readonly string[];
  readonly markdown: string;
  /** The tab of the report that a click opens. */
  readonly tab: ReportTab;
}

/**
 * Returns the placeholder answer if a file is unreadable, or if the cluster is a template or too large. Otherwise
 * undefined.
 */
export function refusalOf(
  cluster: Cluster,
  analysis: Analysis,
  language: Language,
): (LensAnswer & { readonly sentence: string }) | undefined {
  const problem = unanswerable(cluster, analysis);
  if (problem === undefined) return undefined;
  const sentence = forEditor(render(problem, language));
  const unread = refusingFile(cluster, analysis);
  const title =
    unread === undefined
      ? translate(unfilled(cluster, analysis) ? messages.notFilledIn : messages.tooLarge, language)
      : `${statusMarks.unknown} ${render(unreadHeadline(unread), language)}`;
  return { titles: [title, '?'], markdown: inlineMarkdown(sentence), tab: 'overview', sentence };
}
