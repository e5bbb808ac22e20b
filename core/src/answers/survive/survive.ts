/** Answers `survive`: which failures a cluster survives, and what each does to its data and service. */

import { type Language, type Message, message, tr } from '../../base/messages/message';
import { paragraph } from '../../base/messages/punctuation';
import { rendered, type Unrendered } from '../../base/messages/rendered';
import { absentNodes } from '../../model/description/absent-nodes';
import { voterCount } from '../../model/description/classes';
import type { Description } from '../../model/description/describe';
import type { FailureLevel } from '../../model/description/failures/levels';
import type { AnswerOutcome } from '../../model/results/outcome';
import type { DataClassResult, SurviveResult } from '../../model/results/results';
import type { Safety } from '../../model/results/safety';
import { verdictSentence } from '../../model/results/verdict';
import { type Breach, breachesOf, worstBreachFirst } from '../conditions/breaches';
import { likelyOf } from '../conditions/likely';
import { afterLoss, type Models } from '../judge/after-loss';
import { failureKeyOf, judge } from '../judge/damage';
import { survivalClasses } from '../judge/data-classes';
import { acceptedModels, type Depth, modelsToJudge } from '../judge/losses';
import { type SurvivalModel, type SurvivalModels, survivalModels } from '../judge/model';
import { withOutageFirst } from '../judge/outage-first';
import { beyondReach, refusedPart } from '../judge/reach';
import { ruleWords } from '../judge/rule-text';
import { assumptionsOf } from './assumptions';
import { cutsOf } from './cuts';
import {
  type Judge,
  type JudgedClass,
  judgingAlone,
  judgingLevel,
  levelResult,
  type MatrixOptions,
} from './matrix';
import { locationSteps } from './next';
import { surviveOutcome, unknownOutcome } from './outcome';
import { placementAssumptions } from './placement-assumptions';
import type { SafetyQuestion } from './question';
import { judgingSafety, type SafetyJudgement, safetyOf, unknownSafety } from './safety';

export interface SurviveOptions extends MatrixOptions {
  readonly language: Language;
  /** True to also judge the loss of every single location and process. */
  readonly alone?: boolean;
}

const messages = {
  noStores: tr('The cluster has no TiKV store.'),
  nowhere: tr('No store matches the rule “{rule}”.'),
  refused: tr(
    'No store matches the rule “{rule}”. PD refuses such a rule, and the data stays where other rules put it.',
  ),
};

/** The default number of cuts to report. The worst cuts of each size come first. */
const cutsMax = 20;

/**
 * Computes the effect on data, service and repair of losing each failure domain, each pair and the smallest cuts.
 * Data under its own policies or placement rules gets a separate answer. Some yields carry the fraction that is done.
 */
export function* surviving(
  cluster: Description,
  options: SurviveOptions,
  question?: SafetyQuestion,
): Generator<unknown, SurviveResult> {
  const result = withOutageFirst(yield* judgingFailures(cluster, options, question), cluster);
  const { now, verdict } = result;
  const first = now && { verdict: paragraph([now.sentence, verdict]), next: now.next };
  return rendered<SurviveResult>({ ...result, ...first }, options.language);
}

/** Returns only the outcome of `surviving`. Single failures decide it, so it takes a fraction of the time. */
export function* survivalOutcome(
  cluster: Description,
  language: Language,
): Generator<unknown, AnswerOutcome> {
  const outcome = yield* surviveOutcome(modelsToJudge(cluster, 'sample'), undefined);
  return rendered<AnswerOutcome>(withOutageFirst({ outcome }, cluster).outcome, language);
}

function* judgingFailures(
  cluster: Description,
  options: SurviveOptions,
  question: SafetyQuestion | undefined,
): Generator<unknown, Unrendered<SurviveResult>> {
  const schema = 'regionwise/survive/1';
  const down = [...absentNodes(cluster).silent].map(({ id }) => id);
  const result = {
    ...(down.length > 0 && { down }),
    cluster: cluster.name,
    path: cluster.path,
    stores: cluster.nodes.filter(({ role }) => role === 'tikv').length,
  };
  const classes = survivalClasses(cluster);
  const beyond = beyondReach(classes);
  if (beyond !== undefined) {
    const replicas = voterCount(classes[0]?.rules ?? []);
    const safety = question && safetyOf(unknownSafety(beyond), question);
    return {
      schema,
      outcome: unknownOutcome(),
      ...(safety && { safety }),
      ...result,
      replicas,
      verdict: beyond,
      levels: [],
      cuts: [],
      next: [],
      assumptions: [],
    };
  }
  const models = survivalModels(cluster, question?.down);
  const toJudge = acceptedModels(models)?.sample;
  const main = yield* answering(models.main, options, toJudge);
  const others: Unrendered<DataClassResult>[] = [];
  for (const model of models.others) others.push(yield* classResult(model, options));
  const safety = question && safetyOf(yield* judgingModels(models, question, 'sample'), question);
  const outcome = yield* surviveOutcome(toJudge, safety);
  return {
    schema,
    outcome,
    ...(safety && { safety }),
    ...result,
    replicas: models.main.replicas,
    verdict: verdictWords(models.main, outcome),
    ...main,
    ...(others.length === 0 ? {} : { classes: others }),
    next: locationSteps(models.main),
    assumptions: assumptionsOf(models),
  };
}

/** Answers one question of safety, without judging the failures of all levels. */
export function* answeringSafety(
  cluster: Description,
  question: SafetyQuestion,
): Generator<unknown, Unrendered<Safety>> {
  return safetyOf(yield* examiningSafety(cluster, question), question);
}

/** Answers one question of safety, and returns the reasons too. */
export function* examiningSafety(
  cluster: Description,
  question: SafetyQuestion,
  depth: Depth = 'sample',
): Generator<unknown, SafetyJudgement> {
  const beyond = beyondReach(survivalClasses(cluster));
  if (beyond !== undefined) return unknownSafety(beyond);
  return yield* judgingModels(survivalModels(cluster, question.down), question, depth);
}

function* judgingModels(
  all: SurvivalModels,
  question: SafetyQuestion,
  depth: Depth,
): Generator<unknown, SafetyJudgement> {
  const models = acceptedModels(all)?.[depth];
  return models === undefined ? unknownSafety(refusal(all.main)) : yield* judgingSafety(models, question);
}

/** The fractions of the run time after the layout of the Regions and after all levels, measured on 1,000 stores. */
const [settledShare, judgedShare] = [0.4, 0.9];

type Answer = Pick<Unrendered<SurviveResult>, 'levels' | 'cuts' | 'alone'>;

/** Judges the levels and cuts for one class of data. `whole` has the models of all data, which decide a drawing's marks. */
function* answering(
  model: SurvivalModel,
  options: SurviveOptions,
  whole: Models = [model],
): Generator<unknown, Answer> {
  const { all, top } = options;
  if (refusedPart(model) !== undefined) return { levels: [], cuts: [] };
  yield* model.settling();
  yield* model.refilling();
  yield settledShare;
  const keyOf = failureKeyOf(model);
  const judged = new Map<FailureLevel, JudgedClass[]>();
  for (const level of model.levels) {
    const answer = judgeOf([model]);
    judged.set(level, yield* judgingLevel(level, model.equivalence, answer, options, keyOf));
    yield settledShare + ((judgedShare - settledShare) * judged.size) / model.levels.length;
  }
  const levels = [...judged].map(([level, classes]) => levelResult(level, classes, options));
  const alone = options.alone === true ? yield* judgingAlone(model, judgeOf(whole), keyOf) : undefined;
  const cuts = yield* cutsOf(model, judged);
  return {
    levels,
    cuts: all === true ? cuts : cuts.slice(0, top ?? cutsMax),
    ...(alone === undefined ? {} : { alone }),
  };
}

/** Returns a judge of failures. The figures are for the first model's data, and the marks cover all `models`. */
export function judgeOf(models: Models): Judge {
  const [model] = models;
  const toResult = ({ what, status, cause, why }: Breach) => ({ what, status, cause, reason: why });
  return (failed, alike) => {
    const after = afterLoss(models, failed, alike);
    const likely = after.likely && likelyOf(model.cluster, [after]);
    return {
      breaches: breachesOf(model.cluster, after).sort(worstBreachFirst).map(toResult),
      ...(likely && { likely: likely.breach ? [toResult(likely.breach)] : [] }),
      ...judge(model, failed, alike),
    };
  };
}

function* classResult(
  model: SurvivalModel,
  options: SurviveOptions,
): Generator<unknown, Unrendered<DataClassResult>> {
  const { names, rules } = model.data;
  return {
    names,
    rules: rules.map(ruleWords),
    replicas: model.replicas,
    verdict: verdictWords(model, yield* surviveOutcome([model], undefined)),
    ...(yield* answering(model, { ...options, alone: false })),
    assumptions: refusedPart(model) === undefined ? placementAssumptions(model) : [],
  };
}

/** Returns the JSON key `verdict`: the outcome in sentences, and the rules of the model's data that PD does not follow. */
function verdictWords(model: SurvivalModel, outcome: Unrendered<AnswerOutcome>): Message {
  if (model.where.stores.length === 0) return message(messages.noStores);
  if (refusedPart(model) !== undefined) return refusal(model);
  const nowhere = model.nowhere.map((rule) => message(messages.nowhere, { rule: ruleWords(rule) }));
  const refusals = model.data.parts.has(0) ? model.cluster.refusedRules : [];
  return paragraph([verdictSentence(outcome), ...nowhere, ...refusals]);
}

function refusal(model: SurvivalModel): Message {
  const refused = refusedPart(model);
  return message(messages.refused, { rule: refused === undefined ? '' : ruleWords(refused.rule) });
}
