/** Defines the fields for the amount of data: the figure, and its kind, such as "in MySQL". */

import { sampleCommands } from '../../answers/actions/measuring/sample-commands';
import { filled, type Template, tr } from '../../base/messages/message';
import { parseQuantity } from '../../base/units/parse-quantity';
import { printBytes } from '../../base/units/print';
import type { PlanEntry } from '../../input/formats/plan/entries';
import {
  type DataMeasure,
  dataMeasures,
  offeredKinds,
  type SizeKind,
  shownPerStatedByte,
  sizeKeys,
  sizeKinds,
} from '../../input/formats/plan/other-sizes';
import type { Plan } from '../../input/formats/plan/plan';
import { typedEntry } from '../../input/formats/plan/typed';
import { describeCluster } from '../../model/description/describe';
import { familiesOf } from '../../model/sizing/families';
import { measurableNodes } from '../../model/sizing/measured/measured-on';
import { choice } from '../new/question';
import { type FieldDefinition, removals, scaledAmount, writtenAt } from './field';
import { preciseSize } from './precise-size';
import { acceptWithEntries, acceptWithKey, type PlanAnswers, type PlannedCluster } from './question';
import { dataQuestion } from './workload';

export const shareKey = 'observed.storeUsed';

export const dataTitles = { data: tr('Data'), kind: tr('Kind of size') };

const hints = {
  onDiskOrShare: tr(
    'The used space of all TiKV, or how full their disks are, such as 55 %. Grafana: TiKV-Details › Cluster › Store size.',
  ),
  share: tr('of the disks, as Grafana shows it'),
  shareInAll: tr('of the disks, as Grafana shows it: {bytes} in all'),
  shareOfEarlier: tr('of the disks of the {count} TiKV in observed.nodes: {bytes} in all'),
};

/** The amount of data as the plan states it, and as the user has entered it. */
export interface DataEntry {
  /** The kind of size that the plan states, or that the form starts with. */
  readonly initial: SizeKind;
  /** The kind that the user has chosen. A share is always on disk. */
  readonly chosen: SizeKind;
  /** The plan's figure, as the field shows it. */
  readonly stated: string;
  readonly typed: string;
  readonly isShare: boolean;
  /** True if the typed figure has another value than the plan's. */
  readonly isNew: boolean;
  /** True if the cluster has no topology yet, and so no disks. */
  readonly isDesigned: boolean;
  /** Returns the factor from a size in the plan to the figure in the form. */
  readonly shown: (kind: SizeKind) => number;
}

/** Matches the words around the share in the chip “disks 55 % full”, in English and in Chinese. */
const wordsOfFill = /^(?:disks?\s+|(?:磁盘)?已使?用\s*)|(?<=[%％])\s*(?:full|used)$/gi;

const isPercent = (text: string) => /[%％]/.test(text);

/** Returns true if the plan gives the amount of data only as a share of the disks. */
export function statesOnlyShare(plan: Plan | undefined): boolean {
  return plan?.workload.data === undefined && plan?.observed.storeUsed?.value.dimension === 'share';
}

/**
 * Reads the plan's amount and the answers to its fields. A size on disk is the space that `replicas` take, as in the
 * lenses. A cluster without `replicas` is still being designed: its data starts in MySQL, and takes three on disk.
 */
export function dataEntryOf(plan: Plan | undefined, answers: PlanAnswers, replicas?: number): DataEntry {
  const isDesigned = replicas === undefined;
  const shown = (kind: SizeKind) => shownPerStatedByte(kind, replicas ?? 3);
  const statedKind = sizeKinds.find((kind) => writtenAt(plan, `workload.${kind}`) !== '');
  const initial = statedKind ?? (isDesigned ? 'innodbSize' : 'sizeOnDisk');
  const written = writtenAt(plan, !isDesigned && statesOnlyShare(plan) ? shareKey : `workload.${initial}`);
  const stated = scaledAmount(written, 'bytes', shown(initial), 4) ?? written;
  const answer = (answers[dataQuestion.id] ?? stated).trim();
  const typed = isPercent(answer) ? answer.replace(wordsOfFill, '') : answer;
  const isShare = !isDesigned && isPercent(typed);
  const figureOf = (text: string) => {
    const figure = parseQuantity(text, isPercent(text) ? 'share' : 'bytes');
    return figure.ok ? figure.value.mid : text;
  };
  const chosen = isShare ? 'sizeOnDisk' : (sizeKinds.find((kind) => kind === answers.dataKind) ?? initial);
  const isNew = typed !== '' && figureOf(typed) !== figureOf(stated);
  return { initial, chosen, stated, typed, isShare, isNew, isDesigned, shown };
}

/**
 * Returns the fields for the amount and its kind. They are written together, because the kind is the plan key under
 * which the amount is written. A share of the disks has no kind to choose.
 */
export function dataFields(plan: Plan | undefined, entry: DataEntry): FieldDefinition[] {
  const { initial, chosen, stated, isShare, isDesigned } = entry;
  const { sql, hint }: DataMeasure = dataMeasures[chosen];
  const entries = () => (isShare ? shareEntries(plan, entry) : amountEntries(plan, entry));
  const amountField: FieldDefinition = {
    id: dataQuestion.id,
    title: dataTitles.data,
    choices: [],
    suggested: stated,
    example: '2 TB',
    isRequired: isDesigned,
    entries,
  };
  if (isShare) return [amountField];
  const orShare = !isDesigned && chosen === 'sizeOnDisk';
  return [
    amountField,
    {
      id: 'dataKind',
      title: dataTitles.kind,
      kind: 'buttons',
      choices: offeredKinds.map((kind) => choice(kind, dataMeasures[kind].words)),
      suggested: initial,
      isJoined: true,
      sql,
      commands: chosen === 'sizeOnDisk' ? undefined : sampleCommands(plan),
      hint: orShare ? hints.onDiskOrShare : hint,
      entries,
    },
  ];
}

function amountEntries(plan: Plan | undefined, entry: DataEntry) {
  const { initial, chosen, stated, typed, isNew, isDesigned, shown } = entry;
  // The used space of a store outranks an amount, so an older one must go.
  const dropsUsedSpace = !isDesigned && (isNew || statesOnlyShare(plan));
  const outdated = removals(
    ...sizeKinds.flatMap((kind) => (typed && kind === chosen ? [] : `workload.${kind}`)),
    ...(dropsUsedSpace ? [shareKey] : []),
  );
  if (typed === '') return acceptWithEntries(...outdated);
  // A range cannot be typed, but the plan's own range is kept.
  const isStatedRange = typed === stated && typed.startsWith('{');
  const sizeEntries = isStatedRange ? acceptWithKey(dataQuestion.id, typed) : dataQuestion.entries(typed);
  if (!sizeEntries.ok) return sizeEntries;
  return acceptWithEntries(
    ...sizeEntries.result.map(({ yaml }) => ({
      path: ['workload', chosen],
      yaml: scaledAmount(yaml, 'bytes', 1 / shown(chosen), 5) ?? yaml,
      insteadOf: initial,
    })),
    ...outdated,
  );
}

function shareEntries(plan: Plan | undefined, { typed, isNew }: DataEntry) {
  if (!isNew) return acceptWithEntries();
  // A new share is of the stores in the files. The record of earlier stores stays only if a measured CPU needs it.
  const earlierStores = plan?.observed.tikvCpu ? [] : ['observed.nodes.tikv', 'observed.replicas'];
  return acceptWithEntries(
    typedEntry(shareKey.split('.'), typed),
    ...removals(...sizeKeys, ...earlierStores),
  );
}

/** Returns the entries that state the plan's share of the disks as a total in bytes. There are none if their size is unknown. */
export function shareAsTotal({ cluster, plan }: PlannedCluster): PlanEntry[] {
  const { measuredOn } = describeCluster(cluster, plan).demand.subject;
  const share = plan?.observed.storeUsed?.value;
  if (!measuredOn.diskBytes || share?.dimension !== 'share' || !share.mid) return [];
  const bytes = (share.mid * measuredOn.diskBytes) / shownPerStatedByte('sizeOnDisk', measuredOn.copies);
  const yaml = preciseSize(bytes, familiesOf(cluster, plan).data);
  return [{ path: ['workload', 'sizeOnDisk'], yaml }, ...removals(shareKey)];
}

/** Returns the words that follow the plan's share of the disks. They give the bytes if the disks are known. */
export function shareHint({ cluster, plan }: PlannedCluster): Template {
  const { subject } = describeCluster(cluster, plan).demand;
  const { diskBytes, tikv } = subject.measuredOn;
  const share = plan?.observed.storeUsed?.value;
  if (!diskBytes || share?.dimension !== 'share') return hints.share;
  const isOfAll = tikv.count === measurableNodes(subject.cluster, 'tikv').length;
  return filled(isOfAll ? hints.shareInAll : hints.shareOfEarlier, {
    count: tikv.count,
    bytes: printBytes(share.mid * diskBytes, familiesOf(subject.cluster, plan).data),
  });
}
