/** Lists what can fail at the rates of the plan, and how long PD takes to rebuild the copies that each failure takes. */

import { cached, groupBy } from '../../../base/collections/maps';
import { levelNamed } from '../../../input/cluster/level-names';
import { withAssumedData } from '../../../model/capacity/losses/assumed-fill';
import { asLikely } from '../../../model/description/failures/failed-domain';
import {
  type FailureDomain,
  physicalMachines,
  toFailureDomain,
} from '../../../model/description/failures/levels';
import { repairDelayMs } from '../../../model/description/failures/repair-delay';
import { leastRepairMs } from '../../../model/network/lanes';
import { initialSize } from '../../../simulator/pd/holdings';
import { Pace } from '../../../simulator/pd/pace';
import type { Models } from '../../judge/after-loss';
import { failureFigures, failureKeyOf } from '../../judge/damage';
import type { SurvivalModel } from '../../judge/model';

/** One disk, machine or location that fails from time to time. */
export interface FailureSource {
  readonly id: number;
  readonly domain: FailureDomain;
  readonly kind: FailureSourceKind;
}

/** What equivalent sources have in common. */
export interface FailureSourceKind {
  readonly id: number;
  /** The key under `failures` in the plan. */
  readonly level: string;
  readonly perYear: number;
  /** What PD does after this failure alone, for each of the models. */
  readonly rebuilds: readonly Rebuild[];
}

interface Rebuild {
  /** The time from the failure until the last copy is rebuilt. Infinite unless PD certainly rebuilds all of them. */
  readonly ms: number;
  /** True if the copies are then closer together than before. */
  readonly isCrowded: boolean;
}

/** Returns the sources for these yearly rates by level, yielding every few milliseconds. */
export function* listingFailureSources(
  models: Models,
  rates: ReadonlyMap<string, number>,
): Generator<void, FailureSource[]> {
  const sources: FailureSource[] = [];
  const kinds = new Map<string, FailureSourceKind>();
  for (const model of models) yield* model.buildingSample();
  for (const [level, perYear] of rates)
    for (const domain of domainsAt(models[0], level)) {
      const key = models.map((model) => [model.equivalence.keyOf(domain), failureKeyOf(model)?.([domain])]);
      const kind = cached(kinds, `${level} ${key}`, () => ({
        id: kinds.size,
        level,
        perYear,
        rebuilds: models.map((model) => rebuildOf(model, domain)),
      }));
      sources.push({ id: sources.length, domain, kind });
      yield;
    }
  return sources;
}

/** Returns the domains that a key under `failures` means. The disks are those of TiKV. */
function domainsAt({ described, byRole, levels }: SurvivalModel, name: string): FailureDomain[] {
  if (name === 'disk') {
    const stores = described.stores.filter(({ node }) => node.role === 'tikv');
    return [...groupBy(stores, ({ disk }) => disk).values()].map((onDisk) =>
      toFailureDomain(byRole, {
        path: `store=${onDisk[0].node.id}`,
        nodes: onDisk.map(({ node }) => node),
        possibleNodes: [],
      }),
    );
  }
  if (name === 'host') return physicalMachines(levels).map(asLikely);
  const label = levelNamed(
    levels.map(({ level }) => level),
    name,
  );
  const found = levels.find(({ level }) => level === label);
  return found?.domains.map(asLikely) ?? [];
}

function rebuildOf(model: SurvivalModel, domain: FailureDomain): Rebuild {
  const outcome = domain.stores.length === 0 ? 'not-needed' : failureFigures(model, [domain]).healing.outcome;
  const isCrowded = outcome === 'isolation-lowered' || outcome === 'same-machine';
  const isRebuilt = isCrowded || outcome === 'full';
  return {
    ms: isRebuilt ? repairDelayMs(model.described) + copyingMs(model, domain) : Number.POSITIVE_INFINITY,
    isCrowded,
  };
}

/** Returns the time to copy the domain's share of the Regions in equal parts, at the pace that a simulation uses. */
function copyingMs(model: SurvivalModel, domain: FailureDomain): number {
  const { byRole, placed } = model;
  const described = withAssumedData(model.described);
  const indexesOf = (stores: readonly number[]) => {
    const nodes = new Set(stores.map((store) => byRole.stores[store]));
    return described.stores.flatMap(({ node }, index) => (nodes.has(node) ? index : []));
  };
  const [sources, targets] = [indexesOf(domain.stores), indexesOf(receiversOf(model, domain))];
  const moves = 10 * Math.max(sources.length, targets.length);
  const copiesEach = (described.data.regions * placed) / byRole.stores.length;
  const pace = new Pace(described, (copiesEach * sources.length) / moves);
  for (const source of sources) pace.setDown(source, true);
  const startOf = (turn: number) => {
    const [source = -1, target = -1] = [sources[turn % sources.length], targets[turn % targets.length]];
    return pace.move({ kind: 'replica', sender: -1, source, target, size: initialSize }).fromMs;
  };
  for (let turn = 0; turn < moves; turn++) startOf(turn);
  const nodesAt = (indexes: readonly number[]) =>
    indexes.flatMap((index) => described.stores[index]?.node ?? []);
  const bytesEach = copiesEach * described.data.copyBytes;
  // The copying ends when one more move could start, unless a link takes longer.
  return Math.max(
    startOf(moves),
    leastRepairMs(described.network, nodesAt(sources), nodesAt(targets), bytesEach),
  );
}

/** Returns the stores that take the lost copies. Where every location has a copy, a copy stays in its location. */
function receiversOf({ tree, placed, byRole }: SurvivalModel, { stores }: FailureDomain): number[] {
  let receivers = [...byRole.stores.keys()].filter((store) => !stores.includes(store));
  let copies = placed;
  const chain = tree.chains[stores[0] ?? -1] ?? [];
  for (const [depth, { children }] of chain.slice(0, -1).entries()) {
    const inside = receivers.filter((store) => tree.chains[store]?.[depth + 1] === chain[depth + 1]);
    if (children.length > copies || inside.length === 0) break;
    [receivers, copies] = [inside, Math.ceil(copies / children.length)];
  }
  return receivers;
}
