/**
 * Finds the smallest combinations of failures that a cluster does not survive. Equivalent failures form a class, and
 * one `example` is judged for the whole class.
 */

import { type FailureDomain, type FailureLevel, memberRoles } from '../../model/description/failures/levels';
import type { FatalLossResult } from '../../model/results/results';
import { stopsService } from '../../model/results/service';
import { lossDamageOf } from '../judge/damage';
import type { SurvivalModel } from '../judge/model';
import { type FailureClass, FailureClasses } from './classes';
import type { JudgedClass } from './matrix';
import { mergingPairs } from './merged-pairs';

/**
 * Returns the cuts. A cut is one failure domain, or a pair, whose loss breaks a quorum or stops the service. The
 * domains of a pair may be on different levels, but neither may contain the other or be a cut by itself. The smallest
 * domain considered is a machine, not a store. Yields every few milliseconds.
 */
export function* cutsOf(
  model: SurvivalModel,
  classesByLevel: ReadonlyMap<FailureLevel, readonly JudgedClass[]>,
  listsAll: boolean,
): Generator<void, FatalLossResult[]> {
  const levels = model.levels.filter(({ level }) => level !== 'store');
  const classes = levels.flatMap((level) => classesByLevel.get(level) ?? []);
  const fatalClasses = classes.filter(
    ({ judgement }) => judgement.unavailable > 0 || stopsService(judgement.service),
  );
  const singleCutKeys = new Set(
    fatalClasses
      .filter(({ example }) => example.length === 1)
      .map(({ example: [domain] }) => keyOf(model, domain)),
  );
  const isCut = (domain: FailureDomain) => singleCutKeys.has(keyOf(model, domain));
  const results: FatalLossResult[] = fatalClasses
    .filter(({ example }) => example.length === 1 || !example.some(isCut))
    .map(({ example, count, judgement }) => cutResult({ example, count }, judgement, judgement.service));
  // The classes above are within one level. Now judge the pairs that span two levels.
  for (const [index, coarse] of levels.entries()) {
    for (const fine of levels.slice(index + 1)) {
      const pairs = crossPairs(model, coarse, fine, isCut);
      for (const pair of listsAll ? pairs : yield* mergingPairs(model, pairs, 'outage')) {
        // The damage is averaged over several failures of the class (`alike`).
        const damage = lossDamageOf(model, pair.example, pair.alike);
        if (damage.shares.unavailable > 0 || stopsService(damage.service)) {
          results.push(cutResult(pair, damage.shares, damage.service));
        }
        yield;
      }
    }
  }
  return results.sort(
    (a, b) => a.domains.length - b.domains.length || b.unavailable - a.unavailable || b.lost - a.lost,
  );
}

/** Returns a key that is equal for equivalent domains. */
function keyOf({ equivalence }: SurvivalModel, domain: FailureDomain | undefined): number {
  return domain === undefined ? -1 : equivalence.keyOf(domain);
}

function cutResult(
  { example, count }: Pick<FailureClass, 'example' | 'count'>,
  { unavailable, lost }: { readonly unavailable: number; readonly lost: number },
  service: FatalLossResult['service'],
): FatalLossResult {
  return { domains: example.map(({ path }) => path), count, unavailable, lost, service };
}

/** Returns the classes of disjoint pairs with one domain from each of two levels. */
function crossPairs(
  { equivalence }: SurvivalModel,
  coarse: FailureLevel,
  fine: FailureLevel,
  isCut: (domain: FailureDomain) => boolean,
): readonly FailureClass[] {
  const nonCutPositions = ({ domains }: FailureLevel) =>
    domains.filter((domain) => !isCut(domain)).map((domain) => equivalence.positionOf(domain));
  const [coarsePositions, finePositions] = [nonCutPositions(coarse), nonCutPositions(fine)];
  // The argument `false` means that the individual pairs are only counted, and not kept.
  const classes = new FailureClasses(false);
  for (const a of coarsePositions) {
    const memberSets = memberRoles.map((role) => new Set(a.domain[role]));
    for (const b of finePositions) {
      const overlaps = memberRoles.some((role, index) =>
        b.domain[role].some((member) => memberSets[index]?.has(member)),
      );
      if (!overlaps) classes.put(equivalence.pairKey(a, b), a, b, 1);
    }
  }
  return classes.all();
}
