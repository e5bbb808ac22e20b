/** This module builds the lead, which is the top of the overview: the overall verdict, one reason, and an action button. */

import { dateAfter, reasons } from '#core/answers';
import { render, tr, translate } from '#core/base';
import type { ClusterReport, Headline } from '#core/model';
import { leadsWithOrder, surviveSummary } from '#core/present';
import type { ReportTab } from '../../protocol/requests';
import { askStepButton } from '../acts/chips';
import { capacityView, failuresView } from '../acts/views';
import { fixButton, worstFirst } from '../findings';
import { tabLink, type View } from '../links';
import type { Markup } from '../markup';
import { sentencesOf } from '../sentences';

const messages = {
  recover: tr('What to do'),
};

/** The headline of each tab except the overview. */
export type Outcomes = Readonly<Record<Exclude<ReportTab, 'overview'>, Headline>>;

export interface Lead {
  readonly outcome: Headline;
  readonly reason?: string | undefined;
  readonly button?: Markup | undefined;
}

/**
 * Returns the lead. Its reason is a current outage, or else an error in the files, or else the answer behind the
 * verdict.
 */
export function leadOf(cluster: ClusterReport, outcomes: Outcomes, view: View): Lead {
  const { language } = view;
  const { overall, survive, size, input } = cluster;
  const outcome = overall ?? outcomes.failures;
  if (survive?.now !== undefined)
    return {
      outcome,
      reason: survive.now.sentence,
      button: tabLink('failures', translate(messages.recover, language), view),
    };
  const [worst] = worstFirst([cluster.file, ...cluster.otherFiles]);
  if (worst?.finding.severity === 'error') {
    const { path, finding } = worst;
    const [fix] = finding.fixes;
    const [reason] = sentencesOf(finding.message);
    return { outcome, reason, button: fix && fixButton(path, finding, fix, view) };
  }
  const [due] = size?.additions ?? [];
  const need = size?.needs.find(({ component }) => component === due?.component);
  if (due && need && isLedByOrder(cluster)) {
    const [reason = ''] = reasons(need, dateAfter(due.date ?? undefined, -due.month) ?? undefined);
    return {
      outcome: { status: outcome.status, headline: outcome.short ?? outcome.headline },
      reason: render(reason, language),
      button: capacityView(cluster, view).button,
    };
  }
  if (outcome.status === 'unknown' && overall?.topic === 'failures' && survive !== undefined) {
    const [{ title = '', keys = [] } = {}] = surviveSummary(survive, { language, input }).next;
    return {
      outcome,
      reason: sentencesOf(title)[0],
      button: askStepButton(keys, failuresView(cluster, view)),
    };
  }
  if (outcome.status === 'ok')
    return {
      outcome,
      reason: survive?.outcome.assumes ?? (size?.outcome.status === 'ok' ? size.answer : undefined),
    };
  const objective = cluster.objectives?.find((one) => one.headline === outcome.headline);
  const whole = objective?.sentence ?? (overall?.topic === 'failures' ? survive?.verdict : undefined);
  return { outcome, reason: sentencesOf(whole ?? '').find((one) => !one.startsWith(outcome.headline)) };
}

/** Returns true if the overall verdict is the recommendation of `size` to add nodes. */
export function isLedByOrder({ overall, size }: ClusterReport): boolean {
  return (
    size !== undefined &&
    size.additions.length > 0 &&
    size.outcome.headline === overall?.headline &&
    leadsWithOrder(size.outcome)
  );
}
