/** Adds a level to PD's location labels, and gives each machine its value. */

import { groupBy } from '../../base/collections/maps';
import { tr } from '../../base/messages/message';
import { insertItem, lineBreakOf, replaceScalar, setPath } from '../../base/text/edit/edit';
import { stringText } from '../../base/text/edit/render';
import type { Edit } from '../../base/text/tree/node';
import { resolve } from '../../base/text/tree/walk';
import { lineStart } from '../../base/text/yaml/lexical';
import { addLabels, setLabelValue, setLocationLabels } from '../../edits/label-edits';
import { hostLabelOf } from '../../input/cluster/address';
import { type Cluster, type Instance, isStore, isTiKV } from '../../input/cluster/cluster';
import { isMachineLevel, rankOf } from '../../input/cluster/level-names';
import { labelValue } from '../../input/cluster/location';
import { componentMaps } from '../../input/config/component-maps';
import { findAll } from '../../input/formats/keys';
import type { PlanEntry } from '../../input/formats/plan/entries';
import type { Node } from '../../model/description/nodes';
import { machineOf } from '../../model/sizing/components';
import { editNote } from '../../workspace/proposal/note';
import type { Proposal } from '../../workspace/proposal/proposal';
import { descriptionOf } from '../../workspace/proposal/proposal';
import { machinesOf, placeLevelsOf } from './locations';
import { changed, type EditStep, inTurn, unusualStyle, withNotes } from './steps';

const relabelled = tr(
  'The stores of {address} now have the same value for {levels}, so that PD knows that they share a machine.',
);

/**
 * Returns the step that adds a level. `valueFor` gives the value of a machine, or undefined if that is unknown. Stores get
 * a label, and the plan gets the places of the other machines.
 */
export function addingLevel(
  level: string,
  valueFor: (machine: readonly [Node, ...Node[]]) => string | undefined,
): EditStep {
  return (proposal) => {
    const { cluster } = proposal;
    const instancesByMachine = groupBy(cluster.instances, machineOf);
    const machines = machinesOf(descriptionOf(proposal).nodes).flatMap((nodes) => {
      const [address, value] = [nodes[0].machineName, valueFor(nodes)];
      return value === undefined
        ? []
        : { address, value, stores: instancesByMachine.get(address)?.filter(isStore) ?? [] };
    });
    const editLists = [
      levelEdits(cluster, level, placeLevelsOf(descriptionOf(proposal)).length),
      ...machines.flatMap(({ stores, value }) =>
        stores.flatMap((store) =>
          labelValue(store, level) === '' ? [addLabels(store, { [level]: value })] : [],
        ),
      ),
    ];
    if (editLists.some((edits) => edits.length === 0)) return unusualStyle;
    const entries = machines.flatMap(({ address, value, stores }) =>
      stores.length > 0 || isMachineLevel(level)
        ? []
        : { path: ['hosts', address, 'labels', level], yaml: stringText(value) },
    );
    return changed(proposal, { edits: editLists.flat(), entries });
  };
}

/**
 * Returns the step that gives machines their value of a level, wherever the files state one. Stores without that label
 * get it, and other machines get an entry in the plan. With the `home` `plan`, all machines get that entry instead.
 */
export function labelling(
  level: string,
  valueFor: (address: string) => string | undefined,
  home: 'stores' | 'plan' = 'stores',
): EditStep {
  return (proposal) => {
    const isLevel = ({ key }: { readonly key: string }) => key.toLowerCase() === level.toLowerCase();
    const editLists: (readonly Edit[])[] = [];
    const entries: PlanEntry[] = [];
    for (const [address, instances] of groupBy(proposal.cluster.instances, machineOf)) {
      const value = valueFor(address);
      if (value === undefined) continue;
      for (const instance of instances) {
        const label = instance.labels.find((one) => isLevel(one) && one.where !== 'plan');
        if (label ? label.value === value : home === 'plan') continue;
        if (label && label.where !== 'server-configs') editLists.push([setLabelValue(label, value)]);
        else if (isStore(instance)) editLists.push(addLabels(instance, { [level]: value }));
        else if (label) editLists.push(setOwn(instance, `labels.${label.key}`, value));
      }
      const planned = proposal.plan?.hosts.get(address)?.labels.find(isLevel);
      if (planned ? planned.value !== value : home === 'plan' || !instances.some(isStore))
        entries.push({ path: ['hosts', address, 'labels', planned?.key ?? level], yaml: stringText(value) });
    }
    return editLists.some((edits) => edits.length === 0)
      ? unusualStyle
      : changed(proposal, { edits: editLists.flat(), entries });
  };
}

function setOwn({ node }: Instance, key: string, value: string): readonly Edit[] {
  return node?.kind === 'map' ? setPath(node, ['config', key], value) : [];
}

/**
 * Returns `step` for a trial whose stores imitate several machines by their labels. Such labels would mislead PD once
 * there are more machines, so all stores then get the labels of the first.
 */
export function endingImitation(step: EditStep): EditStep {
  return (proposal) => {
    const machinesIn = ({ cluster }: Proposal) => [...groupBy(cluster.instances.filter(isStore), machineOf)];
    const [[address, stores] = ['', []], ...others] = machinesIn(proposal);
    const valuesOf = (level: string) => [
      ...new Set(stores.filter(isTiKV).flatMap((store) => labelValue(store, level) || [])),
    ];
    const split = proposal.cluster.replication.locationLabels.value.filter(
      (level) => rankOf(level) !== undefined && valuesOf(level).length > 1,
    );
    const after = step(proposal);
    if (others.length > 0 || split.length === 0 || (after.ok && machinesIn(after.result).length === 1))
      return after;
    return inTurn(
      ...split.map((level) => labelling(level, (one) => (one === address ? valuesOf(level)[0] : undefined))),
      step,
    )(withNotes(proposal, editNote('assumption', relabelled, { address, levels: split.join(', ') })));
  };
}

/** Adds the level `host`, unless a level already tells the machines apart. */
export const withHostLevel: EditStep = (proposal) => {
  const described = descriptionOf(proposal);
  if (placeLevelsOf(described).length < described.levels.length) return changed(proposal, {});
  return addingLevel('host', ([{ machineName }]) => hostLabelOf(machineName))(proposal);
};

/** Returns the edits that insert a level into `location-labels`, above the first finer one and above the machines. */
function levelEdits(cluster: Cluster, level: string, machineIndex: number): readonly Edit[] {
  const levels = cluster.replication.locationLabels.value;
  const finerIndex = levels.findIndex((other) => (rankOf(other) ?? -1) > (rankOf(level) ?? 0));
  // A region is above every level with a custom name too.
  const index = rankOf(level) === 0 ? 0 : Math.min(machineIndex, finerIndex < 0 ? levels.length : finerIndex);
  const wanted = levels.toSpliced(index, 0, level);
  const written = componentMaps(cluster, 'pd').flatMap((map) => findAll(map, 'replication.location-labels'));
  if (written.length === 0) return setLocationLabels(cluster, wanted);
  return written.flatMap(({ value }): readonly Edit[] => {
    const list = resolve(value);
    if (list?.kind === 'scalar') return replaceScalar(list, wanted.join(','));
    if (list?.kind !== 'sequence') return [];
    const next = list.items[index];
    if (next === undefined) return insertItem(list, level);
    const { block, from } = next;
    const separator = list.flow
      ? ', '
      : lineBreakOf(block.text) + block.text.slice(lineStart(block.text, from), from);
    const quote = /["']/.exec(block.text[from] ?? '')?.[0] ?? '';
    return [{ at: { block, from, to: from }, newText: quote + level + quote + separator }];
  });
}
