/** A few words above each section of a topology: what it needs, or else what it holds. */

import { countersOf, usualHorizon } from '../../answers/size/count-nodes';
import { ordersOf } from '../../answers/size/needs';
import type { Order } from '../../answers/size/order';
import { outOfReach } from '../../answers/size/out-of-reach';
import { guessesOf } from '../../answers/size/outcome';
import { usableBytes } from '../../answers/size/usable';
import { sizedRoles } from '../../base/facts/hardware';
import { formatIn, type Language, message, type Template } from '../../base/messages/message';
import { printFigure } from '../../engines/formula/derivation';
import type { Cluster, Section } from '../../input/cluster/cluster';
import type { Plan } from '../../input/formats/plan/plan';
import { describeCluster } from '../../model/description/describe';
import { resourceNames } from '../../model/results/resource';
import { componentNames, roleOf } from '../../model/sizing/components';
import { familiesOf } from '../../model/sizing/families';

export interface SizeLens {
  readonly section: Section;
  /** The same in ever fewer words. */
  readonly titles: readonly string[];
  /** The section does not have what it needs. */
  readonly isShort: boolean;
}

const messages = {
  needs: { en: 'Needs {count}, has {present}', 'zh-cn': '需 {count}，现有 {present}' },
  guessed: { en: 'May need {count}, has {present}', 'zh-cn': '或需 {count}，现有 {present}' },
  later: {
    en: 'Needs {count} by month {month}, has {present}',
    'zh-cn': '第 {month} 个月需 {count}，现有 {present}',
  },
  limited: { en: '{needs}: limited by {resource}', 'zh-cn': '{needs}；瓶颈：{resource}' },
  named: { en: '{name}: {needs}', 'zh-cn': '{name}：{needs}' },
  larger: { en: 'Needs machines with {cores} cores', 'zh-cn': '需要 {cores} 核的机器' },
  tooMany: { en: 'No count is enough', 'zh-cn': '扩容也无法满足' },
  usable: { en: '{bytes} usable', 'zh-cn': '可用 {bytes}' },
} satisfies Record<string, Template>;

/**
 * The lenses of the sections of which something is known: a topology without a plan and without disks has
 * none. Fast enough for every keystroke in a thousand instances.
 */
export function sizeLenses(cluster: Cluster, plan: Plan | undefined, language: Language): SizeLens[] {
  if (
    plan === undefined &&
    cluster.running === undefined &&
    cluster.instances.every(({ resources }) => resources.diskBytes === undefined)
  )
    return [];
  const format = formatIn(language);
  const described = describeCluster(cluster, plan);
  const { demand } = described;
  const counters = plan === undefined ? [] : countersOf(described, demand);
  const isOutOfReach = outOfReach(counters, demand, { month: usualHorizon, end: 'mid' }) !== undefined;
  const needs = isOutOfReach || plan === undefined ? [] : ordersOf(described, usualHorizon, demand, counters);
  const guesses = needs.some(({ short }) => short !== null) ? guessesOf(described) : [];
  const isGuessed = ({ component, because, short }: Order) =>
    short !== null && guesses.some((guess) => guess.component === component && guess.resource === because);
  return cluster.sections.flatMap((section): SizeLens[] => {
    const role = sizedRoles.find((sized) => sized === section.role);
    // What is needed is worth a lens only where somebody says what the load is.
    const needed = needs.filter(
      ({ component, because, short, larger }) =>
        roleOf(component) === role &&
        because !== null &&
        (role !== 'pd' || demand.subject.workload.knowsQueries || short !== null || larger !== null),
    );
    if (needed.length > 0)
      return needed.map((need) => ({
        section,
        titles: isGuessed(need)
          ? [format(messages.guessed, { count: need.count.mid, present: need.present })]
          : needTitles(need, language),
        isShort: need.short !== null || need.larger !== null,
      }));
    if (role !== 'tikv') return [];
    if (isOutOfReach) return [{ section, titles: [format(messages.tooMany)], isShort: true }];
    const share = demand.sheet.value('usable_share')?.mid;
    const usable = share === undefined ? undefined : usableBytes(described, demand.sheet, share);
    if (usable === undefined) return [];
    const bytes = printFigure(usable.mid, 'B', familiesOf(cluster, plan).data);
    return [{ section, titles: [format(messages.usable, { bytes })], isShort: false }];
  });
}

function needTitles(
  { component, present, count, because, short, larger }: Order,
  language: Language,
): string[] {
  const format = formatIn(language);
  if (short === null && larger !== null) return [format(messages.larger, larger)];
  const args = { count: count.mid, present, month: short?.month ?? 0 };
  const plain = format(messages.needs, args);
  // The two kinds of TiFlash share a section.
  if (component !== roleOf(component))
    return [
      format(messages.named, { name: componentNames[component].replace('TiFlash ', ''), needs: plain }),
    ];
  if (short === null) return [plain];
  const needs = short.month === 0 ? plain : format(messages.later, args);
  const reason =
    because === null || because === 'failures'
      ? []
      : [format(messages.limited, { needs, resource: message(resourceNames[because]) })];
  return [...new Set([...reason, needs, plain])];
}
