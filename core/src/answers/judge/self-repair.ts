/** Sums up how a cluster repairs the loss of any one store or machine. */

import type { Steps } from '../../base/steps';
import { roomAfter } from '../../model/capacity/room-after';
import type { Description } from '../../model/description/describe';
import type { FailureDomain, FailureLevel } from '../../model/description/failures/levels';
import { levelName } from '../../model/results/names';
import type { Models } from './after-loss';
import { hitOf } from './copies/hit';
import { nodesLost } from './damage';
import { repairByLocations } from './healing';
import { judgingLosses, modelsToJudge } from './losses';

/** `blocked`: the rules leave no store for a replica, or a setting stops the repair. Undefined if Regions can lose their quorum. */
type Rebuilding = 'rebuilds' | 'no-room' | 'blocked' | undefined;

export interface SelfRepair {
  readonly store: Rebuilding;
  readonly machine: Rebuilding;
  /** True if `isolation-level` names a label whose values only the Kubernetes Nodes know. */
  readonly isProbable: boolean;
  /** The widest level above the machines that has a domain for each replica, and whether a store's repair keeps it so. */
  readonly apart?: { readonly level: string; readonly when: 'never' | 'with-room' | 'always' };
  /** True if the repair of some store is known to leave replicas closer together. A guessed fill does not count. */
  readonly isCrowded?: boolean;
}

/** Returns the worst repair of TiKV's replicas, provided that PD is up. Yields every few milliseconds. */
export function* judgingSelfRepair(described: Description): Steps<SelfRepair | undefined> {
  const models = modelsToJudge(described, 'sample');
  if (models === undefined) return undefined;
  const [{ levels, replicas, ruleParts }] = models;
  const machineIndex = levels.findIndex(({ isMachine }) => isMachine);
  // The finest level is that of the machines if each has only one store.
  const [stores, machines] = [levels.at(-1), levels[machineIndex]];
  if (stores === undefined || machines === undefined) return undefined;
  const { rebuilding: store, crowds, isCrowded = false } = yield* judgingRepair(models, stores);
  const machine = machines === stores ? store : (yield* judgingRepair(models, machines)).rebuilding;
  const level = levels.slice(0, machineIndex).find(({ domains }) => domains.length >= replicas)?.level;
  const isProbable = described.openIsolation.length > 0;
  if (level === undefined || ruleParts.length !== 1) return { store, machine, isProbable, isCrowded };
  const when = ruleParts[0]?.rule.isolationLevel === level ? 'always' : crowds ? 'never' : 'with-room';
  return { store, machine, isProbable, isCrowded, apart: { level: levelName(level), when } };
}

/** Returns for each model where the rules let PD rebuild the replicas of a lost domain, whatever room the disks have. */
export function repairOutcomes(models: Models, domain: FailureDomain) {
  const failed = new Set([...models[0].down, ...domain.stores]);
  return models.map((model) => repairByLocations(model, hitOf(model.tree, failed)).outcome);
}

/** `crowds` is true if some repair of the level leaves the replicas of a Region closer together than they were. */
function* judgingRepair(
  models: Models,
  level: FailureLevel,
): Steps<{
  readonly rebuilding: Rebuilding;
  readonly crowds: boolean;
  readonly isCrowded?: boolean;
}> {
  const [main] = models;
  let [isBlocked, lacksRoom, crowds, isCrowded] = [false, false, false, false];
  for (const { domains, after } of yield* judgingLosses(models, level.domains)) {
    const [domain] = domains;
    if (domain.stores.length === 0) continue;
    if (after.quorums.maxOffline > 0 || after.repair?.cause === 'unknown-room')
      return { rebuilding: undefined, crowds };
    const outcomes = repairOutcomes(models, domain);
    const cause = after.repair?.component === 'tikv' ? after.repair.cause : undefined;
    isBlocked ||= outcomes.includes('blocked') || cause === 'repair-off';
    lacksRoom ||= cause === 'no-room';
    const isLowered = outcomes.includes('isolation-lowered');
    crowds ||= isLowered || roomAfter(main, nodesLost(main, [domain]).lost, 'tikv')?.overflow !== undefined;
    isCrowded ||= isLowered || (crowds && !main.described.data.isAssumed);
    yield;
  }
  return { rebuilding: isBlocked ? 'blocked' : lacksRoom ? 'no-room' : 'rebuilds', crowds, isCrowded };
}
