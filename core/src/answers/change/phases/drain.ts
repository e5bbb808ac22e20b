/**
 * Writes the step that empties the TiKV stores that new ones replace. If old stores left in waves instead, PD would
 * move some copies to the stores of later waves, and then move them again.
 */

import { message, tr } from '../../../base/messages/message';
import { matchesConstraints } from '../../../engines/placement/label-constraint';
import type { PdRule } from '../../../engines/placement/model/rule';
import { labelValue } from '../../../engines/placement/store/label';
import { type Instance, isTiKV } from '../../../input/cluster/cluster';
import { storeAddressOf } from '../../../input/formats/pd/match';
import type { DescribedStore } from '../../../model/description/stores';
import { type Action, readOnly } from '../../actions/action';
import { storeWords } from '../../actions/pd-ctl';
import { drainStores, withWeightsIn } from '../../actions/store-weights';
import { storeNameOf } from '../../actions/tiup';
import { countedNodes } from '../difference/phrases';
import type { Runbook, StepKind } from '../runbook';

const drainStep: StepKind = {
  title: tr('Move the data off {nodes}'),
  before: [
    tr(
      'The new stores are Up, and have room for the data. A weight of 0 makes PD fill them even beyond low-space-ratio.',
    ),
  ],
  waitFor: tr('No Region is left on {names}, or the count has stopped falling. The removal moves the rest.'),
  ifSkipped: tr(
    'If a new store dies during the removal, PD may have no store on which to repair its Regions.',
  ),
  undo: tr('Restore the weights. PD then moves replicas back.'),
  minutes: 1,
};

const assumedWeights = tr(
  'No saved pd-ctl output gives today’s weights, so the steps assume 1. If the first two commands show others, note them for the rollback.',
);

/** Returns true if these instances are TiKV under TiUP, and the change both adds and removes such stores. */
export function isReplacement({ described, difference }: Runbook, instances: readonly Instance[]): boolean {
  const { added, removed } = difference;
  const changed = new Set([...added, ...removed]);
  return (
    !described.isKubernetes &&
    added.some(isTiKV) &&
    removed.some(isTiKV) &&
    instances.every((instance) => isTiKV(instance) && changed.has(instance))
  );
}

/** Adds the step that drains the leaving stores, as far as weights can do that. All of them must be Up. */
export function addDrainStep(runbook: Runbook, leaving: readonly Instance[]): void {
  const { state, difference } = runbook;
  const drained = storesWithSuccessor(runbook, leaving);
  if (drained.length === 0) return;
  const instances = leaving.filter(({ id }) => drained.some(({ node }) => node.id === id));
  const stores = drained.map((store) => storeNameOf(store, state.topology));
  const knowsWeights = drained.every(({ hasPdId }) => hasPdId);
  const shownFields = knowsWeights ? [] : ['leader_weight', 'region_weight'];
  runbook.add({
    kind: drainStep,
    args: { nodes: countedNodes(difference, instances), names: runbook.names(instances) },
    before: knowsWeights ? [] : [message(assumedWeights)],
    commands: [
      ...shownFields.map((field) => `store_values ${field} ${storeWords(stores)}`),
      ...drainStores(withWeightsIn(state, stores)),
    ],
    configures: 'apply',
    at: difference.after.sections.filter(({ role }) => role === 'tikv').map(({ key }) => key),
  });
}

/** Returns an action without commands, whose rollback drains the joining stores before they are removed again. */
export function drainedInRollback(joining: readonly Instance[]): Action {
  const stores = joining.map((instance) => ({ node: instance.id, address: storeAddressOf(instance) }));
  return { ...readOnly(() => []), undo: (before) => drainStores(withWeightsIn(before, stores)) };
}

/** Returns the leaving stores whose copies can go to the other stores under one of the rules in force. */
export function storesWithSuccessor(runbook: Runbook, leaving: readonly Instance[]): DescribedStore[] {
  const { described, topology } = runbook.state;
  const leavingIds = new Set(leaving.map(({ id }) => id));
  const joinedIds = new Set(runbook.difference.added.map(({ id }) => id));
  const serving = described.stores.filter(
    ({ node: { id, role } }) => role === 'tikv' && topology.servers.has(id) && !topology.leaving.has(id),
  );
  const movable = new Set(
    runbook.parts
      .flatMap(({ now }) => now.rules)
      .flatMap((rule) => {
        const allowed = serving.filter(({ store }) => matchesConstraints(store, rule.labelConstraints));
        return movableUnder(rule, allowed, leavingIds, joinedIds);
      }),
  );
  return serving.filter((store) => movable.has(store));
}

/**
 * Returns the leaving stores that have a successor under one rule. Balancing never lessens isolation. So on each level,
 * a store must stay in the same location, or the other locations must keep the copies as far apart as today.
 */
function movableUnder(
  { count, locationLabels }: PdRule,
  stores: readonly DescribedStore[],
  leavingIds: ReadonlySet<string>,
  joinedIds: ReadonlySet<string>,
): DescribedStore[] {
  const staying = stores.filter(({ node }) => !leavingIds.has(node.id));
  if (staying.length < count) return [];
  const levels = locationLabels.map((_, depth) => {
    const locationOf = ({ store }: DescribedStore) =>
      `${locationLabels.slice(0, depth + 1).map((level) => labelValue(store, level).toLowerCase())}`;
    const locations = new Set(staying.map(locationOf));
    const oldLocations = new Set(stores.filter(({ node }) => !joinedIds.has(node.id)).map(locationOf));
    return { locationOf, locations, areEnough: locations.size >= Math.min(count, oldLocations.size) };
  });
  return stores.filter(
    (store) =>
      leavingIds.has(store.node.id) &&
      levels.every(({ locationOf, locations, areEnough }) => areEnough || locations.has(locationOf(store))),
  );
}
