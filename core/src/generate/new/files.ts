/** Builds the files that `new` writes, a topology and its plan, and chooses the size of the disks. */

import { wantedLosses } from '../../answers/judge/losses';
import { fewest } from '../../base/collections/fewest';
import type { Language } from '../../base/messages/message';
import { printBytes } from '../../base/units/print';
import { placedFleetOf } from '../../model/capacity/assumed-domains';
import { exceedsAnyLimit, needsNodes } from '../../model/capacity/judge';
import type { Usage } from '../../model/capacity/usage';
import type { NodePool } from '../../model/results/design-result';
import type { IntervalEnd } from '../../model/sizing/intervals';
import type { InputFile } from '../../workspace/files';
import { maxStarterMachines } from './answers';
import { clusterFiles, describeWritten } from './cluster-files';
import { defaultPods } from './kubernetes-file';
import { layOut, type StarterLayout } from './layout';
import { explanationLines } from './messages';
import { nodePoolsOf } from './node-pools';
import type { StarterRequirements } from './wishes';

/** The default file names of the topology. */
export const defaultTopologyNames = { tiup: 'topology.yaml', kubernetes: 'tidb-cluster.yaml' } as const;

export interface StarterFile {
  readonly name: string;
  readonly text: string;
}

export type StarterFiles =
  | { readonly ok: true; readonly topology: StarterFile; readonly plan: StarterFile }
  /**
   * The data does not fit. `machines` is the number of machines needed, or undefined if it exceeds the limit of `new`.
   */
  | { readonly ok: false; readonly machines: number | undefined };

/** TiDB's documentation advises no larger disk for one store. */
const largestDiskBytes = 4e12;
/** The disk sizes to choose from, smallest first. */
const diskSizes = [500e9, 750e9, 1e12, 1.5e12, 2e12, 3e12, largestDiskBytes];

/**
 * Returns the files, with disks that are large enough. `name` is the topology's file name; the plan's name is derived
 * from it.
 */
export function starterFiles(wishes: StarterRequirements, name: string, language: Language): StarterFiles {
  const diskBytes = diskBytesFor(wishes);
  if (diskBytes === undefined) return { ok: false, machines: machinesFor(wishes) };
  const [topology, plan] = filesFor(wishes, name, diskBytes, language);
  return { ok: true, topology: { name, text: topology.text }, plan: { name: plan.path, text: plan.text } };
}

/** Returns the node pools that the manifest of `new` needs. */
export function starterPools(wishes: StarterRequirements): NodePool[] {
  return nodePoolsOf(layOut(wishes), defaultPods(undefined));
}

/** Returns only the topology, with volumes of a default size. This is fast, because no disk is sized. */
export function starterTopology(wishes: StarterRequirements, name: string, language: Language): string {
  const [topology] = filesFor(wishes, name, undefined, language, { ...layOut(wishes), labelsPd: true });
  return topology.text;
}

function filesFor(
  wishes: StarterRequirements,
  name: string,
  diskBytes: number | undefined,
  language: Language,
  layout = layOut(wishes),
): [InputFile, InputFile] {
  const planLines = planLinesOf(layout, wishes, diskBytes, language);
  const inputs = {
    platform: wishes.platform,
    name,
    purpose: wishes,
    pods: defaultPods(diskBytes),
    planLines,
  };
  return clusterFiles(layout, inputs, language);
}

function planLinesOf(
  { isShared }: StarterLayout,
  { platform, survive, data, dataKind = 'data' }: StarterRequirements,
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
    ...(dataKind === 'data' ? explanationLines('data', language, 2) : []),
    `  ${dataKind}: ${data}`,
    'objectives:',
    ...explanationLines('objective', language, 2),
    `  survive: ${levels[survive]}`,
    ...(isTiUP
      ? [
          ...explanationLines('hardware', language, 0),
          'hardware:',
          ...(isShared
            ? [`  default: { cpu: 16, memory: 64 GB${disk} }`]
            : [
                '  default: { cpu: 16, memory: 64 GB, disk: 1 TB }',
                `  tikv: { cpu: 16, memory: 64 GB${disk} }`,
              ]),
        ]
      : []),
  ];
}

/** Returns the fewest machines, above the number that the user gave, whose disks can hold the data. */
function machinesFor(wishes: StarterRequirements): number | undefined {
  const requestedCount = wishes.machines.count;
  return fewest(
    (count) => count > requestedCount && diskBytesFor({ ...wishes, machines: { count } }) !== undefined,
    requestedCount,
    maxStarterMachines,
  );
}

/**
 * Chooses a disk size that holds the data and leaves room for the repair after a failure. Returns:
 * - the smallest size that is enough even if the data compresses badly, or else
 * - the largest size, if it is enough at the typical compression, or else
 * - undefined, which means that the cluster needs more stores.
 */
function diskBytesFor(wishes: StarterRequirements): number | undefined {
  const isEnough = (diskBytes: number, end: IntervalEnd) => {
    const described = describeWritten(filesFor(wishes, defaultTopologyNames.tiup, diskBytes, 'en'));
    // Ignore a limit unless adding nodes would help. For the high estimate, check only disk space.
    const isRelevant = (usage: Usage) =>
      needsNodes(usage) && (end === 'mid' || usage.resource === 'disk-space');
    return (
      !exceedsAnyLimit(placedFleetOf(described), described.demand, { month: 0, end }, isRelevant) &&
      // `after.repair` is set if PD could not rebuild the copies after a loss that the cluster must survive.
      wantedLosses(described, 'formulas').every(({ losses }) =>
        losses.every(({ after }) => after.repair === undefined),
      )
    );
  };
  return isEnough(largestDiskBytes, 'mid')
    ? (diskSizes.find((bytes) => isEnough(bytes, 'high')) ?? largestDiskBytes)
    : undefined;
}
