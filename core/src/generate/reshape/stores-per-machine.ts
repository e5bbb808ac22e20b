/**
 * The edit `stores-per-machine N`. Each further store gets its own ports, folders and disk, and the stores of a machine
 * divide its cache and its read threads. Source: TiDB documentation, hybrid-deployment-topology.
 */

import { groupBy } from '../../base/collections/maps';
import { sum } from '../../base/collections/sum';
import { advisedShapes } from '../../base/facts/hardware';
import { tr } from '../../base/messages/message';
import type { Result } from '../../base/result';
import { copyInFlow, copyLines, type Replace } from '../../base/text/edit/copy-yaml';
import { appendYaml } from '../../base/text/edit/edit';
import { stringText } from '../../base/text/edit/render';
import type { MapNode } from '../../base/text/tree/node';
import { asMap, entries, find, textAt } from '../../base/text/tree/walk';
import { printHardwareBytes } from '../../base/units/print';
import { withoutOfflineMark } from '../../edits/add-nodes';
import { mountOf } from '../../input/cluster/apply-plan';
import { type Instance, isTiKV } from '../../input/cluster/cluster';
import { dataDirOf } from '../../input/cluster/data-dir';
import type { PlanEntry } from '../../input/formats/plan/entries';
import { givesDisk } from '../../input/formats/plan/machine-types';
import type { PlanDiskEntry } from '../../input/formats/plan/plan';
import { machineOf } from '../../model/sizing/components';
import { defaultCacheShare } from '../../model/sizing/memory/cache-bytes';
import { idleNeeds } from '../../model/sizing/memory/process-needs';
import { cacheKey, type NewSize, processLimitKey, usageLimitKey } from '../../model/sizing/memory/size-keys';
import { writeSizes } from '../../rules/resources/memory/write-sizes';
import { scalarSetting } from '../../rules/settings';
import { editNote } from '../../workspace/proposal/note';
import type { Proposal } from '../../workspace/proposal/proposal';
import { descriptionOf } from '../../workspace/proposal/proposal';
import { readThreadsKey, readThreadsOf } from '../new/tiup-file';
import { readPoolKeys } from '../what-if/limits';
import { diskYaml } from '../what-if/planned-sizes';
import { withHostLevel } from './levels';
import { removing } from './machines';
import { changed, type EditStep, inTurn, unusualStyle, withNotes } from './steps';

const messages = {
  disks: tr('Give each new store a disk of its own, mounted at {mounts}.'),
  assumed: tr(
    'No file gives the hardware of TiKV’s machines, so the caches and threads are set for {cores} cores and {memory}.',
  ),
};

type Machine = readonly [Instance, ...Instance[]];

const machinesIn = ({ cluster }: Proposal) => groupBy(cluster.instances.filter(isTiKV), machineOf);

export function storesPerMachine(proposal: Proposal, count: number): Result<Proposal> {
  const before = machinesIn(proposal);
  if ([...before.values()].every((stores) => stores.length === count)) return changed(proposal, {});
  const surplus = new Set([...before.values()].flatMap((stores) => stores.slice(count).map(({ id }) => id)));
  return inTurn(
    withHostLevel,
    addingStores(count),
    removing(descriptionOf(proposal).nodes.filter(({ id }) => surplus.has(id))),
    dividingMachines(proposal),
  )(proposal);
}

/** Returns the step that fills each machine up to `count` stores. */
function addingStores(count: number): EditStep {
  return (proposal) => {
    const { cluster } = proposal;
    const list = find(asMap(cluster.root), 'tikv_servers')?.value;
    if (list?.kind !== 'sequence') return unusualStyle;
    const machines = [...machinesIn(proposal).values()].map((stores) =>
      furtherStores(proposal, stores, count),
    );
    const added = machines.flatMap(({ stores }) => stores);
    if (added.length === 0) return changed(proposal, {});
    const edits = appendYaml(
      list,
      added.map((store) => storeLines(store, list.flow)),
    );
    const mounts = [...new Set(added.map(({ mount }) => mount))].join(', ');
    return changed(proposal, {
      edits,
      entries: diskEntries(proposal, machines),
      notes: [editNote('step', messages.disks, { mounts })],
    });
  };
}

interface NewStore {
  readonly like: Instance;
  readonly port: number;
  readonly statusPort: number;
  /** The mount point of its disk. */
  readonly mount: string;
  readonly numaNode: string | undefined;
}

/** A machine's new stores, and all its disks afterwards as YAML. The disks are undefined if the plan has none. */
interface GrownMachine {
  readonly address: string;
  readonly stores: readonly NewStore[];
  readonly disks: string | undefined;
}

function furtherStores({ cluster, plan }: Proposal, present: Machine, count: number): GrownMachine {
  const [like] = present;
  const address = machineOf(like);
  const residents = cluster.instances.filter((one) => machineOf(one) === address);
  const usedPorts = new Set(
    residents.flatMap((one) => [
      one.port?.value,
      ...(isTiKV(one) ? [statusPortOf(one)] : []),
      ...entries(asMap(one.node)).map(({ key }) =>
        key.text.endsWith('port') ? Number(textAt(asMap(one.node), key.text)) : 0,
      ),
    ]),
  );
  const freePort = (from: number) => {
    let port = from;
    while (usedPorts.has(port)) port++;
    usedPorts.add(port);
    return port;
  };
  const sections = [plan?.hosts.get(address), plan?.hardware.get('tikv'), plan?.hardware.get('default')];
  const disks: PlanDiskEntry[] = [...(sections.find(givesDisk)?.disks ?? [])];
  const mounted = disks.map((disk) => ({ disk, ...(disk.path && { path: disk.path.value }) }));
  const diskOf = (instance: Instance) => mountOf(dataDirOf(instance) ?? '', mounted)?.disk;
  const likeDisk = diskOf(like);
  // A listed disk that no process uses is taken first, if it is as large as the first store's.
  const spare = disks.filter(
    (disk) =>
      disk.path &&
      disk.size?.value.mid === likeDisk?.size?.value.mid &&
      residents.every((one) => diskOf(one) !== disk),
  );
  const isMountUsed = (mount: string) =>
    disks.some(({ path }) => path?.value === mount) ||
    residents.some((one) => dataDirOf(one)?.startsWith(`${mount}/`));
  const numaNodes = like.resources.numaNodes?.value;
  const likeNumaNode = Number(textAt(asMap(like.node), 'numa_node'));
  let diskNumber = 1;
  const stores = Array.from({ length: count - present.length }, (_, index): NewStore => {
    let mount = spare[index]?.path?.value;
    while (mount === undefined)
      mount = isMountUsed(`/data${++diskNumber}`) ? undefined : `/data${diskNumber}`;
    if (index >= spare.length && likeDisk?.size)
      disks.push({ ...likeDisk, path: { ...likeDisk.size, value: mount } });
    const numaNode = numaNodes && (likeNumaNode + present.length + index) % numaNodes;
    return {
      ...{ like, mount, port: freePort(like.port?.value ?? 20160), statusPort: freePort(statusPortOf(like)) },
      numaNode: Number.isInteger(numaNode) ? String(numaNode) : undefined,
    };
  });
  // Among several disks, each needs a path. That of a disk without one is the folder above the first store's data.
  const firstPath = dataDirOf(like)?.replace(/(?<=.)\/[^/]+\/?$/, '');
  const list = disks.map((disk) =>
    diskYaml(
      disk.path || !disk.size
        ? disk
        : { ...disk, path: { ...disk.size, value: firstPath?.startsWith('/') ? firstPath : '/' } },
    ),
  );
  return { address, stores, disks: likeDisk && `[${list.join(', ')}]` };
}

function statusPortOf({ node }: Instance): number {
  return Number(textAt(asMap(node), 'status_port') ?? 20180);
}

/** Returns the entry of a new store: a copy of the machine's first store, with its own ports and folders. */
function storeLines({ like, port, statusPort, mount, numaNode }: NewStore, isFlow: boolean): string[] {
  const map = asMap(withoutOfflineMark(like.node));
  const dataDir = `${mount.replace(/\/$/, '')}/tikv-${port}`;
  const own = { port, status_port: statusPort, data_dir: stringText(dataDir) };
  const [oldPort, oldDataDir] = [String(like.port?.value), dataDirOf(like)];
  const replace: Replace = (path, text) => {
    if (path === 'numa_node') return numaNode;
    if (path.startsWith('advertise_'))
      return text.replace(/\d+$/, String(path.includes('status') ? statusPort : port));
    if (!/(?:dir|path)$/.test(path) || !text.includes('/')) return undefined;
    if (oldDataDir && path.startsWith('config') && text.startsWith(oldDataDir))
      return dataDir + text.slice(oldDataDir.length);
    return text.includes(oldPort)
      ? text.replaceAll(oldPort, String(port))
      : `${text.replace(/\/$/, '')}-${port}`;
  };
  const isInFlow = isFlow || map?.flow === true;
  const copied = (isHost: boolean) =>
    entries(map)
      .filter(({ key }) => (key.text === 'host') === isHost && !(key.text in own))
      .flatMap((pair) => {
        const single: MapNode = { ...like.place, kind: 'map', flow: false, pairs: [pair] };
        return isInFlow ? copyInFlow(single, replace).slice(2, -2) : copyLines(single, replace);
      });
  const fields = [
    ...copied(true),
    ...Object.entries(own).map(([key, value]) => `${key}: ${value}`),
    ...copied(false),
  ];
  return isInFlow ? [`{ ${fields.join(', ')} }`] : fields;
}

/** Returns the plan's entries for the disks. The commonest list goes under `hardware.tikv`, unless a machine has its own. */
function diskEntries({ plan, cluster }: Proposal, machines: readonly GrownMachine[]): PlanEntry[] {
  const entry = (section: readonly string[], yaml: string) => ({
    path: [...section, 'disks'],
    yaml,
    insteadOf: 'disk',
  });
  // The section of a role does not apply to a TiFlash on the same machine, which would then count the same disk twice.
  const isOwn = ({ address }: GrownMachine) =>
    plan?.hosts.get(address)?.disks.length ||
    cluster.instances.some((one) => one.role === 'tiflash' && machineOf(one) === address);
  const [[common] = []] = [
    ...groupBy(
      machines.filter((one) => !isOwn(one)),
      ({ disks }) => disks,
    ),
  ].sort(([, a], [, b]) => b.length - a.length);
  return [
    ...(common === undefined ? [] : [entry(['hardware', 'tikv'], common)]),
    ...machines.flatMap((one) =>
      one.disks && (isOwn(one) || one.disks !== common) ? entry(['hosts', one.address], one.disks) : [],
    ),
  ];
}

/** Returns the step that divides what a machine's stores had in `before` among the stores that it has now. */
function dividingMachines(before: Proposal): EditStep {
  return (proposal) => {
    const [oldMachines, oldNeeds] = [machinesIn(before), idleNeeds(before.cluster, before.plan)];
    const advised = advisedShapes.physical.tikv;
    let isAssumed = false;
    const sizes = [...machinesIn(proposal)].flatMap(([address, stores]): NewSize[] => {
      const old = oldMachines.get(address) ?? stores;
      if (old.length === stores.length) return [];
      const { machineCores, machineMemoryBytes, memoryBytes } = old[0].resources;
      const oldCacheBytes = sum(old.map((store) => oldNeeds.get(store)?.cacheBytes ?? 0));
      const oldThreads = (key: string) =>
        sum(old.map((store) => Number(scalarSetting(before.cluster, store, key)?.text)));
      isAssumed ||= (machineCores === undefined && !oldThreads(readThreadsKey)) || oldCacheBytes === 0;
      // Stores that had default caches each took those of the whole machine, which was too much already.
      const maxCacheBytes = defaultCacheShare() * (machineMemoryBytes?.value ?? advised.memoryBytes);
      const isStated = scalarSetting(before.cluster, old[0], cacheKey) !== undefined;
      const cacheBytes = (isStated ? oldCacheBytes : Math.min(oldCacheBytes, maxCacheBytes)) || maxCacheBytes;
      const limitBytes =
        scalarSetting(before.cluster, old[0], usageLimitKey) && oldNeeds.get(old[0])?.limitBytes;
      const capBytes = memoryBytes?.origin === 'plan' ? undefined : memoryBytes?.value;
      const share = old.length / stores.length;
      const pools = readPoolKeys.flatMap((key) => {
        if (oldThreads(key) > 0)
          return { key, count: Math.max(1, Math.floor(oldThreads(key) / stores.length)) };
        return key === readThreadsKey
          ? { key, count: readThreadsOf(machineCores?.value ?? advised.cpuCores, stores.length) }
          : [];
      });
      return stores.flatMap((instance) => [
        { instance, key: cacheKey, bytes: cacheBytes / stores.length },
        ...pools.map((pool) => ({ instance, bytes: 0, ...pool })),
        ...(limitBytes ? [{ instance, key: usageLimitKey, bytes: limitBytes * share }] : []),
        ...(capBytes ? [{ instance, key: processLimitKey, bytes: capBytes * share }] : []),
      ]);
    });
    const hardware = { cores: advised.cpuCores, memory: printHardwareBytes(advised.memoryBytes) };
    return changed(
      isAssumed ? withNotes(proposal, editNote('assumption', messages.assumed, hardware)) : proposal,
      {
        edits: writeSizes(proposal.cluster, sizes),
      },
    );
  };
}
