/**
 * Computes the space budget of each disk, and of TiFlash's bucket on S3. A budget's parts are the data of the instances
 * plus a reserve that must stay free.
 */

import { cached } from '../../../base/collections/maps';
import { remembered } from '../../../base/collections/remembered';
import { sum } from '../../../base/collections/sum';
import type { Role } from '../../../base/facts/roles';
import { tr, trAs } from '../../../base/messages/message';
import { derivedSource } from '../../../engines/formula/formula';
import type { Sheet } from '../../../engines/formula/sheet';
import type { Instance } from '../../../input/cluster/cluster';
import { instanceSettings } from '../../../input/config/instance-settings';
import { guessedLoadsOf } from '../../capacity/guesses';
import { isBeyond } from '../../capacity/usage';
import type { Description } from '../../description/describe';
import { type Disk, usedDisks } from '../../description/disks';
import { holdsRegions } from '../../description/stores';
import { storeDisks } from '../../disks/account/store-disks';
import { fillWithoutGuess } from '../../disks/fills';
import { sources } from '../../sizing/assumptions';
import { instancesOf } from '../../sizing/components';
import type { Demand } from '../../sizing/demand';
import { nonRegionPartsReader } from '../../sizing/disk/own-parts';
import { bytesIn, type DiskPart, type Factor, lazyBytes } from '../../sizing/disk/part';
import { diskSourceOf } from '../../sizing/disk-parts';
import { componentsOf, type SingleBudget } from '../../sizing/own-budget';
import {
  fileSystemShareOf,
  largeDiskFormula,
  minReserveShare,
  placeholderBytesOn,
  placeholderShareOfReserve,
  reserveSettingOf,
} from '../../sizing/reserve';
import { bucketParts, diskPartsReader } from './instance-parts';

export interface SpaceBudget extends SingleBudget {
  /** `of` is the id of the instance that a part belongs to. It is absent for a part of the whole disk. */
  readonly parts: readonly (DiskPart & { readonly of?: string })[];
  /** The smallest sufficient disk in bytes, including its reserve and room for a repair. 0 if the need is unknown. */
  readonly leastBytes: number;
}

const titles = {
  disk: trAs('size', 'Disk'),
  otherFiles: tr('Used space that is not the store’s data'),
  least: tr('The smallest disk with room for TiKV’s reserve and placeholder file'),
  others: tr('All other parts'),
};

const budgetsCache = remembered((_: Description) => new Map<number, readonly SpaceBudget[]>());

/** Returns the space budgets in `month`: the disks in file order, then the bucket. */
export function spaceBudgetsOf(described: Description, month: number): readonly SpaceBudget[] {
  return cached(budgetsCache(described), month, () => {
    const partsOf = diskPartsReader(described, month);
    // Most disks have a single instance, and in a large cluster many of these disks are alike. So the budget is
    // computed once for each combination of parts and disk size.
    const singleInstanceCache = new Map<readonly DiskPart[], Map<string, SpaceBudget[]>>();
    const budgetOf = (disk: Disk) => {
      const computeBudget = () =>
        diskBudget(described, disk, partsOf).map((budget) => withGuessedBytes(described, budget, month));
      if (disk.instances.length > 1 || storeDisks(described).get(disk.instances[0].id)?.isOtherMeasured)
        return computeBudget();
      const bySize = cached(
        singleInstanceCache,
        partsOf(disk.instances[0]),
        () => new Map<string, SpaceBudget[]>(),
      );
      const size = `${disk.totalBytes} ${disk.instances[0].resources.diskBytes?.origin}`;
      return cached(bySize, size, computeBudget).map((budget) => copyFor(budget, disk));
    };
    return [...usedDisks(described).flatMap(budgetOf), ...bucketBudgets(described, month)];
  });
}

/** Marks the bytes of a store's disk that are a guess, and adds the fill that the plan states without them. */
function withGuessedBytes(described: Description, budget: SpaceBudget, month: number): SpaceBudget {
  const storeIds = budget.instances.filter(holdsRegions).map(({ id }) => id);
  const guessed = budget.parts.filter(({ of }) => of !== undefined && !storeIds.includes(of));
  if (storeIds.length === 0 || guessed.length === 0 || !guessedLoadsOf(described).includes('other-files'))
    return budget;
  const statedFill = month === 0 ? fillWithoutGuess(described, storeIds[0]) : undefined;
  return { ...budget, guessedBytes: bytesIn(guessed, 'mid'), ...(statedFill && { statedFill }) };
}

/** Returns only the budgets of the disks without a store. They need no placement, so they are cheap enough for a keystroke. */
export function storelessBudgetsOf(described: Description, month: number): SpaceBudget[] {
  const partsOf = nonRegionPartsReader(described.demand, month);
  return usedDisks(described).flatMap((disk) =>
    disk.instances.some(holdsRegions) ? [] : diskBudget(described, disk, partsOf),
  );
}

/** Copies a budget for another disk of the same size, whose only instance has the same parts. */
function copyFor(original: SpaceBudget, { instances }: Disk): SpaceBudget {
  const { id } = instances[0];
  const parts = original.parts.map((part) => (part.of === undefined ? part : { ...part, of: id }));
  return { ...original, scope: id, instances, parts };
}

/**
 * Returns the smallest disk size, in bytes, that is enough for every node of the role in `month`. Only for roles that
 * hold no Regions.
 */
export function leastDiskOf(described: Description, role: Role, month: number): number {
  const partsOf = diskPartsReader(described, month);
  const instances = described.demand.subject.cluster.instances.filter((instance) => instance.role === role);
  return Math.max(0, ...instances.map((instance) => bytesIn(partsOf(instance), 'mid')));
}

/** Returns the budget of a disk as a list of one. The list is empty if the `textbook` profile has nothing to count on it. */
function diskBudget(
  described: Description,
  { instances, totalBytes }: Disk,
  partsOf: (instance: Instance) => readonly DiskPart[],
): SpaceBudget[] {
  const { sheet, subject } = described.demand;
  const isTextbook = subject.profile === 'textbook';
  const measuredDisks = instances
    .flatMap(({ id }) => storeDisks(described).get(id) ?? [])
    .filter(({ isOtherMeasured }) => isOtherMeasured);
  // A dump measures how much of the disk is used by anything other than the stores. If there is such a measurement, it
  // replaces the estimates for colocated instances.
  const stores = instances.filter(holdsRegions);
  const hasOnlyStores =
    measuredDisks.length > 0 || (stores.length > 0 && subject.plan?.atLowEnds?.includes('other-files'));
  const allParts: SpaceBudget['parts'] = [
    ...(hasOnlyStores ? stores : instances).flatMap((instance) =>
      partsOf(instance).map((part) => ({ of: instance.id, ...part })),
    ),
    ...otherPart(sheet, sum(measuredDisks.map(({ otherBytes }) => otherBytes))),
  ];
  // The `textbook` profile follows TiDB's guide to capacity planning, which leaves no room for a repair.
  const countedParts = allParts.filter(({ name }) => !isTextbook || name !== 'repair');
  if (isTextbook && allParts.length === 0 && stores.every(({ tiflashMode }) => tiflashMode === 'write'))
    return [];
  const isNeedKnown = allParts.length > 0 && stores.every((store) => partsOf(store).length > 0);
  // Only the disks of stores have a threshold above which PD places no more data.
  const hasTikv = stores.some(({ role }) => role === 'tikv');
  const usableFormula = hasTikv ? 'usable_share' : largeDiskFormula(sheet);
  const usableShare = stores.length > 0 ? (sheet.value(usableFormula)?.mid ?? 1) : 1;
  const hasReserve = isNeedKnown && stores.length > 0 && (totalBytes !== undefined || usableShare > 0);
  const heldBytes = bytesIn(allParts, 'mid');
  const leastBytes =
    hasTikv && !isTextbook ? leastTikvDisk(described.demand, heldBytes) : heldBytes / usableShare;
  // The reserve of a small disk is more than its share.
  const isSmall = totalBytes === undefined && leastBytes > heldBytes / usableShare + 1;
  const reserve = () =>
    isSmall
      ? smallReserveOf(sheet, leastBytes, countedParts)
      : reserveOf(sheet, usableFormula, totalBytes, countedParts, stores[0] ?? instances[0]);
  const parts = hasReserve ? [...countedParts, reserve()] : countedParts;
  const isFull = totalBytes !== undefined && isBeyond(bytesIn(countedParts, 'mid') / totalBytes, usableShare);
  return [
    {
      resource: 'disk',
      scope: instances[0].id,
      instances,
      components: componentsOf(instances),
      totalBytes: totalBytes ?? null,
      limitBytes: null,
      neededBytes: lazyBytes((end) => bytesIn(parts, end)),
      leastBytes: isNeedKnown && usableShare > 0 ? Math.ceil(leastBytes) : 0,
      status: isFull ? 'failed' : isNeedKnown && totalBytes !== undefined ? 'ok' : 'unknown',
      parts,
    },
  ];
}

/** Returns the smallest disk on which a TiKV holds `bytes`. The reserve of a small disk is a size, and not a share. */
function leastTikvDisk({ subject, sheet }: Demand, bytes: number): number {
  const [{ cluster }, reserved] = [subject, fileSystemShareOf(subject)];
  const usable = (sheet.value(largeDiskFormula(sheet))?.mid ?? 1) - reserved;
  // A measured size may already include the placeholder file.
  const placeholder = sheet.value('placeholder_share')?.mid === 0 ? 0 : placeholderBytesOn(cluster, 0);
  const fillLimit = usable + placeholderShareOfReserve * minReserveShare;
  return Math.max(
    bytes / usable,
    (bytes + placeholder) / fillLimit,
    (bytes + placeholder + reserveSettingOf(cluster)) / (1 - reserved),
  );
}

/** Returns the part for the measured bytes that belong to no store. Empty if there are none. */
function otherPart(sheet: Sheet, otherBytes: number): DiskPart[] {
  const factor: Factor = {
    name: 'other_files',
    title: titles.otherFiles,
    value: otherBytes,
    unit: 'B',
    source: sources.counted,
  };
  return otherBytes > 0
    ? [
        {
          name: 'other',
          bytes: lazyBytes(() => otherBytes),
          expression: 'other_files',
          sheet,
          factors: [factor],
        },
      ]
    : [];
}

/**
 * Returns the reserve as a part. For a disk of unknown size, it is the reserve of the smallest disk that holds
 * `otherParts`.
 */
function reserveOf(
  sheet: Sheet,
  usableFormula: string,
  totalBytes: number | undefined,
  otherParts: readonly DiskPart[],
  store: Instance,
): DiskPart {
  const usableShare = sheet.value(usableFormula)?.mid ?? 1;
  if (totalBytes !== undefined)
    return {
      name: 'reserve',
      bytes: lazyBytes(() => totalBytes * (1 - usableShare)),
      expression: `disk * (1 - ${usableFormula})`,
      sheet,
      factors: [
        { name: 'disk', title: titles.disk, value: totalBytes, unit: 'B', source: diskSourceOf(store) },
      ],
    };
  const otherPartsBytes = bytesIn(otherParts, 'mid');
  return {
    name: 'reserve',
    bytes: lazyBytes((end) => bytesIn(otherParts, end) * (1 / usableShare - 1)),
    expression: `other_parts * (1 / ${usableFormula} - 1)`,
    sheet,
    factors: [
      { name: 'other_parts', title: titles.others, value: otherPartsBytes, unit: 'B', source: derivedSource },
    ],
  };
}

/** Returns the reserve that fills a small disk of unknown size up to the least that is enough. */
function smallReserveOf(sheet: Sheet, leastBytes: number, otherParts: readonly DiskPart[]): DiskPart {
  const otherBytes = bytesIn(otherParts, 'mid');
  return {
    name: 'reserve',
    bytes: lazyBytes(() => leastBytes - otherBytes),
    expression: 'least_disk - other_parts',
    sheet,
    factors: [
      { name: 'least_disk', title: titles.least, value: leastBytes, unit: 'B', source: derivedSource },
      { name: 'other_parts', title: titles.others, value: otherBytes, unit: 'B', source: derivedSource },
    ],
  };
}

/**
 * Returns the budget of the bucket, which has no size limit. Empty without Write Nodes. All Write Nodes must use the
 * same bucket, so the first configured name is taken.
 */
export function bucketBudgets({ demand }: Description, month: number): SpaceBudget[] {
  const { cluster } = demand.subject;
  const instances = instancesOf(cluster, 'tiflash-write');
  if (instances.length === 0) return [];
  const settingsOf = instanceSettings(cluster, 'tiflash');
  const [bucket = 's3'] = instances.flatMap(
    (instance) => settingsOf(instance).stated('storage.s3.bucket') || [],
  );
  const parts = bucketParts(demand, month).filter(({ bytes }) => bytes.mid > 0);
  return [
    {
      resource: 's3',
      scope: bucket,
      instances,
      components: componentsOf(instances),
      totalBytes: null,
      limitBytes: null,
      neededBytes: lazyBytes((end) => bytesIn(parts, end)),
      leastBytes: 0,
      status: 'ok',
      parts,
    },
  ];
}
