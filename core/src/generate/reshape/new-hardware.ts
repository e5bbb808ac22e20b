/** Gives new machines their hardware in the plan, and scales the settings that their processes have copied. */

import { followsHardware } from '../../answers/size/prices/bill';
import { groupBy } from '../../base/collections/maps';
import { sum } from '../../base/collections/sum';
import type { MachineType } from '../../base/facts/clouds/machine-type';
import { machineType } from '../../base/facts/clouds/machine-types';
import { tr } from '../../base/messages/message';
import { listOf } from '../../base/messages/punctuation';
import { type Result, refused } from '../../base/result';
import { parseQuantity } from '../../base/units/parse-quantity';
import { mountOf } from '../../input/cluster/apply-plan';
import { type Cluster, type Instance, isStore, isTiKV } from '../../input/cluster/cluster';
import { dataDirOf } from '../../input/cluster/data-dir';
import type { PlanEntry } from '../../input/formats/plan/entries';
import { givesDisk } from '../../input/formats/plan/machine-types';
import { dataDisksOf, localTypesOf, swappedLocalDisks } from '../../model/difference/local-disks';
import { machineOf } from '../../model/sizing/components';
import { defaultCacheShare } from '../../model/sizing/memory/cache-bytes';
import { cacheKey, type NewSize } from '../../model/sizing/memory/size-keys';
import { writeSizes } from '../../rules/resources/memory/write-sizes';
import { scalarSetting } from '../../rules/settings';
import { editNote } from '../../workspace/proposal/note';
import type { Proposal } from '../../workspace/proposal/proposal';
import { readThreadsKey, readThreadsOf } from '../new/tiup-file';
import { removalsIn } from '../what-if/fitting-types';
import {
  type AdjustableResource,
  eachScaled,
  limitOf,
  scaledLimit,
  scaledNotes,
  scaledSettings,
  statedAmount,
  tikvMemoryKeys,
} from '../what-if/limits';
import { diskYaml, plannedSize } from '../what-if/planned-sizes';
import { localDisksRefusal } from '../what-if/refusals';
import { withFittingTypes } from '../what-if/rewrite';
import { sizeYaml } from '../what-if/sizes';
import { changed, type EditStep, inTurn } from './steps';

export const hardwareKeys = ['cpu', 'memory', 'disk'] as const;

/** The operands that describe a machine. */
export const machineKeys = ['type', ...hardwareKeys] as const;

/** The instance type, the cores, and the bytes of the memory and of each data disk. What is left out stays as on the old machine. */
export type NewHardware = Readonly<Partial<Record<AdjustableResource, number>> & { type?: MachineType }>;

const messages = {
  figure: tr('“{text}” is not a valid hardware size. Write one value, as in `{example}`.'),
  type: tr('“{text}” is not a known machine type. Give the cores and the memory instead.'),
  unknown: tr(
    'In the proposal’s files, check that {keys} will fit the {resource} of the new machines. The value is a guess, because today’s files do not give the {resource} of the old ones.',
  ),
  price: tr(
    'The price of a machine in the plan file stays the same. Change it under `prices` to see what the new hardware costs.',
  ),
};

const figures = {
  cpu: { example: 'cpu=16', least: 1, most: 4096 },
  memory: { example: 'memory=64GiB', least: 1e9, most: 1e14 },
  disk: { example: 'disk=3TB', least: 1e9, most: 1e16 },
} as const;

/** Reads the typed figures of a machine. */
export function readHardware(
  texts: Partial<Record<(typeof machineKeys)[number], string>>,
): Result<NewHardware> {
  const type = texts.type === undefined ? undefined : machineType(texts.type);
  if (texts.type !== undefined && type === undefined) return refused(messages.type, { text: texts.type });
  const hardware: Partial<Record<AdjustableResource, number>> = {};
  for (const key of hardwareKeys) {
    const [text, { example, least, most }] = [texts[key], figures[key]];
    if (text === undefined) continue;
    const figure = parseQuantity(text, key === 'cpu' ? 'cores' : 'bytes', key === 'memory' ? key : undefined);
    if (
      !figure.ok ||
      figure.value.low !== figure.value.high ||
      figure.value.mid < least ||
      figure.value.mid > most
    )
      return refused(messages.figure, { text: `${key}=${text}`, example });
    hardware[key] = figure.value.mid;
  }
  return { ok: true, result: { ...hardware, ...(type && { type }) } };
}

/** Returns a figure as the plan spells it. */
export function hardwareText(resource: AdjustableResource, amount: number): string {
  return resource === 'cpu' ? String(amount) : sizeYaml(amount);
}

type Machine = readonly [Instance, ...Instance[]];

/**
 * Returns the step that gives the machines of the new instances other hardware. The instances that they copy must still
 * be in the file, so that the settings go into each new `config`: a scale-out ignores `server_configs`.
 */
export function equipping(isNew: (instance: Instance) => boolean, hardware: NewHardware): EditStep {
  const machinesIn = ({ cluster }: Proposal) => [
    ...groupBy(cluster.instances.filter(isNew), machineOf).values(),
  ];
  const changing =
    (resource: AdjustableResource, amount: number): EditStep =>
    (start) => {
      const factors = new Map(
        machinesIn(start).map((machine) => [
          machineOf(machine[0]),
          factorOf(start.cluster, machine, resource, amount),
        ]),
      );
      const machineFactor = (instance: Instance) => factors.get(machineOf(instance));
      const sizes = [
        ...eachScaled(start.cluster, start.cluster.instances, resource, machineFactor, scaledSettings),
        ...(resource === 'memory'
          ? machinesIn(start).flatMap((machine) => dividedCaches(start.cluster, machine, amount))
          : []),
      ];
      const instances = machinesIn(start).flat();
      const guessedKeys = instances
        .filter((one) => plannedAmount(one, resource) === undefined)
        .flatMap((one) => scaledSettings(start.cluster, one, resource, 1).map(({ key }) => key));
      const keys = listOf([...new Set(guessedKeys)]);
      const hasOldPrice =
        Boolean(start.plan?.prices.nodes.size) &&
        machinesIn(start).some(([{ role }]) => !followsHardware(start.plan, role));
      const notes = [
        ...scaledNotes(sizes),
        ...(guessedKeys.length > 0 ? [editNote('file-step', messages.unknown, { keys, resource })] : []),
        ...(hasOldPrice ? [editNote('assumption', messages.price)] : []),
      ];
      return inTurn(
        (one) => changed(one, { edits: writeSizes(one.cluster, sizes), notes }),
        (one) =>
          changed(one, {
            edits: eachScaled(one.cluster, one.cluster.instances, resource, machineFactor, scaledLimit),
            entries: machinesIn(one).map((machine) => planEntry(one, machine, resource, amount)),
          }),
      )(start);
    };
  return (start) => {
    const machines = machinesIn(start);
    const { type } = hardware;
    const diskCount = Math.max(1, ...machines.map((machine) => dataDisksOf(machine).length));
    const [firstDisk] = machines.flatMap(dataDisksOf);
    // A type without local disks gets volumes of the old size.
    const ofType = type && {
      cpu: type.cores,
      memory: type.memoryBytes,
      disk: type.localDiskBytes
        ? Math.floor(type.localDiskBytes / diskCount)
        : firstDisk && localTypesOf(machines.flat()).size > 0
          ? plannedAmount(firstDisk, 'disk')
          : undefined,
    };
    const amounts = { ...ofType, ...hardware };
    const isLocal = diskCount === 1 && amounts.disk === type?.localDiskBytes;
    const typing: EditStep = (one) => {
      if (type === undefined) return withFittingTypes(start, one);
      const given = [
        ...(amounts.cpu === type.cores ? ['cpu'] : []),
        ...(amounts.memory === type.memoryBytes ? ['memory'] : []),
        ...(isLocal && type.localDiskBytes ? ['disk', 'disks'] : []),
      ];
      const entries = machines.flatMap(([first]) => [
        { path: ['hosts', machineOf(first), 'type'], yaml: type.name },
        ...removalsIn(one.plan, ['hosts', machineOf(first)], given),
      ]);
      return changed(one, { entries });
    };
    const after = inTurn(
      ...hardwareKeys.flatMap((key) => (amounts[key] === undefined ? [] : changing(key, amounts[key]))),
      typing,
    )(start);
    if (!after.ok || type !== undefined) return after;
    // A machine that keeps its type cannot have a larger local disk.
    const equipped = machinesIn(after.result).flat();
    const outgrown = [...swappedLocalDisks(machines.flat(), equipped)].find(([address, old]) =>
      equipped.some((one) => machineOf(one) === address && one.resources.machineType?.value === old),
    );
    return outgrown ? { ok: false, problem: localDisksRefusal(outgrown[1]) } : after;
  };
}

/** Returns the cores or the bytes that the plan gives the machine of an instance. */
export function plannedAmount(instance: Instance, resource: AdjustableResource): number | undefined {
  return resource === 'cpu' ? instance.resources.machineCores?.value : plannedSize(instance, resource);
}

/**
 * Returns the ratio of the new hardware to the old. If the old is unknown, the ratio gives the stores TiKV's default
 * share of the machine, or half of it beside TiDB or TiFlash.
 */
function factorOf(cluster: Cluster, machine: Machine, resource: AdjustableResource, amount: number): number {
  const old = plannedAmount(machine.find(isStore) ?? machine[0], resource);
  if (old !== undefined) return amount / old;
  const defaults = {
    cpu: [readThreadsKey, readThreadsOf(amount, 1)],
    memory: [cacheKey, defaultCacheShare() * amount],
    disk: ['raftstore.capacity', amount],
  } as const;
  const [key, whole] = defaults[resource];
  const stated = sum(machine.filter(isTiKV).map((store) => statedAmount(cluster, store, key)));
  return stated === 0 ? 1 : (whole * storesShare(machine, resource)) / stated;
}

function storesShare(machine: Machine, resource: AdjustableResource): number {
  const isShared = machine.some(({ role }) => role === 'tiflash' || (role === 'tidb' && resource !== 'disk'));
  return isShared ? 0.5 : 1;
}

/** Returns the caches for a machine's several stores if they state none. Each would take that of the whole machine. */
function dividedCaches(cluster: Cluster, machine: Machine, memoryBytes: number): NewSize[] {
  const stores = machine.filter(isTiKV);
  const isLimited = (store: Instance) =>
    limitOf(cluster, store, 'memory') || tikvMemoryKeys.some((key) => scalarSetting(cluster, store, key));
  if (stores.length < 2 || stores.some(isLimited)) return [];
  const bytes = (defaultCacheShare() * memoryBytes * storesShare(machine, 'memory')) / stores.length;
  return stores.map((instance) => ({ instance, key: cacheKey, bytes }));
}

/** Returns a machine's entry under `hosts`. Of listed disks, those with data get the size, and all keep their paths and speeds. */
export function planEntry(
  { plan }: Proposal,
  machine: Machine,
  resource: AdjustableResource,
  amount: number,
): PlanEntry {
  const [address, yaml] = [machineOf(machine[0]), hardwareText(resource, amount)];
  const users = machine.some(isStore) ? machine.filter(isStore) : machine;
  const sections = [
    plan?.hosts.get(address),
    plan?.hardware.get((users[0] ?? machine[0]).role),
    plan?.hardware.get('default'),
  ];
  const disks = sections.find(givesDisk)?.disks ?? [];
  // Beside the local disks of a type, a list may have only a speed. It stays, and `disk` gives the size.
  const isSized = disks.some(({ size }) => size);
  const isList =
    isSized &&
    (disks.length > 1 || disks.some((disk) => (disk.path ?? disk.iops ?? disk.bandwidth) !== undefined));
  if (resource !== 'disk' || !isList)
    return {
      path: ['hosts', address, resource],
      yaml,
      ...(resource === 'disk' && isSized && { insteadOf: 'disks' }),
    };
  const mounts = disks.flatMap((disk) =>
    disk.size ? { disk, ...(disk.path && { path: disk.path.value }) } : [],
  );
  const used = users.flatMap((one) =>
    (one.storageDirs ?? dataDirOf(one) ?? '')
      .split(',')
      .map((folder) => mountOf(folder.trim(), mounts)?.disk),
  );
  const list = disks.map((disk) => diskYaml(disk, used.includes(disk) ? yaml : undefined));
  return { path: ['hosts', address, 'disks'], yaml: `[${list.join(', ')}]`, insteadOf: 'disk' };
}
