/** Lists the remarks of `simulate`: the statements that need the run itself, and not only its result. */

import { groupBy } from '../../base/collections/maps';
import { sum } from '../../base/collections/sum';
import { type Message, message, tr } from '../../base/messages/message';
import { listOf, paragraph } from '../../base/messages/punctuation';
import { printBytes, printDuration, printShare } from '../../base/units/print';
import { isMachineLevel } from '../../input/cluster/level-names';
import { manyRegionsOf } from '../../model/capacity/many-regions';
import { fullPathsOf } from '../../model/description/failures/failure-domain';
import { domainOf } from '../../model/description/nodes';
import { handoverMsOf } from '../../model/description/settings/graceful-shutdown';
import { storeDisks, storedSizeOf } from '../../model/disks/account/store-disks';
import { leaderShares } from '../../model/results/simulation/leader-shares';
import { type RemarkRow, remarksFrom, type Topic } from '../../model/results/statements/remark';
import { nodesIn } from '../../simulator/simulation/script/script';
import { repairWords } from '../diagnosis/messages/repair';
import { tiflashDuring } from './after-simulation';
import { downtimeMessage, survivalMessage } from './causes';
import { analyticsDuring } from './effects/analytics';
import type { Ending } from './ending';
import { growthLimit } from './growth';
import { limitMessage } from './operations';
import type { SimulationFigures } from './outcome';
import { faultMessages } from './partial-failures';
import { recoveryMessages } from './recovery';
import { asyncMessage } from './replication';

const messages = {
  namesakes: tr(
    '{path} names {count} locations, and they all fail. To fail only one, give its path, such as {example}.',
  ),
  outOfSpace: tr(
    'TiKV keeps no reserve here, so a full disk takes it down. It needs free space to start again.',
  ),
  refused: tr(
    'A full disk takes no writes. Some Regions have too few other replicas left to reach a majority without it.',
  ),
  noBucket: tr('Some data of TiFlash is out of reach.'),
  transactions: tr('TiKV does not depend on TiFlash, so transactions go on.'),
  placeholder: tr(
    'The simulated disks include TiKV’s placeholder file of {bytes}. The comparison with the limit leaves it out.',
  ),
  link: tr('The speed at which replicas move is limited by {limit}.'),
  leaders: tr('The leaders end up in {places}.'),
  handover: tr(
    'Unlike in this crash, a TiKV that is drained or gets SIGTERM first hands over its leaders, for up to {time}.',
  ),
  handovers: tr(
    'Unlike in this crash, a TiKV that is drained or gets SIGTERM first hands over its leaders, for up to {time}, but only if the stores stop one at a time.',
  ),
  place: tr('{name} ({share})'),
};

/** A remark that says how the figures come about. */
function whyRow(id: string, topic: Topic, ...texts: RemarkRow['texts']): RemarkRow {
  return { id, topic, part: 'why', rank: 'main', texts };
}

/** Returns all remarks, in the order of a screen. */
export function simulationRemarks(
  ending: Ending,
  figures: SimulationFigures,
  maxSafeFill: number | undefined,
  { ofWrites, ofTiflash }: Readonly<Record<'ofWrites' | 'ofTiflash', readonly RemarkRow[]>>,
) {
  const blockedBy = figures.operations.find((one) => one.blockedBy !== null)?.blockedBy ?? undefined;
  const faults = faultMessages(ending);
  const isOutOfSpace = ending.failures.some((one) => one.isOutOfSpace);
  const recovery = recoveryMessages(ending);
  const { script, stage, failures } = ending;
  const failing = stage.periods.find((one) => tiflashDuring(script.start, one) === 'fails');
  const failedTiflash =
    failing &&
    paragraph([
      analyticsDuring(script.start, failing)?.sentence ?? message(messages.noBucket),
      ...(failing.behindCut?.high ? [] : [message(messages.transactions)]),
    ]);
  // A stopped cluster answers no query at all, and a planned restart is no loss.
  const servingTiflash =
    failing || figures.outage || failures.length === 0
      ? undefined
      : stage.periods.flatMap((one) => analyticsDuring(script.start, one) ?? [])[0];
  // A disk that a fault or the simulated writes fill has a remark of its own.
  const refusesWrites = faults.length === 0 && stage.writing === undefined && ending.lastPeriod.refused > 0;
  // The times of a simulation do not grow with the Regions that wake at once.
  const many = manyRegionsOf(script.described.source.cluster, () => script.described);
  return remarksFrom([
    { ...whyRow('survival', 'quorums', survivalMessage(ending)), rank: 'detail' },
    { ...whyRow('recovered', 'lost-data', recovery.length > 0 && paragraph(recovery)), rank: 'vital' },
    {
      ...whyRow('blocked-operation', 'operations', blockedBy),
      rank: 'vital',
    },
    whyRow('fault', 'cause:fault', faults[0]),
    { ...whyRow('async', 'lost-data:async', asyncMessage(ending)), rank: 'vital' },
    // An outage explains the downtime better.
    {
      ...whyRow('downtime', 'downtime', downtimeMessage(ending, figures)),
      rank: figures.outage?.share === 1 ? 'detail' : 'main',
    },
    {
      ...whyRow('refused', 'cause:refused', refusesWrites && message(messages.refused)),
      rank: 'detail',
    },
    { ...whyRow('handover', 'downtime:handover', handoverRemark(ending)), rank: 'detail' },
    ...ofWrites,
    ...ofTiflash,
    { ...whyRow('tiflash', 'tiflash:cause', failedTiflash), rank: 'detail' },
    whyRow('tiflash-serves', 'tiflash:cause', servingTiflash?.sentence),
    {
      ...whyRow('lowered-fill', 'data:fill', ...loweredFillRemarks(ending, maxSafeFill)),
      part: 'assumed',
    },
    { ...whyRow('placeholder', 'growth:placeholder', placeholderRemark(ending)), rank: 'detail' },
    whyRow('link', 'links:speed', ...linkRemarks(ending)),
    whyRow('no-reserve', 'disks:reserve', isOutOfSpace && message(messages.outOfSpace)),
    {
      ...whyRow('namesakes', 'zones:names', ...namesakeRemarks(ending)),
      part: 'also',
      rank: 'vital',
    },
    {
      ...whyRow('many-regions', 'regions', many?.severity === 'warning' && many.text),
      part: 'also',
      status: 'warning',
    },
    whyRow('leaders', 'leaders', ...leaderRemarks(ending, figures)),
  ]);
}

/** The limit of the growth is worded as in `size`, which takes the placeholder file off an estimated use and its limit. */
function placeholderRemark(ending: Ending): Message | undefined {
  const { start } = ending.script;
  const limit = growthLimit(ending);
  if (
    limit?.component !== 'tikv' ||
    limit.resource !== 'disk-space' ||
    storedSizeOf(start).includesPlaceholder
  )
    return undefined;
  const bytes = Math.max(...[...storeDisks(start).values()].map(({ placeholderBytes }) => placeholderBytes));
  return bytes > 0 ? message(messages.placeholder, { bytes: printBytes(bytes) }) : undefined;
}

/** Someone who asks about a crash may mean a drain, in which TiKV keeps fewer leaders or none. */
function handoverRemark({ script: { described }, failures }: Ending): Message | undefined {
  const crashes = failures.filter(({ how, isOutOfSpace }) => how.kind === 'crash' && !isOutOfSpace);
  const stores = nodesIn(crashes.flatMap(({ domains }) => domains)).filter(({ role }) => role === 'tikv');
  const times = stores.map((node) => handoverMsOf(described, node) ?? 0);
  if (times.length === 0 || times.includes(0)) return undefined;
  const time = printDuration(Math.min(...times));
  return message(stores.length === 1 ? messages.handover : messages.handovers, { time });
}

function namesakeRemarks(ending: Ending): Message[] {
  const { described } = ending.script;
  const domains = [
    ...new Map(ending.failures.flatMap((one) => one.domains).map((domain) => [domain.path, domain])).values(),
  ];
  return domains.flatMap((domain) => {
    const paths = fullPathsOf(described, domain);
    return paths.length > 1
      ? message(messages.namesakes, { path: domain.path, count: paths.length, example: paths[0] ?? '' })
      : [];
  });
}

/** Says where the leaders are at the end. */
function leaderRemarks(
  { script: { described }, failures }: Ending,
  figures: Pick<SimulationFigures, 'stores' | 'steps' | 'writes'>,
): Message[] {
  const hasFailure = failures.some(({ domains }) => domains.length > 0);
  // The place of the leaders matters to someone who has chosen it by a rule or a policy.
  const choosesLeaders = described.classes.some(({ rules }) =>
    rules.some(({ role }) => role === 'leader' || role === 'follower'),
  );
  const [level] = described.levels;
  if (!choosesLeaders || !hasFailure || level === undefined || isMachineLevel(level)) return [];
  const placeById = new Map(described.nodes.map((node) => [node.id, domainOf(node, level)]));
  const shares = leaderShares(figures, figures.steps.at(-1));
  const stores = figures.stores.map(({ address }, index) => ({ address, share: shares[index] ?? 0 }));
  const leadersOn = (some: typeof stores) => sum(some.map(({ share }) => share));
  const places = [...groupBy(stores, ({ address }) => placeById.get(address))].flatMap(([name, there]) =>
    name && leadersOn(there) > 0
      ? message(messages.place, { name, share: printShare(leadersOn(there), 'rough') })
      : [],
  );
  return places.length === 0 ? [] : [message(messages.leaders, { places: listOf(places) })];
}

/** Says how full the disks may be, if the simulation found room only with less data than is otherwise assumed. */
function loweredFillRemarks({ described: { data } }: Ending, maxSafeFill = data.assumedFill ?? 0): Message[] {
  return data.isLowered ? [message(repairWords.room, { fill: printShare(maxSafeFill) })] : [];
}

/** Names the link that limits a repair or an operation. No setting of the cluster lifts that limit. */
function linkRemarks({ stage, operations }: Ending): Message[] {
  const limits = [stage.pd.pace.limitOf(stage.ledger.repairs), ...operations.map(({ limit }) => limit)];
  const limit = limits.find((one) => one?.link !== undefined);
  return limit === undefined ? [] : [message(messages.link, { limit: limitMessage(limit) })];
}
