/**
 * Handles changed store labels. A restart gives a store its new labels, but PD must also drop the old labels. Until
 * all stores are relabelled, placement rules must match both the old and the new values.
 */

import { groupBy } from '../../../base/collections/maps';
import { type Message, message, tr } from '../../../base/messages/message';
import type { LabelConstraint, PdRule } from '../../../engines/placement/model/rule';
import type { StoreLabel } from '../../../engines/placement/model/store';
import { engineKey, labelValueIn } from '../../../engines/placement/store/label';
import { isMachineLevel, isWithinZone } from '../../../input/cluster/level-names';
import { domainOf, type Node } from '../../../model/description/nodes';
import { type DescribedStore, storeLabels } from '../../../model/description/stores';
import type { Action } from '../../actions/action';
import { deleteLabel, setLabel } from '../../actions/pd-labels';
import { storeNameOf } from '../../actions/tiup';
import type { Phase, RefusalKind, Runbook } from '../runbook';

const namedByPolicy: RefusalKind = {
  reason: tr(
    'The policy {subject} names a label value that is renamed. Relabelled stores would match it no longer.',
  ),
  instead: tr('Make it three changes: add a second label, let the policy name that one, then rename.'),
};

const labelsReverted = tr(
  'The restart gives {names} the labels of the file again, and PD may then move data. To keep PD’s labels, write them into the new file.',
);

const assumedLocation = tr(
  'The location of {names} is assumed to be {location}, like that of the stores that stay. If it is another, correct the commands.',
);

/** Returns each relabelled store as PD has it, together with its new labels. */
function relabelledStores({ described, difference }: Runbook) {
  const wanted = new Map(difference.relabelled.map((instance) => [instance.id, storeLabels(instance)]));
  return described.stores.flatMap((describedStore) => {
    const labels = wanted.get(describedStore.node.id);
    return labels === undefined ? [] : [{ describedStore, labels }];
  });
}

/** Returns the labels that PD has for a store and that the old file lacks. Somebody set these labels with pd-ctl. */
export function unwrittenLabels({ start, sides }: Runbook, id: string): StoreLabel[] {
  // `running.written` is the cluster as its files describe it, without the dumps.
  const fileInstance = sides.today.cluster.running?.written.instances.find((instance) => instance.id === id);
  const pdLabels = start.described.stores.find(({ node }) => node.id === id)?.store.labels ?? [];
  return fileInstance === undefined
    ? []
    : pdLabels.filter(({ key }) => labelValueIn(storeLabels(fileInstance), key) === '');
}

/** Returns true if the relabelled stores keep all their labels, with the same values. */
export function onlyAddsLabels(runbook: Runbook): boolean {
  return relabelledStores(runbook).every(({ describedStore, labels }) =>
    describedStore.store.labels.every(({ key, value }) => labelValueIn(labels, key) === value),
  );
}

/** Returns the stores that the change removes later, and that still serve. The wanted files have no labels for them. */
function leavingStores(runbook: Runbook): DescribedStore[] {
  const ids = new Set(runbook.presentInstances(runbook.difference.removed).map(({ id }) => id));
  return runbook.described.stores.filter(({ node, state }) => ids.has(node.id) && state === 'Up');
}

/**
 * Returns a leaving store's labels for the levels that the change introduces. Without them, PD would count the store as
 * being in the same location as every other. The store takes the value of the relabelled stores in its location, if
 * they agree. Stores whose location no file gives count as being in one location, as they do for PD today.
 */
function newLevelLabels(runbook: Runbook, { node, store }: DescribedStore): StoreLabel[] {
  const { today, wanted } = runbook.sides;
  const staying = relabelledStores(runbook);
  return wanted.described.levels.flatMap((key) => {
    if (today.described.levels.includes(key) || labelValueIn(store.labels, key) !== '') return [];
    const locationOf = (one: Node) => (isMachineLevel(key) ? one.machine : domainOf(one, key));
    const [agreed, other] = new Set(
      staying.flatMap(({ describedStore, labels }) =>
        locationOf(describedStore.node) === locationOf(node) ? labelValueIn(labels, key) || [] : [],
      ),
    );
    // PD takes no colon in a label, so an IPv6 address gets hyphens.
    const machineName = isMachineLevel(key)
      ? node.machineName.replace(/:+/g, '-').replace(/^-|-$/g, '')
      : undefined;
    const value = (other === undefined ? agreed : undefined) ?? domainOf(node, key) ?? machineName;
    return value === undefined ? [] : { key, value };
  });
}

function setLabels(
  runbook: Runbook,
  describedStore: DescribedStore,
  labels: readonly StoreLabel[],
): Action[] {
  return labels
    .filter(({ key, value }) => labelValueIn(describedStore.store.labels, key) !== value)
    .map((label) => setLabel(storeNameOf(describedStore, runbook.state.topology), label));
}

/** Returns the actions that give the leaving stores their labels for new levels with pd-ctl, which needs no restart. */
export function labelLeavingStores(runbook: Runbook): Action[] {
  return leavingStores(runbook).flatMap((store) => setLabels(runbook, store, newLevelLabels(runbook, store)));
}

/** Returns the preconditions of `labelLeavingStores`: the locations that no file gives. */
export function assumedLocations(runbook: Runbook): Message[] {
  const guesses = leavingStores(runbook).flatMap((store) => {
    const labels = newLevelLabels(runbook, store).filter(
      ({ key }) => !isMachineLevel(key) && domainOf(store.node, key) === undefined,
    );
    const location = labels.map(({ key, value }) => `${key}=${value}`).join(',');
    return location === '' ? [] : { id: store.node.id, location };
  });
  return [...groupBy(guesses, ({ location }) => location)].map(([location, stores]) =>
    message(assumedLocation, { names: runbook.names(stores), location }),
  );
}

/**
 * Returns the actions that give the stores their new labels with pd-ctl. A leaving store also gets a new label if all
 * relabelled stores agree on the value, as they do on their city.
 */
export function setLabelsInPd(runbook: Runbook): Action[] {
  const staying = relabelledStores(runbook);
  const common = (staying[0]?.labels ?? []).filter(
    ({ key, value }) =>
      !isWithinZone(key) &&
      staying.every(
        ({ describedStore, labels }) =>
          labelValueIn(labels, key) === value && labelValueIn(describedStore.store.labels, key) === '',
      ),
  );
  const leaving = leavingStores(runbook).map((describedStore) => {
    const ofLevels = newLevelLabels(runbook, describedStore);
    const others = common
      .filter(({ key }) => labelValueIn(ofLevels, key) === '')
      .map(({ key, value }) => ({ key, value: domainOf(describedStore.node, key) ?? value }));
    return { describedStore, labels: [...ofLevels, ...others] };
  });
  return [...staying, ...leaving].flatMap(({ describedStore, labels }) =>
    setLabels(runbook, describedStore, labels),
  );
}

/** Returns the actions that delete old labels from PD. Removing a label from the file does not remove it from PD. */
export function deleteStaleLabels(runbook: Runbook): Action[] {
  return relabelledStores(runbook).flatMap(({ describedStore, labels }) => {
    const unwritten = unwrittenLabels(runbook, describedStore.node.id);
    const remainingLabels = [...labels, ...unwritten.filter(({ key }) => labelValueIn(labels, key) === '')];
    return describedStore.store.labels
      .filter(({ key }) => !key.startsWith(engineKey) && labelValueIn(remainingLabels, key) === '')
      .map(({ key }) =>
        deleteLabel(storeNameOf(describedStore, runbook.state.topology), key, remainingLabels),
      );
  });
}

/** Adds a risk if a restart reverts labels that were changed in PD. A starting store reports the labels of its file. */
export const addRevertedLabelsRisk: Phase = (runbook) => {
  const { start, steps, sides, risks } = runbook;
  const restarted = new Set(
    steps.flatMap(({ operations = [] }) => operations.flatMap(({ nodes }) => nodes.map(({ id }) => id))),
  );
  const fileInstances = new Map(
    sides.today.cluster.running?.written.instances.map((instance) => [instance.id, instance]),
  );
  const drifted = start.described.stores.flatMap(({ node, store }) => {
    const fileInstance = fileInstances.get(node.id);
    const differs = ({ key, value }: StoreLabel) => labelValueIn(store.labels, key) !== value;
    return fileInstance?.host !== undefined &&
      restarted.has(node.id) &&
      storeLabels(fileInstance).some(differs)
      ? [node]
      : [];
  });
  if (drifted.length > 0) risks.push(message(labelsReverted, { names: runbook.names(drifted) }));
};

/**
 * Finds the rules that use a renamed label value, and returns copies that match both the old and the new value. Refuses
 * the change if a policy uses such a value.
 */
export function widenedRules(runbook: Runbook): PdRule[] {
  const stores = relabelledStores(runbook);
  const isGone = (key: string, value: string) =>
    runbook.sides.wanted.described.stores.every(({ store }) => labelValueIn(store.labels, key) !== value);
  // Returns the new values that a constraint must also list. A value counts as renamed if the constraint lists it, a
  // relabelled store replaces it, and no store of the wanted cluster keeps it.
  const renamedValues = ({ key, values }: LabelConstraint) =>
    stores.flatMap(({ describedStore, labels }) => {
      const [oldValue, newValue] = [
        labelValueIn(describedStore.store.labels, key),
        labelValueIn(labels, key),
      ];
      return values.includes(oldValue) &&
        newValue !== '' &&
        !values.includes(newValue) &&
        isGone(key, oldValue)
        ? newValue
        : [];
    });
  const isAffected = ({ labelConstraints }: PdRule) =>
    labelConstraints.some((constraint) => renamedValues(constraint).length > 0);
  for (const { name, rules } of runbook.difference.before.placement?.policies ?? [])
    if (rules.some(({ rule }) => isAffected(rule))) runbook.refuse(namedByPolicy, name);
  return (runbook.described.rules?.rules ?? []).filter(isAffected).map((rule) => ({
    ...rule,
    labelConstraints: rule.labelConstraints.map((constraint) => ({
      ...constraint,
      values: [...new Set([...constraint.values, ...renamedValues(constraint)])],
    })),
  }));
}
