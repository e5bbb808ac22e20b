/** Puts an option beside today's cluster: the machines that come and go, what it gains, and what cannot be compared. */

import { besideOverload } from '../../answers/conditions/used-servers';
import { once } from '../../base/collections/remembered';
import { sum } from '../../base/collections/sum';
import { type Message, message, tr, type Wording } from '../../base/messages/message';
import { abbreviatedList } from '../../base/messages/name-lists';
import { asClause, listOf, paragraph } from '../../base/messages/punctuation';
import { printBytes, printMostBytes, printWait } from '../../base/units/print';
import { statedReplicaRead } from '../../input/config/counted-variables';
import { onlyAddsRoom } from '../../model/capacity/losses/added-room';
import { type Description, describeCluster } from '../../model/description/describe';
import { unmodelledSettings } from '../../model/difference/unmodelled';
import { closeReadsProblem } from '../../model/network/assumptions';
import { replicaReadOf } from '../../model/network/replica-reads';
import { addedCost } from '../../model/results/proposal/added-cost';
import type { ComparedOption } from '../../model/results/proposal/compare-result';
import { settingsRatio, unsizedRatio } from '../../model/results/proposal/space-ratio';
import { leastSpaceFactor, printFactor, settingNames } from '../../model/results/size/space-settings';
import { editNote, type Note } from '../../workspace/proposal/note';
import type { OpenedCluster } from '../../workspace/proposal/proposal';
import { differencesOf } from './differences';
import { comparableWaits, revealedWaits } from './latency';
import { restatedKeys } from './one-goal';
import type { OptionFigures } from './option';
import type { Weighed } from './weighed';

const messages = {
  workload: tr(
    'The figures with {name} are for a different workload than today’s. The plan files differ in {keys}.',
  ),
  distances: tr(
    'Today’s files do not say how far apart the machines are, so today’s latency rests on assumed distances. A difference in latency may therefore not be real.',
  ),
  moreSpace: tr('With {name}, the same data takes {factor} times the disk space, because of {settings}.'),
  lessSpace: tr(
    'Today, the same data takes {factor} times the disk space that it takes with {name}, because of {settings}.',
  ),
  growing: tr('That factor reaches {factor} as the data grows.'),
  measured: tr(
    'The {used} on disk would become about {scaled}, and the disks have room for {room}. Of the figures with {name}, only the room for data includes that.',
  ),
  unmodelled: tr('The effect of {keys} is not modelled.'),
  price: tr('With {name}, {sentence}'),
  closeReads: tr('Reads stay in their own zone, so less traffic crosses between zones.'),
  revealsLoad: tr(
    'With more room, PD rebuilds more replicas after a loss, and the stores must take their writes.',
  ),
  setReads: tr("Run this in TiDB: SET GLOBAL tidb_replica_read = '{mode}';"),
  restated: tr(
    'Today’s files do not state these round trips. With them, a write waits {time} today, and gains and drawbacks count from there.',
  ),
};

interface Side {
  readonly opened: OpenedCluster;
  readonly figures: OptionFigures;
}

/** `name` can follow "with". `isEdited` is true if the user's edits have made the option. */
type Named = Side & { readonly name: Wording; readonly isEdited: boolean };

export interface NewFindings {
  readonly found: readonly Weighed[];
  readonly notes: readonly Note[];
  /** A sentence that says how the difference comes about, if the numbers of nodes do not. */
  readonly explanation?: Message;
}

export type AgainstToday = Pick<
  ComparedOption,
  'added' | 'removed' | 'savesHardware' | 'revealsDistances' | 'unmodelled' | 'waitsNeedCpu'
>;

/** The fields of today itself, and of an option that cannot be read. */
export const likeToday: AgainstToday = { added: 0, removed: 0 };

/** Returns the fields that depend on both clusters, with the notes that a reader of the table needs. */
export function againstToday(today: Side, option: Named): AgainstToday & NewFindings {
  const before = describeCluster(today.opened.cluster, today.opened.plan);
  const after = describeCluster(option.opened.cluster, option.opened.plan);
  const revealed = revealedWaits(before, after);
  const comparable = comparableWaits(before, after);
  // Without a p99, the table has a row on latency only if sites are far apart.
  const hidesDistances =
    revealed !== undefined &&
    (today.figures.writeMs !== null || [today, option].some(({ figures }) => figures.distantSites));
  const distanceNote = revealed?.waits
    ? editNote('assumption', messages.restated, { time: printWait(revealed.waits.writeMs) })
    : editNote('record', messages.distances);
  const keys = restatedKeys(today.opened, option.opened, ({ workload }) => workload).filter(
    (key) => key !== 'dataFrom',
  );
  const mode = keys.includes('replicaRead') ? option.opened.plan?.workload.replicaRead?.value : undefined;
  const isOnlyMode = mode !== undefined && keys.length === 1;
  const saves = (addedCost(today.figures, option.figures, 'whole') ?? 0) < 0;
  // Whoever has typed the edit of the workload knows of it.
  const workloadKind = option.isEdited || isOnlyMode ? 'record' : 'assumption';
  const { repairPrice } = option.figures;
  const unmodelled = unmodelledSettings(today.opened.cluster, option.opened.cluster);
  // A misspelt key that the option corrects is an error less, and no setting with an effect.
  const mendsKeys = unmodelled.length <= (today.figures.errors ?? 0) - (option.figures.errors ?? 0);
  const differences = differencesOf(
    { ...today.figures, ...(comparable && { ...comparable, writeMs: null, readMs: null }) },
    option.figures,
  );
  const isRevealed = ({ isGain, what, loss }: Weighed) =>
    !isGain && (what === 'capacity' || loss?.harm === 'stops-service') && revealsLoad();
  const revealsLoad = once(() => isOverloadedByLoss(option.figures) && onlyAddsRoom(before, after));
  const overload = besideOverload(after);
  return {
    ...(overload && !besideOverload(before) && { waitsNeedCpu: overload.at }),
    added: machinesOnlyIn(after, before),
    removed: machinesOnlyIn(before, after),
    ...(hasLessHardware(before, after) && { savesHardware: true }),
    ...(hidesDistances && { revealsDistances: true }),
    ...(unmodelled.length > 0 && { unmodelled }),
    found: differences.filter((one) => !isRevealed(one)),
    ...(differences.some(isRevealed) && { explanation: message(messages.revealsLoad) }),
    ...(isOnlyMode &&
      replicaReadOf(after.network) === 'closest-replicas' &&
      saves && { explanation: message(messages.closeReads) }),
    notes: [
      ...(mode ? closeReadsProblem(after.network) : []).map((one): Note => ({ ...one, kind: 'problem' })),
      ...(mode && /^[a-z-]+$/.test(mode) && mode !== statedReplicaRead(today.opened.cluster)?.value
        ? [editNote('step', messages.setReads, { mode })]
        : []),
      ...(unmodelled.length > 0
        ? [
            editNote(option.isEdited || mendsKeys ? 'record' : 'assumption', messages.unmodelled, {
              keys: abbreviatedList(unmodelled),
            }),
          ]
        : []),
      ...spaceNotes(today, option),
      ...(repairPrice && !today.figures.repairPrice
        ? [editNote('danger', messages.price, { name: option.name, sentence: asClause(repairPrice) })]
        : []),
      ...(keys.length > 0
        ? [
            editNote(workloadKind, messages.workload, {
              name: option.name,
              keys: listOf(keys.map((key) => `workload.${key}`)),
            }),
          ]
        : []),
      ...(hidesDistances ? [distanceNote] : []),
    ],
  };
}

/** Returns true if the nodes are fewer, or if they have less of some resource in all, as far as the files state it. */
function hasLessHardware(before: Description, after: Description): boolean {
  const totalsOf = ({ demand }: Description) => {
    const { instances } = demand.subject.cluster;
    const keys = ['cpuCores', 'memoryBytes', 'diskBytes'] as const;
    return [
      instances.length,
      ...keys.map((key) => sum(instances.map(({ resources }) => resources[key]?.value ?? 0))),
    ];
  };
  const todays = totalsOf(before);
  // Saved stores give their sizes to four digits.
  return totalsOf(after).some((total, at) => total > 0 && total < 0.999 * (todays[at] ?? 0));
}

/** Returns true if TiKV lacks something other than space, or if some loss overloads the nodes that are left. */
function isOverloadedByLoss({ shortage, harms }: OptionFigures): boolean {
  return (
    (shortage?.component === 'tikv' && shortage.resource !== 'disk-space') ||
    harms.losses.some(({ count, cluster }) => count === 1 && cluster?.isOverload)
  );
}

/** Names the settings with which the same data takes other space, and says if the figures leave that out. */
function spaceNotes(today: Side, { name, figures }: Named): Note[] {
  const ratio = settingsRatio(today.figures, figures);
  const peak = settingsRatio(today.figures, figures, 'peakFactor');
  if (ratio === 1 && peak === 1) return [];
  const isLarger = ratio * peak > 1;
  const [now, most] = isLarger ? [ratio, peak] : [1 / ratio, 1 / peak];
  const [larger, smaller] = isLarger ? [figures, today.figures] : [today.figures, figures];
  const keys = larger.spaceSettings?.keys ?? [];
  const ownKeys = keys.filter((key) => !smaller.spaceSettings?.keys.includes(key));
  const atPresent = message(isLarger ? messages.moreSpace : messages.lessSpace, {
    name,
    factor: printFactor(now),
    settings: settingNames(ownKeys.length > 0 ? ownKeys : keys),
  });
  const growing =
    most > leastSpaceFactor * now ? [message(messages.growing, { factor: printFactor(most) })] : [];
  const cause: Note = { ...paragraph([atPresent, ...growing]), kind: isLarger ? 'problem' : 'assumption' };
  const { sheet } = describeCluster(today.opened.cluster, today.opened.plan).demand;
  const [usedBytes, roomBytes] = [sheet.value('storage_provisioned')?.mid, figures.holds?.usedBytes];
  if (unsizedRatio(today.figures, figures) === 1 || !usedBytes || !roomBytes) return [cause];
  const family = figures.byteFamily ?? 'decimal';
  const [used, scaled] = [printBytes(usedBytes, family), printBytes(ratio * usedBytes, family, 'rough')];
  return [
    cause,
    editNote('problem', messages.measured, { name, used, scaled, room: printMostBytes(roomBytes, family) }),
  ];
}

/** A machine is known by its address, because labels may change. A Pod counts as a machine. */
function machinesOnlyIn(one: Description, other: Description): number {
  const namesIn = ({ nodes, isKubernetes }: Description) =>
    new Set(nodes.map(({ id, machineName }) => (isKubernetes ? id : machineName)));
  const known = namesIn(other);
  return [...namesIn(one)].filter((name) => !known.has(name)).length;
}
