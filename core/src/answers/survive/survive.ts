import { type Language, message, render, tr } from '../../base/messages/message';
import { joinSentences, punctuation } from '../../base/messages/punctuation';
import { toEnd } from '../../base/steps';
import { absentNodes } from '../../model/description/absent-nodes';
import { voterCount } from '../../model/description/classes';
import type { Description } from '../../model/description/describe';
import type { AnswerOutcome } from '../../model/results/outcome';
import type { DataClassResult, SurviveResult } from '../../model/results/results';
import type { Safety } from '../../model/results/safety';
import { failureKeyOf, judge } from '../judge/damage';
import { survivalClasses } from '../judge/data-classes';
import { acceptedModels, type Depth, modelsToJudge } from '../judge/losses';
import { type SurvivalModel, type SurvivalModels, survivalModels } from '../judge/model';
import { withOutageFirst } from '../judge/outage-first';
import { beyondReach, refusedPart } from '../judge/reach';
import { ruleWords } from '../judge/rule-text';
import { judgingAlone } from './alone';
import { assumptionsOf } from './assumptions';
import { cutsOf } from './cuts';
import { type Judge, judgingLevel, levelResult, type MatrixOptions } from './matrix';
import { locationSteps } from './next';
import { surviveOutcome, unknownOutcome } from './outcome';
import { placementAssumptions } from './placement-assumptions';
import type { SafetyQuestion } from './question';
import { judgingSafety, type SafetyJudgement, safetyOf, unknownSafety } from './safety';
import { type JudgedLevel, verdictMessages } from './verdict';

export interface SurviveOptions extends MatrixOptions {
  readonly language: Language;
  /** Answers for every place and process by itself, too. */
  readonly alone?: boolean;
}

const messages = {
  nowhere: tr('No store matches the rule “{rule}”.'),
  refused: tr(
    'No store matches the rule “{rule}”. PD refuses such a rule, and the data stays where other rules put it.',
  ),
};

/** Cuts that are told where no other number is asked for: the worst of each kind come first. */
const cutsMax = 20;

/**
 * What each failure domain of each level, each pair of them, and the smallest cuts take along; what still
 * serves, and what heals. Shares are expectations over the placements that PD settles to. Data that policies or
 * placement rules set apart has answers of its own.
 */
export function surviveCluster(cluster: Description, options: SurviveOptions): SurviveResult {
  return toEnd(surviving(cluster, options));
}

/** The same in steps of some milliseconds, some of which tell the share that is done. */
export function* surviving(
  cluster: Description,
  options: SurviveOptions,
  question?: SafetyQuestion,
): Generator<unknown, SurviveResult> {
  const { language } = options;
  const result = withOutageFirst(yield* judgingFailures(cluster, options, question), cluster, language);
  const { now, verdict } = result;
  if (now === undefined) return result;
  return { ...result, verdict: now.sentence + punctuation(language).sentence + verdict, next: now.next };
}

/** The outcome of `surviving`, which single failures decide. It takes a fraction of the time. */
export function* survivalOutcome(
  cluster: Description,
  language: Language,
): Generator<unknown, AnswerOutcome> {
  const outcome = yield* surviveOutcome(modelsToJudge(cluster, 'sample'), undefined, language);
  return withOutageFirst({ outcome }, cluster, language).outcome;
}

function* judgingFailures(
  cluster: Description,
  options: SurviveOptions,
  question: SafetyQuestion | undefined,
): Generator<unknown, SurviveResult> {
  const { language } = options;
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
    const safety = question && safetyOf(unknownSafety(beyond), question, language);
    return {
      schema,
      outcome: unknownOutcome(language),
      ...(safety && { safety }),
      ...result,
      replicas,
      verdict: render(beyond, language),
      levels: [],
      cuts: [],
      next: [],
      assumptions: [],
    };
  }
  const models = survivalModels(cluster, question?.down);
  const main = yield* answering(models.main, options);
  const others: DataClassResult[] = [];
  for (const model of models.others) others.push(yield* classResult(model, options));
  const toJudge = acceptedModels(models)?.sample;
  const safety = question && safetyOf(yield* judgingModels(models, question, 'sample'), question, language);
  return {
    schema,
    outcome: yield* surviveOutcome(toJudge, safety, language),
    ...(safety && { safety }),
    ...result,
    replicas: models.main.replicas,
    ...main,
    ...(others.length === 0 ? {} : { classes: others }),
    next: locationSteps(models.main, language),
    assumptions: assumptionsOf(models, language),
  };
}

/** The answer to one question of safety, without the failures of all levels. */
export function* answeringSafety(
  cluster: Description,
  question: SafetyQuestion,
  language: Language,
): Generator<unknown, Safety> {
  return safetyOf(yield* examiningSafety(cluster, question), question, language);
}

/** The same with its reasons, in no language yet. */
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
  if (models !== undefined) return yield* judgingSafety(models, question);
  const refused = refusedPart(all.main);
  return unknownSafety(
    message(messages.refused, { rule: refused === undefined ? '' : ruleWords(refused.rule) }),
  );
}

/** How much of the time has passed when the Regions are laid out, and when every level is judged: measured on 1,000 stores. */
const [settledShare, judgedShare] = [0.4, 0.9];

type Answer = Pick<SurviveResult, 'verdict' | 'levels' | 'cuts' | 'alone'>;

function* answering(model: SurvivalModel, options: SurviveOptions): Generator<unknown, Answer> {
  const { language, all, top } = options;
  const refused = refusedPart(model);
  if (refused !== undefined) {
    const verdict = render(message(messages.refused, { rule: ruleWords(refused.rule) }), language);
    return { verdict, levels: [], cuts: [] };
  }
  yield* model.settling();
  yield* model.refilling();
  yield settledShare;
  const keyOf = failureKeyOf(model);
  const judged: JudgedLevel[] = [];
  for (const level of model.levels) {
    const answer = judgeOf(model, language);
    judged.push({ level, classes: yield* judgingLevel(level, model.equivalence, answer, options, keyOf) });
    yield settledShare + ((judgedShare - settledShare) * judged.length) / model.levels.length;
  }
  const levels = judged.map(({ level, classes }) => levelResult(level, classes, options));
  const alone =
    options.alone === true ? yield* judgingAlone(model, judgeOf(model, language), keyOf) : undefined;
  const nowhere = model.nowhere.map((rule) => message(messages.nowhere, { rule: ruleWords(rule) }));
  const refusals = model.data.parts.has(0) ? model.cluster.refusedRules : [];
  const cuts = yield* cutsOf(model, new Map(judged.map(({ level, classes }) => [level, classes])));
  return {
    verdict: joinSentences([...verdictMessages(model, judged, language), ...nowhere, ...refusals], language),
    levels,
    cuts: all === true ? cuts : cuts.slice(0, top ?? cutsMax),
    ...(alone === undefined ? {} : { alone }),
  };
}

function judgeOf(model: SurvivalModel, language: Language): Judge {
  return (failed, alike) => judge(model, failed, language, alike);
}

function* classResult(model: SurvivalModel, options: SurviveOptions): Generator<unknown, DataClassResult> {
  const { names, rules } = model.data;
  return {
    names,
    rules: rules.map((rule) => render(ruleWords(rule), options.language)),
    replicas: model.replicas,
    ...(yield* answering(model, { ...options, alone: false })),
    assumptions: refusedPart(model) === undefined ? placementAssumptions(model, options.language) : [],
  };
}
