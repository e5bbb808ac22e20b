/**
 * Simulates the worst failure that a design must survive. The search does not wait for this: it accepts a design by the
 * verdict of `survive`, and only a design that is shown is simulated.
 */

import { judgingObjectives } from '../../answers/objectives/objectives';
import { simulating } from '../../answers/simulate/simulate';
import { safetyQuestion } from '../../answers/survive/question';
import { localized, type Message } from '../../base/messages/message';
import { mapProgress, type Steps } from '../../base/steps';
import type { SurviveLevel } from '../../input/cluster/survive-objective';
import type { Description } from '../../model/description/describe';
import type { FailureDomain } from '../../model/description/failures/levels';
import type { Design } from '../../model/results/design-result';
import { survivalOf, type Wish } from './wish';

export interface SimulatedWorstFailure {
  /** The downtime. Null if no failure has to be survived, or if service does not return. */
  readonly simulated: Design['simulated'];
  /** Why the design does not survive the simulated failure. */
  readonly problem?: Message;
}

/**
 * The length of the simulation. It covers the return of service, but not the repair, which is slow to simulate. The
 * `size` command has already checked that the disks have room for the repair.
 */
const simulationLengthMs = 5 * 60_000;

/** The verdict on a design and its figures both ask for the simulation. */
const simulations = new WeakMap<Description, SimulatedWorstFailure>();

/**
 * Simulates the failure with the slowest recovery if the plan has `objectives.rto`, and otherwise the loss of the
 * largest failure domain.
 */
export function* simulatingWorst(described: Description, wish: Wish): Steps<SimulatedWorstFailure> {
  const worst = simulations.get(described) ?? (yield* withoutProgress(simulatingAnew(described, wish)));
  simulations.set(described, worst);
  return worst;
}

/** Drops the progress of `steps`, because the progress of one part says nothing about the whole search. */
export function withoutProgress<T>(steps: Generator<unknown, T>): Steps<T> {
  return mapProgress(steps, () => undefined);
}

function* simulatingAnew(described: Description, wish: Wish): Generator<unknown, SimulatedWorstFailure> {
  const [rto] = wish.plan.objectives.rto ? yield* judgingObjectives(described, 0, { only: ['rto'] }) : [];
  const failure = rto?.failure ?? largestDomain(described, survivalOf(wish));
  if (failure === undefined) return { simulated: null };
  const { language } = wish.options;
  const options = { fail: failure, how: 'crash', untilMs: simulationLengthMs, seed: 1, language } as const;
  const run = yield* simulating(described, options);
  if (!run.ok) return { simulated: null, problem: run.problem };
  const { verdict, client } = run.result;
  const { longestMs: downtimeMs, recoveredMs } = client;
  const simulated =
    downtimeMs === null ? null : { failure, downtimeMs, usualMs: recoveredMs?.mid ?? downtimeMs };
  return verdict.ok && simulated ? { simulated } : { simulated, problem: localized(() => verdict.sentence) };
}

/** Returns the path of the failure domain with the most stores, on the level whose loss must be survived. */
function largestDomain(described: Description, { value, unit }: SurviveLevel): string | undefined {
  const question = unit === 'nothing' ? undefined : safetyQuestion(described, { require: value });
  if (!question?.ok) return undefined;
  // Among domains with equally many stores, the one with more PD and TiDB nodes is chosen.
  const otherNodeCount = ({ pd, tidb }: FailureDomain) => pd.length + tidb.length;
  return question.result.domains.toSorted(
    (a, b) => b.stores.length - a.stores.length || otherNodeCount(b) - otherNodeCount(a),
  )[0]?.path;
}
