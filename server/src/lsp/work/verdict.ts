import { translate } from '#core/base';
import type { Analysis } from '#core/check';
import { judgingParts, overallVerdict, type VerdictParts } from '#core/commands';
import { describeCluster, formatOutcome, type OutcomeStatus, statusMarks } from '#core/model';
import { messages } from '../messages';
import type { Asked } from './asked';
import { basisOf } from './basis';
import { Lately } from './lately';
import { type LensAnswer, refusalOf } from './lens-answer';
import { subjectsOf } from './subjects';

export interface VerdictAsked extends Asked {
  /** Of the clusters that the document is about, from 0. */
  readonly cluster: number;
}

/** The overall verdict on a cluster, as its first lens and the side bar show it. */
export interface Verdict extends Omit<LensAnswer, 'markdown'> {
  readonly status: OutcomeStatus;
  /** With its mark. */
  readonly headline: string;
  /** `objectives.rto` has yet to be simulated, so the titles have no tick. */
  readonly isPending?: boolean;
}

const judged = new Lately<VerdictParts>(8);

/** Returns the overall verdict. By default it simulates nothing, so that a lens can wait for it. */
export function* verdict(
  analysis: Analysis,
  { path, language, cluster: index }: VerdictAsked,
  wanted: 'sample' | 'simulation' = 'sample',
): Generator<unknown, Verdict | undefined> {
  const cluster = subjectsOf(analysis, path)[index];
  if (cluster === undefined) return undefined;
  const refusal = refusalOf(cluster, analysis, language);
  if (refusal !== undefined) return { ...refusal, status: 'unknown', headline: refusal.titles[0] ?? '' };
  const { plans, today } = analysis;
  const plan = plans.get(cluster);
  const hasRto = plan?.objectives.rto !== undefined;
  const depth = hasRto ? wanted : 'sample';
  const parts = yield* judged.answer(basisOf(cluster, plan, { language, today, depth }), () =>
    judgingParts(describeCluster(cluster, plan), depth, { language, today }),
  );
  const overall = overallVerdict(parts, cluster, analysis, language);
  const { status, headline, short = headline, topic } = overall;
  const isPending = hasRto && depth === 'sample';
  const mark = isPending && status === 'ok' ? '…' : statusMarks[status];
  const general =
    topic === 'capacity' ? [status === 'unknown' ? messages.capacityUnknown : messages.capacityShort] : [];
  const fallbacks = [...general, messages.seeReport].map((words) => translate(words, language));
  return {
    titles: [short, ...fallbacks].map((title) => `${mark} ${title}`),
    tab: topic,
    status,
    headline: formatOutcome(overall),
    isPending,
  };
}
