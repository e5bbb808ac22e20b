/** Builds the matrix of `survive`: the result of each single failure and each pair of failures on a level. */

import { cached } from '../../base/collections/maps';
import type { Unrendered } from '../../base/messages/rendered';
import { asLikely } from '../../model/description/failures/failed-domain';
import type { FailureDomain, FailureLevel } from '../../model/description/failures/levels';
import { kinds, loneDomains, membersAmong } from '../../model/description/failures/levels';
import { bucketPath, hasBucket } from '../../model/results/bucket';
import { overloadOf } from '../../model/results/overload';
import type { FailureResult, LevelResult, LoneResult } from '../../model/results/results';
import { stopsService } from '../../model/results/service';
import type { Equivalence } from '../judge/equivalence';
import type { SurvivalModel } from '../judge/model';
import { Classes, countPairs, everyPair, type FailureClass } from './classes';

export interface MatrixOptions {
  /** True to list every failure, instead of one for each class of equivalent failures. */
  readonly all?: boolean;
  /** The number of worst failures to keep for each level. */
  readonly top?: number;
}

/** The result for one failure, without its name and the number of equivalent failures. */
export type Judgement = Omit<Unrendered<FailureResult>, 'count' | 'domains'>;

/** Equivalent failures, judged together. */
export interface JudgedClass extends FailureClass {
  readonly judgement: Judgement;
}

export type Judge = (
  failed: readonly FailureDomain[],
  alike: readonly (readonly FailureDomain[])[],
) => Judgement;

/** Judges the single domains and the pairs of a level, and returns their classes worst first. Yields every few ms. */
export function* judgingLevel(
  { domains }: FailureLevel,
  equivalence: Equivalence,
  judge: Judge,
  { all: listed = false }: MatrixOptions,
  count?: Count,
): Generator<void, JudgedClass[]> {
  if (count !== undefined && domains.length <= countedMax) {
    return yield* judged(yield* countedClasses(domains, equivalence, count, listed), judge);
  }
  const positions = domains.map((domain) => equivalence.positionOf(domain));
  const singles = new Classes(listed);
  for (const position of positions) singles.put(position.key, position, undefined, 1);
  const pairs = new Classes(listed);
  if (listed) everyPair(positions, equivalence, pairs);
  else countPairs(positions, equivalence, pairs);
  return yield* judged([...singles.all(), ...pairs.all()], judge);
}

function* judged(classes: readonly FailureClass[], judge: Judge): Generator<void, JudgedClass[]> {
  const found: JudgedClass[] = [];
  for (const each of classes) {
    found.push({ ...each, judgement: judge(each.example, each.alike) });
    yield;
  }
  return found.sort(worstFirst);
}

/** Returns the counted fractions of a failure as text. Failures are equivalent only if these texts are equal too. */
type Count = (failed: readonly FailureDomain[]) => string;

/** The maximum number of domains for which every pair is counted. Above it, one pair represents all equivalent pairs. */
export const countedMax = 300;

function* countedClasses(
  domains: readonly FailureDomain[],
  equivalence: Equivalence,
  count: Count,
  listed: boolean,
): Generator<void, readonly FailureClass[]> {
  const positions = domains.map((domain) => equivalence.positionOf(domain));
  const keys = new Map<string, number>();
  const numbered = (place: number, counted: string) => cached(keys, `${place} ${counted}`, () => keys.size);
  const [singles, pairs] = [new Classes(listed), new Classes(listed)];
  for (const [index, a] of positions.entries()) {
    singles.put(numbered(a.key, count([a.domain])), a, undefined, 1);
    for (const b of positions.slice(index + 1)) {
      pairs.put(numbered(equivalence.pair(a, b), count([a.domain, b.domain])), a, b, 1);
    }
    yield;
  }
  return [...singles.all(), ...pairs.all()];
}

/** Returns the result for a level, with either the classes or their individual members. */
export function levelResult(
  { level, domains, ofPods }: FailureLevel,
  classes: readonly JudgedClass[],
  { top }: MatrixOptions,
): Unrendered<LevelResult> {
  const failures = classes.flatMap(({ example, count, members, judgement }) =>
    members.length === 0
      ? [resultOf(example, count, judgement)]
      : members.map((member) => resultOf(member, 1, judgement)),
  );
  return {
    level,
    count: domains.length,
    ...(ofPods === true ? { ofPods } : {}),
    failures: top === undefined ? failures : failures.slice(0, top),
  };
}

function resultOf(
  failed: readonly FailureDomain[],
  count: number,
  judgement: Judgement,
): Unrendered<FailureResult> {
  return { domains: failed.map(({ path }) => path), count, ...judgement };
}

/** Sorts single domains before pairs, and then by the loss of data, of service and of capacity. */
function worstFirst(one: JudgedClass, other: JudgedClass): number {
  const [a, b] = [one.judgement, other.judgement];
  return (
    one.example.length - other.example.length ||
    b.lost - a.lost ||
    b.unavailable - a.unavailable ||
    b.range.high - a.range.high ||
    outage(b) - outage(a) ||
    (overloadOf(b)?.at ?? 0) - (overloadOf(a)?.at ?? 0) ||
    b.degraded - a.degraded ||
    other.count - one.count
  );
}

function outage({ service }: Judgement): number {
  return stopsService(service) ? 2 : service.ok ? 0 : 1;
}

/**
 * Judges the loss of each domain, machine and process alone, and of S3, for a drawing in which each can be selected.
 * Equivalent losses are judged once. Yields every few milliseconds.
 */
export function* judgingAlone(
  { cluster, levels, where, equivalence }: SurvivalModel,
  judge: Judge,
  count?: Count,
): Generator<void, Unrendered<LoneResult>[]> {
  const domains = loneDomains(levels, where, cluster.nodes);
  const classes = new Classes(true);
  for (const domain of domains) {
    const position = equivalence.positionOf(domain);
    const counted = count === undefined || domains.length > countedMax ? '' : count([domain]);
    const guess = domain.likely && equivalence.positionOf(domain.likely).key;
    classes.put(`${position.key} ${guess} ${counted}`, position, undefined, 1);
    yield;
  }
  const found: Unrendered<LoneResult>[] = [];
  for (const { example, alike, members } of classes.all()) {
    const judgement = judge(example, alike);
    for (const [domain] of members) {
      if (domain === undefined) continue;
      const ids = kinds.flatMap((kind) =>
        asLikely(domain)[kind].map((index) => where[kind][index]?.id ?? ''),
      );
      found.push({ domains: [domain.path], count: 1, ...judgement, members: ids });
    }
    yield;
  }
  if (hasBucket(where.tiflash)) {
    const nobody = membersAmong(where, []);
    const bucket = [{ ...nobody, path: bucketPath, perhaps: nobody }];
    found.push({ domains: [bucketPath], count: 1, ...judge(bucket, [bucket]), members: [bucketPath] });
  }
  return found;
}
