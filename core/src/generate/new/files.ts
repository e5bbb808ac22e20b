/** Builds the files that `new` writes, a topology and its plan, and chooses the size of the disks. */

import { wantedLosses } from '../../answers/judge/losses';
import { fewest } from '../../base/collections/fewest';
import type { Language } from '../../base/messages/message';
import { printBytes } from '../../base/units/print';
import { placedFleetOf } from '../../model/capacity/assumed-domains';
import { exceeds, needsNodes } from '../../model/capacity/judge';
import type { Usage } from '../../model/capacity/usage';
import type { End } from '../../model/sizing/growing';
import type { InputFile } from '../../workspace/files';
import { machinesMost } from './answers';
import { clusterFiles, describeWritten } from './cluster-files';
import { usualPods } from './kubernetes-file';
import { type Layout, layOut } from './layout';
import { comment } from './messages';
import type { Wishes } from './wishes';

/** The default file names of the topology. */
export const usualNames = { tiup: 'topology.yaml', kubernetes: 'tidb-cluster.yaml' } as const;

export interface StarterFile {
  readonly name: string;
  readonly text: string;
}

export type StarterFiles =
  | { readonly ok: true; readonly topology: StarterFile; readonly plan: StarterFile }
  /** The data needs more machines. `machines` is the number that is enough, or undefined if that exceeds `machinesMost`. */
  | { readonly ok: false; readonly machines: number | undefined };

/** TiDB's documentation advises no larger disk for one store. */
const largestDiskBytes = 4e12;
const usualDiskBytes = [500e9, 750e9, 1e12, 1.5e12, 2e12, 3e12, largestDiskBytes];

/**
 * Returns the files, with disks that are large enough. `name` is the topology's file name; the plan's name is derived
 * from it.
 */
export function starterFiles(wishes: Wishes, name: string, language: Language): StarterFiles {
  const diskBytes = diskOf(wishes);
  if (diskBytes === undefined) return { ok: false, machines: machinesFor(wishes) };
  const [topology, plan] = write(wishes, name, diskBytes, language);
  return { ok: true, topology: { name, text: topology.text }, plan: { name: plan.path, text: plan.text } };
}

/** Returns only the topology, with volumes of a default size. This is fast, because no disk is sized. */
export function starterTopology(wishes: Wishes, name: string, language: Language): string {
  const [topology] = write(wishes, name, undefined, language);
  return topology.text;
}

function write(
  wishes: Wishes,
  name: string,
  diskBytes: number | undefined,
  language: Language,
): [InputFile, InputFile] {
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

/** Returns the fewest machines whose files the judge accepts. */
function machinesFor(wishes: Wishes): number | undefined {
  const given = wishes.machines.count;
  return fewest(
    (count) => count > given && diskOf({ ...wishes, machines: { count } }) !== undefined,
    given,
    machinesMost,
  );
}

/**
 * Returns the size in bytes of the smallest usual disk that is enough even if the data compresses badly. Falls back
 * to the largest disk if that is enough at the usual compression. The disk must have room to repair a loss. Returns
 * undefined if the cluster needs more stores.
 */
function diskOf(wishes: Wishes): number | undefined {
  const isEnough = (diskBytes: number, end: End) => {
    const cluster = describeWritten(write(wishes, usualNames.tiup, diskBytes, 'en'));
    const matters = (one: Usage) => needsNodes(one) && (end === 'mid' || one.resource === 'disk-space');
    return (
      !exceeds(placedFleetOf(cluster), cluster.demand, { month: 0, end }, matters) &&
      wantedLosses(cluster, 'formulas').every(({ losses }) =>
        losses.every(({ after }) => after.repair === undefined),
      )
    );
  };
  return isEnough(largestDiskBytes, 'mid')
    ? (usualDiskBytes.find((bytes) => isEnough(bytes, 'high')) ?? largestDiskBytes)
    : undefined;
}
