/** Words the stated size of a picture's machines, for each machine and for each role. */

import { groupBy } from '../../base/collections/maps';
import { remembered } from '../../base/collections/remembered';
import { formatIn, type Language, tr } from '../../base/messages/message';
import { printHardwareBytes, printNumber } from '../../base/units/print';
import type { Instance } from '../../input/cluster/cluster';
import type { Description } from '../../model/description/describe';
import type { TopologyInstance } from '../../model/results/picture/topology';
import { componentKeyOf } from './machines';

const messages = {
  count: tr('{count} {role}'),
  shared: tr('{count} shared machines'),
  oneShared: tr('1 shared machine'),
  cores: tr('{cores} cores'),
  disk: tr('{size} per store'),
};

/** The names of the roles, in the order in which a query passes through them. */
const roleNames = Object.entries({
  tiproxy: 'TiProxy',
  tidb: 'TiDB',
  pd: 'PD',
  tso: 'TSO',
  scheduling: 'Scheduling',
  tikv: 'TiKV',
  ticdc: 'TiCDC',
  tiflash: 'TiFlash',
  'tiflash-compute': 'TiFlash Compute',
  'tiflash-write': 'TiFlash Write',
});

/** Returns a line for each role, such as `6 TiKV · 16 cores · 64 GiB`, after one that counts the shared machines. */
export function roleLines(
  instances: readonly TopologyInstance[],
  described: Description | undefined,
  language: Language,
): string[] {
  const byComponent = groupBy(instances, componentKeyOf);
  const lines = roleNames.flatMap(([key, role]) => {
    const own = byComponent.get(key);
    if (own === undefined) return [];
    const count = formatIn(language)(messages.count, { count: own.length, role });
    return [count, hardwareText(own, described, language)].filter(Boolean).join(' · ');
  });
  const hosts = instances.flatMap(
    ({ id }) => (described && instancesById(described).get(id)?.host?.value) ?? [],
  );
  const count = [...groupBy(hosts, (host) => host).values()].filter(({ length }) => length > 1).length;
  return count === 0
    ? lines
    : [formatIn(language)(count === 1 ? messages.oneShared : messages.shared, { count }), ...lines];
}

const instancesById = remembered(
  ({ demand }: Description) => new Map(demand.subject.cluster.instances.map((one) => [one.id, one])),
);

/** Returns the cores and the memory of the machines or Pods of some nodes, and the size of the stores' disks. */
export function hardwareText(
  drawn: readonly TopologyInstance[],
  described: Description | undefined,
  language: Language,
): string {
  if (described === undefined) return '';
  const format = formatIn(language);
  const instances = drawn.flatMap(({ id }) => instancesById(described).get(id) ?? []);
  const sizes = instances.map(sizeOf);
  const cores = rangeOf(
    sizes.map((size) => size.cpuCores?.value),
    printNumber,
  );
  const memory = rangeOf(
    sizes.map((size) => size.memoryBytes?.value),
    printHardwareBytes,
  );
  const stores = instances.filter(
    ({ role, tiflashMode }) => role === 'tikv' || (role === 'tiflash' && tiflashMode !== 'compute'),
  );
  const disk = rangeOf(
    stores.map(({ resources }) => resources.diskBytes?.value),
    printHardwareBytes,
  );
  return [cores && format(messages.cores, { cores }), memory, disk && format(messages.disk, { size: disk })]
    .filter(Boolean)
    .join(' · ');
}

/** Returns the size of a machine or a Pod. The limits of a process say nothing about its machine. */
function sizeOf({ host, resources }: Instance) {
  if (host) return { cpuCores: resources.machineCores, memoryBytes: resources.machineMemoryBytes };
  return {
    cpuCores: resources.cpuCores ?? resources.requestedCores,
    memoryBytes: resources.memoryBytes ?? resources.requestedMemoryBytes,
  };
}

/** Prints one value or a range. The text is empty unless all values are known. */
function rangeOf(values: readonly (number | undefined)[], print: (value: number) => string): string {
  const known = values.filter((value) => value !== undefined);
  if (known.length === 0 || known.length < values.length) return '';
  return [...new Set([Math.min(...known), Math.max(...known)].map((value) => print(value)))].join('–');
}
