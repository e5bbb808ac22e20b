/** Says what load a design is for, and why it has its numbers of TiDB and TiKV. */

import { shortagesOf } from '../../../answers/size/futures';
import { diskLimitOf } from '../../../answers/size/holds/room';
import { sum } from '../../../base/collections/sum';
import { type Message, message, tr } from '../../../base/messages/message';
import { listOf, paragraph } from '../../../base/messages/punctuation';
import { printMostShare, printNumber, printShare } from '../../../base/units/print';
import { placedFleetOf } from '../../../model/capacity/assumed-domains';
import { judgedUsages, type Shortfall } from '../../../model/capacity/judge';
import { writableShare } from '../../../model/disks/account/limits';
import type { AnswerOutcome } from '../../../model/results/outcome';
import { type Component, resourceNames } from '../../../model/results/resource';
import { componentNames } from '../../../model/sizing/components';
import { statedAmount } from '../../../model/sizing/data-unit';
import { changesOverTime } from '../../../model/sizing/forecast/forecast';
import type { FoundDesign } from '../attempt';
import { disksOf, repairOf } from '../recommend/disks';
import type { Wish } from '../wish';

const messages = {
  dataAndQps: tr('{data} and {qps} QPS'),
  growing: tr('{load} at first, plus {horizon} months of growth'),
  carries: tr('The cluster carries {load}, and survives the loss of any one {level:term}.'),
  thenCarries: tr('The cluster then carries {load}, and survives the loss of any one {level:term}.'),
  carriesOnly: tr('The cluster carries {load}, but survives no failure.'),
  load: tr('The cluster carries {load}.'),
  isFor: tr('The design is meant to carry {load}, and to survive the loss of any one {level:term}.'),
  isForOnly: tr('The design is meant to carry {load}, and survives no failure.'),
  shortage: tr(
    'If your data or load is larger than estimated, {name} is the first to run short of {resource}.',
  ),
  use: tr('At the peak, the {count} {name} use {share} of their {resource}.'),
  useLater: tr('In {horizon} months, the {count} {name} use {share} of their {resource} at the peak.'),
  afterLoss: tr(
    'After the loss of a {level:term}, the {name} that are left use {share} of their {resource}.',
  ),
  afterLossLater: tr(
    'In {horizon} months, the {name} that are left after the loss of a {level:term} use {share} of their {resource}.',
  ),
  restore: tr('The cluster needs many TiKV to restore a backup within `objectives.restore`.'),
  fewestTidb: tr('One TiDB is enough for the expected load. The second takes over if the first fails.'),
  fewestTikv: tr('{replicas} replicas need at least {count} TiKV.'),
  theirDisks: tr('Their disks start about {share} full.'),
  disks: tr('The disks of the {count} TiKV start about {share} full.'),
  disksWithRoom: tr(
    'The disks of the {count} TiKV start about {share} full, which leaves room to rebuild a lost store.',
  ),
  disksBelow: tr(
    'The disks of the {count} TiKV start about {share} full, and must stay below {limit} to leave room for rebuilding a lost store.',
  ),
  disksLater: tr('In {horizon} months, they are about {share} full.'),
  textbook: tr(
    '`profile: textbook` sets the number of TiKV by a rule of thumb, which ignores compression and adds large reserves.',
  ),
  textbookDisks: tr('That is why the disks of the {count} TiKV start only about {share} full.'),
  margin: tr('The number of {names} includes a margin, in case your data or load is larger than estimated.'),
};

/** Returns the sentence on the data, the queries and the failure that a design is made for. */
export function loadSentence(
  { options }: Wish,
  { described, design }: FoundDesign,
  outcome: AnswerOutcome,
  isRecommended: boolean,
) {
  const { demand } = described;
  const qps = demand.subject.workload.given.get('qps')?.value.mid;
  const data = statedAmount(demand);
  const today = qps ? message(messages.dataAndQps, { data, qps: printNumber(qps) }) : data;
  const load = changesOverTime(demand.forecast)
    ? message(messages.growing, { load: today, horizon: options.horizon })
    : today;
  // The headline of any other new design already says what it survives.
  if (!isRecommended && !options.from && outcome.status === 'ok' && design.survives !== 'none')
    return message(messages.load, { load });
  const isGrown = options.from && design.nodes.some(({ added }) => added > 0);
  const [withLoss, without] =
    outcome.status === 'ok'
      ? [isGrown ? messages.thenCarries : messages.carries, messages.carriesOnly]
      : [messages.isFor, messages.isForOnly];
  return message(design.survives === 'none' ? without : withLoss, { load, level: design.survives });
}

/** Names what most often runs short in a design that may be too small. */
export function shortageReason({ options, costs }: Wish, { described }: FoundDesign): Message | undefined {
  const [first] = shortagesOf(described, options.horizon, costs);
  return (
    first &&
    message(messages.shortage, {
      name: componentNames[first.component],
      resource: message(resourceNames[first.resource]),
    })
  );
}

/** Returns one statement on TiKV, one on TiDB, and one on the nodes that are only a margin. */
export function countReasons({ options: { horizon } }: Wish, found: FoundDesign) {
  const { described, design } = found;
  const { demand } = described;
  const { replicas, survives: level } = design;
  const grows = changesOverTime(demand.forecast);
  const usages = judgedUsages(placedFleetOf(described), demand, { month: horizon, end: 'mid' });
  const countOf = (wanted: Component) =>
    sum(design.nodes.map(({ component, count }) => (component === wanted ? count : 0)));
  // Caches fill the memory under any load, so its use explains no count.
  const tightestOf = (wanted: Component) =>
    usages
      .filter(({ component, resource, use }) => component === wanted && resource !== 'memory' && use > 0)
      .sort((a, b) => b.use / b.limit - a.use / a.limit)[0];
  const useText = ({ component, resource, use, failure }: Shortfall) => {
    if (resource === 'restore') return message(messages.restore);
    const [now, later] =
      failure === undefined || level === 'none'
        ? [messages.use, messages.useLater]
        : [messages.afterLoss, messages.afterLossLater];
    return message(grows ? later : now, {
      horizon,
      level,
      count: countOf(component),
      name: componentNames[component],
      share: printShare(Math.max(0.01, use), 'rough'),
      resource: message(resourceNames[resource]),
    });
  };

  const [tikv, tidb, count] = [tightestOf('tikv'), tightestOf('tidb'), countOf('tikv')];
  const isFewest = count <= replicas;
  const fill = disksOf(described).disks?.fill;
  const isTextbook = demand.subject.profile === 'textbook';
  const laterUse = usages.find(
    (one) => one.component === 'tikv' && one.resource === 'disk-space' && one.failure === undefined,
  )?.use;
  const laterFill = grows && !isTextbook ? (laterUse ?? 0) * writableShare(demand) : 0;
  const hasRoom = !isFewest && repairOf(found).repair?.machine === 'rebuilds';
  const room = hasRoom && !isTextbook ? diskLimitOf(described, 'anywhere') : undefined;
  const limit = room && room.fill > Math.max(fill ?? 0, laterFill) ? room.fill : 0;
  const plainDisks = isFewest && replicas > 1 ? messages.theirDisks : messages.disks;
  const followsTextbook = isTextbook && !isFewest && tikv?.resource === 'disk-space';
  const modelledDisks = limit > 0 ? messages.disksBelow : hasRoom ? messages.disksWithRoom : plainDisks;
  const tikvSentences = [
    isFewest
      ? replicas > 1 && message(messages.fewestTikv, { replicas, count })
      : tikv && (tikv.resource === 'disk-space' ? isTextbook && message(messages.textbook) : useText(tikv)),
    fill !== undefined &&
      message(followsTextbook ? messages.textbookDisks : modelledDisks, {
        count,
        share: printShare(Math.max(0.01, fill), 'rough'),
        limit: printMostShare(limit),
      }),
    laterFill > (fill ?? 1) + 0.01 &&
      message(messages.disksLater, { horizon, share: printShare(laterFill, 'rough') }),
  ].flatMap((sentence) => sentence || []);
  const isPair = countOf('tidb') === 2 && level !== 'none';
  const tidbText = isPair ? message(messages.fewestTidb) : tidb && useText(tidb);
  const spare = design.nodes
    .filter(({ count: all, needed, added, machines }) => added > 0 && machines !== 0 && all > needed)
    .map(({ component }) => componentNames[component]);
  return [
    { id: 'tikv-count', text: tikvSentences.length > 0 && paragraph(tikvSentences) },
    { id: 'tidb-count', text: demand.subject.workload.knowsQueries && tidbText },
    { id: 'margin', text: spare.length > 0 && message(messages.margin, { names: listOf(spare) }) },
  ];
}
