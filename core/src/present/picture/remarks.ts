/** Words what a picture says besides its machines: the application, round trips, copies, leaders and the bucket. */

import { remembered } from '../../base/collections/remembered';
import { sum } from '../../base/collections/sum';
import { formatIn, type Language, tr, trAs } from '../../base/messages/message';
import { printNumber, printThousands } from '../../base/units/print';
import { bucketBudgets } from '../../model/budgets/disk/space';
import { mainCopiesOf } from '../../model/capacity/places/main-copies';
import type { Description } from '../../model/description/describe';
import { usualRoundTripMs } from '../../model/facts/round-trips';
import { bucketPath } from '../../model/results/bucket';
import type { PictureZone } from '../../model/results/picture/picture';
import { instancesIn, type TopologyNode } from '../../model/results/picture/topology';
import type { SimulateResult } from '../../model/results/results';
import type { SimulatedStep } from '../../model/results/simulation/course';
import { isMainPartKnown } from '../summaries/size-budgets';
import { bucketText } from '../summaries/size-lines';

const messages = {
  application: tr('Application'),
  applicationIn: tr('Application in {zone}'),
  zone: tr('{time} between zones'),
  region: tr('{time} between regions'),
  assumed: trAs('drawing', 'assumed'),
  copy: tr('1 replica'),
  copies: tr('{count} replicas'),
  meanCopies: tr('about {count} replicas'),
  noCopies: tr('no replica up'),
  allLeaders: tr('★ leaders'),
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

/** Returns the round trip on a level, followed by a mark if the plan does not state it. */
export function roundTripTexts(
  level: 'zone' | 'region',
  { source }: Description,
  language: Language,
): string[] {
  const stated = source.plan?.network[level]?.value;
  const time = `${printNumber((stated ?? usualRoundTripMs[level]).mid)} ms`;
  return stated ? [time] : [time, formatIn(language)(messages.assumed)];
}

export function roundTripRemark(
  level: 'zone' | 'region',
  described: Description,
  language: Language,
): string {
  const [time = '', ...marks] = roundTripTexts(level, described, language);
  return [formatIn(language)(messages[level], { time }), ...marks].join(' · ');
}

/** Returns the remarks of each zone: how many copies of a Region the rules put there, and whether it leads. */
export function zoneRemarks(
  zones: readonly TopologyNode[],
  described: Description,
  language: Language,
): Map<TopologyNode, string[]> {
  const format = formatIn(language);
  const { standings, hasUnnamedZones } = described;
  const isAssumed =
    hasUnnamedZones ||
    [standings.replicas, standings.locationLabels, standings.storeLabels, standings.rules].includes(
      'unknown',
    );
  const named = zones.filter(({ kind }) => kind === 'label');
  const byStore = named[0] && mainCopiesOf(described, named[0].level);
  const held = named.flatMap((zone) => {
    const stores = instancesIn(zone).flatMap(({ id }) => byStore?.get(id) ?? []);
    const copies = sum(stores.map((store) => store.copies));
    return stores.length === 0 ? [] : { zone, copies, leads: stores.some((store) => store.leads) };
  });
  const leading = held.filter(({ leads }) => leads).length === 1 ? messages.allLeaders : messages.someLeaders;
  return new Map(
    held.map(({ zone, copies, leads }) => {
      const remarks = [
        ...(held.length > 1 ? [leads ? leading : messages.noLeaders] : []),
        ...(isAssumed ? [messages.assumed] : []),
      ];
      return [zone, [copiesText(copies, language), ...remarks.map((remark) => format(remark))]];
    }),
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
  { node, remarks }: PictureZone,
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
  const leads = total(step.leaders, isUpHere) > 0;
  return [
    isUnchanged ? copiesBefore : copies === 0 ? format(messages.noCopies) : copiesText(copies, language),
    ...others.map((text) =>
      text === format(messages.assumed) || leads === (text !== format(messages.noLeaders))
        ? text
        : format(leads ? messages.someLeaders : messages.noLeaders),
    ),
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
