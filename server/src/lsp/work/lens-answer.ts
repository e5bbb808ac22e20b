import { type Language, render, tr, translate } from '#core/base';
import type { Analysis } from '#core/check';
import { unusableVerdict } from '#core/commands';
import type { Cluster } from '#core/input';
import { type OutcomeStatus, statusMarks } from '#core/model';
import { inlineMarkdown } from '#core/present';
import {
  blockingUnreadFile,
  openIn,
  overlayProblemOf,
  templateRefusal,
  unreadHeadlines,
} from '#core/workspace';
import type { ReportPlace } from '../../protocol/report-place';
import { messages } from '../messages';

const notBuilt = tr('The overlay cannot be built');

/** An answer in the form that a lens and its hover show. */
export interface LensAnswer {
  /** Alternative titles, from longest to shortest, each with its mark. */
  readonly titles: readonly string[];
  readonly markdown: string;
  /** The tab or topic of the report that a click opens. */
  readonly tab: ReportPlace;
}

/**
 * Returns an answer that says why a cluster cannot be judged: a file is unreadable, or the cluster is an unfilled
 * template or too large. Returns undefined if it can be judged.
 */
export function refusalLensAnswer(
  cluster: Cluster,
  analysis: Analysis,
  language: Language,
): (LensAnswer & { readonly sentence: string; readonly status: OutcomeStatus }) | undefined {
  const opened = openIn(analysis, cluster);
  if (opened.ok) return undefined;
  const { problem } = opened;
  const sentence = render(problem, language);
  const unreadableFile = blockingUnreadFile(cluster, analysis);
  const { status } = unusableVerdict({ cluster, path: cluster.path }, analysis, language);
  const title = overlayProblemOf(cluster, analysis)
    ? `${statusMarks[status]} ${translate(notBuilt, language)}`
    : unreadableFile === undefined
      ? translate(templateRefusal(cluster, analysis) ? messages.notFilledIn : messages.tooLarge, language)
      : `${statusMarks[status]} ${render(unreadHeadlines(unreadableFile)[0], language)}`;
  return {
    titles: [title, statusMarks[status]],
    markdown: inlineMarkdown(sentence),
    tab: 'overview',
    sentence,
    status,
  };
}
