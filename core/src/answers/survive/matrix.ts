/**
 * Builds the matrix of the `survive` command: the result of each single failure and each pair of failures on a level.
 * Equivalent failures form a class, which is judged once.
 */

import { cached } from '../../base/collections/maps';
import type { Unrendered } from '../../base/messages/rendered';
import { isMachineLevel } from '../../input/cluster/level-names';
import { asLikely } from '../../model/description/failures/failed-domain';
import type { FailureDomain, FailureLevel } from '../../model/description/failures/levels';
import { allSingleDomains, memberRoles, membersAmong } from '../../model/description/failures/levels';
import { bucketPath, hasBucket } from '../../model/results/bucket';
import { overloadOf } from '../../model/results/overload';
import type { FailureEffect, FailureResult, LevelResult, LoneResult } from '../../model/results/results';
import { stopsService } from '../../model/results/service';
import { failureKeyOf } from '../judge/damage';
import type { Equivalence } from '../judge/equivalence';
import type { SurvivalModel } from '../judge/model';
import { addEveryPair, countPairs, type FailureClass, FailureClasses } from './classes';
import { mergingPairs } from './merged-pairs';

export interface MatrixOptions {
  /** True to list every failure, instead of one for each class of equivalent failures. */
  readonly all?: boolean;
  /** The number of worst failures to keep for each level. */
  readonly top?: number;
  /** The pairs to judge, by default all. Fewer are faster, but the cuts and the verdict then lack the others. */
  readonly pairs?: 'all' | 'machines' | 'none';
}

/** The result for one failure, without its name and the number of equivalent failures. */
export type LossJudgement = Omit<Unrendered<FailureResult>, 'count' | 'domains'>;

/** A `LossJudgement` without the repair. */
export type LossEffect = Omit<Unrendered<FailureEffect>, 'count' | 'domains'>;

/** Equivalent failures, judged together. */
export interface JudgedClass<Result = LossJudgement> extends FailureClass {
  readonly judgement: Result;
}

/** Judges one failure. If Regions are sampled, the result is averaged over `equivalentFailures`. */
export type FailureJudge<Result = LossJudgement> = (
  failed: readonly FailureDomain[],
  equivalentFailures: readonly (readonly FailureDomain[])[],
) => Result;

/**
 * Judges the loss of each domain of a level, and of each pair of domains. Returns the classes, worst first. Yields
 * every few ms.
 */
export function* judgingLevel<Result extends LossEffect>(
  { level, domains, ofPods }: FailureLevel,
  model: SurvivalModel,
  judge: FailureJudge<Result>,
  {
    all: listsAll = false,
    pairs = 'all',
    ignoresRepair,
  }: MatrixOptions & { readonly ignoresRepair?: boolean },
): Generator<void, JudgedClass<Result>[]> {
  const hasPairs =
    pairs === 'machines' ? ofPods === true || level === 'machine' || isMachineLevel(level) : pairs === 'all';
  const regionCountKeyOf = failureKeyOf(model);
  const classes =
    regionCountKeyOf !== undefined && domains.length <= maxCountedDomains
      ? yield* countedClasses(domains, model.equivalence, regionCountKeyOf, listsAll, hasPairs)
      : locatedClasses(domains, model.equivalence, listsAll, hasPairs);
  return yield* judgingClasses(
    listsAll ? classes : yield* mergingPairs(model, classes, ignoresRepair ? 'load' : 'repair'),
    judge,
  );
}

/** Groups single failures and pairs into classes by their locations. */
function locatedClasses(
  domains: readonly FailureDomain[],
  equivalence: Equivalence,
  listsAll: boolean,
  hasPairs: boolean,
): FailureClass[] {
  // The positions of domains with equivalent locations have the same `key`.
  const positions = domains.map((domain) => equivalence.positionOf(domain));
  const singles = new FailureClasses(listsAll);
  for (const position of positions) singles.put(position.key, position, undefined, 1);
  const pairs = new FailureClasses(listsAll);
  if (listsAll) addEveryPair(positions, equivalence, pairs);
  else if (hasPairs) countPairs(positions, equivalence, pairs);
  return [...singles.all(), ...pairs.all()];
}

function* judgingClasses<Result extends LossEffect>(
  classes: readonly FailureClass[],
  judge: FailureJudge<Result>,
): Generator<void, JudgedClass<Result>[]> {
  const results: JudgedClass<Result>[] = [];
  for (const failureClass of classes) {
    results.push({ ...failureClass, judgement: judge(failureClass.example, failureClass.alike) });
    yield;
  }
  return results.sort(worstFirst);
}

/**
 * Counts the Regions that a failure affects in a dump or a sample, and encodes their fractions as a key. Two failures
 * share a class only if their locations are equivalent and these keys are equal.
 */
type RegionCountKeyOf = (failed: readonly FailureDomain[]) => string;

/**
 * On a level with up to this many domains, the affected Regions are counted for every pair. On a larger level, one pair
 * represents all pairs with equivalent locations.
 */
export const maxCountedDomains = 300;

/** Groups single failures and pairs into classes, by their locations and by how many Regions they affect. */
function* countedClasses(
  domains: readonly FailureDomain[],
  equivalence: Equivalence,
  regionCountKeyOf: RegionCountKeyOf,
  listsAll: boolean,
  hasPairs: boolean,
): Generator<void, readonly FailureClass[]> {
  const positions = domains.map((domain) => equivalence.positionOf(domain));
  const keys = new Map<string, number>();
  const classKeyOf = (locationKey: number, countedKey: string) =>
    cached(keys, `${locationKey} ${countedKey}`, () => keys.size);
  const [singles, pairs] = [new FailureClasses(listsAll), new FailureClasses(listsAll)];
  for (const [index, a] of positions.entries()) {
    singles.put(classKeyOf(a.key, regionCountKeyOf([a.domain])), a, undefined, 1);
    for (const b of hasPairs ? positions.slice(index + 1) : []) {
      pairs.put(classKeyOf(equivalence.pairKey(a, b), regionCountKeyOf([a.domain, b.domain])), a, b, 1);
    }
    yield;
  }
  return [...singles.all(), ...pairs.all()];
}

/**
 * Returns the result for a level. It has one entry for each failure if the classes list their failures in `members`
 * (the option `all`), and otherwise one entry for each class.
 */
export function levelResult<Result extends LossEffect>(
  { level, domains, ofPods }: FailureLevel,
  classes: readonly JudgedClass<Result>[],
): LevelResult<Named<Result>> {
  const failures = classes.flatMap(({ example, count, members, judgement }) =>
    members.length === 0
      ? [resultOf(example, count, judgement)]
      : members.map((member) => resultOf(member, 1, judgement)),
  );
  return {
    level,
    count: domains.length,
    ...(ofPods === true ? { ofPods } : {}),
    failures,
  };
}

type Named<Result> = Pick<FailureResult, 'count' | 'domains'> & Result;

function resultOf<Result extends LossEffect>(
  failed: readonly FailureDomain[],
  count: number,
  judgement: Result,
): Named<Result> {
  return { domains: failed.map(({ path }) => path), count, ...judgement };
}

/** Sorts single domains before pairs, and then by the loss of data, of service and of capacity. */
function worstFirst(one: JudgedClass<LossEffect>, other: JudgedClass<LossEffect>): number {
  const [a, b] = [one.judgement, other.judgement];
  return (
    one.example.length - other.example.length ||
    b.lost - a.lost ||
    b.unavailable - a.unavailable ||
    b.range.high - a.range.high ||
    outageRank(b) - outageRank(a) ||
    (overloadOf(b)?.at ?? 0) - (overloadOf(a)?.at ?? 0) ||
    guessedUse(b) - guessedUse(a) ||
    b.degraded - a.degraded ||
    other.count - one.count
  );
}

function guessedUse({ overloaded }: LossEffect): number {
  return overloaded.find(({ guess }) => guess)?.at ?? 0;
}

/** Ranks the state of the service: 2 if it stops, 1 if it is impaired or unknown, and 0 if it is fine. */
function outageRank({ service }: LossEffect): number {
  return stopsService(service) ? 2 : service.ok ? 0 : 1;
}

/**
 * Judges the loss of each domain, machine and process on its own, and the loss of S3. The drawing of the cluster shows
 * a result when the user selects one of them. Equivalent losses are judged once. Yields every few milliseconds.
 */
export function* judgingSingleLosses(
  { described, levels, byRole, equivalence }: SurvivalModel,
  judge: FailureJudge,
  regionCountKeyOf?: RegionCountKeyOf,
): Generator<void, Unrendered<LoneResult>[]> {
  const domains = allSingleDomains(levels, byRole, described.nodes);
  const classes = new FailureClasses(true);
  for (const domain of domains) {
    const position = equivalence.positionOf(domain);
    const countedKey =
      regionCountKeyOf === undefined || domains.length > maxCountedDomains ? '' : regionCountKeyOf([domain]);
    // `likely` is the same domain, assuming that each machine without a zone is in the zone of its subnet.
    const guessedKey = domain.likely && equivalence.keyOf(domain.likely);
    classes.put(`${position.key} ${guessedKey} ${countedKey}`, position, undefined, 1);
    yield;
  }
  const results: Unrendered<LoneResult>[] = [];
  for (const { example, alike: equivalentFailures, members } of classes.all()) {
    const judgement = judge(example, equivalentFailures);
    for (const [domain] of members) {
      if (domain === undefined) continue;
      const ids = memberRoles.flatMap((kind) =>
        asLikely(domain)[kind].map((index) => byRole[kind][index]?.id ?? ''),
      );
      results.push({ domains: [domain.path], count: 1, ...judgement, members: ids });
    }
    yield;
  }
  if (hasBucket(byRole.tiflash)) {
    const noMembers = membersAmong(byRole, []);
    const s3Failure = [{ ...noMembers, path: bucketPath, possibleMembers: noMembers }];
    results.push({
      domains: [bucketPath],
      count: 1,
      ...judge(s3Failure, [s3Failure]),
      members: [bucketPath],
    });
  }
  return results;
}
