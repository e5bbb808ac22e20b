/** The summary of `why`, for a cluster, a store or a Region. */

import { formatIn, type Language, type Template } from '../../base/messages/message';
import { joinList, punctuation } from '../../base/messages/punctuation';
import { printBytes } from '../../model/results/amounts';
import { partName } from '../../model/results/names';
import type { OverallWhy, RegionWhy, StoreWhy, WhyResult } from '../../model/results/why-result';
import type { Summary, SummaryFigure, Table } from '../summary';
import { left, marked, type SummaryOptions, summaryOf } from './parts';
import { regionAmount, whySections } from './why-sections';

const messages = {
  without: { en: 'without {failed}', 'zh-cn': '失去 {failed}' },
  well: { en: 'Placed as the rules ask', 'zh-cn': '符合规则' },
  helped: { en: 'PD is repairing', 'zh-cn': 'PD 正在修复' },
  stuck: { en: 'Stuck', 'zh-cn': '受阻' },
  ofRegions: { en: 'of the Regions', 'zh-cn': '按 Region 计' },
  ofCount: { en: 'of {count} Regions', 'zh-cn': '共 {count} 个 Region' },
  takesPeers: { en: 'Takes peers', 'zh-cn': '接收副本' },
  takesLeaders: { en: 'Takes leaders', 'zh-cn': '接收 leader' },
  givesPeers: { en: 'Gives peers', 'zh-cn': '调出副本' },
  givesLeaders: { en: 'Gives leaders', 'zh-cn': '调出 leader' },
  yes: { en: 'yes', 'zh-cn': '是' },
  no: { en: 'no', 'zh-cn': '否' },
  store: { en: 'Store', 'zh-cn': 'store' },
  peer: { en: 'Peer', 'zh-cn': 'peer' },
  state: { en: 'State of the store', 'zh-cn': 'store 状态' },
} satisfies Record<string, Template>;

/** The figures of what was asked about, and the verdict with its reason. */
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
    const reasons = store[name].map(({ sentence }) => sentence).join(punctuation[language].semicolon);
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
        // PD's own words, in every language.
        text: [role, isLeader && 'leader', isDown && 'down', isPending && 'pending']
          .filter(Boolean)
          .join(', '),
        status: isDown ? 'failed' : isPending ? 'warning' : undefined,
      },
      storeState,
    ]),
  };
}
