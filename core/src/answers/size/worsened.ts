/**
 * Finds what gets worse between two states of one cluster. The conditions come from `survive`, from `size` with its
 * usual horizon, and from the plan's objectives. This file only compares them. `Steps` is a generator that yields during long work.
 */

import { lazyFields, withFields } from '../../base/collections/lazy-fields';
import { type Message, message, tr } from '../../base/messages/message';
import type { Steps } from '../../base/steps';
import { rankOf } from '../../input/cluster/level-names';
import { hasGrowth } from '../../model/capacity/limit/deciding';
import { onlyAddsRoom } from '../../model/capacity/losses/added-room';
import type { Description } from '../../model/description/describe';
import type { FailureLevel } from '../../model/description/failures/levels';
import { levelWord, partName } from '../../model/results/names';
import type { Resource } from '../../model/results/resource';
import { isWorse, type Trouble } from '../../model/results/verdict';
import type { Breach } from '../conditions/breaches';
import { type AfterLoss, breachesOf } from '../conditions/breaches';
import { withGuessNamed } from '../conditions/guesses';
import { afterLoss } from '../judge/after-loss';
import { levelIndex, levelsFrom } from '../judge/asked-levels';
import { judgingLosses, modelsToJudge } from '../judge/losses';
import { judgingObjectives } from '../objectives/objectives';
import { memoryTroubles } from './memory-check';
import { proposedOrdersOf } from './needs';
import { needSentence } from './order';
import { plannedMonths } from './schedule/period';
import { findingOrders, ordersOf } from './verdict/accepted-orders';
import { markedIfGuessed } from './verdict/guessed-orders';
import { judgeOrders } from './verdict/judge-orders';
import { orderTrouble } from './verdict/order-trouble';

/** A condition that does not hold, for one part of the cluster. */
export interface UnmetCondition {
  /** The name of the condition in a verdict. */
  readonly what: string;
  /** The component or the resource. A fault of one part must not hide that of another. */
  readonly part?: string;
  /** The level of the loss that causes the fault. Undefined if the fault exists with all nodes up. */
  readonly level?: string | undefined;
  readonly status: Trouble['status'];
  /** The severity among faults of the same condition and status. Higher is worse. */
  readonly amount: number;
  /** True if the cluster cannot carry its load with all nodes up, or misses an objective of its plan. */
  readonly isFatal: boolean;
  readonly resource?: Resource | undefined;
  /** The explanation, in whole sentences. */
  readonly why: Message;
}

const messages = {
  sentence: tr('{order}.'),
  allUp: tr('Even if nothing fails, {why}.'),
  loss: tr('If {domain} fails, {why}.'),
  likelyLoss: tr('If the zones follow the subnets and {domain} fails, {why}.'),
  unknownLoss: tr('It is not known whether the cluster survives the loss of one {level}: {why}.'),
  noAnswer: tr('Cannot tell what it survives'),
};

/**
 * Amounts that differ by less than this count as equal. Such differences also occur between two samples of Regions, or
 * between a dump and a prediction.
 */
const noise = { quorums: 0.05, others: 0.01 };

/** The faults of the later state. */
export interface FaultComparison {
  /** The faults that are new or worse than in the earlier state, the worst first. */
  readonly worse: readonly UnmetCondition[];
  /** The faults that were at least as bad in the earlier state. */
  readonly old: readonly UnmetCondition[];
}

/** Returns the faults of `later`, split into those that are new or worse, and those that `earlier` already had. */
export function* worsening(earlier: Description, later: Description): Steps<FaultComparison> {
  const worse: UnmetCondition[] = [];
  const old: UnmetCondition[] = [];
  // A load that comes only with the room for a repair is a risk, but no reason to refuse that room.
  const comesWithRoom = ({ resource = 'disk-space' }: UnmetCondition) =>
    resource !== 'disk-space' && resource !== 'memory' && onlyAddsRoom(earlier, later);
  // Most changes end without a fault, so the earlier state is judged only if the later state has faults.
  function* comparing(faultsOf: (described: Description) => Steps<UnmetCondition[]>): Steps<void> {
    const laterFaults = yield* faultsOf(later);
    const earlierFaults = laterFaults.length === 0 ? [] : yield* faultsOf(earlier);
    for (const fault of laterFaults) {
      const { what, part, status, amount } = fault;
      const sameOrWorseBefore = earlierFaults.filter(
        (one) => one.what === what && one.part === part && !isWorse(status, one.status),
      );
      const minEqualAmount = amount - (what === 'quorums' ? noise.quorums : noise.others);
      if (sameOrWorseBefore.some((one) => one.status !== status || one.amount >= minEqualAmount))
        old.push(fault);
      // A loss that already broke quorums may take a larger fraction of Regions after stores are added. That is not
      // fatal.
      else if (what === 'quorums' && sameOrWorseBefore.length > 0) worse.push({ ...fault, isFatal: false });
      else worse.push(fault.isFatal && comesWithRoom(fault) ? { ...fault, isFatal: false } : fault);
    }
  }
  yield* comparing(allUpFaults);
  const levelNames = new Set([later, earlier].flatMap((described) => judgedLevels(described).map(nameOf)));
  // A cluster that spreads to a second region loses nothing if the first one fails: that stopped it before, too.
  const isNewRegion = (one: FailureLevel) =>
    rankOf(one.level) === 0 &&
    one !== requiredLevel(later) &&
    !judgedLevels(earlier).some(({ level }) => rankOf(level) === 0);
  for (const level of [...levelNames].reverse())
    if (levelsOf(later).some((one) => nameOf(one) === level && !isNewRegion(one)))
      yield* comparing((described) => lossFaults(described, level));
  yield* comparing(objectiveFaults);
  yield* comparing(sizeFaults);
  yield* comparing(laterObjectiveFaults);
  const worseThan = (a: UnmetCondition, b: UnmetCondition) => Number(isWorse(a.status, b.status));
  worse.sort((a, b) => Number(b.isFatal) - Number(a.isFatal) || worseThan(b, a) - worseThan(a, b));
  return { worse, old };
}

function levelsOf(described: Description): readonly FailureLevel[] {
  return modelsToJudge(described, 'sample')?.[0].levels ?? [];
}

function requiredLevel(described: Description): FailureLevel | undefined {
  const wanted = described.demand.subject.plan?.objectives.survive;
  const levels = levelsOf(described);
  return wanted && wanted.unit !== 'nothing' ? levels[levelIndex(levels, wanted)] : undefined;
}

/**
 * Returns all levels, including those coarser than the objective. If the cluster survives a loss today, it must still
 * do so after a change.
 */
export function judgedLevels(described: Description): FailureLevel[] {
  const required = requiredLevel(described);
  return [...(required ? [required] : []), ...levelsFrom(levelsOf(described), undefined)];
}

/**
 * Returns a level's name for comparing two states. The machine level is always `machine`, because a label such as
 * `host` may name it in only one of the states.
 */
function nameOf({ level, isMachine }: FailureLevel): string {
  return isMachine ? 'machine' : levelWord(level).toLowerCase();
}

function* allUpFaults(described: Description): Steps<UnmetCondition[]> {
  const models = modelsToJudge(described, 'sample');
  yield;
  if (models === undefined)
    return [faultOf('level', { status: 'unknown', headlines: [message(messages.noAnswer)] })];
  return breachFaults(described, afterLoss(models, [])).map((fault) => ({
    ...fault,
    isFatal: fault.status === 'failed',
    why: message(messages.allUp, { why: fault.why }),
  }));
}

/** Returns the faults caused by the losses of one level. A cluster without that level is judged on all its levels. */
function* lossFaults(described: Description, name: string): Steps<UnmetCondition[]> {
  const models = modelsToJudge(described, 'sample');
  if (models === undefined) return [];
  const namedLevels = models[0].levels.filter((failureLevel) => nameOf(failureLevel) === name);
  const faults: UnmetCondition[] = [];
  for (const failureLevel of namedLevels.length > 0 ? namedLevels : judgedLevels(described)) {
    const level = levelWord(failureLevel.level);
    for (const { domains, after } of yield* judgingLosses(models, failureLevel.domains)) {
      faults.push(...likelyFaults(described, after, level));
      for (const { why, guess, ...fault } of breachFaults(described, after)) {
        const domain = partName(domains[0].path, { withLevel: true });
        const template = fault.status === 'unknown' ? messages.unknownLoss : messages.loss;
        faults.push({
          ...fault,
          level,
          isFatal: fault.status === 'failed' && failureLevel === requiredLevel(described),
          why: withGuessNamed(described, guess, message(template, { level, domain, why })),
        });
      }
    }
  }
  return faults.sort((a, b) => b.amount - a.amount);
}

/**
 * Returns the conditions that a loss breaks only if each machine is in the zone of its subnet. They rest on a guess, so
 * they are never fatal.
 */
function likelyFaults(described: Description, after: AfterLoss, level: string): UnmetCondition[] {
  const failuresIn = (state: AfterLoss) =>
    breachesOf(described, state).filter(({ status }) => status === 'failed');
  return (after.likely?.() ?? []).flatMap(({ after: guessed, paths: [path = ''] }) =>
    failuresIn(guessed)
      .filter(({ what }) => !failuresIn(after).some((certain) => certain.what === what))
      .map(({ what, amount, why }) => ({
        what,
        // A part of its own keeps an older fault about the unknown zones from hiding this one.
        part: 'zones by subnet',
        level,
        status: 'unknown',
        amount,
        isFatal: false,
        why: message(messages.likelyLoss, { domain: partName(path, { withLevel: true }), why }),
      })),
  );
}

/** Returns the breaches as faults. `breachesOf` reports only the busiest resource, so each resource is also judged alone. */
function breachFaults(
  described: Description,
  after: AfterLoss,
): (Omit<UnmetCondition, 'isFatal'> & Pick<Breach, 'guess'>)[] {
  const { busy } = after.load;
  const perResource = busy
    .filter(({ scope }) => described.nodes.some(({ role }) => role === scope))
    .flatMap((one) =>
      breachesOf(described, { ...after, load: { busy: [one], possiblyOverloadedRoles: [] } })
        .filter(({ cause }) => cause === 'busy' || cause === 'overload' || cause === 'guessed-load')
        .map((breach) => ({ ...breach, part: `${one.scope} ${one.resource}`, resource: one.resource })),
    );
  const overall = breachesOf(described, after).map((breach) =>
    breach.what === 'load' ? { ...breach, resource: busy[0]?.resource } : breach,
  );
  return [...overall, ...perResource];
}

function* objectiveFaults(described: Description): Steps<UnmetCondition[]> {
  const objectives = yield* judgingObjectives(described, 0);
  return objectives.flatMap(({ objective, status, shortfall, message: why, unproved }) => {
    if (status === 'met') return [];
    const what = `objectives.${objective}`;
    const fault = faultOf(
      what,
      unproved ?? { status: status === 'missed' ? 'failed' : 'unknown', headlines: [why] },
    );
    // The `headroom` objective is not fatal if it is missed only after a failure, because that only uses up the
    // reserve.
    const isFatal =
      fault.status === 'failed' && (objective !== 'headroom' || shortfall?.failure === undefined);
    return { ...fault, isFatal, amount: shortfall?.use ?? 0, resource: shortfall?.resource };
  });
}

/** Returns the objectives that growth breaks within the horizon. There is time to act, so none is fatal. */
function* laterObjectiveFaults(described: Description): Steps<UnmetCondition[]> {
  if (!hasGrowth(described.demand)) return [];
  const objectives = yield* judgingObjectives(described, plannedMonths(described), { depth: 'capacity' });
  return objectives.flatMap(({ objective, status, message: why }) =>
    status === 'missed' ? faultOf(`objectives.${objective}`, { status: 'warning', headlines: [why] }) : [],
  );
}

/** Returns the conditions of `size` that do not hold. Missing nodes and memory count for each component. */
function* sizeFaults(described: Description): Steps<UnmetCondition[]> {
  const proposed = proposedOrdersOf(described, plannedMonths(described));
  yield;
  // Trying an order of stores is slow, and can only raise its count. So it is tried here only if no store seems to lack.
  const lacksStores = proposed.some(({ component, short }) => component === 'tikv' && short !== null);
  const needs = lacksStores ? proposed : yield* findingOrders(described, plannedMonths(described));
  const missingNodeFaults = needs.flatMap((need): UnmetCondition[] => {
    const { component, count, present, short } = need;
    if (short === null) return [];
    const unmet = orderTrouble(described, [markedIfGuessed(described, need, plannedMonths(described))]);
    if (!unmet) return [];
    // Of two equal orders, the one that is due earlier is worse.
    const amount = count.mid - present - short.month / (plannedMonths(described) + 1);
    // The sentence shows a range of node counts, which takes two more searches. Most faults are old and never shown.
    return [
      withFields(
        { ...faultOf('nodes', unmet), part: component, amount },
        lazyFields({
          why: () => needSentence(ordersOf(described).find((order) => order.component === component) ?? need),
        }),
      ),
    ];
  });
  const memoryFaults = memoryTroubles(described).map(([part, unmet]) => ({
    ...faultOf('memory', unmet),
    part,
    isFatal: unmet.status === 'failed',
  }));
  const { checks, losses } = judgeOrders(described, needs, plannedMonths(described), []);
  // Today's losses are compared level by level. Only their repair also depends on the horizon.
  const otherFaults = checks
    .filter((check) => check.what === 'repair' || (check.what !== 'nodes' && !losses.includes(check)))
    .flatMap(({ what, trouble: unmet }) => (unmet ? faultOf(what, unmet) : []));
  return [...missingNodeFaults, ...memoryFaults, ...otherFaults];
}

function faultOf(what: string, { status, amount = 0, headlines: [headline] }: Trouble): UnmetCondition {
  return {
    what,
    status,
    amount,
    isFatal: false,
    why: message(messages.sentence, { order: headline ?? what }),
  };
}
