/** The files of a new cluster: a topology and its plan. */

import { fewest } from '../../base/collections/fewest';
import type { Language } from '../../base/messages/message';
import { planPath } from '../analysis/plans';
import { machinesMost } from './answers';
import { diskFor } from './disks';
import { kubernetesFile, usualPods } from './kubernetes-file';
import { type Layout, layOut } from './layout';
import { planFile } from './plan-file';
import { tiupFile } from './tiup-file';
import type { Wishes } from './wishes';

export interface StarterFile {
  readonly name: string;
  readonly text: string;
}

export type StarterFiles =
  | { readonly ok: true; readonly topology: StarterFile; readonly plan: StarterFile }
  /** The data need more machines: so many are enough. Undefined above `machinesMost`. */
  | { readonly ok: false; readonly machines: number | undefined };

/** `name`: of the topology; that of its plan follows from it. */
export function starterFiles(wishes: Wishes, name: string, language: Language): StarterFiles {
  const layout = layOut(wishes);
  const diskBytes = diskOf(wishes);
  if (diskBytes === undefined) return { ok: false, machines: machinesFor(wishes) };
  const [topology, plan] = write(layout, wishes, { name, diskBytes }, language);
  return { ok: true, topology, plan };
}

/** The topology alone, its volumes of a usual size: made at once. */
export function starterTopology(wishes: Wishes, name: string, language: Language): string {
  const [topology] = write(layOut(wishes), wishes, { name, diskBytes: undefined }, language);
  return topology.text;
}

interface Details {
  readonly name: string;
  readonly diskBytes: number | undefined;
}

function write(
  layout: Layout,
  wishes: Wishes,
  details: Details,
  language: Language,
): readonly [StarterFile, StarterFile] {
  const { name, diskBytes } = details;
  const topology =
    wishes.platform === 'tiup'
      ? tiupFile(layout, wishes, name, language)
      : kubernetesFile(layout, wishes, { name, pods: usualPods(diskBytes) }, language);
  return [
    { name, text: topology },
    { name: planPath(name), text: planFile(layout, wishes, diskBytes, language) },
  ];
}

function diskOf(wishes: Wishes): number | undefined {
  return diskFor((diskBytes) =>
    write(layOut(wishes), wishes, { name: 'topology.yaml', diskBytes }, 'en').map(({ name, text }) => ({
      path: name,
      text,
    })),
  );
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
