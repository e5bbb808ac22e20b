/**
 * Merges pairs of failures that differ only in the sizes of the lost disks, so that only the worst is judged in full.
 * Pairs are merged only if the losses that bound them show that no mark depends on those sizes.
 */

import { cached, groupBy } from '../../base/collections/maps';
import { remembered, rememberedPair } from '../../base/collections/remembered';
import { sum } from '../../base/collections/sum';
import {
  boundingLosses,
  isWorthBounding,
  lossKindOf,
  tikvBytesOf,
  type WeighedLoss,
} from '../../model/capacity/losses/bounding-losses';
import { fleetWithOtherBytes } from '../../model/capacity/other-bytes';
import type { Description } from '../../model/description/describe';
import { type FailureDomain, memberRoles } from '../../model/description/failures/levels';
import { diskFills } from '../../model/disks/fills';
import { countedSharesOf, nodesLost } from '../judge/damage';
import type { SurvivalModel } from '../judge/model';
import { haveOneState } from '../judge/one-state';
import type { FailureClass } from './classes';

interface Pair extends WeighedLoss {
  readonly failures: FailureClass;
  readonly parts: readonly Side[];
}

/** One domain of a pair. */
interface Side {
  readonly bytes: number;
  /** Returns the kind of its loss, if so many stores fail in all. */
  readonly kindWith: (lostStores: number) => string;
  /** A key that is equal for domains whose loss has the same effect on quorums, and on where a repair can go. */
  readonly place: string;
  readonly machine: string | undefined;
}

/**
 * Returns fewer classes with the same total count. The example of a merged class takes the most data offline. `reach`
 * says what the caller judges: only the outage, the load too, or also the repair. Yields every few milliseconds.
 */
export function* mergingPairs(
  model: SurvivalModel,
  classes: readonly FailureClass[],
  reach: 'outage' | 'load' | 'repair',
): Generator<void, readonly FailureClass[]> {
  if (!hasManySizes(model.described)) return classes;
  const pairs = classes.flatMap((failures): Pair | [] => {
    const parts = failures.example.map((domain) => sideOf(model, domain));
    return parts.length === 2 ? { failures, parts, bytes: sum(parts.map(({ bytes }) => bytes)) } : [];
  });
  const counts = new Map(classes.map((failures) => [failures, failures.count]));
  const open: Pair[][] = [...groupBy(pairs, (pair) => kindOf(model, pair)).values()];
  for (let kind = open.pop(); kind !== undefined; kind = open.pop()) {
    yield;
    if (!isWorthBounding(kind)) continue;
    const bounds = reach === 'outage' ? [] : boundsOf(kind);
    if (
      !haveOneState(
        model,
        bounds.map(({ failures }) => failures.example),
        reach === 'repair',
      )
    ) {
      // A limit lies among these pairs, but it may lie beside the lighter or the heavier half.
      const middle = kind.map(({ bytes }) => bytes).sort((a, b) => a - b)[kind.length >> 1] ?? 0;
      const halves = groupBy(kind, ({ bytes }) => bytes < middle);
      if (halves.size > 1) open.push(...halves.values());
      continue;
    }
    for (const [worst, ...others] of yield* groupingByOutage(model, kind)) {
      // The bounds keep their rows, because they have the highest load and the fullest disks.
      const merged = others.filter((pair) => !bounds.includes(pair));
      for (const { failures } of merged) counts.delete(failures);
      counts.set(worst.failures, sum([worst, ...merged].map(({ failures }) => failures.count)));
    }
  }
  return [...counts].map(([failures, count]) => ({ ...failures, count }));
}

const hasManySizes = remembered((described: Description) =>
  isWorthBounding(
    fleetWithOtherBytes(described)
      .groups.map(({ processes }) => ({ bytes: tikvBytesOf(processes) }))
      .filter(({ bytes }) => bytes > 0),
  ),
);

function kindOf({ down, leaving }: SurvivalModel, { failures, parts }: Pair): string {
  const lostStores = sum(failures.example.map(({ stores }) => stores.length)) + down.size + leaving.size;
  const kinds = parts.map((side) => side.kindWith(lostStores)).sort();
  return `${kinds.join('|')} ${parts[0]?.machine === parts[1]?.machine}`;
}

/** Adds the pairs with the heaviest and the lightest side of each kind, because each zone may repair its own loss. */
function boundsOf(pairs: readonly Pair[]): Pair[] {
  const sorted = pairs.toSorted((a, b) => b.bytes - a.bytes);
  const sides = groupBy(new Set(pairs.flatMap(({ parts }) => parts)), (side) => side.kindWith(0));
  const extremes = [...sides.values()].flatMap((kind) => {
    const [heaviest] = kind.sort((a, b) => b.bytes - a.bytes);
    const lightest = kind.at(-1) ?? heaviest;
    return [
      sorted.find(({ parts }) => parts.includes(heaviest)) ?? [],
      sorted.findLast(({ parts }) => parts.includes(lightest)) ?? [],
    ].flat();
  });
  return [...new Set([...boundingLosses(sorted), ...extremes])];
}

/** Groups the pairs by their places and by whether they take or destroy data. The worst of each group comes first. */
function* groupingByOutage(
  model: SurvivalModel,
  pairs: readonly Pair[],
): Generator<void, Iterable<[Pair, ...Pair[]]>> {
  const counted = [];
  for (const pair of pairs) {
    counted.push({ pair, ...countedSharesOf(model, pair.failures.example, pair.failures.alike) });
    if (counted.length % 64 === 0) yield;
  }
  counted.sort((a, b) => b.lost - a.lost || b.unavailable - a.unavailable || b.degraded - a.degraded);
  const groups = groupBy(
    counted,
    ({ pair, lost, unavailable, degraded }) =>
      `${pair.parts.map(({ place }) => place).sort()} ${lost > 0} ${unavailable > 0} ${degraded > 0}`,
  );
  return [...groups.values()].map(([worst, ...others]) => [
    worst.pair,
    // A pair that destroys less data but takes more offline keeps its own row.
    ...others.flatMap(({ pair, unavailable }) => (unavailable <= worst.unavailable ? pair : [])),
  ]);
}

/** Returns the group, the machine and the process of each node. */
const processesByNode = remembered(
  (described: Description) =>
    new Map(
      fleetWithOtherBytes(described).groups.flatMap((group) =>
        group.machines.flatMap((machine) =>
          group.processes.map((one) => [machine[one.index], { group, machine, one }] as const),
        ),
      ),
    ),
);

const sideOf = rememberedPair((model: SurvivalModel, domain: FailureDomain): Side => {
  const { described, byRole, equivalence } = model;
  const nodes = memberRoles.flatMap((role) => domain[role].flatMap((index) => byRole[role][index] ?? []));
  const processes = nodes.flatMap((node) => processesByNode(described).get(node) ?? []);
  const [machine, otherMachine] = groupBy(processes, (one) => one.machine).values();
  const lost = processes.map(({ one }) => one);
  const absent = nodesLost(model, []);
  const isOrdinary =
    model.tree.exact &&
    model.tornMachines.length === 0 &&
    otherMachine === undefined &&
    processes.length === nodes.length &&
    domain.possibleMembers.stores.length === 0 &&
    !domain.stores.some((store) => model.leaving.has(store)) &&
    !nodes.some((node) => absent.lost.has(node) || absent.perhaps.has(node)) &&
    // The loss of a disk that a dump shows to be too full also ends its warning.
    !diskFills(described).some(
      ({ node, state, standing }) => standing === 'measured' && state !== 'fine' && nodes.includes(node),
    );
  const bytes = tikvBytesOf(lost);
  if (machine === undefined || !isOrdinary)
    return { bytes, kindWith: () => domain.path, place: domain.path, machine: nodes[0]?.machine };
  const [{ group }] = machine;
  const { unlocatedKey } = equivalence.positionOf(domain);
  const kinds = new Map<number, string>();
  const isCut = countedSharesOf(model, [domain], [[domain]]).unavailable > 0;
  return {
    bytes,
    kindWith: (lostStores) =>
      cached(
        kinds,
        lostStores,
        () => `${lossKindOf(fleetWithOtherBytes(described), group, lost, lostStores)} ${unlocatedKey}`,
      ),
    machine: nodes[0]?.machine,
    place: `${lost.map(({ labels }) => [...labels.values()])} ${isCut}`,
  };
});
