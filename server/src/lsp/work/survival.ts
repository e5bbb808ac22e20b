import { surviving } from '#core/answers';
import { formatIn, type Language, translate } from '#core/base';
import { type Analysis, withErrors } from '#core/check';
import { type Derivation, derivationOf } from '#core/editor';
import {
  describeCluster,
  formatOutcome,
  formatShortOutcome,
  type OutcomeStatus,
  partName,
  type SurviveResult,
  statusMarks,
} from '#core/model';
import { inlineMarkdown, summaryMarkdown, surviveSummary } from '#core/present';
import { messages } from '../messages';
import type { Asked } from './asked';
import { basisOf } from './basis';
import { Lately } from './lately';
import { type LensAnswer, refusalOf } from './lens-answer';
import { subjectsOf } from './subjects';

export interface SurvivalAsked extends Asked {
  /** Of the clusters that the document is about, from 0. */
  readonly cluster: number;
}

/** What is said of a cluster's survival. */
export interface Survival extends LensAnswer {
  readonly status: OutcomeStatus;
  /** With its mark. */
  readonly headline: string;
  /** The verdict in full. */
  readonly sentence: string;
}

const survivals = new Lately<{ readonly result: SurviveResult; readonly derivation: Derivation }>(8);

/** What the lens above the stores says, and the hover on it. */
export function* survival(
  analysis: Analysis,
  { path, language, cluster: index }: SurvivalAsked,
): Generator<unknown, Survival | undefined> {
  const cluster = subjectsOf(analysis, path)[index];
  if (cluster === undefined) return undefined;
  const refusal = refusalOf(cluster, analysis, language);
  if (refusal !== undefined) return { ...refusal, status: 'unknown', headline: refusal.titles[0] ?? '' };
  const plan = analysis.plans.get(cluster);
  const found = yield* survivals.answer(basisOf(cluster, plan, { language }), function* () {
    const described = describeCluster(cluster, plan);
    const result = yield* surviving(described, { language });
    return { result, derivation: derivationOf(described, result, language) };
  });
  const result = withErrors({ ...found.result, path: cluster.path }, cluster, analysis, language);
  const { outcome } = result;
  const whole = surviveSummary(result, { language });
  // A hover links to the report, and advises no shell command.
  const next = whole.next.filter(({ commands }) => commands.length === 0);
  const summary = summaryMarkdown({ ...whole, next }, { language });
  return {
    titles: [
      formatShortOutcome(outcome),
      `${statusMarks[outcome.status]} ${translate(messages.seeReport, language)}`,
    ],
    tab: outcome.headline === found.result.outcome.headline ? 'failures' : 'findings',
    status: outcome.status,
    headline: formatOutcome(outcome),
    sentence: result.verdict,
    markdown: [summary, ...exampleMarkdown(found.derivation, language)].join('\n\n'),
  };
}

/** One failure, worked out step by step. */
function exampleMarkdown({ placement, example }: Derivation, language: Language): string[] {
  if (placement.length === 0) return [];
  const format = formatIn(language);
  const failure = example?.domains.map((path) => partName(path)).join(' + ');
  const title =
    failure === undefined ? format(messages.calculated) : format(messages.calculatedFor, { failure });
  const steps = [...placement, ...(example?.steps ?? [])];
  return [
    `**${inlineMarkdown(title)}**`,
    steps.map((step, at) => `${at + 1}. ${inlineMarkdown(step)}`).join('\n'),
  ];
}
