/** Asks for the speed of TiKV's disks. */

import { message, tr } from '../../base/messages/message';
import { copyInFlow } from '../../base/text/edit/copy-yaml';
import { type Instance, isTiKV } from '../../input/cluster/cluster';
import { type PlanEntry, planNodeAt } from '../../input/formats/plan/entries';
import { type Hardware, type Plan, speedAlone } from '../../input/formats/plan/plan';
import { optionalQuestion, type PlannedCluster, type PlanQuestion, writes } from './question';

const messages = {
  title: tr('How fast is a data disk of TiKV?'),
  noSpeed: tr('Type the IOPS and the bandwidth, such as 20000 IOPS, 500 MB/s.'),
};

type Speed = Readonly<Record<'iops' | 'bandwidth', string>>;

/** Returns the question, but only once the disk sizes are known, because they show which stores share a disk. */
export function diskSpeedQuestions({ cluster, plan }: PlannedCluster): PlanQuestion[] {
  const stores = cluster.instances.filter(isTiKV);
  const open = stores.filter(({ resources }) => !(resources.diskIops && resources.diskBytesPerSecond));
  const places = new Map(open.map((store) => placeOfDisks(store, plan)).map((one) => [one.path.join(), one]));
  const isShared = new Set(stores.map(({ host, id }) => host?.value ?? id)).size < stores.length;
  const lacksSize = [...places.values()].some(({ hardware }) => !hasSize(hardware));
  if (open.length === 0 || open.some(({ resources }) => !resources.diskBytes) || (lacksSize && isShared))
    return [];
  const entries = (answer: string) => {
    const speed = readSpeed(answer);
    if (speed === undefined) return { ok: false, problem: message(messages.noSpeed) } as const;
    return writes(...[...places.values()].flatMap((place) => speedEntries(place, speed, plan)));
  };
  const row = { id: 'hardware.tikv.disks', title: messages.title, isOpen: true, entries };
  return [optionalQuestion(row, '20000 IOPS, 500 MB/s')];
}

/** The path in the plan that has the disks of a store, or at which they should be added. */
interface DiskPlace {
  readonly path: readonly [string, string];
  readonly hardware?: Hardware | undefined;
}

function placeOfDisks({ host, id }: Instance, plan: Plan | undefined): DiskPlace {
  const machine = host?.value ?? id;
  const ofRole: DiskPlace = { path: ['hardware', 'tikv'], hardware: plan?.hardware.get('tikv') };
  const places: DiskPlace[] = [
    { path: ['hosts', machine], hardware: plan?.hosts.get(machine) },
    ofRole,
    { path: ['hardware', 'default'], hardware: plan?.hardware.get('default') },
  ];
  return places.find(({ hardware }) => hasSize(hardware)) ?? ofRole;
}

function hasSize(hardware: Hardware | undefined): boolean {
  return hardware?.disks.some(({ size }) => size) ?? false;
}

/**
 * Returns the entries that add the missing speeds to listed disks. A single `disk` becomes a list of one. The size of
 * a volume stays in its manifest.
 */
function speedEntries({ path, hardware }: DiskPlace, speed: Speed, plan: Plan | undefined): PlanEntry[] {
  const single = planNodeAt(plan?.root, [...path, 'disk']);
  const listed = hardware?.disks.slice(single === undefined ? 0 : 1) ?? [];
  if (listed.length > 0 && (single === undefined || (hardware && speedAlone(hardware))))
    return listed.flatMap((disk, at) =>
      (['iops', 'bandwidth'] as const).flatMap((key) =>
        disk[key] === undefined ? { path: [...path, 'disks', at, key], yaml: speed[key] } : [],
      ),
    );
  const size = single === undefined ? '' : `size: ${copyInFlow(single)}, `;
  const yaml = `[{ ${size}iops: ${speed.iops}, bandwidth: ${speed.bandwidth} }]`;
  return [{ path: [...path, 'disks'], yaml, ...(single && { insteadOf: 'disk' }) }];
}

/** Parses an answer such as `20000 IOPS, 500 MB/s`, in either order. */
function readSpeed(answer: string): Speed | undefined {
  const [, iops] = /(?<![\d.-])([1-9]\d*(?:,\d{3})*(?:\.\d+)?k?)\s*iops/i.exec(answer) ?? [];
  const [, amount, unit = ''] = /(?<![\d.-])(\d+(?:\.\d+)?)\s*([MG]i?)B\/s/.exec(answer) ?? [];
  if (iops === undefined || !Number(amount)) return undefined;
  return { iops: iops.replaceAll(',', '').toLowerCase(), bandwidth: `${amount} ${unit}B/s` };
}
