/** Builds the summary of the `network` command. */

import { hopTitle, kindTitle } from '../../../answers/network/names';
import { type Format, formatIn, message, render, tr, trAs } from '../../../base/messages/message';
import { asClause, joinList, punctuation } from '../../../base/messages/punctuation';
import { printBandwidth, printShare, printWait } from '../../../base/units/print';
import { type RequestKind, requestKinds } from '../../../model/network/hops';
import { linkTitle, partName } from '../../../model/results/names';
import type { LinkResult, NetworkResult, SiteWaits } from '../../../model/results/network/network-result';
import type { NextStep } from '../../../model/results/next-step';
import { busyShare } from '../../../model/results/overload';
import { remarksOf } from '../../../model/results/statements/remark';
import { isBusyLink } from '../../../model/sizing/link-traffic';
import { asSentence } from '../../screen';
import type { Cell, Section, Summary, Table } from '../../summary';
import {
  commandForSameCluster,
  leftColumn,
  rightColumn,
  type SummaryOptions,
  statementsOf,
  stepStatements,
  summaryOf,
} from '../parts';

const messages = {
  without: tr('without {failed}'),
  doubted: tr('Until the files are corrected, these figures may be wrong: {waits}'),
  links: tr('Between two sites, each round trip takes the time of their link:'),
  busy: tr(
    'That link has only {bandwidth}. Its traffic is estimated at {traffic}, and should stay below {share} of the bandwidth.',
  ),
  widen: tr('Measure the peak traffic on that link. If the estimate is right, raise the link’s bandwidth.'),
  move: tr('To shorten the waits, move the leaders.'),
  tryFirst: tr('This command shows the whole effect before you change anything:'),
  from: tr('From TiDB in'),
  anywhere: tr('any machine'),
  anyTidb: tr('any TiDB'),
  link: trAs('between sites', 'Link'),
  roundTrip: tr('Round trip'),
  traffic: tr('Traffic'),
  assumed: tr('{time}, assumed'),
  about: tr('about {traffic}'),
  use: tr('{share} of {total}'),
  range: tr('{low} to {high}'),
  hopsTitle: tr('What each request waits for'),
  hopsContents: tr('the hops of each request'),
  hopsText: tr(
    'Each figure is the mean over the places of the leaders. The range goes from the best place to the worst.',
  ),
  best: tr('Range'),
  request: tr('Request'),
  leadersTitle: tr('Where the leaders could be'),
  leadersContents: tr('the waits with the leaders elsewhere'),
  leadersText: tr(
    'The leaders of TiKV and of PD move together. The application keeps using the TiDB in {sites}.',
  ),
  leadersIn: tr('Leaders in'),
  asNow: tr('where they are now'),
  afterLoss: tr('Write after the worst loss of a site'),
  lossOf: tr('{time} without {site}'),
  linksTitle: trAs('between sites', 'Links'),
  linksContents: tr('{count} links'),
};

/** The kinds of request that the first screen shows. */
const mainKinds: readonly RequestKind[] = ['read', 'write'];

/** The lines that the two tables may take together. With more, the links are folded away. */
const maxTableRows = 10;

export function networkSummary(result: NetworkResult, options: SummaryOptions): Summary {
  const { language } = options;
  const format = formatIn(language);
  const { outcome, application, sites, links, leaders, down } = result;
  const { status, decidedBy } = outcome;
  const failed = joinList(
    down.map((path) => partName(path, { withLevel: true })),
    language,
  );
  const showsLinks = links.length > 0 && sites.length + links.length <= maxTableRows;
  // Errors in the files only add to the headline.
  const headlineHasWaits = status === 'ok' || (decidedBy === 'files' && status === 'warning');
  const waits = application && !headlineHasWaits && asSentence(application.sentence, language);
  const isDoubted = decidedBy === 'files' && status === 'unknown';
  const waitsHead = { id: 'waits', topic: 'waits', part: 'reason', rank: 'main' } as const;
  const busyLink = outcome.conditions.find(({ what, status }) => what === 'links' && status === 'warning');
  const [busiest] = decidedBy === 'links' ? links.toSorted((a, b) => (b.use ?? 0) - (a.use ?? 0)) : [];
  const more = [
    !showsLinks && links.length > 0 && message(messages.linksContents, { count: links.length }),
    sites.length > 0 && message(messages.hopsContents),
    application !== null && leaders.length > 0 && message(messages.leadersContents),
  ];
  return summaryOf(result, options, {
    subject: [result.cluster, ...(down.length > 0 ? [format(messages.without, { failed })] : [])],
    ...(sites.length > 0 && { table: waitTable(sites, options) }),
    statements: [
      ...statementsOf(
        { id: 'link-traffic', topic: 'links:traffic', part: 'reason', rank: 'main' },
        busiest &&
          message(messages.busy, {
            share: printShare(busyShare),
            bandwidth: printBandwidth(busiest.bandwidth ?? 0),
            traffic: printTraffic(busiest.bytesPerSecond?.mid ?? 0),
          }),
      ),
      ...statementsOf(waitsHead, !isDoubted && waits),
      // Below another headline, the place of the leaders explains only the waits.
      ...remarksOf(result).map((one) =>
        one.id === 'leaders' && !headlineHasWaits
          ? { ...one, part: 'why' as const, rank: 'detail' as const }
          : one,
      ),
      ...statementsOf(waitsHead, isDoubted && waits && message(messages.doubted, { waits: asClause(waits) })),
      ...statementsOf(
        {
          id: 'links',
          topic: 'links:list',
          part: 'why',
          rank: 'main',
          table: () => linkTable(links, format),
        },
        showsLinks && message(messages.links),
      ),
      ...statementsOf(
        { id: 'busy-link', topic: 'links', part: 'also', rank: 'main', status: 'warning' },
        decidedBy !== 'links' && busyLink?.reason && asSentence(busyLink.reason, language),
      ),
      ...stepStatements('widen-link', busiest ? [{ title: format(messages.widen), commands: [] }] : []),
      ...stepStatements('move-leaders', adviceSteps(result, options)),
    ],
    more: more.flatMap((text) => text || []),
    sections: () => [
      ...(showsLinks
        ? []
        : [{ id: 'links', title: format(messages.linksTitle), table: linkTable(links, format) }]),
      hopSection(sites, options),
      leaderSection(result, options),
    ],
  });
}

const waitText = (ms: number) => printWait(ms).text;

/** An estimate has two digits. */
const printTraffic = (bytesPerSecond: number) =>
  printBandwidth(Number((8 * bytesPerSecond).toPrecision(2)) / 8);

function waitTable(sites: readonly SiteWaits[], { language }: SummaryOptions): Table {
  const format = formatIn(language);
  return {
    columns: [
      leftColumn(format(messages.from)),
      ...mainKinds.map((kind) => rightColumn(render(kindTitle(kind), language))),
    ],
    rows: sites.map(({ site, waits }) => [
      site || format(messages.anywhere),
      ...waits.flatMap(({ kind, ms }) => (mainKinds.includes(kind) ? waitText(ms.mid) : [])),
    ]),
  };
}

/** Returns the table of the links. Without a workload, it has no column of traffic. */
function linkTable(links: readonly LinkResult[], format: Format): Table {
  const hasTraffic = links.some(({ bytesPerSecond }) => bytesPerSecond !== null);
  return {
    columns: [messages.link, messages.roundTrip, ...(hasTraffic ? [messages.traffic] : [])].map((title) =>
      leftColumn(format(title)),
    ),
    rows: links.map((link) => [
      // Without spaces, the dash could not be told from the hyphens of a name such as us-east-1.
      linkTitle(link.between.split(':')),
      link.assumed
        ? format(messages.assumed, { time: printWait(link.roundTripMs) })
        : waitText(link.roundTripMs),
      ...(hasTraffic ? [trafficCell(link, format)] : []),
    ]),
  };
}

function trafficCell({ bytesPerSecond, bandwidth, use }: LinkResult, format: Format): Cell {
  if (bytesPerSecond === null || bytesPerSecond.mid === 0) return '–';
  const traffic = printTraffic(bytesPerSecond.mid);
  if (bandwidth === null || use === null) return format(messages.about, { traffic });
  const text = format(messages.use, { share: printShare(use, 'rough'), total: printBandwidth(bandwidth) });
  return { text, status: isBusyLink({ use }) ? 'warning' : undefined };
}

function adviceSteps(result: NetworkResult, options: SummaryOptions): NextStep[] {
  if (result.advice === undefined) return [];
  const format = formatIn(options.language);
  const { sentence, price, byHand, edit, setup = [], commands = [] } = result.advice;
  const title = [
    format(messages.move),
    sentence,
    ...price,
    ...(byHand ? [byHand] : []),
    ...(edit === null ? [] : [format(messages.tryFirst)]),
  ].join(punctuation(options.language).sentence);
  const compare = edit === null ? [] : [commandForSameCluster(result, options, 'compare', '--edit', edit)];
  return [{ title, setup, commands: [...compare, ...commands] }];
}

/** Returns a table with one column for each site. Each kind of request has its total, its range and its hops. */
function hopSection(sites: readonly SiteWaits[], { language }: SummaryOptions): Section {
  const format = formatIn(language);
  const rows = requestKinds.flatMap((kind): Cell[][] => {
    const waits = sites.flatMap((site) => site.waits.filter((wait) => wait.kind === kind));
    const [first] = waits;
    if (first === undefined) return [];
    const totals = [render(kindTitle(kind), language), ...waits.map(({ ms }) => waitText(ms.mid))];
    const ranges = waits.map(({ ms }) => {
      const [low, high] = [waitText(ms.low), waitText(ms.high)];
      return low === high ? high : format(messages.range, { low: low.replace(/ ms$/, ''), high });
    });
    return [
      totals.map((text) => ({ text, isStrong: true })),
      ...runsOf(first.hops).map(({ what, index, count }) => [
        `  ${render(hopTitle(what), language)}${count > 1 ? ` × ${count}` : ''}`,
        ...waits.map(({ hops }) => waitText(count * (hops[index]?.ms ?? 0))),
      ]),
      [`  ${format(messages.best)}`, ...ranges],
    ];
  });
  const columns = [
    leftColumn(format(messages.request)),
    ...sites.map(({ site }) => rightColumn(site || format(messages.anyTidb))),
  ];
  return {
    id: 'hops',
    title: format(messages.hopsTitle),
    ...(rows.length > 0 && { text: format(messages.hopsText), table: { columns, rows } }),
  };
}

/** Joins equal hops that follow one another. `index` is that of the first. */
function runsOf(hops: SiteWaits['waits'][number]['hops']) {
  return hops.flatMap(({ what }, index) => {
    const end = hops.findIndex((hop, later) => later > index && hop.what !== what);
    return hops[index - 1]?.what === what
      ? []
      : { what, index, count: (end < 0 ? hops.length : end) - index };
  });
}

function leaderSection({ leaders, application }: NetworkResult, { language }: SummaryOptions): Section {
  const format = formatIn(language);
  const head = {
    id: 'leaders',
    title: format(messages.leadersTitle),
  };
  if (application === null || leaders.length === 0) return head;
  const all = [{ site: format(messages.asNow), ...application }, ...leaders];
  const hasLosses = all.some(({ afterLoss }) => afterLoss !== null);
  const columns = [
    leftColumn(format(messages.leadersIn)),
    ...(['read', 'write'] as const).map((kind) => rightColumn(render(kindTitle(kind), language))),
    ...(hasLosses ? [leftColumn(format(messages.afterLoss))] : []),
  ];
  const rows = all.map(({ site, readMs, writeMs, afterLoss: loss }) => [
    site,
    waitText(readMs),
    waitText(writeMs),
    ...(loss ? [format(messages.lossOf, { time: printWait(loss.writeMs), site: loss.site })] : []),
  ]);
  return {
    ...head,
    text: format(messages.leadersText, { sites: joinList(application.sites, language) }),
    table: { columns, rows },
  };
}
