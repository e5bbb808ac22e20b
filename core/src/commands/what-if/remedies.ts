/**
 * Finds the remedies for a shortage of capacity. Each is tried on a draft, an edited copy of the cluster's files, and is
 * offered only if `size` then finds no shortage. So the price and the date are those that the edited files give.
 */

import { hasLearnersAmongVoters } from '../../answers/judge/losses';
import { defaultHorizon } from '../../answers/size/count-nodes';
import { dateAfter } from '../../answers/size/dates';
import { lastingOrdersOf } from '../../answers/size/lasting';
import { ordersOf } from '../../answers/size/needs';
import { machineText, type Order } from '../../answers/size/order';
import {
  capacityConditions,
  hasAdviceToTry,
  isLackOfCapacity,
  isShortage,
  lacksCapacity,
} from '../../answers/size/outcome';
import { cents, followsHardware, monthlyPrice, oneTimePrice } from '../../answers/size/prices/bill';
import { machineTypeOf, newNodePrice } from '../../answers/size/prices/machines';
import { quickSize } from '../../answers/size/quick-size';
import { relievesDisk } from '../../answers/size/verdict/disks';
import { groupBy } from '../../base/collections/maps';
import { sum } from '../../base/collections/sum';
import { localized, type Message, message, render, tr } from '../../base/messages/message';
import { listOf, paragraph } from '../../base/messages/punctuation';
import { rendered, type Unrendered } from '../../base/messages/rendered';
import type { Steps } from '../../base/steps';
import { clusterErrors } from '../../check/analyse';
import type { Draft } from '../../generate/what-if/draft';
import { newError } from '../../generate/what-if/read-back';
import {
  cacheStep,
  isolationStep,
  orderStep,
  type RemedyStep,
  replaceStep,
  type Upgrade,
  upgradeSteps,
} from '../../generate/what-if/remedy-steps';
import { withControlEdits } from '../../generate/what-if/rewrite';
import { budgetsOf } from '../../model/budgets/budgets';
import { hasGrowth } from '../../model/capacity/limit/deciding';
import { describeCluster } from '../../model/description/describe';
import { type Condition, markOf } from '../../model/results/outcome';
import { type Purchase, type Remedy, type RemedyKind, remedyKinds } from '../../model/results/remedy';
import type { Component } from '../../model/results/resource';
import type { QuickSizeResult, SizeResult } from '../../model/results/size-result';
import { isWorse } from '../../model/results/verdict';
import { componentNames, roleOf } from '../../model/sizing/components';
import { familiesOf } from '../../model/sizing/families';
import { lastingOf } from './lasting';
import type { ProspectOptions } from './prospects';

const messages = {
  until: tr('until {when}'),
  noGrowth: tr('without growth'),
  typed: tr('{name} node with {machine} ({machineType})'),
  node: tr('{name} node with {machine}'),
  remains: tr('More or larger nodes were not found to end the shortage. This remains: {reason}.'),
  missed: tr('The plan’s objective is missed even with the new nodes: {reason}.'),
  costsQuorum: tr(
    'Change the placement rules first: for example, keep followers out of the leader’s zone. With new nodes alone: {reason}.',
  ),
  costsQuorumWithLearners: tr(
    'Change the placement rules first: for example, replace the voters’ rule with one for each zone. With new nodes alone: {reason}.',
  ),
  timestamps: tr(
    'No purchase ends the shortage, because one PD hands out all timestamps. Split the workload over several clusters.',
  ),
  hotRegion: tr(
    'No purchase ends the shortage, because one Region takes all inserts of a table. Change the table’s key.',
  ),
  untried: tr(
    'The order could not be tried on these files. `regionwise design --from` plans a larger cluster.',
  ),
};

/** A remedy that adds more nodes than this is a new design, and is not tried. */
const maxAddedNodes = 500;

export interface RemedyOptions extends ProspectOptions {
  /** The months for which a remedy must last. Default: 12. */
  readonly horizon?: number | undefined;
}

/** A remedy with the edited files that it leads to. */
export interface TriedRemedy {
  readonly remedy: Remedy;
  readonly draft: Draft;
}

export interface Remedies extends Pick<SizeResult, 'noRemedy' | 'costsQuorum'> {
  readonly tried: readonly TriedRemedy[];
}

/** Returns the fields that the remedies add to the result of `size`. */
export function remedyFields({
  tried,
  ...rest
}: Remedies): Pick<SizeResult, 'remedies' | 'noRemedy' | 'costsQuorum'> {
  return { remedies: tried.map(({ remedy }) => remedy), ...rest };
}

/** A draft with the steps that led to it. Each step has the draft from which it started. */
interface Attempt {
  readonly draft: Draft;
  readonly steps: readonly (RemedyStep & {
    readonly from: Draft;
    readonly to: Draft;
    readonly orders?: readonly Order[];
  })[];
}

const described = ({ cluster, plan }: Draft) => describeCluster(cluster, plan);
const addedNodes = (orders: readonly Order[]) => sum(orders.map(({ count, present }) => count.mid - present));

/**
 * Returns at most one remedy of each kind, the cheapest first and `objective` last. `start` must have no dump of the
 * stores, which would override the edits. A kind that saves nothing against more nodes is left out.
 */
export function* remediesOf(start: Draft, options: RemedyOptions): Steps<Remedies> {
  const before = quickSize(described(start), options);
  if (!before.ok || !hasAdviceToTry(before.result, start.cluster)) return { tried: [] };
  const none = (why: Message) => ({ tried: [], noRemedy: render(why, options.language) });
  if (markOf(before.result, 'hot-region') === 'failed') return none(message(messages.hotRegion));
  if (before.result.uses.some(({ resource, month }) => resource === 'timestamps' && month !== null))
    return none(message(messages.timestamps));
  const search = new RemedySearch(start, before.result, options);
  const byNodes = search.judged('nodes', search.unchanged);
  const found = byNodes ? [byNodes] : [];
  // The order is shown beside any other remedy, so the answer always says if it would cost a quorum.
  const warning = search.obstacle.costsQuorum
    ? { ...none(search.obstacle.why), costsQuorum: true }
    : undefined;
  // An order that rests on an assumption gets only that warning, and no remedies.
  if (!lacksCapacity(before.result.outcome)) return warning ?? { tried: [] };
  for (const kind of ['setting', 'machines', 'objective'] as const) {
    yield;
    const attempt = search[kind]();
    const tried = attempt.steps.length > 0 ? search.judged(kind, attempt) : undefined;
    const [cost, costOfNodes] = [tried?.remedy.costPerMonth, byNodes?.remedy.costPerMonth];
    if (tried !== undefined && !(cost && costOfNodes && cost >= costOfNodes)) found.push(tried);
  }
  const isHot = (markOf(before.result, 'hot-region') ?? 'ok') !== 'ok' && search.obstacle.what === 'machines';
  if (found.length === 0) return warning ?? none(isHot ? message(messages.hotRegion) : search.obstacle.why);
  const priceOf = ({ costPerMonth, costOnce }: Remedy) => costOnce ?? costPerMonth ?? Number.MAX_VALUE;
  found.sort(
    ({ remedy: a }, { remedy: b }) =>
      Number(a.kind === 'objective') - Number(b.kind === 'objective') ||
      priceOf(a) - priceOf(b) ||
      remedyKinds.indexOf(a.kind) - remedyKinds.indexOf(b.kind),
  );
  return { ...warning, tried: found };
}

class RemedySearch {
  readonly unchanged: Attempt;
  /** Why the last attempt that was judged is no remedy. */
  obstacle: { readonly what?: string; readonly why: Message; readonly costsQuorum?: boolean } = {
    why: message(messages.untried),
  };
  private readonly horizon: number;

  constructor(
    private readonly start: Draft,
    private readonly before: QuickSizeResult,
    private readonly options: RemedyOptions,
  ) {
    this.unchanged = { draft: start, steps: [] };
    this.horizon = options.horizon ?? defaultHorizon;
  }

  setting(): Attempt {
    const caches = markOf(this.before, 'memory') === undefined ? undefined : cacheStep(this.start);
    const attempt = withStep(this.unchanged, caches) ?? this.unchanged;
    return this.lacksDisks() ? this.best(attempt, [() => isolationStep(attempt.draft)]) : attempt;
  }

  objective(): Attempt {
    return this.lacksDisks() ? this.best(this.unchanged, [() => replaceStep]) : this.unchanged;
  }

  machines(): Attempt {
    const { needs, budgets } = this.before;
    const scarce = [
      ...needs.flatMap(({ component, because, short }): [Component, Upgrade][] => {
        const resource = because === 'disk-space' ? 'disk' : because;
        return short && (resource === 'disk' || resource === 'cpu' || resource === 'memory')
          ? [[component, resource]]
          : [];
      }),
      ...budgets.flatMap(({ status, resource, components }): [Component, Upgrade][] =>
        isShortage(status) && resource !== 's3' ? components.map((component) => [component, resource]) : [],
      ),
      ...ordersOf(described(this.start), this.horizon).flatMap(
        ({ component, larger }): [Component, Upgrade][] => (larger ? [[component, 'cpu']] : []),
      ),
    ];
    return [
      ...groupBy(scarce, ([component, resource]) => `${roleOf(component)} ${resource}`).values(),
    ].reduce(
      (attempt, [[component, resource]]) =>
        this.best(attempt, upgradeSteps(attempt.draft, roleOf(component), resource)),
      this.unchanged,
    );
  }

  /** Adds the nodes that an attempt still needs. Returns its remedy, or undefined if the result is not good enough. */
  judged(kind: RemedyKind, withoutNodes: Attempt): TriedRemedy | undefined {
    const orders = this.shortOrders(withoutNodes.draft);
    if (addedNodes(orders) > maxAddedNodes) return undefined;
    const attempt =
      orders.length === 0
        ? withoutNodes
        : withStep(withoutNodes, orderStep(withoutNodes.draft, orders), orders);
    if (attempt === undefined) return undefined;
    const { draft } = attempt;
    const after = quickSize(described(draft), this.options);
    if (!after.ok) return undefined;
    // While nodes are missing, `size` judges neither the objectives nor a guessed or missing load. A condition that only
    // appears afterwards as unknown is therefore not worse.
    const isWorseNow = ({ what, status }: Condition) =>
      isWorse(
        status,
        markOf(this.before, what) ??
          (/^objectives\.|^machines$|^(query|tiflash)-load$/.test(what) ? 'unknown' : 'ok'),
      );
    const errorCount = ({ cluster, workspace }: Draft) => clusterErrors(cluster, workspace).length;
    const { conditions } = after.result.outcome;
    const remaining = conditions.find(isLackOfCapacity) ?? conditions.find(isWorseNow);
    // PD's balancing keeps apart only the copies of one rule. In a zone that has grown, those of several rules can meet.
    const lostQuorum = conditions.find((one) => one.what === 'quorums' && isWorseNow(one));
    if (lostQuorum !== undefined && draft.cluster.placement)
      this.obstacle = {
        costsQuorum: true,
        why: message(
          hasLearnersAmongVoters(described(draft)) ? messages.costsQuorumWithLearners : messages.costsQuorum,
          { reason: lostQuorum.reason ?? '' },
        ),
      };
    else if (remaining !== undefined)
      this.obstacle = {
        what: remaining.what,
        why: message(remaining.what.startsWith('objectives.') ? messages.missed : messages.remains, {
          reason: remaining.reason ?? '',
        }),
      };
    if (remaining !== undefined || errorCount(draft) > errorCount(this.start)) return undefined;
    return { draft, remedy: rendered(this.remedyOf(kind, attempt, after.result), this.options.language) };
  }

  private remedyOf(kind: RemedyKind, { draft, steps }: Attempt, after: QuickSizeResult): Unrendered<Remedy> {
    const { month, when } = lastingOf({ size: after }, this.options.language);
    const purchases = steps.flatMap((step) => this.purchasesOf(step));
    const clauses = listOf(steps.map(({ title }) => title));
    const isPriced = steps.every(
      ({ upgrade }) => upgrade === undefined || followsHardware(draft.plan, upgrade.role),
    );
    const costOnce =
      isPriced && (oneTimePrice(described(draft)) ?? 0) - (oneTimePrice(described(this.start)) ?? 0);
    const isUnknown = ([...capacityConditions, 'query-load', 'tiflash-load'] as const).some(
      (what) => markOf(after, what) === 'unknown',
    );
    return {
      kind,
      title: localized((language) =>
        render(clauses, language).replace(/^[a-z]/, (first) => first.toUpperCase()),
      ),
      changes: steps.flatMap(({ changes }) => changes),
      costPerMonth: isPriced ? this.addedPrice(this.start, draft) : null,
      ...(costOnce && { costOnce }),
      untilMonth: month !== undefined && Number.isFinite(month) ? month : null,
      until: !hasGrowth(described(draft).demand)
        ? message(messages.noGrowth)
        : Number.isFinite(month)
          ? message(messages.until, { when })
          : when,
      status: isUnknown ? 'unknown' : 'ok',
      drawback: paragraph(
        steps
          .filter(({ orders }) => orders === undefined || kind === 'nodes')
          .map(({ drawback }) => drawback),
      ),
      purchases,
    };
  }

  private purchasesOf({ from, to, upgrade, orders = [] }: Attempt['steps'][number]): Unrendered<Purchase>[] {
    const dated = (month = 0) => ({ month, date: dateAfter(this.options.today, month) });
    if (upgrade !== undefined) {
      const { role, item, count } = upgrade;
      const need = this.before.needs.find(({ component, short }) => roleOf(component) === role && short);
      const costPerMonth = followsHardware(to.plan, role) ? this.addedPrice(from, to) : null;
      return [{ item, count, ...dated(need?.short?.month), costPerMonth }];
    }
    const { subject } = described(from).demand;
    return orders.map((order) => {
      const [count, price] = [addedNodes([order]), newNodePrice(order, subject)];
      const type = machineTypeOf(order, subject);
      const args = {
        ...type,
        name: componentNames[order.component],
        machine: machineText(order.each, familiesOf(from.cluster, from.plan)),
      };
      return {
        item: message(type.machineType ? messages.typed : messages.node, args),
        count,
        ...dated(order.short?.month),
        costPerMonth: price === undefined ? null : cents(count * price),
      };
    });
  }

  private addedPrice(from: Draft, to: Draft): number | null {
    const [oldPrice, newPrice] = [from, to].map((draft) => monthlyPrice(described(draft), this.horizon));
    return oldPrice === undefined || newPrice === undefined ? null : cents(newPrice - oldPrice);
  }

  /** Returns the attempt with the first of the steps that leaves least to do, or unchanged if no step helps. */
  private best(attempt: Attempt, steps: readonly (() => RemedyStep | undefined)[]): Attempt {
    let [best, least] = [attempt, this.shortfallOf(attempt.draft)];
    for (const step of steps) {
      const next = least > 0 ? withStep(attempt, step()) : undefined;
      const shortfall = next ? this.shortfallOf(next.draft) : least;
      if (next !== undefined && shortfall < least) [best, least] = [next, shortfall];
    }
    return best;
  }

  /** Counts what a draft still lacks: the missing nodes, and the machines that are too small although no node is missing. */
  private shortfallOf(draft: Draft): number {
    const orders = this.shortOrders(draft);
    const smallMachines = budgetsOf(described(draft), this.horizon).filter(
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
      smallMachines.length +
      ordersOf(described(draft), this.horizon).filter(({ larger }) => larger).length
    );
  }

  private shortOrders(draft: Draft): Order[] {
    return lastingOrdersOf(described(draft), this.horizon).filter(({ short }) => short !== null);
  }

  private lacksDisks(): boolean {
    return (
      this.before.needs.some(({ short, because }) => short && because === 'disk-space') ||
      markOf(this.before, 'repair') === 'warning'
    );
  }
}

/** Returns the attempt after one more step, or undefined if there is no step or the files cannot take it. */
function withStep(
  { draft, steps }: Attempt,
  step: RemedyStep | undefined,
  orders?: readonly Order[],
): Attempt | undefined {
  const next = step && withControlEdits(draft, step.edits);
  if (step === undefined || !next?.ok || newError(draft, next.result) !== undefined) return undefined;
  return {
    draft: next.result,
    steps: [...steps, { ...step, from: draft, to: next.result, ...(orders && { orders }) }],
  };
}
