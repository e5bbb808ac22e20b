import { type Language, translate } from '#core/base';
import { type Analysis, errorsFirst } from '#core/check';
import { judgingParts, overallVerdict, type VerdictParts } from '#core/commands';
import { describeCluster, formatOutcome, type Headline, type OutcomeStatus, statusMarks } from '#core/model';
import { messages } from '../messages';
import type { Asked } from './asked';
import { basisOf } from './basis';
import { type LensAnswer, refusalOf } from './lens-answer';
import { LruCache } from './lru-cache';
import { subjectsOf } from './subjects';

export interface VerdictAsked extends Asked {
  /** The index of the cluster among the document's clusters. */
  readonly cluster: number;
}

/** The overall verdict on a cluster, as its first lens and the side bar show it. */
export interface Verdict extends Omit<LensAnswer, 'markdown'> {
  readonly status: OutcomeStatus;
  /** The full headline, with its mark. */
  readonly headline: string;
  /** True if `objectives.rto` has not been simulated yet. The titles then have no tick. */
  readonly isPending?: boolean;
  /** The second verdict: capacity if the main verdict is survival, and otherwise survival. Absent if capacity is unknown. */
  readonly other?: OtherVerdict;
}

interface OtherVerdict extends Headline, Omit<LensAnswer, 'markdown'> {}

const judged = new LruCache<VerdictParts>(8);

/** Returns the overall verdict. By default it runs no simulation, so it is fast enough for a lens. */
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
  const survival = errorsFirst(parts.survival, cluster, analysis, language);
  const other =
    parts.capacity &&
    (survival.headline === headline
      ? otherVerdict(parts.capacity, 'capacity', language)
      : otherVerdict(survival, 'failures', language));
  return {
    ...(other && { other }),
    titles: [short, ...fallbacks].map((title) => `${mark} ${title}`),
    tab: topic,
    status,
    headline: formatOutcome(overall),
    isPending,
  };
}

/** Returns the second verdict. A passing one has no mark, so that a tick never appears beside a worse verdict. */
function otherVerdict(
  { status, headline, short = headline }: Headline,
  tab: 'capacity' | 'failures',
  language: Language,
): OtherVerdict {
  const isOk = status === 'ok';
  const general = {
    capacity: isOk ? [messages.capacityEnough, messages.enough] : [messages.capacity],
    failures: [isOk ? messages.survives : messages.survival],
  }[tab].map((words) => translate(words, language));
  const titles = [short, ...general].map((title) => (isOk ? title : `${statusMarks[status]} ${title}`));
  return { status, headline, short, tab, titles };
}
