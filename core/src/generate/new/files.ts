/** The files of a new cluster: a topology and its plan. */

import { fewest } from '../../base/collections/fewest';
import type { Language } from '../../base/messages/message';
import { printBytes } from '../../base/units/print';
import { placedFleetOf } from '../../model/capacity/assumed-domains';
import { judgeCapacity, needsNodes } from '../../model/capacity/judge';
import { describeCluster } from '../../model/description/describe';
import type { End } from '../../model/sizing/growing';
import type { InputFile } from '../../workspace/files';
import { openWorkspace } from '../../workspace/workspace';
import { machinesMost } from './answers';
import { clusterFiles } from './cluster-files';
import { usualPods } from './kubernetes-file';
import { type Layout, layOut } from './layout';
import { comment } from './messages';
import type { Wishes } from './wishes';

/** Of the topology, where the user gives none. */
export const usualNames = { tiup: 'topology.yaml', kubernetes: 'tidb-cluster.yaml' } as const;

export interface StarterFile {
  readonly name: string;
  readonly text: string;
}

export type StarterFiles =
  | { readonly ok: true; readonly topology: StarterFile; readonly plan: StarterFile }
  /** The data need more machines: so many are enough. Undefined above `machinesMost`. */
  | { readonly ok: false; readonly machines: number | undefined };

/** TiDB's documentation advises no larger disk for one store. */
const largestDiskBytes = 4e12;
const usualDiskBytes = [500e9, 750e9, 1e12, 1.5e12, 2e12, 3e12, largestDiskBytes];

/** `name`: of the topology; that of its plan follows from it. */
export function starterFiles(wishes: Wishes, name: string, language: Language): StarterFiles {
  const diskBytes = diskOf(wishes);
  if (diskBytes === undefined) return { ok: false, machines: machinesFor(wishes) };
  const [topology, plan] = write(wishes, { name, diskBytes }, language);
  return { ok: true, topology: { name, text: topology.text }, plan: { name: plan.path, text: plan.text } };
}

/** The topology alone, its volumes of a usual size: made at once. */
export function starterTopology(wishes: Wishes, name: string, language: Language): string {
  const [topology] = write(wishes, { name, diskBytes: undefined }, language);
  return topology.text;
}

interface Details {
  readonly name: string;
  readonly diskBytes: number | undefined;
}

function write(wishes: Wishes, { name, diskBytes }: Details, language: Language): [InputFile, InputFile] {
  const layout = layOut(wishes);
  const planLines = planLinesOf(layout, wishes, diskBytes, language);
  const text = { platform: wishes.platform, name, purpose: wishes, pods: usualPods(diskBytes), planLines };
  return clusterFiles(layout, text, language);
}

function planLinesOf(
  { isShared }: Layout,
  { platform, survive, data }: Wishes,
  diskBytes: number | undefined,
  language: Language,
): string[] {
  const isTiUP = platform === 'tiup';
  const levels = {
    zone: isTiUP ? 'zone' : 'topology.kubernetes.io/zone',
    machine: 'host',
    nothing: 'none',
  } as const;
  const disk = diskBytes === undefined ? '' : `, disk: ${printBytes(diskBytes)}`;
  return [
    'workload:',
    ...comment('data', language, 2),
    `  data: ${data}`,
    'objectives:',
    ...comment('objective', language, 2),
    `  survive: ${levels[survive]}`,
    ...(isTiUP
      ? [
          ...comment('hardware', language, 0),
          'hardware:',
          ...(isShared
            ? [`  default: { cpu: 16, memory: 64 GB${disk} }`]
            : [
                '  default: { cpu: 16, memory: 64 GB, disk: 500 GB }',
                `  tikv: { cpu: 16, memory: 64 GB${disk} }`,
              ]),
        ]
      : []),
  ];
}

function diskOf(wishes: Wishes): number | undefined {
  return diskFor((diskBytes) => write(wishes, { name: usualNames.tiup, diskBytes }, 'en'));
}

/** The fewest machines whose files the judge accepts. */
function machinesFor(wishes: Wishes): number | undefined {
  const given = wishes.machines.count;
  return fewest(
    (count) => count > given && diskOf({ ...wishes, machines: { count } }) !== undefined,
    given,
    machinesMost,
  );
}

/**
 * The smallest usual disk that is enough even if the data compresses badly, else the largest if it is enough at the
 * usual compression. Bytes; undefined where the cluster needs more stores.
 */
function diskFor(filesWith: (diskBytes: number) => readonly InputFile[]): number | undefined {
  const isEnough = (diskBytes: number, end: End) => {
    const { clusters, plans } = openWorkspace(filesWith(diskBytes));
    return clusters.every((cluster) => {
      const described = describeCluster(cluster, plans.get(cluster));
      const { shortfalls } = judgeCapacity(placedFleetOf(described), described.demand, { month: 0, end });
      return !shortfalls.some((one) => needsNodes(one) && (end === 'mid' || one.resource === 'disk-space'));
    });
  };
  return isEnough(largestDiskBytes, 'mid')
    ? (usualDiskBytes.find((bytes) => isEnough(bytes, 'high')) ?? largestDiskBytes)
    : undefined;
}
