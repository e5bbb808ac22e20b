/** The questions about the disks and the machines of each component. */

import { groupBy } from '../../base/collections/maps';
import { isCompanion } from '../../base/facts/hardware';
import { filled, message, tr } from '../../base/messages/message';
import { stringText } from '../../base/text/edit/render';
import type { Cluster, Instance } from '../../input/cluster/cluster';
import { likelyMounts } from '../../input/cluster/data-dir';
import { quantityText } from '../../input/formats/plan/edit';
import { choice } from '../new/question';
import { orType, type PlanQuestion, unknown, unknownChoice, writes } from './question';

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
  noShape: tr('Type the memory with its unit, such as 96 GiB or 24 cores, 96 GiB.'),
};

/** In the order in which they are asked for. A machine that several share is asked for with the first. */
const components = [
  { role: 'tikv', name: 'TiKV', usualGiB: 64 },
  { role: 'tiflash', name: 'TiFlash', usualGiB: 128 },
  { role: 'tidb', name: 'TiDB', usualGiB: 48 },
  { role: 'pd', name: 'PD', usualGiB: 16 },
  { role: 'tiproxy', name: 'TiProxy', usualGiB: 16 },
  { role: 'ticdc', name: 'TiCDC', usualGiB: 64 },
  { role: 'monitoring', name: 'Prometheus', usualGiB: 16 },
] as const;

type Component = (typeof components)[number];

/** Cores and GiB. */
const shapes = [
  [4, 8],
  [8, 16],
  [8, 32],
  [16, 48],
  [16, 64],
  [32, 128],
] as const;

/** For each component of the cluster its disk, if it keeps data, and its machine. */
export function hardwareQuestions({ instances }: Cluster): PlanQuestion[] {
  const machines = [...groupBy(instances, machineOf).values()];
  const owners = groupBy(machines, (processes) =>
    components.find(({ role }) => processes.some((instance) => instance.role === role)),
  );
  return components.flatMap((component) => {
    const { role } = component;
    const owned = owners.get(component);
    const keepsData = isStore(role) || (owned !== undefined && role !== 'tidb' && role !== 'tiproxy');
    const stores = keepsData ? instances.filter((one) => one.role === role) : [];
    return [
      ...(stores.length === 0 ? [] : [diskQuestion(component, stores)]),
      ...(owned === undefined
        ? []
        : [
            machineQuestion(component, owned, machines.length),
            coresQuestion(component, owned, machines.length),
          ]),
    ];
  });
}

function isStore(role: string): boolean {
  return role === 'tikv' || role === 'tiflash';
}

function machineOf({ host, id }: Instance): string {
  return host?.value ?? id;
}

function diskQuestion({ role, name }: Component, stores: readonly Instance[]): PlanQuestion {
  const crowded = [...groupBy(stores, machineOf).values()].filter(({ length }) => length > 1);
  const paths = [...new Set(crowded.flatMap(likelyMounts))];
  const sizes = isStore(role) ? ['500 GB', '1 TB', '2 TB', '4 TB'] : ['100 GB', '200 GB', '500 GB', '1 TB'];
  const title = crowded.length === 0 ? messages.disk : messages.sharedDisk;
  return {
    id: `hardware.${role}.disk`,
    title: filled(paths.length > 0 ? messages.disks : title, { name, paths: paths.join(', ') }),
    choices: [...sizes.map((size) => choice(size)), unknownChoice()],
    suggested: isStore(role) ? '2 TB' : unknown,
    hint: messages.diskHint,
    isOpen: stores.some(({ resources }) => resources.diskBytes === undefined),
    isOptional: !isStore(role),
    entries: (answer) => {
      const size = quantityText(answer);
      if (paths.length === 0) return writes({ path: ['hardware', role, 'disk'], yaml: size });
      const disks = paths.map((path) => `{ path: ${stringText(path)}, size: ${size} }`);
      return writes({ path: ['hardware', role, 'disks'], yaml: `[${disks.join(', ')}]` });
    },
  };
}

/** `machines` has the processes of each. */
function machineQuestion(
  { role, name, usualGiB }: Component,
  machines: readonly (readonly Instance[])[],
  ofCluster: number,
): PlanQuestion {
  const { open, asked, targets, isPod } = lacking('memory', role, machines, ofCluster);
  const knowsCores = asked.every((processes) => processes.some((one) => has(one, 'cpu')));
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

/** For machines whose memory is known. The question about the memory asks for the cores of the others. */
function coresQuestion(
  { role, name }: Component,
  machines: readonly (readonly Instance[])[],
  ofCluster: number,
): PlanQuestion {
  const { open, targets, isPod } = lacking('cpu', role, machines, ofCluster);
  return {
    id: `hardware.${role}.cpu`,
    title: filled(isPod ? messages.podCores : messages.cores, { name }),
    choices: [...['4', '8', '16', '32'].map((cores) => choice(cores)), unknownChoice()],
    suggested: unknown,
    hint: orType('24'),
    isOpen: open.length > 0 && open.every((processes) => processes.some((one) => has(one, 'memory'))),
    isOptional: true,
    entries: (answer) =>
      writes(...targets.map((path) => ({ path: [...path, 'cpu'], yaml: quantityText(answer) }))),
  };
}

/**
 * The machines that lack a value, those that are asked for, and where the plan takes it. A machine with other components
 * gets its own entry, which holds for them too. If the answer is for all `ofCluster` machines, it becomes the default.
 */
function lacking(
  what: 'cpu' | 'memory',
  role: string,
  machines: readonly (readonly Instance[])[],
  ofCluster: number,
) {
  const open = machines.filter((processes) => !processes.some((one) => has(one, what)));
  const asked = open.length > 0 ? open : machines;
  const isShared = (processes: readonly Instance[]) => processes.some((one) => one.role !== role);
  const targets =
    open.length === ofCluster && open.some(isShared)
      ? [['hardware', 'default']]
      : [
          ...(asked.every(isShared) ? [] : [['hardware', role]]),
          ...asked.filter(isShared).flatMap(([first]) => (first ? [['hosts', machineOf(first)]] : [])),
        ];
  return { open, asked, targets, isPod: asked[0]?.[0]?.host === undefined };
}

/** A limit in a TiUP file does not say how large the machine is. */
function has({ host, resources }: Instance, what: 'cpu' | 'memory'): boolean {
  const ofPod = what === 'cpu' ? resources.cpuCores : resources.memoryBytes;
  const ofMachine = what === 'cpu' ? resources.machineCores : resources.machineMemoryBytes;
  return (host === undefined ? ofPod : ofMachine) !== undefined;
}

/** `64 GiB`, `16 cores, 64 GiB` or `16c64g`, as keys of the plan. Memory is sold in GiB, so `G` alone means that. */
function readShape(answer: string): [key: string, yaml: string][] | undefined {
  const [, cores, amount, unit] =
    /^(?:([\d.]+)\s*(?:cores?|v?cpus?|c|核)[\s,，/]*)?([\d.]+)\s*([mgt](?:i?b|i)?)$/i.exec(answer) ?? [];
  if (amount === undefined || unit === undefined) return undefined;
  const memory = `${amount} ${unit.charAt(0).toUpperCase()}${/^.b$/i.test(unit) ? 'B' : 'iB'}`;
  return cores === undefined
    ? [['memory', memory]]
    : [
        ['cpu', cores],
        ['memory', memory],
      ];
}
