/** The files of a new cluster: a topology and its plan. */

import type { Language } from '../../base/messages/message';
import { planPath } from '../analysis/plans';
import { diskFor } from './disks';
import { kubernetesFile } from './kubernetes-file';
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
  /** The data need more machines: so many are enough. */
  | { readonly ok: false; readonly machines: number };

/** `name`: of the topology; that of its plan follows from it. */
export function starterFiles(wishes: Wishes, name: string, language: Language): StarterFiles {
  const layout = layOut(wishes);
  const disk = diskFor(
    write(layout, wishes, { name, diskBytes: undefined }, language).map(({ name: path, text }) => ({
      path,
      text,
    })),
  );
  if (!disk.fits) return { ok: false, machines: machinesFor(layout.stores / disk.share, wishes) };
  const [topology, plan] = write(layout, wishes, { name, diskBytes: disk.bytes }, language);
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
      : kubernetesFile(layout, wishes, details, language);
  return [
    { name, text: topology },
    { name: planPath(name), text: planFile(layout, wishes, diskBytes, language) },
  ];
}

/** The fewest machines that are laid out with so many stores. */
function machinesFor(stores: number, { platform, zones }: Wishes): number {
  let count = Math.ceil(stores);
  while (layOut({ platform, zones, machines: { count } }).stores < stores) count += 1;
  return count;
}
