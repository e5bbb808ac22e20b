/**
 * Searches the remedy of each kind for a shortage of capacity. Each is tried on a proposal, an edited copy of the cluster's files, and is
 * offered only if `size` then finds no shortage that another remedy would end. So the price and the date are those that the edited files give.
 */

import { poolShortageOf } from '../../answers/size/memory/pools';
import { proposedOrdersOf } from '../../answers/size/needs';
import type { Order } from '../../answers/size/order';
import { noCountTrouble } from '../../answers/size/out-of-reach';
import { isLackOfCapacity, isShortage } from '../../answers/size/outcome';
import { trialSize } from '../../answers/size/quick-size';
import { ordersOf } from '../../answers/size/verdict/accepted-orders';
import { relievesDisk } from '../../answers/size/verdict/disks';
import { withFields } from '../../base/collections/lazy-fields';
import { groupBy } from '../../base/collections/maps';
import { localized, type Message, message, render, tr, type Wording } from '../../base/messages/message';
import { asClause, listOf, paragraph } from '../../base/messages/punctuation';
import { rendered, unpublished } from '../../base/messages/rendered';
import { clusterErrors } from '../../check/analyse';
import { capacityStep, mergeStep, spaceStep } from '../../generate/what-if/default-steps';
import { fasterDisksStep } from '../../generate/what-if/faster-disks';
import {
  cacheStep,
  isolationStep,
  poolStep,
  preferencesStep,
  type RemedyStep,
  replaceStep,
  type Upgrade,
  upgradeSteps,
} from '../../generate/what-if/remedy-steps';
import { horizonOf } from '../../input/formats/plan/period';
import { isTrialCluster } from '../../input/formats/plan/trial-cluster';
import { budgetsOf } from '../../model/budgets/budgets';
import { rolesShortOfMemory } from '../../model/budgets/memory/observed';
import { type Description, describeCluster } from '../../model/description/describe';
import { type Condition, markOf } from '../../model/results/outcome';
import type { Remedy, RemedyKind } from '../../model/results/remedy';
import type { Component } from '../../model/results/resource';
import type { QuickSizeResult } from '../../model/results/size-result';
import { isWorse } from '../../model/results/verdict';
import { roleOf } from '../../model/sizing/components';
import { lackOfNodes } from '../../workspace/kubectl/grown-pools';
import type { OpenedCluster, Proposal } from '../../workspace/proposal/proposal';
import { type Attempt, addedNodes, withOrders, withStep } from './attempt';
import { type Effect, effectOf, type RemedyOptions } from './effect';
import { maxGrowthFactor, priceOf } from './offered-remedies';

const messages = {
  remains: tr('Regionwise tried more nodes and larger nodes, but this problem remains: {reason}.'),
  missed: tr('The objective is missed even with the new nodes: {reason}.'),
  instead: tr('{drawback} Instead, you could {other}.'),
  noMemory: tr('{drawback} More memory was not found to help.'),
  noDisks: tr('{drawback} Faster disks were not found to help.'),
  openQuorum: tr('This remains open afterwards: {reason}.'),
  untried: tr(
    'The new nodes could not be tried in these files.<cli> `regionwise design --from` plans a larger cluster.</cli>',
  ),
};

/** A remedy with the edited files that it leads to. */
export interface TriedRemedy {
  readonly remedy: Remedy;
  readonly proposal: Proposal;
  /** The files with all changes except the new nodes. */
  readonly withoutNodes: Proposal;
  /** How many of the shortages that remain rest on no guess. */
  readonly provenRemains: number;
}

export const described = ({ cluster, plan }: OpenedCluster) => describeCluster(cluster, plan);
const holdsData = (component: Component) => component === 'tikv' || roleOf(component) === 'tiflash';

/** Why an attempt is no remedy. `what` is the condition that it leaves. */
export interface Obstacle {
  readonly what?: string;
  readonly why?: Message;
}

/** Joins clauses that start in lower case into a title. */
export function titleOf(clauses: readonly Message[]): Message {
  return localized((language) =>
    render(listOf(clauses), language).replace(/^[a-z]/, (first) => first.toUpperCase()),
  );
}

/** Words some steps of a remedy. `cautions` stand before their drawbacks. */
function wordsOf(kind: RemedyKind, steps: Attempt['steps'], cautions: readonly Wording[]) {
  const settings = steps.flatMap((step) => step.settings ?? []);
  const drawbacks = steps
    .filter(({ addsNodes }) => !addsNodes || kind === 'nodes')
    .flatMap(({ drawback }) => drawback ?? []);
  return {
    title: titleOf(steps.map(({ title }) => title)),
    ...(settings.length > 0 && { settings: paragraph(settings) }),
    drawback: paragraph([...cautions, ...drawbacks]),
  };
}

export class RemedySearch {
  /** Why the last attempt that was judged is no remedy. */
  obstacle: Obstacle;
  private readonly unchanged: Attempt;
  private readonly horizon: number;

  constructor(
    private readonly start: Proposal,
    /** The cluster of `start`, perhaps with a dump of its stores. */
    private readonly today: Description,
    private readonly before: QuickSizeResult,
    private readonly options: RemedyOptions,
  ) {
    this.horizon = options.horizon ?? horizonOf(start.plan);
    this.obstacle = before.needs.some(({ short }) => short) ? { why: message(messages.untried) } : {};
    this.unchanged = { proposal: start, steps: [] };
  }

  /** Returns the remedy of a kind. If it leaves a shortage of memory, it also lowers the caches. */
  tried(kind: RemedyKind): TriedRemedy | undefined {
    if (kind === 'nodes') return this.judged(kind, this.unchanged);
    const attempt = this[kind]();
    return kind === 'machines' && this.lacksDiskSpeed()
      ? this.forDiskSpeed(attempt)
      : this.completed(kind, attempt);
  }

  /**
   * Returns the attempt with faster disks or with more memory. The one that leaves less undone wins, then the cheaper,
   * then the one that adds fewer nodes. On a tie the disks win, because the effect of memory is only estimated.
   */
  private forDiskSpeed(start: Attempt): TriedRemedy | undefined {
    const ways = [
      this.best(start, [() => fasterDisksStep(start.proposal, this.horizon)]),
      this.best(start, upgradeSteps(start.proposal, 'tikv', 'memory')),
    ];
    const [disks, memory] = ways.map((way) => {
      const tried = way === start ? undefined : this.completed('machines', way);
      return tried && { ...tried, added: addedNodes(this.shortOrders(way.proposal)) };
    });
    const [chosen, other] = [disks ?? [], memory ?? []]
      .flat()
      .sort(
        (a, b) =>
          a.remedy.remains.length - b.remedy.remains.length ||
          priceOf(a.remedy) - priceOf(b.remedy) ||
          a.added - b.added,
      );
    if (chosen === undefined) return this.completed('machines', start);
    const { remedy } = chosen;
    const drawback = message(other ? messages.instead : disks ? messages.noMemory : messages.noDisks, {
      drawback: remedy.drawback,
      other: asClause(other?.remedy.title ?? ''),
    });
    const words = { drawback: render(drawback, this.options.language), [unpublished]: undefined };
    return { ...chosen, remedy: withFields(remedy, words) };
  }

  private completed(kind: RemedyKind, attempt: Attempt): TriedRemedy | undefined {
    if (attempt.steps.length === 0) return undefined;
    const first = this.judged(kind, attempt);
    const isComplete = first?.remedy.remains.length === 0;
    const withCaches = isComplete || kind === 'setting' ? attempt : this.withCaches(attempt);
    return (withCaches === attempt ? undefined : this.judged(kind, withCaches)) ?? first;
  }

  private withCaches(attempt: Attempt): Attempt {
    const step = markOf(this.before, 'memory') === undefined ? undefined : cacheStep(attempt.proposal);
    return withStep(attempt, step) ?? attempt;
  }

  private setting(): Attempt {
    // A setting that causes the shortage comes first, because the other steps may not be needed without it.
    const withDefaults = [mergeStep, ...(this.lacksDisks() ? [capacityStep, spaceStep] : [])].reduce(
      (attempt, stepOf) => {
        const step = stepOf(attempt.proposal);
        return step ? this.best(attempt, [() => step]) : attempt;
      },
      this.unchanged,
    );
    const withLimits = this.withCaches(withDefaults);
    const withCaches = withStep(withLimits, poolStep(withLimits.proposal, this.horizon)) ?? withLimits;
    const costsQuorum = this.before.needs.some((need) => need.costsQuorum);
    const attempt = (costsQuorum && withStep(withCaches, preferencesStep(withCaches.proposal))) || withCaches;
    return this.lacksDisks() ? this.best(attempt, [() => isolationStep(attempt.proposal)]) : attempt;
  }

  private objective(): Attempt {
    return this.lacksDisks() ? this.best(this.unchanged, [() => replaceStep]) : this.unchanged;
  }

  private machines(): Attempt {
    const { needs, budgets } = this.before;
    const scarce = [
      ...needs.flatMap(({ component, because, short }): [Component, Upgrade][] => {
        const resource = because === 'disk-space' ? 'disk' : because;
        return short && (resource === 'disk' || resource === 'cpu' || resource === 'memory')
          ? [[component, resource]]
          : [];
      }),
      ...budgets.flatMap(({ status, resource, components }): [Component, Upgrade][] =>
        isShortage(status) &&
        resource !== 's3' &&
        (resource !== 'disk' || components.some(holdsData) || needs.every(({ short }) => !short))
          ? components.map((component) => [component, resource])
          : [],
      ),
      ...this.smallMachines(this.start),
      ...this.shortOfMemory(this.start).map((role): [Component, Upgrade] => [role, 'memory']),
    ];
    return this.upgraded(this.unchanged, scarce);
  }

  /**
   * Upgrades what no new node relieves: the disks without data, and PD's cores. This comes after the order, because
   * Prometheus needs more room for more stores.
   */
  private withOtherUpgrades(attempt: Attempt): Attempt {
    const scarce = budgetsOf(this.described(attempt.proposal), this.horizon).flatMap(
      ({ status, resource, components }): [Component, Upgrade][] =>
        resource === 'disk' && isShortage(status) && !components.some(holdsData)
          ? components.map((component) => [component, resource])
          : [],
    );
    return this.upgraded(attempt, [...scarce, ...this.smallMachines(attempt.proposal)]);
  }

  private smallMachines(proposal: Proposal): [Component, Upgrade][] {
    return proposedOrdersOf(this.described(proposal), this.horizon).flatMap(
      ({ component, larger }): [Component, Upgrade][] => (larger ? [[component, 'cpu']] : []),
    );
  }

  /** Returns the attempt with the smallest useful upgrade of each scarce resource. */
  private upgraded(start: Attempt, scarce: readonly [Component, Upgrade][]): Attempt {
    return [
      ...groupBy(scarce, ([component, resource]) => `${roleOf(component)} ${resource}`).values(),
    ].reduce(
      (attempt, [[component, resource]]) =>
        this.best(attempt, upgradeSteps(attempt.proposal, roleOf(component), resource)),
      start,
    );
  }

  /** Adds the nodes that an attempt still needs. Returns its remedy, or undefined if the result is not good enough. */
  private judged(kind: RemedyKind, withoutNodes: Attempt): TriedRemedy | undefined {
    const orders = this.shortOrders(withoutNodes.proposal);
    const ordered = withOrders(withoutNodes, orders);
    // More stores end a trial, and the cluster then needs spare TiDB and PD too.
    const isTrial = isTrialCluster(this.start.cluster, this.start.plan);
    const spares = ordered && isTrial ? this.shortOrders(ordered.proposal) : [];
    const newOrders = spares.filter((spare) =>
      orders.every(({ component }) => component !== spare.component),
    );
    const withNodes = newOrders.length > 0 ? withOrders(withoutNodes, [...orders, ...newOrders]) : ordered;
    if (withNodes === undefined || withNodes.steps.length === 0) return undefined;
    const attempt = this.withOtherUpgrades(withNodes);
    const { proposal } = attempt;
    const after = trialSize(described(proposal), this.options);
    // While nodes are missing, `size` judges neither the objectives nor a guessed or missing load. A condition that only
    // appears afterwards as unknown is therefore not worse.
    const isWorseNow = ({ what, status }: Condition) =>
      isWorse(status, markOf(this.before, what) ?? 'ok') &&
      (status === 'failed' || !/^objectives\.|^machines$|^(query|tiflash)-load$/.test(what));
    const errorCount = ({ cluster, workspace }: Proposal) => clusterErrors(cluster, workspace).length;
    const { conditions } = after.outcome;
    const remaining = conditions.find(isLackOfCapacity) ?? conditions.find(isWorseNow);
    if (remaining !== undefined)
      this.obstacle = {
        what: remaining.what,
        why: message(remaining.what.startsWith('objectives.') ? messages.missed : messages.remains, {
          reason: remaining.reason ?? '',
        }),
      };
    // Other shortages may remain, but not that of nodes, and at least one must end.
    const remains = conditions.filter(isLackOfCapacity);
    const helps =
      remains.length < this.before.outcome.conditions.filter(isLackOfCapacity).length &&
      remains.every(({ what }) => what !== 'nodes' && what !== 'repair');
    if (!helps || conditions.some(isWorseNow) || errorCount(proposal) > errorCount(this.start))
      return undefined;
    const remedy = this.remedyOf(kind, attempt, withoutNodes.proposal, after);
    const provenRemains = remains.filter(({ guess }) => guess === undefined).length;
    return { proposal, withoutNodes: withoutNodes.proposal, remedy, provenRemains };
  }

  private remedyOf(
    kind: RemedyKind,
    { proposal, steps }: Attempt,
    withoutNodes: Proposal,
    after: QuickSizeResult,
  ): Remedy {
    const { language } = this.options;
    const effect = effectOf(proposal, this.before, after, this.options, this.described(withoutNodes));
    const multiplies = after.needs.some(({ component, present }) =>
      this.before.needs.some(
        (need) =>
          need.component === component && need.present > 0 && present > maxGrowthFactor * need.present,
      ),
    );
    // Survival preferences keep apart only the replicas of one rule, so they may not secure the quorum.
    const openQuorums = this.before.needs.some(({ costsQuorum }) => costsQuorum)
      ? after.outcome.conditions.filter(({ what, status }) => what === 'quorums' && status !== 'ok')
      : [];
    const cautions = [
      ...openQuorums.map(({ reason = '' }) => message(messages.openQuorum, { reason })),
      // A proposal whose pools have grown says so itself, and no longer has today's Nodes.
      ...(this.start.options.growsPools ? [] : lackOfNodes(proposal.cluster, this.start.cluster)),
    ];
    const memory = steps.filter(({ fitsMemory }) => fitsMemory);
    const rest = steps.filter(({ fitsMemory }) => !fitsMemory);
    const remedy = {
      kind,
      ...wordsOf(kind, steps, cautions),
      changes: steps.flatMap(({ changes }) => changes),
      ...(multiplies && { isOutOfProportion: true as const }),
      ...(steps.some(({ givesUpSafety }) => givesUpSafety) && { givesUpSafety: true as const }),
      ...(memory.length > 0 &&
        rest.length > 0 && {
          [unpublished]: { memory: wordsOf(kind, memory, []), rest: wordsOf(kind, rest, cautions) },
        }),
      remains: after.outcome.conditions.filter(isLackOfCapacity).map(({ reason = '' }) => reason),
    };
    return withFields(rendered<Omit<Remedy, keyof Effect>>(remedy, language), effect);
  }

  /** Returns the attempt with the first of the steps that leaves least to do, or unchanged if no step helps. */
  private best(attempt: Attempt, steps: readonly (() => RemedyStep | undefined)[]): Attempt {
    let [best, least] = [attempt, this.shortfallOf(attempt.proposal)];
    for (const step of steps) {
      const next = least > 0 ? withStep(attempt, step()) : undefined;
      const shortfall = next ? this.shortfallOf(next.proposal) : least;
      if (next !== undefined && shortfall < least) [best, least] = [next, shortfall];
    }
    return best;
  }

  /** Counts what a proposal still lacks: the missing nodes, and the machines that are too small although no node is missing. */
  private shortfallOf(proposal: Proposal): number {
    if (noCountTrouble(this.described(proposal), this.horizon) !== undefined) return Number.MAX_VALUE;
    const orders = this.shortOrders(proposal);
    const smallParts = budgetsOf(this.described(proposal), this.horizon).filter(
      ({ status, resource, components }) =>
        isShortage(status) &&
        (resource === 'memory' ||
          !relievesDisk(
            orders.map(({ component }) => component),
            components,
          )),
    );
    return (
      addedNodes(orders) +
      smallParts.length +
      this.smallMachines(proposal).length +
      this.shortOfMemory(proposal).length
    );
  }

  private described(proposal: Proposal): Description {
    return proposal === this.start ? this.today : described(proposal);
  }

  /** Returns the roles whose memory is short by a measurement, or for the connections, although their budgets hold. */
  private shortOfMemory(proposal: Proposal): Component[] {
    const cluster = this.described(proposal);
    return [
      ...rolesShortOfMemory(cluster),
      ...(poolShortageOf(cluster, this.horizon) ? ['tidb' as const] : []),
    ];
  }

  private shortOrders(proposal: Proposal): Order[] {
    return ordersOf(this.described(proposal), this.horizon).filter(({ short }) => short !== null);
  }

  private lacksDiskSpeed(): boolean {
    return (
      isShortage(markOf(this.before, 'disk-speed') ?? 'ok') ||
      this.before.needs.some(
        ({ component, short, because }) =>
          component === 'tikv' && short && (because === 'iops' || because === 'disk-bandwidth'),
      )
    );
  }

  private lacksDisks(): boolean {
    return (
      this.before.needs.some(({ short, because }) => short && because === 'disk-space') ||
      markOf(this.before, 'repair') === 'warning'
    );
  }
}
