/** Adds a level to PD's location labels, and gives each machine its value. */

import { groupBy } from '../../base/collections/maps';
import { insertItem, lineBreakOf, replaceScalar } from '../../base/text/edit/edit';
import { stringText } from '../../base/text/edit/render';
import type { Edit } from '../../base/text/tree/node';
import { resolve } from '../../base/text/tree/walk';
import { lineStart } from '../../base/text/yaml/lexical';
import { type Cluster, isStore } from '../../input/cluster/cluster';
import { isMachineLevel, rankOf } from '../../input/cluster/level-names';
import { labelValue } from '../../input/cluster/location';
import { componentMaps } from '../../input/config/component-maps';
import { findAll } from '../../input/formats/keys';
import type { Node } from '../../model/description/nodes';
import { machineOf } from '../../model/sizing/components';
import { addLabels, hostLabelOf, setLocationLabels } from '../../rules/label-edits';
import { machinesOf, placeLevelsOf } from './locations';
import { changed, described, type Step, unusualStyle } from './steps';

/**
 * Returns the step that adds a level. `valueFor` gives the value of a machine, or undefined if that is unknown. Stores get
 * a label, and the plan gets the places of the other machines.
 */
export function addingLevel(
  level: string,
  valueFor: (machine: readonly [Node, ...Node[]]) => string | undefined,
): Step {
  return (proposal) => {
    const { cluster } = proposal;
    const instancesByMachine = groupBy(cluster.instances, machineOf);
    const machines = machinesOf(described(proposal).nodes).flatMap((nodes) => {
      const [address, value] = [nodes[0].machineName, valueFor(nodes)];
      return value === undefined
        ? []
        : { address, value, stores: instancesByMachine.get(address)?.filter(isStore) ?? [] };
    });
    const editLists = [
      levelEdits(cluster, level, placeLevelsOf(described(proposal)).length),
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

/** Adds the level `host`, unless a level already tells the machines apart. */
export const withHostLevel: Step = (proposal) => {
  const cluster = described(proposal);
  if (placeLevelsOf(cluster).length < cluster.levels.length) return changed(proposal, {});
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
