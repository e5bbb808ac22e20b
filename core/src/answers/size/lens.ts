/** One line for each section of a topology: what it holds, and what it needs. */

import type { SizedRole } from '../../base/facts/hardware';
import { sizedRoles } from '../../base/facts/hardware';
import { type Language, type Message, message, render, type Template } from '../../base/messages/message';
import { printNumber, printShare } from '../../base/units/print';
import type { ByteFamily } from '../../base/units/unit';
import { printFigure } from '../../engines/formula/derivation';
import type { Cluster, Section } from '../../input/cluster/cluster';
import type { Plan } from '../../input/formats/plan/plan';
import { type Description, describeCluster } from '../../model/description/describe';
import { roleOf } from '../../model/sizing/components';
import type { Demand } from '../../model/sizing/demand';
import { familiesOf } from '../../model/sizing/families';
import { countersOf, usualHorizon } from './count-nodes';
import { growthOf } from './growth';
import { ordersOf } from './needs';
import { needSentence } from './order';
import { outOfReach } from './out-of-reach';
import { usableBytes } from './usable';

export interface SizeLens {
  readonly section: Section;
  readonly sentence: string;
}

const said = {
  usable: { en: '{bytes} usable', 'zh-cn': '可用 {bytes}' },
  fills: { en: '{share} in {month} months', 'zh-cn': '{month} 个月后达 {share}' },
  fillsSoon: { en: '{share} within a month', 'zh-cn': '一个月内达 {share}' },
  disks: { en: 'disks of {disk}', 'zh-cn': '磁盘 {disk}' },
  regions: { en: '{count} Regions', 'zh-cn': '{count} 个 Region' },
  timestamps: {
    en: '{rate} timestamps/s, {share} of a leader',
    'zh-cn': '{rate} 个时间戳/秒，占单 leader 能力的 {share}',
  },
} as const satisfies Readonly<Record<string, Template>>;

/**
 * The lines, for the sections of which something is known: a topology without a plan and without disks has
 * none. Fast enough for every keystroke in a thousand instances.
 */
export function sizeLenses(cluster: Cluster, plan: Plan | undefined, language: Language): SizeLens[] {
  if (
    plan === undefined &&
    cluster.running === undefined &&
    cluster.instances.every(({ resources }) => resources.diskBytes === undefined)
  )
    return [];
  const described = describeCluster(cluster, plan);
  const { demand } = described;
  const counters = plan === undefined ? [] : countersOf(described, demand);
  const refusal = outOfReach(counters, demand, { month: usualHorizon, end: 'mid' });
  const needs = refusal === undefined ? ordersOf(described, usualHorizon, demand, counters) : [];
  const family = familiesOf(cluster, plan).data;
  return cluster.sections.flatMap((section) => {
    const role = sizedRoles.find((sized) => sized === section.role);
    if (role === undefined) return [];
    // What is needed is worth a line only where somebody says what the load is.
    const needed = needs.filter((need) => roleOf(need.component) === role && need.because !== null);
    const parts = [
      ...(role === 'pd' || plan === undefined ? [] : needed.map((need) => needSentence(need, language))),
      ...(role === 'tikv' && refusal !== undefined ? [render(refusal, language)] : []),
      ...partsOf(role, described, family).map((part) => render(part, language)),
    ];
    return parts.length === 0 ? [] : [{ section, sentence: parts.join(' · ') }];
  });
}

function partsOf(role: SizedRole, cluster: Description, family: ByteFamily): Message[] {
  switch (role) {
    case 'tikv':
      return tikvParts(cluster, family);
    case 'pd':
      return pdParts(cluster.demand);
    case 'tidb':
    case 'tiflash':
      return [];
  }
}

function tikvParts(cluster: Description, family: ByteFamily): Message[] {
  const { subject, sheet } = cluster.demand;
  const parts: Message[] = [];
  const share = sheet.value('usable_share')?.mid;
  const usable = share === undefined ? undefined : usableBytes(cluster, sheet, share);
  if (usable !== undefined) parts.push(message(said.usable, { bytes: printFigure(usable.mid, 'B', family) }));
  const disk = sheet.value('store_disk')?.mid;
  if (subject.shapes.tikv.diskBytes === undefined && subject.workload.knowsData && disk !== undefined) {
    parts.push(message(said.disks, { disk: printFigure(disk, 'B', family) }));
  }
  const fills = growthOf(cluster).find(({ limit }) => limit === 'lowSpace');
  if (fills !== undefined && !fills.reached) {
    const share = printShare(subject.cluster.replication.lowSpaceRatio.value);
    parts.push(message(fills.month > 0 ? said.fills : said.fillsSoon, { share, month: fills.month }));
  }
  return parts;
}

function pdParts({ subject, sheet }: Demand): Message[] {
  const parts: Message[] = [];
  const regions = subject.workload.knowsData ? sheet.value('regions_count')?.mid : undefined;
  if (regions !== undefined) parts.push(message(said.regions, { count: printNumber(regions) }));
  const rate = sheet.value('tso_rate')?.mid;
  const use = sheet.value('pd_tso_use')?.mid;
  if (rate !== undefined && use !== undefined && subject.workload.knowsQueries) {
    parts.push(message(said.timestamps, { rate: printNumber(rate), share: printShare(use) }));
  }
  return parts;
}
