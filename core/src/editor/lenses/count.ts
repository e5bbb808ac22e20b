/**
 * Builds the first lens above a section such as `tikv_servers`, which says whether the nodes are enough. The numbers
 * come from the component's `Order`:
 * - `present` is the current number of nodes, and `count.mid` is the number needed.
 * - `because` is the reason for that need, such as CPU.
 * - `short` says when the current nodes become too few, and is null if they last.
 */

import { withGuessNamed } from '../../answers/conditions/guesses';
import { serversWithoutLoad } from '../../answers/conditions/unknown-load';
import { needsSampleOf } from '../../answers/judge/losses';
import { noSpareStore, sizingForLenses } from '../../answers/size/listed';
import {
  decidingLossOf,
  firstReasonOf,
  isOnlyOrderDue,
  lacksRepairRoom,
  needSentence,
  type Order,
  shownCount,
} from '../../answers/size/order';
import { plannedMonths } from '../../answers/size/schedule/period';
import { firstStepsOf } from '../../answers/size/schedule/steps';
import { ordersOf } from '../../answers/size/verdict/accepted-orders';
import { basisOf } from '../../answers/size/verdict/basis';
import { markedIfGuessed } from '../../answers/size/verdict/guessed-orders';
import { optionTitles, partFor } from '../../answers/size/verdict/option-headline';
import { orderText } from '../../answers/size/verdict/order-headline';
import { dueReplacement, serviceStatus } from '../../answers/size/verdict/out-of-service';
import { queryDoubtOf } from '../../answers/size/verdict/query-cost';
import { message, render, tr } from '../../base/messages/message';
import { paragraph } from '../../base/messages/punctuation';
import { rendered } from '../../base/messages/rendered';
import { printShare } from '../../base/units/print';
import { hardwareKeyOf } from '../../generate/plan/hardware';
import { hasGrowth } from '../../model/capacity/limit/deciding';
import { uncheckedLoad } from '../../model/capacity/load-assumptions';
import type { Description } from '../../model/description/describe';
import { shortageMark } from '../../model/results/outcome';
import { countAfter } from '../../model/results/proposal/saving';
import type { Remedy } from '../../model/results/remedy';
import { resourceNames } from '../../model/results/resource';
import { deadlineName } from '../../model/results/size/dates';
import type { Basis, Component, OutOfService } from '../../model/results/size-result';
import { isWorse } from '../../model/results/verdict';
import { countedName, instancesOf, roleOf } from '../../model/sizing/components';
import { knowsTiflashCpu } from '../../model/sizing/tiflash/queries';
import { basisSection, shortageSections } from '../../present/summaries/size/basis';
import type { LensContext, LensFigure } from './figure';
import { topicOf } from './topic';

const titles = {
  one: tr('1 {name} is enough'),
  enough: tr('{present} {name} are enough'),
  noSpare: tr('{present} {name} are enough, no spare'),
  fewer: tr('{count} of {present} {name} would be enough'),
  noLoad: tr('Load unknown'),
  needs: tr('Needs {count} {name}, has {present}'),
  needsLater: tr('Needs {count} {name} in {months} months'),
  nodes: tr('{more} {name}'),
  guessed: tr('May need {count} {name}, has {present}'),
  guessedEnough: tr('{present} {name} may be enough'),
  outOfService: tr('Needs {count} {name}, has {present} in service'),
  out: tr('{count} {name} out of service'),
  total: tr('{needs} in all'),
  cpu: tr('Needs {cores} cores each'),
  disk: tr('Needs {bytes} per disk'),
  memory: tr('Needs {bytes} of memory'),
  noCountIsEnough: tr('More nodes do not help'),
  limited: tr('Limited by {resource}'),
  cpuUsed: tr('CPU {share} used'),
  cpuShort: tr('CPU {share} needed'),
  checking: tr('Counting…'),
  rulesFirst: tr('Needs other placement rules'),
};

/** The two kinds of nodes of a TiFlash on S3, in the singular and the plural. */
export const kindNames = {
  'tiflash-write': [tr('Write Node'), tr('Write Nodes')],
  'tiflash-compute': [tr('Compute Node'), tr('Compute Nodes')],
} as const;

const notes = {
  guessed: tr('{reason}, by a guess'),
  repair: tr('no room to repair a lost {lost}'),
  limited: tr('limited by {resource}'),
  afterFailure: tr('limited by {resource} after a failure'),
  failures: tr('too few to survive a failure'),
  out: tr('{count} out of service'),
  later: tr('later: {reason}'),
  enoughUntil: tr('enough until {when}, then {reason}'),
};

const sentences = {
  waits: tr('{sentence}. Its Regions stay one replica short until it is back.'),
  noHelp: tr('One node is limited by {resource}, and more nodes do not help.'),
  assumed: tr('This count rests on an assumption: the hardware or the size of the tables is unknown.'),
};

/**
 * Returns the count lens of a component. If the needed count is unknown, the lens only names the nodes that are out
 * of service.
 */
export function countFigures(
  context: LensContext,
  component: Component,
  nodesInSection: number,
): LensFigure[] {
  const { described, format, language } = context;
  const { problem, orders } = sizingForLenses(described);
  if (problem !== undefined && component === 'tikv')
    return [
      {
        status: 'failed',
        titles: [format(titles.noCountIsEnough)],
        explain: () => [render(problem, language)],
      },
    ];
  const proposed = orders.find((one) => one.component === component);
  if (proposed === undefined) return [];
  const order =
    component === 'tikv'
      ? acceptedOrder(context, proposed)
      : markedIfGuessed(described, proposed, plannedMonths(described));
  if (order === undefined) return [{ status: 'unknown', titles: [format(titles.checking)] }];
  const { outOfService, because, short, larger } = order;
  const hasNeededCount = because !== null || short !== null;
  // The nodes are enough in number, but each needs more cores.
  if (hasNeededCount && short === null && larger !== null)
    return [{ status: 'failed', topic: 'cpu', titles: [format(titles.cpu, larger)] }];
  const figureOfAllNodes = hasNeededCount ? orderFigure(context, order) : undefined;
  if (figureOfAllNodes === undefined)
    return outOfService === undefined
      ? []
      : [
          {
            status: serviceStatus(outOfService),
            titles: [titles.out, notes.out].map((title) =>
              format(title, counted(component, outOfService.count)),
            ),
          },
        ];
  const figure =
    outOfService === undefined
      ? figureOfAllNodes
      : inServiceFigure(context, order, outOfService, figureOfAllNodes);
  if (nodesInSection === order.present || figure.titles[0] === format(titles.noLoad)) return [figure];
  // The component's nodes are in several sections, so the title says that the count is a total.
  const totalTitles = figure.titles.map((needs) => format(titles.total, { needs }));
  return [{ ...figure, titles: [...totalTitles, ...figure.titles.slice(-1)] }];
}

/** Returns a count with the name of what is counted. The section already says that Write Nodes belong to TiFlash. */
function counted(component: Component, count: number) {
  const kind =
    component === 'tiflash-write' || component === 'tiflash-compute' ? kindNames[component] : undefined;
  return { count, name: kind ? message(kind[count === 1 ? 0 : 1]) : countedName(component, count) };
}

function coresKeyOf({ source: { cluster } }: Description, component: Component): string | undefined {
  return hardwareKeyOf(cluster, instancesOf(cluster, component)[0]?.id ?? '', 'cpu');
}

/** The most stores whose losses are judged for the quick lenses. */
const maxQuickStores = 200;

/** Returns true if the verdict on an order of TiKV needs a sample of Regions, or covers very many stores. */
function hasSlowVerdict(described: Description, { count, present, because }: Order): boolean {
  const { placement } = described.demand.subject.cluster;
  return (
    because !== null &&
    (placement !== undefined || Math.max(count.mid, present) > maxQuickStores || needsSampleOf(described))
  );
}

/** Returns the order of TiKV that the verdict accepts, or undefined while a slow verdict is still missing. */
function acceptedOrder({ described, isQuick }: LensContext, proposed: Order): Order | undefined {
  if (isQuick && hasSlowVerdict(described, proposed)) return undefined;
  return ordersOf(described).find(({ component }) => component === 'tikv');
}

/**
 * Returns the lens for an order. Returns undefined if the disk size is guessed, because the disk lens then names the
 * size to buy.
 */
function orderFigure(context: LensContext, order: Order): LensFigure | undefined {
  const { described, format, language, today } = context;
  const { component, present, because, short } = order;
  const { guesses, uses } = sizingForLenses(described);
  const args = { ...counted(component, shownCount(order)), present };
  const explain = () => [render(needSentence(order, today), language)];
  // The count is uncertain if it rests on a guessed value. If the nodes are too few, only a guess about the scarce
  // resource matters. Otherwise any guess matters.
  const guess = guesses.find((one) => one.component === component && (!short || one.resource === because));
  if (guess?.resource === 'disk-space' && guess.missing === 'hardware') return undefined;
  if (guess !== undefined)
    return {
      status: 'unknown',
      titles: [
        args.count > present
          ? format(titles.guessed, args)
          : format(titles.guessedEnough, { ...counted(component, present), present }),
      ],
      asks:
        guess.missing === 'hardware' && guess.resource === 'cpu'
          ? coresKeyOf(described, component)
          : undefined,
      explain: () => [...explain(), format(sentences.assumed)],
    };
  if (short !== null) {
    const reason = shortageNote(context, order, short);
    // The lens above the note has the day to order. If that is now, it does not say how long the nodes last.
    const later = isOnlyOrderDue(short) ? notes.enoughUntil : notes.later;
    const when = deadlineName(short.daysLeft, today);
    const dated = reason && short.month > 0 ? format(later, { reason, when }) : reason;
    const note = dated && short.guess ? format(notes.guessed, { reason: dated }) : dated;
    const otherOption = otherCureOf(context, order);
    const reasons = () => {
      const basis = rendered<Basis | null>(
        basisOf(described, order, plannedMonths(described), today),
        language,
      );
      return otherOption?.reasons
        ? shortageSections([], language, otherOption)
        : basisSection({ ...order, basis }, language);
    };
    return {
      status: shortageMark(short),
      namesNodes: otherOption === undefined,
      topic: topicOf(firstReasonOf(order)),
      ...(order.costsQuorum ? { titles: [format(titles.rulesFirst)] } : shortageWords(context, order)),
      note,
      explain: () => {
        const found = queryDoubtOf(described, [order], plannedMonths(described));
        const doubt = found && paragraph([found.guess, found.advice]);
        const sentences = doubt
          ? [needSentence(order, today), doubt]
          : [withGuessNamed(described, short.guess, needSentence(order, today))];
        return sentences.map((sentence) => render(sentence, language));
      },
      reasons,
    };
  }
  // The node count is sufficient, but a resource may still run out in a way that more nodes cannot fix. Skip memory and
  // disk space, which have their own lenses.
  const exhaustedUse = uses.find(
    ({ resource, month, ...use }) =>
      use.component === component && month !== null && resource !== 'memory' && resource !== 'disk-space',
  );
  if (exhaustedUse === undefined) return enoughFigure(context, order, explain);
  const resource = message(resourceNames[exhaustedUse.resource]);
  const reason = format(notes.limited, { resource });
  return {
    status: 'warning',
    titles: [format(titles.limited, { resource })],
    note: exhaustedUse.month === 0 ? reason : format(notes.later, { reason }),
    explain: () => [format(sentences.noHelp, { resource })],
  };
}

/**
 * Returns the lens for a component that has enough nodes. Only a saving names fewer, because it was tried at the
 * high estimates.
 */
function enoughFigure(
  { described, format, language, saving }: LensContext,
  { component, present, count: { mid } }: Order,
  explain: () => string[],
): LensFigure {
  const lacksLoad = serversWithoutLoad(described).includes(roleOf(component));
  if (lacksLoad || (component === 'tiflash' && !knowsTiflashCpu(described.demand.subject.plan)))
    return {
      status: 'unknown',
      titles: [format(titles.noLoad)],
      asks: lacksLoad ? 'workload.qps' : undefined,
      explain: () => [
        ...uncheckedLoad(described).map((sentence) => render(sentence, language)),
        ...explain(),
      ],
    };
  const args = { ...counted(component, present), present };
  const count = countAfter(saving, component);
  // The saving may be that of an earlier text, so it must still fit the counts.
  if (saving && count !== undefined && count >= mid && count < present)
    return {
      status: 'ok',
      titles: [titles.fewer, titles.needs].map((title) => format(title, { ...args, count })),
      explain: () => [saving.sentence, ...(saving.measureFirst ? [saving.measureFirst.sentence] : [])],
    };
  const enough = format(present === 1 ? titles.one : titles.enough, args);
  const noSpareSentence = component === 'tikv' ? noSpareStore(described) : undefined;
  if (noSpareSentence === undefined)
    return {
      status: 'ok',
      titles: [enough],
      explain,
    };
  return {
    status: 'ok',
    titles: [format(titles.noSpare, args), enough],
    explain: () => [format(sentences.waits, { sentence: noSpareSentence }), ...explain()],
  };
}

/** Returns the lens that counts only the nodes in service. If its status is unknown, returns `figureOfAllNodes`. */
function inServiceFigure(
  { format, language, today }: LensContext,
  order: Order,
  outOfService: OutOfService,
  figureOfAllNodes: LensFigure,
): LensFigure {
  const { count } = outOfService;
  const [inServiceStatus, allNodesStatus = 'ok'] = [serviceStatus(outOfService), figureOfAllNodes.status];
  const status = isWorse(allNodesStatus, inServiceStatus) ? allNodesStatus : inServiceStatus;
  if (status === 'unknown') return figureOfAllNodes;
  const args = { ...counted(order.component, shownCount(order)), present: order.present - count };
  const neededReplacement = dueReplacement([order], today);
  return {
    status,
    namesNodes: true,
    titles: [titles.outOfService, titles.needs].map((title) => format(title, args)),
    // The title and a finding already name the nodes that are out of service.
    note: status === inServiceStatus ? undefined : figureOfAllNodes.note,
    explain: () => [
      render(needSentence(order, today), language),
      ...(neededReplacement ? [render(neededReplacement.sentence, language)] : []),
    ],
  };
}

/** Returns the part of the recommended option that cures a component, unless that just adds the nodes of its order. */
function otherCureOf({ option }: LensContext, { component, count }: Order): Remedy | undefined {
  const isOrdered = option?.changes.some(({ key, value }) => key === component && value === count.mid);
  return option && !isOrdered ? partFor(option, roleOf(component)) : undefined;
}

/** The titles say what these nodes must become. The order and its date stand in the first lens, and in the hover. */
function shortageWords(context: LensContext, order: Order): Pick<LensFigure, 'titles' | 'heading'> {
  const { described, format, language, today } = context;
  const option = otherCureOf(context, order);
  const { component, present } = order;
  const needs = (count: number) => format(titles.needs, { ...counted(component, count), present });
  const changeOf = (name: string) => option?.changes.find(({ key }) => key === name)?.value;
  if (option) {
    const [heading, summary = ''] = optionTitles(option, [order], today).map((one) => render(one, language));
    const count = changeOf(component);
    const [larger = summary] = (['disk', 'cpu', 'memory'] as const).flatMap((resource) => {
      const size = changeOf(`hardware.${roleOf(component)}.${resource}`);
      return size === undefined ? [] : format(titles[resource], { bytes: size, cores: size });
    });
    return { heading, titles: [typeof count === 'number' && count > present ? needs(count) : larger] };
  }
  const [count, months] = [shownCount(order), plannedMonths(described)];
  const [first] = hasGrowth(described.demand) ? firstStepsOf(described, [order], months) : [];
  if (first === undefined) return { titles: [needs(count)] };
  const nodes = message(titles.nodes, { more: first.more, name: countedName(component, first.more) });
  // If the first order is a part of the whole, the count says when it is due.
  const later =
    first.count < count ? [format(titles.needsLater, { ...counted(component, count), months })] : [];
  const heading = render(orderText(nodes, first, today), language);
  // The first lens gives the date only if the data or the queries are stated, and not for a fill of the disks alone.
  const { knowsData, knowsQueries } = described.demand.subject.workload;
  return { heading, titles: knowsData || knowsQueries ? [...later, needs(count)] : [heading] };
}

/** Returns why the nodes are too few. Returns undefined if a formula in the plan sets the count. */
function shortageNote(
  { format }: LensContext,
  order: Order,
  { allUp: isShortWithAllNodesUp }: NonNullable<Order['short']>,
): string | undefined {
  const because = firstReasonOf(order);
  if (because === null) return undefined;
  if (because === 'failures') return format(notes.failures);
  return lacksRepairRoom(order)
    ? format(notes.repair, { lost: decidingLossOf(order) })
    : format(isShortWithAllNodesUp ? notes.limited : notes.afterFailure, {
        resource: message(resourceNames[because]),
      });
}

/** Returns the lens of a component's highest CPU use today, with all nodes up. Empty if load or cores are unknown. */
export function cpuFigures({ described, format }: LensContext, component: Component): LensFigure[] {
  const { uses, guesses } = sizingForLenses(described);
  const isCpu = (one: { component: Component; resource: string }) =>
    one.component === component && one.resource === 'cpu';
  const cpuShares = guesses.some(isCpu) ? [] : uses.filter(isCpu).map(({ use }) => use);
  if (cpuShares.length === 0) return [];
  const use = Math.max(...cpuShares);
  const title = format(use > 1 ? titles.cpuShort : titles.cpuUsed, { share: printShare(use, 'rough') });
  return [{ topic: 'cpu', titles: [title] }];
}
