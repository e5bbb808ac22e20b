/** Finds the smallest combinations of failures that a cluster does not survive. */

import { type FailureDomain, type FailureLevel, kinds } from '../../model/description/failures/levels';
import type { CutResult } from '../../model/results/results';
import { stopsService } from '../../model/results/service';
import { type Damage, damageOf } from '../judge/damage';
import type { SurvivalModel } from '../judge/model';
import { Classes, type FailureClass } from './classes';
import type { JudgedClass } from './matrix';

/**
 * Returns the cuts: the minimal sets of one or two domains whose failure breaks a quorum or stops the service. A pair
 * may span two levels, but neither member may be a cut by itself or contain the other. Single stores are left to the
 * matrix, because what fails is a machine. Yields every few milliseconds.
 */
export function* cutsOf(
  model: SurvivalModel,
  judged: ReadonlyMap<FailureLevel, readonly JudgedClass[]>,
): Generator<void, CutResult[]> {
  const levels = model.levels.filter(({ level }) => level !== 'store');
  const classes = levels.flatMap((level) => judged.get(level) ?? []);
  const cuts = classes.filter(
    ({ judgement }) => judgement.unavailable > 0 || stopsService(judgement.service),
  );
  const single = new Set(
    cuts.filter(({ example }) => example.length === 1).map(({ example: [domain] }) => keyOf(model, domain)),
  );
  const isCut = (domain: FailureDomain) => single.has(keyOf(model, domain));
  const found: CutResult[] = cuts
    .filter(({ example }) => example.length === 1 || !example.some(isCut))
    .map(({ example, count, judgement }) => cut({ example, count }, judgement, judgement.service));
  for (const [index, coarse] of levels.entries()) {
    for (const fine of levels.slice(index + 1)) {
      for (const pair of crossPairs(model, coarse, fine, isCut)) {
        const damage: Damage = damageOf(model, pair.example, pair.alike);
        if (damage.shares.unavailable > 0 || stopsService(damage.service)) {
          found.push(cut(pair, damage.shares, damage.service));
        }
        yield;
      }
    }
  }
  return found.sort(
    (a, b) => a.domains.length - b.domains.length || b.unavailable - a.unavailable || b.lost - a.lost,
  );
}

function keyOf({ equivalence }: SurvivalModel, domain: FailureDomain | undefined): number {
  return domain === undefined ? -1 : equivalence.positionOf(domain).key;
}

function cut(
  { example, count }: Pick<FailureClass, 'example' | 'count'>,
  { unavailable, lost }: { readonly unavailable: number; readonly lost: number },
  service: CutResult['service'],
): CutResult {
  return { domains: example.map(({ path }) => path), count, unavailable, lost, service };
}

/** Returns the classes of disjoint pairs with one domain from each of two levels. */
function crossPairs(
  { equivalence }: SurvivalModel,
  coarse: FailureLevel,
  fine: FailureLevel,
  isCut: (domain: FailureDomain) => boolean,
): readonly FailureClass[] {
  const open = ({ domains }: FailureLevel) =>
    domains.filter((domain) => !isCut(domain)).map((domain) => equivalence.positionOf(domain));
  const [large, small] = [open(coarse), open(fine)];
  const classes = new Classes(false);
  for (const a of large) {
    const inside = kinds.map((kind) => new Set(a.domain[kind]));
    for (const b of small) {
      const overlaps = kinds.some((kind, at) => b.domain[kind].some((member) => inside[at]?.has(member)));
      if (!overlaps) classes.put(equivalence.pair(a, b), a, b, 1);
    }
  }
  return classes.all();
}
