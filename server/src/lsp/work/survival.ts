import { surviving } from '#core/answers';
import { formatIn, type Language } from '#core/base';
import { type Analysis, withErrors } from '#core/check';
import { type Derivation, derivationOf } from '#core/editor';
import { describeCluster, formatOutcome, partName, type SurviveResult } from '#core/model';
import { inlineMarkdown, summaryMarkdown, surviveSummary } from '#core/present';
import { messages } from '../messages';
import { basisOf } from './basis';
import { type LensAnswer, refusalOf } from './lens-answer';
import { LruCache } from './lru-cache';
import { subjectsOf } from './subjects';
import { type Verdict, type VerdictAsked, verdict } from './verdict';

/** The final verdict on a cluster, with the details of what it survives. */
export interface Survival extends Verdict, LensAnswer {
  /** The full verdict sentence of `survive`. */
  readonly sentence: string;
}

const survivals = new LruCache<{ readonly result: SurviveResult; readonly derivation: Derivation }>(8);

/** Returns the final verdict with the hover of its lens. This is too slow for the lens's first title. */
export function* survival(analysis: Analysis, asked: VerdictAsked): Generator<unknown, Survival | undefined> {
  const { path, language } = asked;
  const cluster = subjectsOf(analysis, path)[asked.cluster];
  const overall = yield* verdict(analysis, asked, 'simulation');
  if (cluster === undefined || overall === undefined) return undefined;
  const refusal = refusalOf(cluster, analysis, language);
  if (refusal !== undefined) return { ...overall, ...refusal };
  const plan = analysis.plans.get(cluster);
  const found = yield* survivals.answer(basisOf(cluster, plan, { language }), function* () {
    const described = describeCluster(cluster, plan);
    const result = yield* surviving(described, { language });
    return { result, derivation: derivationOf(described, result, language) };
  });
  const result = withErrors({ ...found.result, path: cluster.path }, cluster, analysis, language);
  const whole = surviveSummary(result, { language });
  // Drop the steps with shell commands. A hover links to the report instead.
  const next = whole.next.filter(({ commands }) => commands.length === 0);
  const paragraphs = [
    ...(overall.headline === formatOutcome(result.outcome)
      ? []
      : [`**${inlineMarkdown(overall.headline)}**`]),
    summaryMarkdown({ ...whole, next }, { language }),
    ...exampleMarkdown(found.derivation, language),
  ];
  return { ...overall, sentence: result.verdict, markdown: paragraphs.join('\n\n') };
}

/** Returns the step-by-step derivation of one example failure. */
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
