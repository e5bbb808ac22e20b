/**
 * Builds the summary of the `why` command, which explains PD's scheduling. The result has one of `overall` (the whole
 * cluster), `store` and `region`, depending on the question.
 */

import { formatIn, type Language, tr, trAs } from '../../base/messages/message';
import { joinList, punctuation } from '../../base/messages/punctuation';
import { naturalByteFamily, printBytes, printShare } from '../../base/units/print';
import { partNames } from '../../model/budgets/part-names';
import { partName } from '../../model/results/names';
import type { DiskAccount } from '../../model/results/symptom';
import type { OverallWhy, RegionWhy, StoreWhy, WhyResult } from '../../model/results/why-result';
import { legacySummaryOf } from '../legacy';
import type { Summary, SummaryFigure, Table, Value } from '../summary';
import { diskContentsTable, diskContentsText } from './disk-contents/account';
import { commandForSameCluster, leftColumn, markedValue, type SummaryOptions } from './parts';
import { regionAmount, whySections } from './why-sections';
import { causeNotes, storesTable } from './why-symptoms';

const messages = {
  without: tr('without {failed}'),
  collect: tr(
    'Save the pd-ctl output of the running cluster with these commands, and ask again with `--state`.',
  ),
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
  store: tr('Store'),
  disk: tr('On its disk: {parts}.'),
  peer: tr('Peer'),
  state: tr('State of the store'),
};

/** Returns the figures for the cluster, store or Region in question, and the verdict with its reason. */
export function whySummary(result: WhyResult, options: SummaryOptions): Summary {
  const { language } = options;
  const { cluster, failed: failedDomains, question, verdict, next, overall, store, region } = result;
  const failedDomainsText = formatIn(language)(messages.without, {
    failed: joinList(
      failedDomains.map((path) => partName(path)),
      language,
    ),
  });
  // Without dumps, the figures of a healthy cluster would only describe the generated Regions.
  const isUnseen = verdict.ok && result.outcome.conditions.some(({ rests }) => rests.includes('--state'));
  const collect = {
    title: formatIn(language)(messages.collect),
    commands: [commandForSameCluster(result, options, 'collect')],
  };
  const contents = result.now ? undefined : result.diskContents;
  const partsTable = contents && showsDiskParts(result) ? diskContentsTable(contents, language) : undefined;
  // The table shows the other files, so their cause needs no line.
  const listed = partsTable && contents?.otherFiles === 'large' ? result.symptoms?.slice(1) : result.symptoms;
  const causes = result.now ? [] : causeNotes(listed ?? [], result.outcome.headline, language);
  const isOdd = causes.length > 0 || partsTable !== undefined;
  const said = [result.outcome.headline, ...(listed ?? []).map(({ text }) => text)];
  const contentsText = contents ? diskContentsText(contents, said, language) : '';
  const isOnlyOdd = isOdd && overall?.regions.well === overall?.regions.count;
  // Beside a list of nodes, generated Regions can show an obstacle, but not that PD is really repairing.
  const isGuess =
    (result.symptoms ?? result.notUp) !== undefined &&
    overall?.regions.source === 'made' &&
    !overall.regions.stuck;
  // The verdict names the first obstacle, which may be a cause too.
  const isRepeated = result.symptoms?.some((one) =>
    one.causes.some(({ status, text }) => status === 'found' && verdict.sentence.includes(text)),
  );
  const states = (result.notUp ?? []).map(({ text }) => ({ text }));
  const isToldByStates =
    states.length > 0 &&
    !result.now &&
    (store !== undefined ||
      verdict.sentence === states[0]?.text ||
      (isGuess &&
        overall.obstacles.every(({ code }) => code === 'store-down' || code === 'store-disconnected')));
  // The figures of a store and its causes already give the reasons why it takes nothing.
  const refusals = store && causes.length > 0 ? [...store.takesPeers, ...store.takesLeaders] : [];
  const isDetail = refusals.some((reason) => verdict.sentence.includes(reason.sentence));
  const sentence = isToldByStates ? [] : [{ text: verdict.sentence, isDetail }];
  const statesLead = result.outcome.decidedBy === 'states';
  const notes: Value[] = [
    ...(statesLead ? states : []),
    ...(contentsText === '' ? [] : [{ text: contentsText }]),
    ...(store?.share?.cause && !isOdd ? [{ text: store.share.cause }] : []),
    ...(verdict.ok || isRepeated ? [] : sentence),
    ...causes,
    ...(statesLead ? [] : states),
    ...(verdict.ok && !isOdd ? sentence : []),
    ...(store ? diskNotes(store, language) : []),
  ];
  return legacySummaryOf(result, options, {
    subject: [
      cluster,
      ...(failedDomains.length > 0 ? [failedDomainsText] : []),
      ...(store ? storeFacts(store) : region ? [question] : []),
    ],
    figures:
      overall &&
      !isUnseen &&
      !isOnlyOdd &&
      !isGuess &&
      !result.now?.isUpperBound &&
      result.now?.basis !== 'possible'
        ? regionFigures(overall, language)
        : store
          ? storeFigures(store, language)
          : [],
    ...(isOdd && overall && { table: partsTable ?? storesTable(result, language) }),
    ...(region && { table: peerTable(region, language) }),
    // A later step must not push the causes of full disks off the screen.
    notes: partsTable ? notes.map((note) => ({ ...note, isEssential: true })) : notes,
    next: isUnseen ? [...next, collect] : next,
    isUrgent: true,
    sections: whySections(result, language),
  });
}

/** Returns true if no store stands out, so that the parts of a disk say more than a comparison of the stores. */
export function showsDiskParts({ diskContents, overall, symptoms: [worst] = [] }: WhyResult): boolean {
  return Boolean(diskContents?.seen && overall) && (worst === undefined || worst.what === 'disk-use');
}

/** Returns three counts of Regions: `well` (they satisfy their rules), `helped` (PD is repairing them) and `stuck`. */
function regionFigures({ regions }: OverallWhy, language: Language): SummaryFigure[] {
  const format = formatIn(language);
  // The source `made` means that the Regions are generated and not from a dump, so their count is not shown.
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

function storeFacts({ address, id, isIdAssumed, state, capacityBytes, availableBytes }: StoreWhy): string[] {
  const family = naturalByteFamily(capacityBytes);
  const disk = `${printBytes(capacityBytes - availableBytes, family)} / ${printBytes(capacityBytes, family)}`;
  return [address, ...(isIdAssumed ? [] : [`id ${id}`]), state, ...(capacityBytes === 0 ? [] : [disk])];
}

/** Returns the sentence that says what fills a store's disk, if that is known. */
function diskNotes({ diskParts = [], capacityBytes }: StoreWhy, language: Language): Value[] {
  const format = formatIn(language);
  const family = naturalByteFamily(capacityBytes);
  const parts = namedAccount(diskParts, language).map(
    ({ label, bytes }) => `${label} ${printBytes(bytes, family)}`,
  );
  return parts.length === 0 ? [] : [{ text: format(messages.disk, { parts: joinList(parts, language) }) }];
}

/** Returns the parts of a disk's account with their labels. */
export function namedAccount(parts: DiskAccount['parts'], language: Language) {
  return parts.map((part) => ({ ...part, label: formatIn(language)(partNames[part.name]) }));
}

/**
 * Returns a store's shares, and whether PD may move peers and leaders to and from a store. A member such as `store.takesPeers` lists the
 * reasons against that move, so an empty list means yes.
 */
function storeFigures(store: StoreWhy, language: Language): SummaryFigure[] {
  const format = formatIn(language);
  const { share } = store;
  const moves = (['takesPeers', 'takesLeaders', 'givesPeers', 'givesLeaders'] as const).map((name) => {
    // A pause does not hold leaders: `transferLeaderIn` of PD's balance_leader.go pulls them from any store.
    const reasons = store[name]
      .filter(({ code }) => code !== 'leader-out-paused')
      .map(({ sentence }) => sentence)
      .join(punctuation(language).semicolon);
    const value =
      reasons === ''
        ? markedValue('ok', format(messages.yes))
        : markedValue('failed', format(messages.no), reasons);
    return { label: format(messages[name]), ...value };
  });
  if (share === undefined) return moves;
  const shareFigure = {
    label: format(messages.share),
    text: format(messages.shares, { copies: printShare(share.copies), leaders: printShare(share.leaders) }),
    note: format(messages.even, { share: printShare(share.even) }),
  };
  // A summary has at most four figures, so what the store gives away is shown only if it is refused.
  return [shareFigure, ...moves.filter(({ status }, index) => index < 2 || status !== 'ok')].slice(0, 4);
}

function peerTable({ peers }: RegionWhy, language: Language): Table {
  const format = formatIn(language);
  return {
    columns: [messages.store, messages.peer, messages.state].map((heading) => leftColumn(format(heading))),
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
