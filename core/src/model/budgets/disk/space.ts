/** Computes the space budget of each disk, and of TiFlash's bucket on S3. */

import { cached } from '../../../base/collections/maps';
import { remembered } from '../../../base/collections/remembered';
import { sum } from '../../../base/collections/sum';
import type { Role } from '../../../base/facts/roles';
import { tr, trAs } from '../../../base/messages/message';
import { derived } from '../../../engines/formula/formula';
import type { Sheet } from '../../../engines/formula/sheet';
import type { Instance } from '../../../input/cluster/cluster';
import { instanceSettings } from '../../../input/config/instance-settings';
import { isBeyond } from '../../capacity/usage';
import type { Description } from '../../description/describe';
import { type Disk, usedDisks } from '../../description/disks';
import { storeDisks } from '../../description/store-disks';
import { holdsRegions } from '../../description/stores';
import { sources } from '../../sizing/assumptions';
import { instancesOf } from '../../sizing/components';
import { bytesBy, bytesIn, type DiskPart, type Factor } from '../../sizing/disk/part';
import { componentsOf, type OwnBudget } from '../../sizing/own-budget';
import { bucketParts, partsReader } from './instance-parts';

export interface SpaceBudget extends OwnBudget {
  readonly parts: readonly (DiskPart & { readonly of?: string })[];
  /** The smallest sufficient disk in bytes, including its reserve and room for a repair. 0 if the need is unknown. */
  readonly leastBytes: number;
}

const titles = {
  disk: trAs('size', 'Disk'),
  otherFiles: tr('Used space that is not the store’s data'),
  others: tr('All other parts'),
};

const byMonth = remembered((_: Description) => new Map<number, readonly SpaceBudget[]>());

/** Returns the space budgets in `month`: the disks in file order, then the bucket. */
export function spaceBudgetsOf(cluster: Description, month: number): readonly SpaceBudget[] {
  return cached(byMonth(cluster), month, () => {
    const partsOf = partsReader(cluster, month);
    // Most disks have one instance, and a large cluster has only a few kinds of them, so their budgets are cached.
    const alone = new Map<readonly DiskPart[], Map<number | undefined, SpaceBudget[]>>();
    const budgetOf = (disk: Disk) => {
      const make = () => diskBudget(cluster, disk, partsOf);
      if (disk.instances.length > 1 || storeDisks(cluster).get(disk.instances[0].id)?.isMeasured)
        return make();
      const bySize = cached(
        alone,
        partsOf(disk.instances[0]),
        () => new Map<number | undefined, SpaceBudget[]>(),
      );
      return cached(bySize, disk.totalBytes, make).map((model) => copyFor(model, disk));
    };
    return [...usedDisks(cluster).flatMap(budgetOf), ...buckets(cluster, month)];
  });
}

/** Copies a budget for another disk of the same size, whose only instance has the same parts. */
function copyFor(model: SpaceBudget, { instances }: Disk): SpaceBudget {
  const { id } = instances[0];
  const parts = model.parts.map((part) => (part.of === undefined ? part : { ...part, of: id }));
  return { ...model, scope: id, instances, parts };
}

/** Returns the smallest disk, in bytes, that fits any node of the role in `month`. Only for roles that hold no Regions. */
export function leastDiskOf(cluster: Description, role: Role, month: number): number {
  const partsOf = partsReader(cluster, month);
  const own = cluster.demand.subject.cluster.instances.filter((instance) => instance.role === role);
  return Math.max(0, ...own.map((instance) => bytesIn(partsOf(instance), 'mid')));
}

function diskBudget(
  cluster: Description,
  { instances, totalBytes }: Disk,
  partsOf: (instance: Instance) => readonly DiskPart[],
): SpaceBudget[] {
  const { sheet, subject } = cluster.demand;
  const isTextbook = subject.profile === 'textbook';
  const measured = instances
    .flatMap(({ id }) => storeDisks(cluster).get(id) ?? [])
    .filter(({ isMeasured }) => isMeasured);
  // A dump has measured what the other processes use, so their estimates are left out.
  const all: SpaceBudget['parts'] = [
    ...(measured.length > 0 ? instances.filter(holdsRegions) : instances).flatMap((instance) =>
      partsOf(instance).map((part) => ({ of: instance.id, ...part })),
    ),
    ...otherPart(sheet, sum(measured.map(({ otherBytes }) => otherBytes))),
  ];
  // The `textbook` profile counts only the factors of the capacity-planning text, which has no repair.
  const taken = all.filter(({ name }) => !isTextbook || name !== 'repair');
  const stores = instances.filter(holdsRegions);
  if (isTextbook && all.length === 0 && stores.every(({ tiflashMode }) => tiflashMode === 'write')) return [];
  const isKnown = all.length > 0 && stores.every((store) => partsOf(store).length > 0);
  // Only the disks of stores have a threshold above which PD places no more data.
  const usable = stores.length > 0 ? (sheet.value('usable_share')?.mid ?? 1) : 1;
  const hasReserve = isKnown && stores.length > 0 && (totalBytes !== undefined || usable > 0);
  const parts = hasReserve ? [...taken, reserveOf(sheet, usable, totalBytes, taken)] : taken;
  const isFull = totalBytes !== undefined && isBeyond(bytesIn(taken, 'mid') / totalBytes, usable);
  return [
    {
      resource: 'disk',
      scope: instances[0].id,
      instances,
      components: componentsOf(instances),
      totalBytes: totalBytes ?? null,
      limitBytes: null,
      neededBytes: bytesBy((end) => bytesIn(parts, end)),
      leastBytes: isKnown && usable > 0 ? Math.ceil(bytesIn(all, 'mid') / usable) : 0,
      status: isFull ? 'failed' : isKnown && totalBytes !== undefined ? 'ok' : 'unknown',
      parts,
    },
  ];
}

function otherPart(sheet: Sheet, value: number): DiskPart[] {
  const factor: Factor = {
    name: 'other_files',
    title: titles.otherFiles,
    value,
    unit: 'B',
    source: sources.counted,
  };
  return value > 0
    ? [{ name: 'other', bytes: bytesBy(() => value), expression: 'other_files', sheet, factors: [factor] }]
    : [];
}

/** Returns the headroom as a part. For a disk of unknown size, uses the smallest disk that holds the other parts. */
function reserveOf(
  sheet: Sheet,
  usable: number,
  totalBytes: number | undefined,
  others: readonly DiskPart[],
): DiskPart {
  if (totalBytes !== undefined)
    return {
      name: 'reserve',
      bytes: bytesBy(() => totalBytes * (1 - usable)),
      expression: 'disk * (1 - usable_share)',
      sheet,
      factors: [{ name: 'disk', title: titles.disk, value: totalBytes, unit: 'B', source: sources.topology }],
    };
  const value = bytesIn(others, 'mid');
  return {
    name: 'reserve',
    bytes: bytesBy((end) => bytesIn(others, end) * (1 / usable - 1)),
    expression: 'other_parts * (1 / usable_share - 1)',
    sheet,
    factors: [{ name: 'other_parts', title: titles.others, value, unit: 'B', source: derived }],
  };
}

/**
 * Returns the budget of the bucket, which has no size limit. All Write Nodes must name the same bucket, so the first
 * name is used.
 */
function buckets({ demand }: Description, month: number): SpaceBudget[] {
  const { cluster } = demand.subject;
  const instances = instancesOf(cluster, 'tiflash-write');
  if (instances.length === 0) return [];
  const settingsOf = instanceSettings(cluster, 'tiflash');
  const [bucket = 's3'] = instances.flatMap((one) => settingsOf(one).stated('storage.s3.bucket') || []);
  const parts = bucketParts(demand, month).filter(({ bytes }) => bytes.mid > 0);
  return [
    {
      resource: 's3',
      scope: bucket,
      instances,
      components: componentsOf(instances),
      totalBytes: null,
      limitBytes: null,
      neededBytes: bytesBy((end) => bytesIn(parts, end)),
      leastBytes: 0,
      status: 'ok',
      parts,
    },
  ];
}
