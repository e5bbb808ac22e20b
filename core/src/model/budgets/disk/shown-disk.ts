/** Chooses the disk of TiKV whose parts an answer shows, and says in one sentence how much of it is data. */

import { groupBy } from '../../../base/collections/maps';
import { sum } from '../../../base/collections/sum';
import { type Message, message, tr } from '../../../base/messages/message';
import { printShare } from '../../../base/units/print';
import { outOfService } from '../../description/absent-nodes';
import type { Description } from '../../description/describe';
import { storeDisks, usedPartsOf } from '../../disks/account/store-disks';
import type { DiskAccount } from '../../results/symptom';

const short = tr('Other files fill the disks');

const sentences = {
  all: {
    other: { ...tr('The disks are {fill} full, but TiKV’s data takes only {data}'), short },
    data: tr('The disks are {fill} full, and TiKV’s data takes {data}'),
    onlyData: tr('The disks are {fill} full, almost entirely with TiKV’s data'),
  },
  one: {
    other: { ...tr('The disk of {store} is {fill} full, but TiKV’s data takes only {data}'), short },
    data: tr('The disk of {store} is {fill} full, and TiKV’s data takes {data}'),
    onlyData: tr('The disk of {store} is {fill} full, almost entirely with TiKV’s data'),
  },
};

/** Other files are worth a look above this share of a disk. ext4 alone reserves 5 %. Source: tikv/pd#9858. */
const largeOtherShare = 0.1;

/** Two disks are alike if their shares differ by no more than this. */
const alikeShare = 0.05;

interface WholeDisk {
  readonly account: DiskAccount;
  /** The used share of the disk, and the part of it that belongs to no store. */
  readonly fill: number;
  readonly otherShare: number;
  /** `unseen` if nothing has measured the other files. */
  readonly otherFiles: 'large' | 'small' | 'unseen';
}

export interface ShownDisk extends WholeDisk {
  /** True if the disks of all TiKV in service are like this one. */
  readonly isTypical: boolean;
  /** Says how much of the disk is data, longest wording first. Empty if the other files are unseen. */
  readonly wordings: readonly Message[];
}

/** Returns the whole disk of a store, also if several stores share it. Undefined if its size or its parts are unknown. */
export function diskOfStore(described: Description, address: string): WholeDisk | undefined {
  const disk = storeDisks(described).get(address);
  const partsByStore = disk?.sharedBy.map(({ id }) => usedPartsOf(described, id)) ?? [];
  if (!disk?.sizeBytes || partsByStore.some(({ length }) => length === 0)) return undefined;
  const sizeBytes = disk.sizeBytes * partsByStore.length;
  const parts = [...groupBy(partsByStore.flat(), ({ name }) => name)].map(([name, same]) => ({
    name,
    bytes: Math.round(sum(same.map(({ bytes }) => bytes))),
  }));
  const otherShare = disk.otherBytes / disk.sizeBytes;
  return {
    account: { address, sizeBytes, parts },
    fill: sum(parts.map(({ bytes }) => bytes)) / sizeBytes,
    otherShare,
    otherFiles: !disk.isOtherMeasured ? 'unseen' : otherShare > largeOtherShare ? 'large' : 'small',
  };
}

/**
 * Returns the disk of `address`, or else the fullest disk of the TiKV in service. PD evens out the free space, so a disk
 * with large other files may be no fuller than the rest. Such a disk is preferred among the fullest.
 */
export function shownDiskOf(described: Description, address?: string): ShownDisk | undefined {
  const absent = outOfService(described);
  const disks = described.stores
    .filter(({ node }) => node.role === 'tikv' && (address ? node.id === address : !absent.includes(node)))
    .flatMap(({ node }) => diskOfStore(described, node.id) ?? [])
    .sort((a, b) => b.fill - a.fill);
  const [fullest] = disks;
  if (fullest === undefined) return undefined;
  const shown =
    disks.find(({ fill, otherFiles }) => otherFiles === 'large' && fullest.fill - fill <= 2 * alikeShare) ??
    fullest;
  const isTypical =
    address === undefined &&
    disks.every(
      ({ fill, otherShare, account }) =>
        Math.abs(fill - shown.fill) <= alikeShare &&
        Math.abs(otherShare - shown.otherShare) <= alikeShare &&
        Math.abs(account.sizeBytes / shown.account.sizeBytes - 1) <= alikeShare,
    );
  const args = {
    fill: printShare(shown.fill, 'rough'),
    data: printShare(shown.fill - shown.otherShare, 'rough'),
  };
  const { other, data, onlyData } = sentences[isTypical ? 'all' : 'one'];
  const template = shown.otherFiles === 'large' ? other : shown.otherShare < 0.01 ? onlyData : data;
  // The name of a Pod can be too long for a headline.
  const names = shown.otherFiles === 'unseen' ? [] : [shown.account.address, message(tr('a store'))];
  return { ...shown, isTypical, wordings: names.map((store) => message(template, { store, ...args })) };
}
