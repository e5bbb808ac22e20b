/** Words the heads of a picture's rows: how many nodes a role has, and the stated size of their machines. */

import { groupBy } from '../../base/collections/maps';
import { formatIn, type Language, tr } from '../../base/messages/message';
import { printHardwareBytes, printNumber } from '../../base/units/print';
import type { Instance } from '../../input/cluster/cluster';
import type { Description } from '../../model/description/describe';
import type { PictureMachine, PictureRow } from '../../model/results/picture/picture';
import { fillsOf } from './fills';
import { componentKeyOf, sharedRow } from './machines';

const messages = {
  count: tr('{count} {role}'),
  shared: tr('{count} shared machines'),
  oneShared: tr('1 shared machine'),
  onMachines: tr('on {count} machines'),
  cores: tr('{cores} cores'),
  disk: tr('{size} per store'),
  full: tr('{size}, {percent} % full'),
  overfull: tr('{size}, too small'),
};

/** The names of the rows, in the order in which a query passes through them. */
const rowNames = Object.entries({
  tiproxy: 'TiProxy',
  tidb: 'TiDB',
  pd: 'PD',
  tso: 'TSO',
  scheduling: 'Scheduling',
  [sharedRow]: '',
  tikv: 'TiKV',
  ticdc: 'TiCDC',
  tiflash: 'TiFlash',
  'tiflash-compute': 'TiFlash Compute',
  'tiflash-write': 'TiFlash Write',
});

/** Returns the rows that have machines. */
export function rowsOf(
  all: readonly PictureMachine[],
  described: Description | undefined,
  language: Language,
): PictureRow[] {
  const format = formatIn(language);
  const byRow = groupBy(all, ({ row }) => row);
  return rowNames.flatMap(([key, name]) => {
    const machines = byRow.get(key);
    if (machines === undefined) return [];
    const instances = machines.flatMap((machine) => machine.instances);
    const byComponent = groupBy(instances, componentKeyOf);
    const roles = rowNames
      .flatMap(([component, role]) => {
        const count = byComponent.get(component)?.length;
        return count ? format(messages.count, { count, role }) : [];
      })
      .join(' · ');
    // A machine whose stores have different labels is drawn several times, and counts once.
    const count = new Set(machines.map(({ node }) => node.domains.at(-1) ?? node.name)).size;
    const [title = '', ...lines] =
      key === sharedRow
        ? [format(count === 1 ? messages.oneShared : messages.shared, { count }), roles]
        : [roles, count > 1 && count < instances.length ? format(messages.onMachines, { count }) : ''];
    const sizes = described && sizeLines(new Set(instances.map(({ id }) => id)), described, language);
    const linesWith = (disk = '') =>
      [...lines, sizes?.machine ?? '', disk].filter(Boolean).map(withUnbrokenAmounts);
    return {
      key,
      name,
      title,
      lines: linesWith(sizes?.filledDisk || sizes?.disk),
      linesWithoutFill: linesWith(sizes?.disk),
    };
  });
}

/** Returns the cores and the memory of the machines or Pods, and the size and the fill of the stores' disks. */
function sizeLines(ids: ReadonlySet<string>, described: Description, language: Language) {
  const format = formatIn(language);
  const { cluster } = described.demand.subject;
  const instances = cluster.instances.filter(({ id }) => ids.has(id));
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
  const fills = disk ? stores.map(({ id }) => fillsOf(described).get(id)) : [];
  const percent = rangeOf(fills, (fill) => String(Math.round(100 * fill)));
  const filled = fills.some((fill = 0) => fill > 1) ? messages.overfull : messages.full;
  return {
    machine: [cores && format(messages.cores, { cores }), memory].filter(Boolean).join(' · '),
    disk: disk && format(messages.disk, { size: disk }),
    filledDisk: percent && format(filled, { size: disk, percent }),
  };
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

/** Keeps each number on one line with the word after it. */
function withUnbrokenAmounts(text: string): string {
  return text.replace(/(?<=\d) /g, '\u00a0');
}
