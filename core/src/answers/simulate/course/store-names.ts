/** Names the TiKV stores of a simulation as briefly as possible, and groups them by location. */

import { remembered } from '../../../base/collections/remembered';
import type { Description } from '../../../model/description/describe';
import { failureLevels } from '../../../model/description/failures/levels';
import { nodesByRole } from '../../../model/description/failures/nodes-by-role';
import type { Node } from '../../../model/description/nodes';
import { partName } from '../../../model/results/names';

interface StoreName {
  readonly name: string;
  readonly location?: string;
}

/** Returns the name and the location of each TiKV, by its id. */
export const storeNames = remembered(
  ({ nodes, levels, name: clusterName }: Description): ReadonlyMap<string, StoreName> => {
    const byRole = nodesByRole(nodes);
    const { stores } = byRole;
    const allLevels = failureLevels(levels, byRole).map((level) => ({
      ...level,
      pathOf: new Map(level.domains.flatMap(({ path, stores }) => stores.map((index) => [index, path]))),
    }));
    const machines = allLevels.find(({ isMachine, level }) => isMachine && level !== 'machine');
    const grouping = allLevels.find(({ isMachine, level, pathOf }) => {
      const { size } = new Set(pathOf.values());
      return size > 1 && level !== 'store' && (!isMachine || size < stores.length);
    });
    const namers: readonly ((node: Node, index: number) => string)[] = [
      ({ id, address }) =>
        address === undefined && id.startsWith(`${clusterName}-`) ? id.slice(clusterName.length + 1) : '',
      (_, index) => partName(machines?.pathOf.get(index) ?? '', { among: [] }),
      ({ machineName }) => (/^[\d.]+$/.test(machineName) ? machineName : machineName.replace(/\..*/, '')),
    ];
    const names = namers
      .map((namer) => stores.map(namer))
      .find((list) => new Set(list.filter(Boolean)).size === stores.length);
    return new Map(
      stores.map(({ id }, index) => {
        const location = grouping?.pathOf.get(index);
        return [id, { name: names?.[index] ?? id, ...(location && { location }) }];
      }),
    );
  },
);

/** Returns the name of the store with PD's id `storeId`. */
export function storeName(described: Description, storeId: number): string {
  const id = described.storeById.get(storeId)?.node.id ?? String(storeId);
  return storeNames(described).get(id)?.name ?? id;
}
