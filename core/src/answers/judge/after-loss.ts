/** Computes the state of a cluster after one loss. `breachesOf` then assigns the marks. */

import { sum } from '../../base/collections/sum';
import { roomAfter } from '../../model/capacity/room-after';
import { loadAfter, usualLoad } from '../../model/capacity/serving-load';
import { isBeyond } from '../../model/capacity/usage';
import { absentNodes } from '../../model/description/absent-nodes';
import type { Description } from '../../model/description/describe';
import { asLikely } from '../../model/description/failures/failed-domain';
import { type FailureDomain, membersAmong } from '../../model/description/failures/levels';
import { serviceAfter } from '../../model/description/failures/service';
import type { Node } from '../../model/description/nodes';
import { fullestMeasured, fullStores } from '../../model/description/store-disks';
import { holdsRegions } from '../../model/description/stores';
import { busiestFirst, type Overload } from '../../model/results/overload';
import type { Outlook } from '../../model/sizing/work';
import type { AfterLoss, Quorums, RepairObstacle } from '../conditions/breaches';
import { labelsMayPreventOutage, levelOfPath, placementDoubt } from '../conditions/placement';
import { tiflashAfter } from '../conditions/tiflash';
import { boundsOf } from './copies/rule-parts';
import { breaking } from './copies/shares';
import { loadWithout, lossOf, nodesLost } from './damage';
import type { SurvivalModel } from './model';
import { lacksRoom, repairStop } from './repair-problem';

type Failed = readonly FailureDomain[];

/** The models of all classes of data, the main class first. */
export type Models = readonly [SurvivalModel, ...SurvivalModel[]];

/**
 * Returns the state after the `failed` domains are lost, together with everything that is already down. `alike` are
 * equivalent losses, over which a sample of Regions is averaged.
 */
export function afterLoss(models: Models, failed: Failed, alike: readonly Failed[] = [failed]): AfterLoss {
  const [main] = models;
  const [quorums] = models
    .map((model) => quorumsAfter(model, failed, alike))
    .sort(
      (a, b) =>
        b.lost - a.lost ||
        b.offline - a.offline ||
        b.unwritable - a.unwritable ||
        b.mostOffline - a.mostOffline,
    );
  const after = {
    quorums: quorums ?? allServed,
    repair: repairAfter(main, failed),
    ...servingAfter(main, failed),
  };
  if (!failed.some(({ likely }) => likely)) return after;
  // The zone of a TiKV is never guessed, so the quorums stay the same.
  const likely = () =>
    alike.map((one) => ({
      after: { ...after, ...servingAfter(main, one.map(asLikely)) },
      paths: one.map(({ path }) => path),
    }));
  return { ...after, likely };
}

function servingAfter(main: SurvivalModel, failed: Failed): Pick<AfterLoss, 'service' | 'tiflash' | 'load'> {
  const { cluster, where, gone } = main;
  const { lost, perhaps } = nodesLost(main, failed);
  const load = loadWithout(main, failed);
  return {
    service: serviceAfter(cluster, [...failed, gone], true),
    tiflash: tiflashAfter(cluster, where.tiflash, lost, perhaps, failed),
    load: { ...load, busy: busiestFirst([...load.busy, ...disksBeyondLine(cluster, lost)]) },
  };
}

const allServed: Quorums = { offline: 0, lost: 0, unwritable: 0, mostOffline: 0 };

/** Returns true if the formulas cannot rule out a lost quorum. Only then is a sample of Regions needed. */
export function mayLoseQuorum(model: SurvivalModel, failed: Failed): boolean {
  const { cluster, where, gone, down, placed, copysets, hasCounts, labelsUnknown } = model;
  const { stores: full } = membersAmong(where, fullStores(cluster));
  const stores = new Set([
    ...down,
    ...full,
    ...[...failed, gone].flatMap((one) => [...one.stores, ...one.perhaps.stores]),
  ]);
  // Copies may be anywhere: PD stops moving Regions once disks are full, and a dump can show unbalanced stores.
  const mayBeAnywhere =
    labelsUnknown ||
    copysets !== undefined ||
    hasCounts ||
    (model.hasSample && disksBeyondLine(cluster, new Set()).length > 0);
  if (copysets !== undefined && stores.size > 0) return true;
  const most = model.parts.map((part) => (part.votes ? boundsOf(part, stores, mayBeAnywhere).most : 0));
  return Math.min(stores.size, sum(most)) >= breaking(placed);
}

function quorumsAfter(model: SurvivalModel, failed: Failed, alike: readonly Failed[]): Quorums {
  const { cluster, where, gone, data } = model;
  const [only] = failed.length === 1 ? failed : [];
  const onlyIf = only && placementDoubt(cluster, only.stores.length, levelOfPath(only.path));
  if (!mayLoseQuorum(model, failed)) return { ...allServed, onlyIf };
  const { shares, range } = lossOf(model, [...failed, gone], alike);
  const mayBePrevented = onlyIf !== undefined && model.down.size === 0 && labelsMayPreventOutage(cluster);
  const isUnsure =
    mayBePrevented ||
    [gone, ...failed].some(({ perhaps }) => perhaps.stores.length > 0) ||
    model.labelsUnknown;
  const full = { ...gone, ...membersAmong(where, fullStores(cluster)) };
  const unwritable =
    full.stores.length === 0 ? 0 : lossOf(model, [...failed, full], [[...failed, full]]).shares.unavailable;
  return {
    offline: mayBePrevented ? 0 : isUnsure ? range.low : shares.unavailable,
    lost: isUnsure ? 0 : shares.lost,
    unwritable: isUnsure ? 0 : unwritable,
    mostOffline: Math.max(range.high, unwritable),
    onlyIf,
    under: data.names,
  };
}

/** Returns the disks that exceed `low-space-ratio` before any repair. */
function disksBeyondLine(cluster: Description, lost: ReadonlySet<Node>): Overload[] {
  const fills = cluster.dumps.includes('store')
    ? (['tikv', 'tiflash'] as const).flatMap(
        (role) => fullestMeasured(cluster, role, (node) => !lost.has(node)) ?? [],
      )
    : usualLoad(cluster).filter(({ resource }) => resource === 'disk-space');
  return fills
    .filter(({ use }) => isBeyond(use, cluster.view.config.schedule.lowSpaceRatio))
    .map(({ scope, use }) => ({ scope, resource: 'disk-space', at: use }));
}

/** Returns what keeps PD from rebuilding the copies of the `failed` domains, with the data of `outlook` or of today. */
export function repairAfter(
  model: SurvivalModel,
  failed: Failed,
  outlook?: Outlook,
): RepairObstacle | undefined {
  const { cluster } = model;
  const { lost } = nodesLost(model, failed);
  const gone = [...lost, ...absentNodes(cluster).leaving];
  const hit = (['tikv', 'tiflash'] as const).filter((component) =>
    gone.some(({ role }) => role === component),
  );
  const setting = repairStop(cluster)?.setting;
  if (setting !== undefined && gone.some(holdsRegions))
    return { cause: 'repair-off', component: 'tikv', setting };
  const obstacles = hit.flatMap((component): RepairObstacle[] => {
    const { state, hasDataOfToday } = roomAfter(cluster, lost, component, outlook) ?? {};
    // If the formulas are too close to the limit to decide, a simulation of PD's checkers decides.
    const isClose = state === 'tight' && component === 'tikv' && hasDataOfToday;
    if (state === 'short' || (isClose && lacksRoom(model, lost))) return [{ cause: 'no-room', component }];
    return state === 'fills' ? [{ cause: 'fills-disk', component }] : [];
  });
  return obstacles.find(({ cause }) => cause === 'no-room') ?? obstacles[0];
}

/** Returns a resource that is overloaded even without a further failure, or undefined if there is none. */
export function overloadToday(cluster: Description): Overload | undefined {
  return loadAfter(cluster, absentNodes(cluster).silent, new Set()).busy.find(({ at }) => at > 1);
}
