/** The causes that lie in a store's disk, or in the files on it. */

import { sum } from '../../../../base/collections/sum';
import type { Message } from '../../../../base/messages/message';
import { message, tr } from '../../../../base/messages/message';
import { mib } from '../../../../base/units/factors';
import { naturalByteFamily, printBytes, printShare } from '../../../../base/units/print';
import { lowSpaceFloorBytes } from '../../../../engines/placement/score/region-v2';
import { diskOfStore } from '../../../../model/budgets/disk/shown-disk';
import { placeholderBytesOn } from '../../../../model/sizing/reserve';
import { gcLook, otherFilesStep } from '../../../size/disk-contents/steps';
import { byObstacle, causeOf, leastGap, neverSeen, type SymptomCause } from '../cause';
import type { EvidenceOf } from '../evidence';
import { figures, type StoreWith } from '../fields';
import { weightCommand } from './scheduling';

/** PD's score counts a disk with less free space than this as full, whatever its size. */
const leastCapacityBytes = lowSpaceFloorBytes(0, 1);

/** Source: tikv/tikv#2913. */
export const smallCapacity = causeOf({
  id: 'small-capacity',
  name: tr('a tiny capacity'),
  fields: ['capacityBytes'],
  prove: (evidence, { store: { capacityBytes } }) =>
    capacityBytes > 0 &&
    capacityBytes <= leastCapacityBytes &&
    evidence.all(figures.capacity).some((other) => other === 0 || other > leastCapacityBytes) && {
      text: message(
        tr('The store’s capacity is only {size}, which is too small to take a share of the Regions.'),
        {
          size: printBytes(capacityBytes, 'binary'),
        },
      ),
      cure: () =>
        evidence.step(message(tr('Raise or remove its `raftstore.capacity`, or give it a larger disk.'))),
    },
});

/** Returns the sentence on a disk whose size sets a store apart. */
function diskSizeText(evidence: EvidenceOf<'capacityBytes'>, store: StoreWith<'capacityBytes'>): Message {
  const family = naturalByteFamily(store.capacityBytes);
  return message(
    tr(
      'The store has a disk of {own}, and the average disk has {mean}. PD balances the stores by their capacity and free space.',
    ),
    {
      own: printBytes(store.capacityBytes, family),
      mean: printBytes(sum(evidence.all(figures.capacity)) / evidence.up.length, family),
    },
  );
}

/** PD gives a small disk less than a large one, but more than in proportion. Source: tikv/pd pkg/core/store.go. */
export const smallDisk = causeOf({
  id: 'small-disk',
  name: tr('a smaller disk'),
  isHarmless: true,
  fields: ['capacityBytes', 'regionSizeMib', 'regionCount'],
  prove: (evidence, { store }) => {
    const isBalanced = (larger: typeof store) =>
      !evidence.isMeasured ||
      (store.regionSizeMib <= 1.1 * larger.regionSizeMib &&
        figures.density(store) >= 0.7 * figures.density(larger));
    return (
      store.capacityBytes > leastCapacityBytes &&
      evidence.up.some((other) => store.capacityBytes < 0.85 * other.capacityBytes && isBalanced(other)) && {
        text: diskSizeText(evidence, store),
      }
    );
  },
});

/** A larger disk is no symptom, but it explains a store's share. */
export const largeDisk = causeOf({
  ...smallDisk,
  fields: ['capacityBytes'],
  prove: (evidence, { store }) =>
    evidence.all(figures.capacity).some((other) => other > 0 && other < 0.85 * store.capacityBytes) && {
      text: diskSizeText(evidence, store),
    },
});

/** Source: tikv/pd#9858. */
export const otherFiles = causeOf({
  id: 'other-files',
  name: tr('other files on the disk'),
  look: [tr('Compare the size of the store’s data directory (`du`) with the used space of its disk (`df`).')],
  fields: ['capacityBytes', 'availableBytes', 'usedBytes'],
  prove: (evidence, { store }) => {
    if (store.usedBytes === 0 && !(evidence.has(store, 'regionCount') && store.regionCount === 0))
      return 'unseen';
    const address = evidence.addressOf(store);
    const disk = diskOfStore(evidence.described, address);
    return (
      disk?.otherFiles === 'large' && {
        text: message(tr('Files that are not TiKV’s data take {size}, or {share} of the disk.'), {
          size: printBytes(disk.otherShare * disk.account.sizeBytes, 'binary'),
          share: printShare(disk.otherShare),
        }),
        cure: () => [otherFilesStep(evidence.described, address)],
      }
    );
  },
});

/** PD balances by the size before compression. Source: tikv/pd#11036. */
export const worseCompression = causeOf({
  id: 'compression',
  name: tr('data that compresses worse'),
  fields: ['usedBytes', 'regionSizeMib', 'regionCount'],
  prove: (evidence, { store }) => {
    const ratio = figures.compressed(store) / evidence.median(figures.compressed, 'lower');
    const lowered = (weight: number) => Math.max(0.1, Math.floor((10 * weight) / ratio) / 10);
    return (
      Number.isFinite(ratio) &&
      ratio > 1.3 &&
      store.regionSizeMib > 0 &&
      store.regionCount > leastGap && {
        text: message(
          tr(
            'The store’s data compresses worse, so its Regions take {ratio} times as much space as on the other stores.',
          ),
          {
            ratio: ratio.toFixed(1),
          },
        ),
        cure: () =>
          evidence.step(
            message(
              tr(
                'If the disk gets too full, lower the store’s Region weight, so that PD moves some Regions away.',
              ),
            ),
            weightCommand(evidence, store, 'region', lowered),
          ),
      }
    );
  },
});

/** Source: TiDB's documentation, tidb-troubleshooting-map, 5.1.2. */
export const ownLowSpace = causeOf({
  id: 'low-space',
  name: tr('too little free space'),
  fields: ['capacityBytes', 'availableBytes', 'regionCount'],
  prove: byObstacle(({ code, store }, suspect) => code === 'low-space' && store?.id === suspect.store.id),
});

/** ext4 keeps 5 % of a disk for root, and a little more for itself. */
const fileSystemShare = 0.055;

/** Source: tikv/tikv#11895. */
export const placeholderFile = causeOf({
  id: 'placeholder',
  name: tr('TiKV’s placeholder file'),
  isHarmless: true,
  fields: ['capacityBytes', 'availableBytes', 'regionSizeMib'],
  prove: ({ described }, { store }) => {
    const bytes = placeholderBytesOn(described.source.cluster, store.capacityBytes);
    return (
      unexplainedBytes(store) <= bytes + fileSystemShare * store.capacityBytes && {
        text: message(
          tr(
            'TiKV’s placeholder file takes {size} (`storage.reserve-space`), and the file system may reserve 5 % of the disk.',
          ),
          { size: printBytes(bytes, 'binary') },
        ),
      }
    );
  },
});

/** Returns the used bytes of a disk beyond twice the size of its Regions. */
export function unexplainedBytes({
  capacityBytes,
  availableBytes,
  regionSizeMib,
}: StoreWith<'capacityBytes' | 'availableBytes' | 'regionSizeMib'>): number {
  return capacityBytes - availableBytes - 2 * regionSizeMib * mib;
}

const measureFolders = [tr('Compare the folders in a store’s data directory with `du`.')] as const;

/** The files of TiKV that no dump tells apart. Sources: TiDB's SQL FAQ, tikv/tikv#17256, tikv/tikv#14764, tikv/titan#330. */
export const unseenFiles: readonly SymptomCause[] = [
  causeOf({
    id: 'old-versions',
    name: tr('old versions that GC has not removed'),
    fields: [],
    prove: neverSeen,
    look: gcLook,
  }),
  causeOf({
    id: 'not-compacted',
    name: tr('deleted rows that await a compaction'),
    fields: [],
    prove: neverSeen,
    look: measureFolders,
  }),
  causeOf({
    id: 'raft-log',
    name: tr('a long Raft log'),
    fields: [],
    prove: neverSeen,
    look: measureFolders,
  }),
  causeOf({
    id: 'titan-blobs',
    name: tr('Titan’s blob files'),
    fields: [],
    prove: neverSeen,
    look: measureFolders,
  }),
];
