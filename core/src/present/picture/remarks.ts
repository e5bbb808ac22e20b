/** Words what a picture says besides its machines: the application, copies, leaders and the bucket. */

import { remembered } from '../../base/collections/remembered';
import { sum } from '../../base/collections/sum';
import { formatIn, type Language, tr, trAs } from '../../base/messages/message';
import { printNumber, printShare, printThousands } from '../../base/units/print';
import { bucketBudgets } from '../../model/budgets/disk/space';
import { mainCopiesOf } from '../../model/capacity/places/main-copies';
import type { Description } from '../../model/description/describe';
import { bucketPath } from '../../model/results/bucket';
import type { PictureZone } from '../../model/results/picture/picture';
import { instancesIn, type TopologyNode } from '../../model/results/picture/topology';
import type { SimulateResult } from '../../model/results/results';
import type { SimulatedStep } from '../../model/results/simulation/course';
import { isMainPartKnown } from '../summaries/size/budgets';
import { bucketText } from '../summaries/size/lines';
import type { ColumnNetwork } from './network';

const messages = {
  application: tr('Application'),
  applicationIn: tr('Application in {zone}'),
  assumed: trAs('drawing', 'assumed'),
  copy: tr('1 replica'),
  copies: tr('{count} replicas'),
  meanCopies: tr('about {count} replicas'),
  noCopies: tr('no replica up'),
  allLeaders: tr('★ leaders'),
  leaderShare: tr('{share} of leaders'),
  someLeaders: trAs('zone', 'leads'),
  noLeaders: trAs('zone', 'no leaders'),
  unsized: tr('{bucket} · size unknown'),
};

export function applicationText({ source: { plan } }: Description, language: Language): string {
  const { zone, qps } = plan?.workload ?? {};
  const name = formatIn(language)(zone ? messages.applicationIn : messages.application, {
    zone: zone?.value ?? '',
  });
  return qps ? `${name} · ${printThousands(qps.value.mid)} QPS` : name;
}

/** Returns the remarks of each zone: how many copies of a Region the rules put there, and its share of the leaders. */
export function zoneRemarks(
  columns: ReadonlyMap<TopologyNode, ColumnNetwork>,
  described: Description,
  language: Language,
): Map<TopologyNode, Pick<PictureZone, 'remarks' | 'leads'>> {
  const format = formatIn(language);
  const { standings, hasUnnamedZones } = described;
  const isAssumed =
    hasUnnamedZones ||
    [standings.replicas, standings.locationLabels, standings.storeLabels, standings.rules].includes(
      'unknown',
    );
  const named = [...columns.keys()].filter(({ kind }) => kind === 'label');
  const byStore = named[0] && mainCopiesOf(described, named[0].level);
  const held = named.flatMap((zone) => {
    const stores = instancesIn(zone).flatMap(({ id }) => byStore?.get(id) ?? []);
    const copies = sum(stores.map((store) => store.copies));
    const share = columns.get(zone)?.leaderShare;
    const leads = share === undefined ? stores.some((store) => store.leads) : share > 0;
    return stores.length === 0 ? [] : { zone, copies, share, leads };
  });
  const hasOneLeading = held.filter(({ leads }) => leads).length === 1;
  const leadersText = (share: number | undefined) =>
    hasOneLeading
      ? format(messages.allLeaders)
      : format(share === undefined ? messages.someLeaders : messages.leaderShare, {
          share: printShare(share ?? 0, 'rough'),
        });
  return new Map(
    held.map(({ zone, copies, share, leads }) => [
      zone,
      {
        remarks: [
          copiesText(copies, language),
          ...(held.length > 1 ? [leads ? leadersText(share) : format(messages.noLeaders)] : []),
          ...(isAssumed ? [format(messages.assumed)] : []),
        ],
        leads: held.length > 1 ? leads : undefined,
      },
    ]),
  );
}

function copiesText(copies: number, language: Language): string {
  const count = Number(copies.toPrecision(2));
  const isWhole = Math.abs(copies - Math.round(copies)) < 1e-6;
  const template = isWhole ? (count === 1 ? messages.copy : messages.copies) : messages.meanCopies;
  return formatIn(language)(template, { count: printNumber(count) });
}

/** Returns a zone's remarks at a step of a simulation. Replicas and leaders on the stores `downIds` do not count. */
export function zoneRemarksAt(
  { node, remarks, leads }: PictureZone,
  { stores, steps: [before], writes }: SimulateResult,
  step: SimulatedStep,
  downIds: ReadonlySet<string>,
  language: Language,
): readonly string[] {
  const [copiesBefore, ...others] = remarks;
  if (before === undefined || copiesBefore === undefined) return remarks;
  const format = formatIn(language);
  const ids = idsOf(node);
  const total = (counts: readonly number[], includes?: (id: string) => boolean) =>
    stores.reduce(
      (all, { role, address }, index) =>
        role === 'tikv' && includes?.(address) !== false ? all + (counts[index] ?? 0) : all,
      0,
    );
  const isUpHere = (id: string) => ids.has(id) && !downIds.has(id);
  const regions = total(before.leaders);
  if (regions === 0) return remarks;
  // Writes split Regions. The counts are rounded for each store, so the means have only two decimals.
  const growth = writes ? total(step.peers) / total(before.peers) : 1;
  const mean = (peers: number) => Math.round((100 * peers) / regions) / 100;
  const copies = mean(total(step.peers, isUpHere) / growth);
  const isUnchanged = copies === mean(total(before.peers, (id) => ids.has(id)));
  const leaderShare = total(step.leaders, isUpHere) / (total(step.leaders) || 1);
  // The simulation has a sample of the Regions, so a small difference from the first step is no news.
  const keepsLeaders = Math.abs(leaderShare - total(before.leaders, (id) => ids.has(id)) / regions) < 0.02;
  const leadersText = () =>
    format(leaderShare > 0 ? messages.leaderShare : messages.noLeaders, {
      share: printShare(leaderShare, 'rough'),
    });
  return [
    isUnchanged ? copiesBefore : copies === 0 ? format(messages.noCopies) : copiesText(copies, language),
    ...(leads === undefined || (keepsLeaders && leaderShare > 0 === leads)
      ? others
      : others.with(0, leadersText())),
  ];
}

/** Returns how much data the Write Nodes keep in their bucket. */
export function bucketRemark(described: Description | undefined, language: Language): string {
  const [budget] = described ? bucketBudgets(described, 0).map((one) => ({ ...one, count: 1 })) : [];
  return budget && isMainPartKnown(budget)
    ? bucketText(budget, language)
    : formatIn(language)(messages.unsized, { bucket: budget?.scope ?? bucketPath });
}

const idsOf = remembered((node: PictureZone['node']) => new Set(instancesIn(node).map(({ id }) => id)));
