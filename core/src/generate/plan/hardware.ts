/** Defines the questions about the disks and machines of each component, and their fields in the form. */

import { groupBy } from '../../base/collections/maps';
import { isCompanion } from '../../base/facts/hardware';
import { filled, message, tr, verbatim } from '../../base/messages/message';
import { stringText } from '../../base/text/edit/render';
import { asMap, asSequence, find, textAt } from '../../base/text/tree/walk';
import { printBytes, roundFamily } from '../../base/units/print';
import { mountOf } from '../../input/cluster/apply-plan';
import type { Cluster, Instance } from '../../input/cluster/cluster';
import { dataDirOf, likelyMounts } from '../../input/cluster/data-dir';
import type { Sourced } from '../../input/cluster/source';
import { type PlanEntry, planNodeAt } from '../../input/formats/plan/entries';
import type { Plan } from '../../input/formats/plan/plan';
import { machineOf } from '../../model/sizing/components';
import { choice } from '../new/question';
import { type FieldRow, textField } from './field';
import {
  optionalQuestion,
  type PlannedCluster,
  type PlanQuestion,
  typedNumber,
  typedSize,
  unknown,
  unknownChoice,
  writes,
} from './question';

const messages = {
  disk: tr('How large is the data disk of a {name}?'),
  sharedDisk: tr('How large is the data disk that the {name} of a machine share?'),
  disks: tr('How large is each data disk of {name} ({paths})?'),
  diskHint: tr('Choose, or type another size: 3.84 TB'),
  cores: tr('How many cores does a machine of {name} have?'),
  podCores: tr('How many cores does a Pod of {name} have?'),
  machine: tr('How large is a machine of {name}?'),
  pod: tr('How large is a Pod of {name}?'),
  shape: tr('{cores} cores, {memory}'),
  machineHint: tr('Choose, or type the memory, with or without cores: 24 cores, 96 GiB'),
  noShape: tr('Type the cores and the memory, such as 16c 64G.'),
  withDisk: tr('with a disk of'),
  diskAlone: tr('{name} disk'),
  each: tr('for each store'),
  shared: tr('that its stores share'),
  differ: tr('They differ. A value here fills in those without one, or else replaces all.'),
  fixed: tr('The grey values are from the cluster’s own files.'),
};

/** The components, in the order in which they are asked about. A shared machine belongs to its first component. */
const components = [
  { role: 'tikv', name: 'TiKV', usualGiB: 64 },
  { role: 'tiflash', name: 'TiFlash', usualGiB: 128 },
  { role: 'tidb', name: 'TiDB', usualGiB: 48 },
  { role: 'pd', name: 'PD', usualGiB: 16 },
  { role: 'tiproxy', name: 'TiProxy', usualGiB: 16 },
  { role: 'ticdc', name: 'TiCDC', usualGiB: 64 },
  { role: 'monitoring', name: 'Prometheus', usualGiB: 16 },
] as const;

/** The machine sizes that are offered, as cores and GiB. */
const shapes = [
  [4, 8],
  [8, 16],
  [8, 32],
  [16, 48],
  [16, 64],
  [32, 128],
] as const;

/**
 * Returns each component with the nodes whose disks are asked for, and the machines that belong to it, as lists of
 * processes.
 */
function partsOf({ instances }: Cluster) {
  const machines = [...groupBy(instances, machineOf).values()];
  const owners = groupBy(machines, (processes) =>
    components.find(({ role }) => processes.some((instance) => instance.role === role)),
  );
  return components.map((component) => {
    const { role } = component;
    const owned = owners.get(component) ?? [];
    const keepsData = isStore(role) || (owned.length > 0 && role !== 'tidb' && role !== 'tiproxy');
    const stores = keepsData ? instances.filter((one) => one.role === role) : [];
    return { ...component, stores, machines: owned, ofCluster: machines.length };
  });
}

type Part = ReturnType<typeof partsOf>[number];

/** Returns the questions about each component's machine, and about its disk if it stores data. */
export function hardwareQuestions({ cluster, plan }: PlannedCluster): PlanQuestion[] {
  return partsOf(cluster).flatMap((part) => [
    ...(part.stores.length === 0 ? [] : [diskQuestion(part, plan)]),
    ...(part.machines.length === 0 ? [] : [machineQuestion(part, plan), coresQuestion(part, plan)]),
  ]);
}

/** Returns a form row for each component: its machine, then its disk. TiFlash comes last, next to the field for its data. */
export function hardwareFields({ cluster, plan }: PlannedCluster): FieldRow[] {
  const parts = partsOf(cluster).toSorted(
    (a, b) => Number(a.role === 'tiflash') - Number(b.role === 'tiflash'),
  );
  return parts.flatMap((part) => {
    const { role, name, machines, stores } = part;
    const field = (question: PlanQuestion, values: string[], isFixed: boolean, own: Partial<FieldRow>) => {
      const isAlike = new Set(values).size === 1;
      const hint = isFixed ? messages.fixed : isAlike ? undefined : messages.differ;
      const suggested = isAlike || isFixed ? [...new Set(values)].join(', ') : '';
      const isRare = !isStore(role) && role !== 'tidb';
      return textField(question, { suggested, isFixed, isRare, ...(hint && { hint }), ...own });
    };
    const isFiled = (value: Sourced<number> | undefined) => value !== undefined && value.origin !== 'plan';
    const isOfPods = machines
      .flat()
      .every(({ host, resources: own }) => !host && isFiled(own.cpuCores) && isFiled(own.memoryBytes));
    const isOfVolumes = stores.every(
      ({ resources: own }) => isFiled(own.diskBytes) && own.machineDiskBytes === undefined,
    );
    const { isShared } = disksOf(stores);
    const sizes = stores.map(({ resources: own }) =>
      sizeText((isShared ? own.machineDiskBytes : undefined) ?? own.diskBytes?.value),
    );
    const machine = { title: verbatim(name), example: '16c 64G' };
    const disk = {
      title: machines.length > 0 ? messages.withDisk : filled(messages.diskAlone, { name }),
      ...(isStore(role) && { after: isShared ? messages.shared : messages.each }),
      example: isStore(role) ? '2 TB' : '200 GB',
      isJoined: machines.length > 0,
    };
    return [
      ...(machines.length > 0
        ? [field(machineQuestion(part, plan), machines.map(shapeText), isOfPods, machine)]
        : []),
      ...(stores.length > 0 ? [field(diskQuestion(part, plan), sizes, isOfVolumes, disk)] : []),
    ];
  });
}

function sizeText(bytes: number | undefined): string {
  return bytes === undefined ? '' : printBytes(bytes, roundFamily(bytes));
}

/** Returns `16c 64G`, or as much of it as is known. */
function shapeText(processes: readonly Instance[]): string {
  const [cores, memory] = (['cpu', 'memory'] as const).map(
    (what) => processes.map((one) => stated(one, what)).find(Boolean)?.value,
  );
  return [cores && `${cores}c`, sizeText(memory).replace(' GiB', 'G')].filter(Boolean).join(' ');
}

function isStore(role: string): boolean {
  return role === 'tikv' || role === 'tiflash';
}

/** Returns the mount points of stores that share a machine, and whether these stores share one disk instead. */
function disksOf(stores: readonly Instance[]) {
  const crowded = [...groupBy(stores, machineOf).values()].filter(({ length }) => length > 1);
  const paths = [...new Set(crowded.flatMap(likelyMounts))];
  return { paths, isShared: crowded.length > 0 && paths.length === 0 };
}

function diskQuestion({ role, name, stores }: Part, plan: Plan | undefined): PlanQuestion {
  const { paths, isShared } = disksOf(stores);
  const sizes = isStore(role) ? ['500 GB', '1 TB', '2 TB', '4 TB'] : ['100 GB', '200 GB', '500 GB', '1 TB'];
  const title = isShared ? messages.sharedDisk : messages.disk;
  const open = stores.filter(({ resources }) => resources.diskBytes === undefined);
  // A machine's own entry takes priority over the entry of its component.
  const places = groupBy(open.length > 0 ? open : stores, (store) =>
    plan?.hosts.get(machineOf(store))?.disks.some(({ size }) => size) ? machineOf(store) : undefined,
  );
  return {
    id: `hardware.${role}.disk`,
    title: filled(paths.length > 0 ? messages.disks : title, { name, paths: paths.join(', ') }),
    choices: [...sizes.map((size) => choice(size)), unknownChoice()],
    suggested: isStore(role) ? '2 TB' : unknown,
    hint: messages.diskHint,
    isOpen: open.length > 0,
    isOptional: !isStore(role),
    entries: (answer) =>
      writes(
        ...[...places].flatMap(([host, own]) =>
          sizeEntries(
            host === undefined ? ['hardware', role] : ['hosts', host],
            own,
            typedSize(answer),
            plan,
          ),
        ),
      ),
  };
}

/**
 * Returns the entries that set a disk size. Listed disks keep their speeds. Stores on different mount points each
 * have their own disk.
 */
function sizeEntries(place: string[], stores: readonly Instance[], size: string, plan?: Plan): PlanEntry[] {
  const { paths } = disksOf(stores);
  const listed = (asSequence(planNodeAt(plan?.root, [...place, 'disks']))?.items ?? []).flatMap(
    (item, at) => {
      const path = textAt(asMap(item), 'path');
      return find(asMap(item), 'size') ? { at, ...(path && { path }) } : [];
    },
  );
  const used = new Set(stores.flatMap((store) => mountOf(dataDirOf(store) ?? '', listed)?.at ?? []));
  if (used.size >= Math.max(1, paths.length))
    return [...used].map((at) => ({ path: [...place, 'disks', at, 'size'], yaml: size }));
  if (paths.length === 0) return [{ path: [...place, 'disk'], yaml: size }];
  const disks = paths.map((path) => `{ path: ${stringText(path)}, size: ${size} }`);
  return [{ path: [...place, 'disks'], yaml: `[${disks.join(', ')}]`, insteadOf: 'disk' }];
}

function machineQuestion(part: Part, plan: Plan | undefined): PlanQuestion {
  const { role, name, usualGiB } = part;
  const { open, asked, targets, isPod } = lacking('memory', part, plan);
  const knowsCores = asked.every((processes) => processes.some((one) => stated(one, 'cpu')));
  const choices = shapes.map(([cores, gib]) => {
    const memory = `${gib} GiB`;
    return knowsCores
      ? choice(memory)
      : choice(`${cores} cores, ${memory}`, filled(messages.shape, { cores, memory }));
  });
  return {
    id: `hardware.${role}.memory`,
    title: filled(isPod ? messages.pod : messages.machine, { name }),
    choices: [...choices, unknownChoice()],
    suggested: choices[shapes.findIndex(([, gib]) => gib === usualGiB)]?.value ?? '',
    hint: messages.machineHint,
    isOpen: open.length > 0,
    isOptional: isCompanion(role),
    entries: (answer) => {
      const values = readShape(answer);
      if (values === undefined) return { ok: false, problem: message(messages.noShape) };
      return writes(
        ...targets.flatMap((path) => values.map(([key, yaml]) => ({ path: [...path, key], yaml }))),
      );
    },
  };
}

/**
 * Returns the question on cores, for machines whose memory is known. For other machines, the question on memory
 * covers the cores.
 */
function coresQuestion(part: Part, plan: Plan | undefined): PlanQuestion {
  const { open, targets, isPod } = lacking('cpu', part, plan);
  const row = {
    id: `hardware.${part.role}.cpu`,
    title: filled(isPod ? messages.podCores : messages.cores, { name: part.name }),
    isOpen: open.length > 0 && open.every((processes) => processes.some((one) => stated(one, 'memory'))),
    entries: (answer: string) =>
      writes(...targets.map((path) => ({ path: [...path, 'cpu'], yaml: typedNumber(answer) }))),
  };
  return optionalQuestion(row, '16');
}

/**
 * Returns the machines that lack a value (`open`), the machines to ask about, and the plan paths to write to. A
 * machine with other components has its own entry, which applies to them too. An answer for all `ofCluster` machines
 * becomes the default.
 */
function lacking(what: 'cpu' | 'memory', { role, machines, ofCluster }: Part, plan: Plan | undefined) {
  const open = machines.filter((processes) => !processes.some((one) => stated(one, what)));
  const asked = open.length > 0 ? open : machines;
  const isShared = (processes: readonly Instance[]) => processes.some((one) => one.role !== role);
  const isListed = ([first]: readonly Instance[]) => {
    const { cpu, memory } = (first && plan?.hosts.get(machineOf(first))) ?? {};
    return (cpu ?? memory) !== undefined;
  };
  const isDefault = asked.length === ofCluster && asked.some(isShared) && !plan?.hardware.get(role)?.[what];
  const own = asked.filter((processes) => isListed(processes) || (!isDefault && isShared(processes)));
  const targets = [
    ...(own.length === asked.length ? [] : [['hardware', isDefault ? 'default' : role]]),
    ...own.flatMap(([first]) => (first ? [['hosts', machineOf(first)]] : [])),
  ];
  return { open, asked, targets, isPod: asked[0]?.[0]?.host === undefined };
}

/** Returns the stated cores or memory of a Pod or a machine. A limit in a TiUP file does not give the machine's size. */
function stated({ host, resources }: Instance, what: 'cpu' | 'memory'): Sourced<number> | undefined {
  const ofPod = what === 'cpu' ? resources.cpuCores : resources.memoryBytes;
  const ofMachine = what === 'cpu' ? resources.machineCores : resources.machineMemoryBytes;
  return host === undefined ? ofPod : ofMachine;
}

/** Parses `16c 64G`, `16 cores, 64 GiB` or either half into keys of the plan. */
function readShape(answer: string): [key: string, yaml: string][] | undefined {
  const [, cpu, memory] =
    /^(?:([\d.]+)\s*(?:cores?|v?cpus?|c|核)[\s,，/]*)?([\d.]+\s*[mgt](?:i?b|i)?)?$/i.exec(answer) ?? [];
  const values = Object.entries({ cpu, memory: memory && typedSize(memory, 'iB') });
  const given = values.filter((pair): pair is [string, string] => pair[1] !== undefined);
  return given.length === 0 ? undefined : given;
}
