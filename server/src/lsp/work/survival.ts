import { derivationOf } from '#core/answers/survive/derivation';
import { surviving } from '#core/answers/survive/survive';
import { type Language, render } from '#core/base/messages/message';
import type { Cluster } from '#core/input/cluster/cluster';
import { describeCluster } from '#core/model/description/describe';
import { formatOutcome } from '#core/model/results/outcome';
import type { SurviveResult } from '#core/model/results/results';
import type { Analysis } from '#core/service/analysis/analyse';
import { errorsFirst } from '#core/service/analysis/errors-first';
import { unanswerable } from '#core/service/analysis/unanswerable';
import { unfilled } from '#core/service/analysis/unfilled';
import { survivalMarkdown } from '../survival-markdown';
import { texts } from '../texts';
import type { Asked } from './asked';
import { basisOf } from './basis';
import { Lately } from './lately';
import { subjectsOf } from './subjects';

export interface SurvivalAsked extends Asked {
  /** Of the clusters that the document is about, from 0. */
  readonly cluster: number;
}

/** What is said of a cluster's survival. */
export interface Survival {
  /** A few words, for a lens. */
  readonly headline: string;
  /** The verdict in a sentence. */
  readonly sentence: string;
  /** How it comes about, as Markdown. */
  readonly derivation: string;
}

const survivals = new Lately<Survival & { readonly result: SurviveResult }>(8);

/** What the lens above the stores says, and the hover on it. */
export function* survival(
  analysis: Analysis,
  { path, language, cluster: index }: SurvivalAsked,
): Generator<unknown, Survival | undefined> {
  const cluster = subjectsOf(analysis, path)[index];
  if (cluster === undefined) return undefined;
  const { result: _, ...said } = yield* survivalOf(analysis, cluster, language);
  return said;
}

/** The same with the answer itself; of a template only that it is one. */
export function* survivalOf(
  analysis: Analysis,
  cluster: Cluster,
  language: Language,
): Generator<unknown, Survival & { readonly result?: SurviveResult }> {
  const template = unanswerable(cluster, analysis);
  if (template !== undefined) {
    const sentence = unfilled(cluster, analysis) ? texts.notFilledIn[language] : render(template, language);
    return { headline: sentence, sentence, derivation: render(template, language) };
  }
  const plan = analysis.plans.get(cluster);
  const found = yield* survivals.answer(basisOf(cluster, plan, { language }), function* () {
    const described = describeCluster(cluster, plan);
    const result = yield* surviving(described, { language });
    const derivation = survivalMarkdown(result, derivationOf(described, result, language), language);
    return { headline: formatOutcome(result.outcome), sentence: result.verdict, derivation, result };
  });
  return {
    ...found,
    headline: formatOutcome(errorsFirst(found.result.outcome, cluster, analysis, language)),
  };
}
