/**
 * Computes in which groups of stores a Region has its copies, by the formulas of `Spreads`. Where `failedCopies` counts
 * the copies on one set of stores, this tells several sets apart, such as the two ends of a link and the rest.
 */

import type { PlacementNode } from '../copies/placement-tree';
import type { RulePart } from '../copies/rule-parts';

/** The weight of each kind of Region. A group is one character, and a kind is the sorted groups of its copies. */
export type Kinds = ReadonlyMap<string, number>;

const noCopies: Kinds = new Map([['', 1]]);

/** Returns the kinds under several rules, which place their copies independently. The weights add up to 1. */
export function copiesByGroup(
  parts: readonly RulePart[],
  groupOf: (store: number, isVoter: boolean) => string,
): Kinds {
  return parts.reduce(
    (earlier, part) =>
      joined(
        earlier,
        kindsUnder(part, (store) => groupOf(store, part.votes)),
      ),
    noCopies,
  );
}

function kindsUnder({ tree, spreads, placed }: RulePart, groupOf: (store: number) => string): Kinds {
  const groupsIn = ({ children, machines }: PlacementNode): string[] => [
    ...machines.flat().map(groupOf),
    ...children.flatMap(groupsIn),
  ];
  const kindsIn = (domain: PlacementNode, copies: number): Kinds => {
    if (copies === 0) return noCopies;
    const groups = groupsIn(domain);
    const [first = ''] = groups;
    if (groups.every((group) => group === first)) return new Map([[first.repeat(copies), 1]]);
    const { shape, children } = domain;
    // In a pool, every choice of stores is equally likely.
    if (shape.kind === 'pool')
      return drawn(
        groups.map((group) => [noCopies, new Map([[group, 1]]), 1]),
        copies,
      );
    const { fixed, free, take } = spreads.of(shape, copies);
    const { weights } = spreads.drawWeightsOf(shape, copies);
    const candidates = children.map((child): Candidate => {
      const index = shape.groups.findIndex(
        (one) => one.shape === child.shape && one.unlabelledScore === child.unlabelledScore,
      );
      const certain = fixed[index] ?? 0;
      const weight = weights[free.findIndex(({ group }) => group === index)] ?? 0;
      return [kindsIn(child, certain), weight > 0 ? kindsIn(child, certain + 1) : new Map(), weight];
    });
    return drawn(candidates, take);
  };
  return kindsIn(tree.root, placed);
}

/** A store or a domain in a draw: its kinds if it is not drawn, its kinds if it is, and its weight. */
type Candidate = readonly [left: Kinds, chosen: Kinds, weight: number];

/** Returns the kinds if `take` of the candidates are drawn. The chance of a choice is proportional to the product of its weights. */
function drawn(candidates: readonly Candidate[], take: number): Kinds {
  let byTaken = [noCopies];
  for (const [left, chosen, weight] of candidates)
    byTaken = [...byTaken, new Map()]
      .slice(0, take + 1)
      .map((kinds, taken, before) =>
        joined(before[taken - 1] ?? new Map(), chosen, weight, joined(kinds, left)),
      );
  const kinds = [...(byTaken[take] ?? [])];
  const total = kinds.reduce((all, [, weight]) => all + weight, 0);
  return new Map(kinds.map(([kind, weight]) => [kind, weight / total]));
}

/** Adds the kinds that have the copies of one of `these` and of one of `those`. */
function joined(these: Kinds, those: Kinds, factor = 1, into = new Map<string, number>()) {
  for (const [one, oneWeight] of these)
    for (const [other, otherWeight] of those) {
      const kind = other === '' ? one : [...one, ...other].sort().join('');
      into.set(kind, (into.get(kind) ?? 0) + factor * oneWeight * otherWeight);
    }
  return into;
}
