/**
 * Finds the remedies for a shortage of capacity. Each is tried on a proposal, an edited copy of the cluster's files, and is
 * offered only if `size` then finds no shortage. So the price and the date are those that the edited files give.
 */

import { hasLearnersAmongVoters } from '../../answers/judge/losses';
import { defaultHorizon } from '../../answers/size/count-nodes';
import { lastingOrdersOf } from '../../answers/size/lasting';
import { ordersOf } from '../../answers/size/needs';
import type { Order } from '../../answers/size/order';
import { hasAdviceToTry, isLackOfCapacity, isShortage, lacksCapacity } from '../../answers/size/outcome';
import { quickSize } from '../../answers/size/quick-size';
import { relievesDisk } from '../../answers/size/verdict/disks';
import { groupBy } from '../../base/collections/maps';
import { sum } from '../../base/collections/sum';
import { localized, type Message, message, render, tr } from '../../base/messages/message';
import { listOf, paragraph } from '../../base/messages/punctuation';
import { rendered, type Unrendered } from '../../base/messages/rendered';
import type { Steps } from '../../base/steps';
import { clusterErrors } from '../../check/analyse';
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
import { describeCluster } from '../../model/description/describe';
import { type Condition, markOf } from '../../model/results/outcome';
import { type Remedy, type RemedyKind, remedyKinds } from '../../model/results/remedy';
import type { Component } from '../../model/results/resource';
import type { QuickSizeResult, SizeResult } from '../../model/results/size-result';
import { isWorse } from '../../model/results/verdict';
import { roleOf } from '../../model/sizing/components';
import { asToday, type Proposal } from '../../workspace/proposal/proposal';
import { effectOf, type RemedyOptions } from './effect';

const messages = {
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

/** A remedy with the edited files that it leads to. */
export interface TriedRemedy {
  readonly remedy: Remedy;
  readonly proposal: Proposal;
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

/** A proposal with the steps that led to it. `addsNodes` marks the step of an order. */
interface Attempt {
  readonly proposal: Proposal;
  readonly steps: readonly (RemedyStep & { readonly addsNodes?: true })[];
}

const described = ({ cluster, plan }: Proposal) => describeCluster(cluster, plan);
const addedNodes = (orders: readonly Order[]) => sum(orders.map(({ count, present }) => count.mid - present));

/**
 * Returns at most one remedy of each kind, the cheapest first and `objective` last. `proposal` must have no dump of the
 * stores, which would override the edits. A kind that saves nothing against more nodes is left out.
 */
export function* remediesOf(proposal: Proposal, options: RemedyOptions): Steps<Remedies> {
  const start = asToday(proposal);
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

/** Joins clauses that start in lower case into a title. */
export function titleOf(clauses: readonly Message[]): Message {
  return localized((language) =>
    render(listOf(clauses), language).replace(/^[a-z]/, (first) => first.toUpperCase()),
  );
}

class RemedySearch {
  readonly unchanged: Attempt;
  /** Why the last attempt that was judged is no remedy. */
  obstacle: { readonly what?: string; readonly why: Message; readonly costsQuorum?: boolean } = {
    why: message(messages.untried),
  };
  private readonly horizon: number;

  constructor(
    private readonly start: Proposal,
    private readonly before: QuickSizeResult,
    private readonly options: RemedyOptions,
  ) {
    this.unchanged = { proposal: start, steps: [] };
    this.horizon = options.horizon ?? defaultHorizon;
  }

  setting(): Attempt {
    const caches = markOf(this.before, 'memory') === undefined ? undefined : cacheStep(this.start);
    const attempt = withStep(this.unchanged, caches) ?? this.unchanged;
    return this.lacksDisks() ? this.best(attempt, [() => isolationStep(attempt.proposal)]) : attempt;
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
        this.best(attempt, upgradeSteps(attempt.proposal, roleOf(component), resource)),
      this.unchanged,
    );
  }

  /** Adds the nodes that an attempt still needs. Returns its remedy, or undefined if the result is not good enough. */
  judged(kind: RemedyKind, withoutNodes: Attempt): TriedRemedy | undefined {
    const orders = this.shortOrders(withoutNodes.proposal);
    if (addedNodes(orders) > maxAddedNodes) return undefined;
    const attempt =
      orders.length === 0
        ? withoutNodes
        : withStep(withoutNodes, orderStep(withoutNodes.proposal, orders), true);
    if (attempt === undefined) return undefined;
    const { proposal } = attempt;
    const after = quickSize(described(proposal), this.options);
    if (!after.ok) return undefined;
    // While nodes are missing, `size` judges neither the objectives nor a guessed or missing load. A condition that only
    // appears afterwards as unknown is therefore not worse.
    const isWorseNow = ({ what, status }: Condition) =>
      isWorse(
        status,
        markOf(this.before, what) ??
          (/^objectives\.|^machines$|^(query|tiflash)-load$/.test(what) ? 'unknown' : 'ok'),
      );
    const errorCount = ({ cluster, workspace }: Proposal) => clusterErrors(cluster, workspace).length;
    const { conditions } = after.result.outcome;
    const remaining = conditions.find(isLackOfCapacity) ?? conditions.find(isWorseNow);
    // PD's balancing keeps apart only the copies of one rule. In a zone that has grown, those of several rules can meet.
    const lostQuorum = conditions.find((one) => one.what === 'quorums' && isWorseNow(one));
    if (lostQuorum !== undefined && proposal.cluster.placement)
      this.obstacle = {
        costsQuorum: true,
        why: message(
          hasLearnersAmongVoters(described(proposal))
            ? messages.costsQuorumWithLearners
            : messages.costsQuorum,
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
    if (remaining !== undefined || errorCount(proposal) > errorCount(this.start)) return undefined;
    return { proposal, remedy: rendered(this.remedyOf(kind, attempt, after.result), this.options.language) };
  }

  private remedyOf(
    kind: RemedyKind,
    { proposal, steps }: Attempt,
    after: QuickSizeResult,
  ): Unrendered<Remedy> {
    const { purchases, ...effect } = effectOf(proposal, this.before, after, this.options);
    return {
      kind,
      title: titleOf(steps.map(({ title }) => title)),
      changes: steps.flatMap(({ changes }) => changes),
      ...effect,
      drawback: paragraph(
        steps.filter(({ addsNodes }) => !addsNodes || kind === 'nodes').map(({ drawback }) => drawback),
      ),
      purchases,
    };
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
    const orders = this.shortOrders(proposal);
    const smallMachines = budgetsOf(described(proposal), this.horizon).filter(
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
      ordersOf(described(proposal), this.horizon).filter(({ larger }) => larger).length
    );
  }

  private shortOrders(proposal: Proposal): Order[] {
    return lastingOrdersOf(described(proposal), this.horizon).filter(({ short }) => short !== null);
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
  { proposal, steps }: Attempt,
  step: RemedyStep | undefined,
  addsNodes?: true,
): Attempt | undefined {
  const next = step && withControlEdits(proposal, step.edits);
  if (step === undefined || !next?.ok || newError(proposal, next.result) !== undefined) return undefined;
  return {
    proposal: next.result,
    steps: [...steps, { ...step, ...(addsNodes && { addsNodes }) }],
  };
}
