/** Lists the figures of `why`: the states of the Regions, and what PD may do with a store. */

import { formatIn, type Language, message, tr, trAs } from '../../../base/messages/message';
import { listOf } from '../../../base/messages/punctuation';
import { naturalByteFamily, printBytes, printShare } from '../../../base/units/print';
import { partNames } from '../../../model/budgets/part-names';
import type { DiskAccount } from '../../../model/results/symptom';
import type { RegionCounts, StoreWhy } from '../../../model/results/why-result';
import type { Statement } from '../../summary';
import { markedValue, statementsOf } from '../parts';
import { regionAmount } from './sections';

const messages = {
  well: tr('Placed as the rules ask'),
  helped: tr('PD is repairing'),
  stuck: tr('Stuck'),
  ofRegions: tr('of the Regions'),
  ofCount: tr('of {count} Regions'),
  share: trAs('of a store', 'Share'),
  shares: tr('{copies} of the replicas, {leaders} of the leaders'),
  even: tr('an even share is {share}'),
  takesPeers: tr('Takes peers'),
  takesLeaders: tr('Takes leaders'),
  givesPeers: tr('Gives peers'),
  givesLeaders: tr('Gives leaders'),
  yes: tr('yes'),
  no: tr('no'),
  disk: tr('On its disk'),
};

/** Returns how many Regions satisfy their rules, are being repaired and are stuck. A sentence has one count, so two are news. */
export function regionFigures(regions: RegionCounts, language: Language): Statement[] {
  // Generated Regions are not from a dump, so their count is not shown.
  const note = message(regions.source === 'made' ? messages.ofRegions : messages.ofCount, {
    count: regions.count,
  });
  return (['well', 'helped', 'stuck'] as const).map((kind) => ({
    id: 'regions',
    topic: `regions:${kind}`,
    part: 'figures',
    rank: regions.helped > 0 && regions.stuck > 0 ? 'main' : 'detail',
    label: message(messages[kind]),
    text: regionAmount(regions, regions[kind], language),
    note: kind === 'well' ? note : undefined,
    status: kind === 'stuck' && regions.stuck > 0 ? 'failed' : undefined,
  }));
}

/** Returns a store's shares, whether PD may move peers and leaders to and from it, and what fills its disk. */
export function storeFigures(store: StoreWhy, isDiskNews: boolean, language: Language): Statement[] {
  const { share, diskParts = [], capacityBytes } = store;
  const format = formatIn(language);
  const moves = (['takesPeers', 'takesLeaders', 'givesPeers', 'givesLeaders'] as const).map(
    (name): Statement => {
      // A pause does not hold leaders: `transferLeaderIn` of PD's balance_leader.go pulls them from any store.
      const refusals = store[name].filter(({ code }) => code !== 'leader-out-paused');
      const isRefused = refusals.length > 0;
      return {
        id: 'move',
        topic: `scheduling:${name}`,
        part: 'figures',
        // The sentences say what the store takes, and why.
        rank: isRefused && name.startsWith('gives') ? 'main' : 'detail',
        label: message(messages[name]),
        ...markedValue(isRefused ? 'failed' : 'ok', format(isRefused ? messages.no : messages.yes)),
        note: isRefused ? listOf(refusals.map(({ sentence }) => sentence)) : undefined,
      };
    },
  );
  const parts = namedAccount(diskParts, language).map(
    ({ label, bytes }) => `${label} ${printBytes(bytes, naturalByteFamily(capacityBytes))}`,
  );
  return [
    ...statementsOf(
      {
        id: 'share',
        topic: 'regions:share',
        part: 'figures',
        rank: 'main',
        label: message(messages.share),
        note: share && message(messages.even, { share: printShare(share.even) }),
      },
      share &&
        message(messages.shares, { copies: printShare(share.copies), leaders: printShare(share.leaders) }),
    ),
    ...moves,
    ...statementsOf(
      {
        id: 'disk-parts',
        topic: 'disks',
        part: 'figures',
        rank: isDiskNews ? 'main' : 'detail',
        label: message(messages.disk),
      },
      parts.length > 0 && listOf(parts),
    ),
  ];
}

/** Returns the parts of a disk's account with their labels. */
export function namedAccount(parts: DiskAccount['parts'], language: Language) {
  return parts.map((part) => ({ ...part, label: formatIn(language)(partNames[part.name]) }));
}
