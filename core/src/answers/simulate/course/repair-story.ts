/** Tells what PD does for an example Region: how long it waits, which store it chooses, or why it finds none. */

import { type Message, message, tr } from '../../../base/messages/message';
import { listOf, paragraph } from '../../../base/messages/punctuation';
import type { Unrendered } from '../../../base/messages/rendered';
import { fitRegion } from '../../../engines/placement/fit/fit-region';
import type { ClusterView } from '../../../engines/placement/model/cluster-view';
import type { Region } from '../../../engines/placement/model/region';
import { labelValue } from '../../../engines/placement/store/label';
import { isMachineLevel } from '../../../input/cluster/level-names';
import { levelName, partName } from '../../../model/results/names';
import type { RegionLogEntry, RegionState } from '../../../model/results/simulation/course';
import { type RegionChange, voterStores } from '../../../simulator/simulation/region-history';
import { nodesIn } from '../../../simulator/simulation/script/script';
import type { SimulationRun } from '../../../simulator/simulation/simulation';
import type { Stage } from '../../../simulator/simulation/stage';
import { constraintsText } from '../../diagnosis/messages/constraints';
import { plainReasons } from '../../diagnosis/messages/reasons';
import { missingCopyObstacles } from '../../diagnosis/repair-obstacles';
import { storeName, storeNames } from './store-names';

const messages = {
  stopsWaiting: tr('PD stops waiting for {stores} (max-store-down-time).'),
  replaces: tr('{target} gets the replica of {source}.'),
  adds: tr('{target} gets a new replica.'),
  removes: tr('PD removes the voter on {source}.'),
  balances: tr('PD moves the replica on {source} to {target}, to balance the stores.'),
  apart: tr('PD takes {own}, because the others are in {others}.'),
  ownHost: tr('PD chooses by Region score among the hosts without one.'),
  together: tr('{own} then has {count}, because PD finds no better {level}.'),
  noLocations: tr('PD knows no locations here, so it chooses by Region score.'),
  unknownLocations: tr('The files do not show the locations, so the real PD may choose another store.'),
  constrained: tr('The rule allows only stores with {constraints}.'),
};

/** The doubt about a repair whose `isolation-level` cannot be checked. */
export const openIsolation = tr('PD repairs only if the stores’ unknown labels meet isolation-level.');

/** The settings of PD that can block a repair, by the reason that they give. */
const blockingKeys: Readonly<Record<string, string>> = {
  'isolation-level': 'replication.isolation-level',
  'low-space': 'schedule.low-space-ratio',
  halted: 'schedule.halt-scheduling',
  'replica-limit-zero': 'schedule.replica-schedule-limit',
  'not-down-long-enough': 'schedule.max-store-down-time',
};

type Entry = Unrendered<RegionLogEntry>;

/** Returns an entry for each time that PD marks stores of the Region as Down. */
export function waitEntries({ stage }: SimulationRun, states: readonly RegionState[]): Entry[] {
  return stage.events.flatMap(({ tMs, what, step }): Entry[] => {
    if (what !== 'down' || step.kind !== 'fail') return [];
    const down = states.findLast((state) => state.tMs <= tMs)?.down ?? [];
    const names = nodesIn(step.domains).flatMap(
      ({ id }) => (down.includes(id) && storeNames(stage.script.described).get(id)?.name) || [],
    );
    const text = message(messages.stopsWaiting, { stores: listOf(names) });
    const setting = { component: 'pd', key: 'schedule.max-store-down-time' } as const;
    return names.length === 0 ? [] : [{ tMs, by: 'pd', text, setting }];
  });
}

/** Words a change of the voters, or returns undefined if they stay the same. */
export function moveMessage(
  { script: { described } }: Stage,
  before: Region,
  { region, operator }: RegionChange,
): Message | undefined {
  const [from, to] = [voterStores(before), voterStores(region)];
  const [sourceId, targetId] = [from.find((id) => !to.includes(id)), to.find((id) => !from.includes(id))];
  const source = sourceId === undefined ? '' : storeName(described, sourceId);
  if (targetId === undefined) return source === '' ? undefined : message(messages.removes, { source });
  const args = { source, target: storeName(described, targetId) };
  if (operator?.view === undefined) return message(source === '' ? messages.adds : messages.balances, args);
  const doubt = described.openIsolation.length > 0 ? [message(openIsolation)] : [];
  const reasons = reasonsFor(operator.view, region, targetId, described.unknownLabels.length > 0);
  return paragraph([message(source === '' ? messages.adds : messages.replaces, args), ...reasons, ...doubt]);
}

/**
 * Says why PD chose a store. Among the stores that the rule allows, it takes those furthest from the rule's other
 * replicas, and then the lowest Region score. Source: tikv/pd pkg/schedule/checker/replica_strategy.go, SelectStoreToAdd.
 */
function reasonsFor(
  view: ClusterView,
  region: Region,
  targetId: number,
  hasUnknownLabels: boolean,
): Message[] {
  const { replication } = view.config;
  const fit = replication.enablePlacementRules
    ? fitRegion(view, region).ruleFits.find(({ peers }) => peers.some(({ storeId }) => storeId === targetId))
    : undefined;
  const constraints = fit ? constraintsText(fit.rule) : '';
  if (constraints !== '') return [message(messages.constrained, { constraints })];
  // The coarsest label in which the stores differ decides.
  const level = (fit?.rule ?? replication).locationLabels.find(
    (key) => new Set(view.stores.flatMap((store) => labelValue(store, key) || [])).size > 1,
  );
  const placeOf = (id: number) => {
    const store = view.store(id);
    const value = store && level && labelValue(store, level);
    return value ? [partName(`${level}=${value}`)] : [];
  };
  const otherIds = (fit?.peers.map(({ storeId }) => storeId) ?? voterStores(region)).filter(
    (id) => id !== targetId,
  );
  if (otherIds.length === 0) return [];
  const [[own], others] = [placeOf(targetId), otherIds.flatMap(placeOf)];
  if (level === undefined || own === undefined || others.length === 0)
    return [message(hasUnknownLabels ? messages.unknownLocations : messages.noLocations)];
  const count = 1 + others.filter((place) => place === own).length;
  if (count === 1 && isMachineLevel(level)) return [message(messages.ownHost)];
  return [
    count === 1
      ? message(messages.apart, { own, others: listOf([...new Set(others)].sort()) })
      : message(messages.together, { own, count, level: levelName(level) }),
  ];
}

/** Says why a voter of the Region is still down at the end. `afterMs` is the time of the story's last entry. */
export function blockedEntries(
  { stage: { world, pd, ledger }, horizonMs }: SimulationRun,
  region: Region,
  afterMs: number,
): Entry[] {
  if (voterStores(region).every((id) => world.isUp(id))) return [];
  if (!pd.hasMajority || region.leader === null)
    return [{ tMs: afterMs, by: 'pd', text: message(plainReasons[pd.hasMajority ? 'no-leader' : 'no-pd']) }];
  // The world's version of the Region also has the peers that its leader reports as down.
  return missingCopyObstacles(pd.described, world, [world.regions[region.id - 1] ?? region]).map(
    ({ reason, sentence }) => {
      const key = blockingKeys[reason];
      // The disks are full only when the repair of the other Regions has ended.
      const tMs = Math.max(
        afterMs,
        reason === 'low-space' ? Math.min(horizonMs, ledger.outcome().endsMs ?? 0) : 0,
      );
      return { tMs, by: 'pd', text: sentence, ...(key && { setting: { component: 'pd', key } }) };
    },
  );
}
