/** The machines to have: how many of each component, what each is, and which resource decides. */

import type { Language } from '../../base/messages/message';
import type { Interval } from '../../base/units/quantity';
import type { GivenValue, Sheet } from '../../engines/formula/sheet';
import type { Need } from '../results/size-result';
import { sources } from './assumptions';
import { countOf, type Demands, deciderOf } from './demands';
import { eachOf } from './each';
import type { Load } from './load';
import { needSentence } from './order';
import type { Subject } from './subject';
import { busyNodes } from './work';

type Counts = Parameters<typeof countOf>[3];

/** The counts at the horizon, as inputs of the formulas. */
export function countedInputs(demands: readonly Demands[], horizon: number): [string, GivenValue][] {
  return demands.flatMap((each): [string, GivenValue][] => {
    const given = (name: string, from: readonly string[], counts?: Counts): [string, GivenValue] => [
      name,
      { value: intervalOf(each, horizon, counts), source: sources.fewest, from },
    ];
    switch (each.component) {
      case 'tikv':
        return [
          given('tikv_for_disk', ['storage_per_store', 'store_disk'], (one) => one === 'disk-space'),
          given('tikv_for_load', ['tikv_cores_needed', 'tikv_node_cores'], (one) => one !== 'disk-space'),
        ];
      case 'tidb':
        return [given('tidb_for_load', ['tidb_servers_for_load'])];
      case 'tiflash':
        return [
          given('tiflash_for_disk', ['tiflash_storage', 'tiflash_node_disk'], (one) => one === 'disk-space'),
          given('tiflash_for_load', [], (one) => one !== 'disk-space'),
        ];
      default:
        return [];
    }
  });
}

function intervalOf(demands: Demands, month: number, counts?: Counts): Interval {
  const at = (end: keyof Interval) => countOf(demands, month, end, counts);
  return { low: at('low'), mid: at('mid'), high: at('high') };
}

/** `sheet` holds the counts: a formula of the plan's own goes before what was worked out. */
export function needsOf(subject: Subject, sheet: Sheet, { demands, load, horizon, language }: Asked): Need[] {
  const needs = demands.map((each): Omit<Need, 'sentence'> => {
    const { component, present } = each;
    const worked = intervalOf(each, horizon);
    const count = rounded(sheet.value(`${component}_count`) ?? worked);
    const isOwn = count.mid !== worked.mid;
    const byMonth = Array.from({ length: horizon + 1 }, (_, month) => ({
      month,
      count: isOwn ? count.mid : countOf(each, month, 'mid'),
    }));
    const decider = isOwn ? undefined : deciderOf(each, horizon);
    const month = byMonth.find((point) => point.count > present)?.month;
    const isUnknown = isOwn || (each.known.length === 0 && count.mid <= present);
    return {
      component,
      present,
      count,
      each: eachOf(subject, sheet, component),
      because: isUnknown ? null : (decider?.resource ?? 'failures'),
      short: month === undefined ? null : { month, allUp: decider?.suffices(month) === false },
      larger: null,
      byMonth,
    };
  });
  return [...needs, ...pdNeed(subject, sheet, load, horizon)].map((need) => ({
    ...need,
    sentence: needSentence(need, language),
  }));
}

export interface Asked {
  readonly demands: readonly Demands[];
  readonly load: Load;
  readonly horizon: number;
  readonly language: Language;
}

/** As many members as the failures ask for. One leads, so that a larger load needs larger machines and not more. */
function pdNeed(subject: Subject, sheet: Sheet, load: Load, horizon: number): Omit<Need, 'sentence'>[] {
  const value = sheet.value('pd_count');
  if (value === undefined) return [];
  const count = rounded(value);
  const present = subject.shapes.pd.count;
  const each = eachOf(subject, sheet, 'pd');
  const cpu = load.works.pd.find(({ resource }) => resource === 'cpu');
  const leaders = cpu === undefined ? 0 : busyNodes(cpu, load.growing, horizon, 'mid');
  const wanted = Math.ceil(leaders * (sheet.value('pd_node_cores')?.mid ?? 0));
  const isKnown = subject.shapes.pd.cpuCores !== undefined;
  return [
    {
      component: 'pd',
      present,
      count,
      each: isKnown ? each : { ...each, cores: Math.max(each.cores, wanted) },
      because: 'failures',
      short: count.mid > present ? { month: 0, allUp: false } : null,
      larger: isKnown && leaders > 1 ? { cores: wanted } : null,
      byMonth: Array.from({ length: horizon + 1 }, (_, month) => ({ month, count: count.mid })),
    },
  ];
}

function rounded({ low, mid, high }: Interval): Interval {
  return { low: Math.round(low), mid: Math.round(mid), high: Math.round(high) };
}
