/** Builds the summary of `why`, for a cluster, a store or a Region. */

import { formatIn, type Language, tr } from '../../base/messages/message';
import { joinList, punctuation } from '../../base/messages/punctuation';
import { printBytes } from '../../base/units/print';
import { partName } from '../../model/results/names';
import type { OverallWhy, RegionWhy, StoreWhy, WhyResult } from '../../model/results/why-result';
import type { Summary, SummaryFigure, Table } from '../summary';
import { left, marked, type SummaryOptions, summaryOf } from './parts';
import { regionAmount, whySections } from './why-sections';

const messages = {
  without: tr('without {failed}'),
  well: tr('Placed as the rules ask'),
  helped: tr('PD is repairing'),
  stuck: tr('Stuck'),
  ofRegions: tr('of the Regions'),
  ofCount: tr('of {count} Regions'),
  takesPeers: tr('Takes peers'),
  takesLeaders: tr('Takes leaders'),
  givesPeers: tr('Gives peers'),
  givesLeaders: tr('Gives leaders'),
  yes: tr('yes'),
  no: tr('no'),
  store: tr('Store'),
  peer: tr('Peer'),
  state: tr('State of the store'),
};

/** Returns the figures for the cluster, store or Region in question, and the verdict with its reason. */
export function whySummary(result: WhyResult, options: SummaryOptions): Summary {
  const { language } = options;
  const { cluster, failed, question, verdict, next, overall, store, region } = result;
  const without = formatIn(language)(messages.without, {
    failed: joinList(
      failed.map((path) => partName(path)),
      language,
    ),
  });
  return summaryOf(result, options, {
    subject: [
      cluster,
      ...(failed.length > 0 ? [without] : []),
      ...(store ? storeFacts(store) : overall ? [] : [question]),
    ],
    figures: overall ? regionFigures(overall, language) : store ? storeFigures(store, language) : [],
    ...(region && { table: peerTable(region, language) }),
    notes: [{ text: verdict.sentence }],
    next,
    isUrgent: true,
    sections: whySections(result, language),
  });
}

function regionFigures({ regions }: OverallWhy, language: Language): SummaryFigure[] {
  const format = formatIn(language);
  const note = format(regions.source === 'made' ? messages.ofRegions : messages.ofCount, {
    count: regions.count,
  });
  return (['well', 'helped', 'stuck'] as const).map((kind) => ({
    label: format(messages[kind]),
    text: regionAmount(regions, regions[kind], language),
    note: kind === 'well' ? note : undefined,
    status: kind === 'stuck' && regions.stuck > 0 ? 'failed' : undefined,
  }));
}

function storeFacts({ address, id, state, capacityBytes, availableBytes }: StoreWhy): string[] {
  const disk = `${printBytes(capacityBytes - availableBytes)} / ${printBytes(capacityBytes)}`;
  return [address, `id ${id}`, state, ...(capacityBytes === 0 ? [] : [disk])];
}

function storeFigures(store: StoreWhy, language: Language): SummaryFigure[] {
  const format = formatIn(language);
  return (['takesPeers', 'takesLeaders', 'givesPeers', 'givesLeaders'] as const).map((name) => {
    const reasons = store[name].map(({ sentence }) => sentence).join(punctuation(language).semicolon);
    const value =
      reasons === '' ? marked('ok', format(messages.yes)) : marked('failed', format(messages.no), reasons);
    return { label: format(messages[name]), ...value };
  });
}

function peerTable({ peers }: RegionWhy, language: Language): Table {
  const format = formatIn(language);
  return {
    columns: [messages.store, messages.peer, messages.state].map((head) => left(format(head))),
    rows: peers.map(({ address, role, isLeader, isDown, isPending, storeState }) => [
      address,
      {
        // These are PD's own terms, so they are not translated.
        text: [role, isLeader && 'leader', isDown && 'down', isPending && 'pending']
          .filter(Boolean)
          .join(', '),
        status: isDown ? 'failed' : isPending ? 'warning' : undefined,
      },
      storeState,
    ]),
  };
}
