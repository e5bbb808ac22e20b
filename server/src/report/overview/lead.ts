/**
 * This module builds the lead, which is the top of the overview: the overall verdict, one sentence that gives its
 * reason, and an action button.
 */

import { orderReasons } from '#core/answers';
import { render, tr, translate } from '#core/base';
import { type ClusterReport, type Headline, hasSameCause } from '#core/model';
import { composeScreen, guessText, reasonOf, type Summary, sizeSummary, surviveSummary } from '#core/present';
import type { ReportTab } from '../../protocol/requests';
import { askStepButton } from '../acts/chips';
import { capacityView, failuresView } from '../acts/views';
import { fixButton, mistakeButton, worstFirst } from '../findings';
import { tabLink, type View } from '../links';
import type { Markup } from '../markup';
import { sentencesOf } from '../sentences';

const messages = {
  recover: tr('What to do'),
};

/** The headline of each tab except the overview. */
export type TabHeadlines = Readonly<Record<Exclude<ReportTab, 'overview' | 'design'>, Headline>>;

export interface Lead {
  readonly outcome: Headline;
  readonly reason?: string | undefined;
  readonly button?: Markup | undefined;
}

/**
 * Returns the lead. Its reason is a current outage (`survive.now`), or else the mistake that would cause one, or else
 * an error in the files, or else a sentence from the answer that decided the verdict.
 */
export function leadOf(cluster: ClusterReport, outcomes: TabHeadlines, view: View): Lead {
  const { language } = view;
  const { overall, survive, size, input, mistake } = cluster;
  const outcome = overall ?? outcomes.failures;
  const options = { language, input };
  const reasonFrom = (summary: Summary) => reasonOf(summary, language) || undefined;
  if (survive?.now !== undefined)
    return {
      outcome,
      reason:
        outcome.decidedBy === 'now' ? reasonFrom(surviveSummary(survive, options)) : survive.now.sentence,
      button: tabLink('failures', translate(messages.recover, language), view),
    };
  if (mistake !== undefined)
    return { outcome, reason: mistake.message, button: mistakeButton(mistake, cluster, view) };
  const [worstFinding] = worstFirst([cluster.file, ...cluster.otherFiles]);
  if (worstFinding?.finding.severity === 'error') {
    const { path, finding } = worstFinding;
    const [fix] = finding.fixes;
    const [reason] = sentencesOf(finding.message);
    return { outcome, reason, button: fix && fixButton(path, finding, fix, view) };
  }
  const [firstAddition] = size?.additions ?? [];
  const order = size?.needs.find(({ component }) => component === firstAddition?.component);
  if (firstAddition && order && isVerdictToAddNodes(cluster)) {
    const [reason = ''] = orderReasons(order, size?.today);
    return {
      outcome: { status: outcome.status, headline: outcome.short ?? outcome.headline },
      reason: render(reason, language),
      button: capacityView(cluster, view).button,
    };
  }
  if (overall?.guess !== undefined) return { outcome, reason: guessText(overall.guess, language) };
  // If survival is unknown, the first suggested step says which facts are missing.
  if (outcome.status === 'unknown' && overall?.topic === 'failures' && survive !== undefined) {
    const [{ text: title = '', step: { keys = [] } = {} } = {}] = composeScreen(
      surviveSummary(survive, options),
      language,
      'page',
    ).todo;
    return {
      outcome,
      reason: sentencesOf(title)[0],
      button: askStepButton(keys, failuresView(cluster, view)),
    };
  }
  if (outcome.status === 'ok')
    return {
      outcome,
      // The answer of `size` says that nothing must be ordered, but a proposal may have new machines.
      reason:
        survive?.outcome.assumes ??
        (size?.outcome.status === 'ok' && !view.isProposal ? size.answer : undefined),
    };
  // The step below the headline names the nodes that are down.
  if (cluster.restart !== undefined) return { outcome };
  // For any other verdict, the reason is that of the answer which gave it.
  if (overall?.topic === 'capacity' && size && hasSameCause(size.outcome, overall))
    return { outcome, reason: reasonFrom(sizeSummary(size, options)) };
  const objective = cluster.objectives?.find((candidate) => hasSameCause(candidate, overall));
  if (objective) return { outcome, reason: sentenceAfter(objective.sentence, outcome.headline) };
  return {
    outcome,
    reason:
      overall?.topic === 'failures' && survive ? reasonFrom(surviveSummary(survive, options)) : undefined,
  };
}

/** Returns the first sentence of an objective's text that its headline lacks. That text has no parts of its own. */
function sentenceAfter(text: string, headline: string): string | undefined {
  const said = sentencesOf(headline).map((part) => part.trim());
  return sentencesOf(text).find((sentence) => !said.some((part) => sentence.startsWith(part)));
}

/** Returns true if the overall verdict is the recommendation of the `size` command to add nodes. */
export function isVerdictToAddNodes({ overall, size }: ClusterReport): boolean {
  return (
    size !== undefined &&
    size.additions.length > 0 &&
    (overall?.decidedBy === 'nodes' || (overall?.topic === 'capacity' && hasSameCause(size.outcome, overall)))
  );
}
