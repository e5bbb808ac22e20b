/**
 * Searches the remedy of each kind for a shortage of capacity. Each is tried on a proposal, an edited copy of the cluster's files, and is
 * offered only if `size` then finds no shortage that another remedy would end. So the price and the date are those that the edited files give.
 */

import { isLackOfCapacity } from '../../answers/conditions/shortage';
import { trialSize } from '../../answers/size/quick-size';
import { withFields } from '../../base/collections/lazy-fields';
import { once, remembered } from '../../base/collections/remembered';
import { localized, type Message, message, render, tr, type Wording } from '../../base/messages/message';
import { asClause, listOf, paragraph } from '../../base/messages/punctuation';
import { rendered } from '../../base/messages/rendered';
import { clusterErrors } from '../../check/analyse';
import { horizonOf } from '../../input/formats/plan/period';
import { isTrialCluster } from '../../input/formats/plan/trial-cluster';
import type { Description } from '../../model/description/describe';
import { type Condition, markOf } from '../../model/results/outcome';
import type { Remedy, RemedyKind } from '../../model/results/remedy';
import type { QuickSizeResult } from '../../model/results/size-result';
import { isWorse } from '../../model/results/verdict';
import { lackOfNodes } from '../../workspace/kubectl/grown-pools';
import type { Proposal } from '../../workspace/proposal/proposal';
import { descriptionOf } from '../../workspace/proposal/proposal';
import { addedNodes, type TriedProposal, withOrders } from './attempt';
import { Cures } from './cures';
import { effectOf, type RemedyEffect, type RemedyOptions } from './effect';
import { isOutOfProportion, priceOf } from './offered-remedies';

const messages = {
  remains: tr('Regionwise tried more nodes and larger nodes, but this problem remains: {reason}.'),
  missed: tr('The objective is missed even with the new nodes: {reason}.'),
  instead: tr('{drawback} A further option is to {other}.'),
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
  /** The unedited files, and the steps that lead from them to `proposal`. */
  readonly start: Proposal;
  readonly steps: TriedProposal['steps'];
  /** The files with all changes except the new nodes. */
  readonly withoutNodes: Proposal;
  /** How many of the shortages that remain rest on no guess. */
  readonly provenRemains: number;
}

/** Why an attempt is no remedy. `what` is the condition that it leaves. */
export interface RemedyObstacle {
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
function wordsOf(steps: TriedProposal['steps'], cautions: readonly Wording[]) {
  const settings = steps.flatMap((step) => step.settings ?? []);
  const drawbacks = steps.flatMap(({ drawback }) => drawback ?? []);
  return {
    title: titleOf(steps.map(({ title }) => title)),
    ...(settings.length > 0 && { settings: paragraph(settings) }),
    drawback: paragraph([...cautions, ...drawbacks]),
  };
}

export class RemedySearch {
  /** Why the last attempt that was judged is no remedy. */
  obstacle: RemedyObstacle;
  readonly cures: Cures;
  private readonly descriptionOf: (proposal: Proposal) => Description;
  private readonly nodes = once(() => this.judged('nodes', this.cures.unchanged));
  private readonly setting = once(() => this.completed('setting', this.cures.setting()));
  private readonly objective = once(() => this.completed('objective', this.cures.objective()));
  /** The mix and the option in which every machine grows are often the same attempt. */
  private readonly withMachines = remembered((attempt: TriedProposal) => this.completed('machines', attempt));
  private readonly horizon: number;

  constructor(
    private readonly start: Proposal,
    /** The cluster of `start`, perhaps with a dump of its stores. */
    today: Description,
    private readonly before: QuickSizeResult,
    private readonly options: RemedyOptions,
  ) {
    this.horizon = options.horizon ?? horizonOf(start.plan);
    this.obstacle = before.needs.some(({ short }) => short) ? { why: message(messages.untried) } : {};
    this.descriptionOf = (proposal) => (proposal === start ? today : descriptionOf(proposal));
    this.cures = new Cures(start, this.descriptionOf, before, this.horizon, options.language);
  }

  /** Returns the remedy of a kind. If it leaves a shortage of memory, it also lowers the caches. */
  tried(kind: RemedyKind): TriedRemedy | undefined {
    return this[kind]();
  }

  /**
   * Returns the mix of the cheapest cures, if it changes a machine. Otherwise the other kinds have the cheapest cures
   * already, and this one is their alternative in which every machine grows. That also stands in for a mix that fails.
   */
  private machines(): TriedRemedy | undefined {
    const { cures } = this;
    const mix = cures.cheapestMix(!cures.givesUpSafety('setting') && this.setting() !== undefined);
    const speedsUp =
      cures.weighsMachines(mix, 'tikv') &&
      cures.forDiskSpeed(mix).some((way) => way && cures.beatsNodes(way, mix, 'tikv'));
    const isUpgrade = mix.steps.some(({ changes }) => changes.some(({ key }) => key.startsWith('hardware.')));
    const mixed = speedsUp ? this.forDiskSpeed(mix) : isUpgrade ? this.withMachines(mix) : undefined;
    if (mixed?.remedy.remains.length === 0) return mixed;
    const larger = cures.largerMachines();
    const nodes = this.nodes()?.remedy;
    const nodesWillDo =
      nodes?.remains.length === 0 && !nodes.isOutOfProportion && Boolean(nodes.costPerMonth);
    const ways = [larger, ...cures.forDiskSpeed(larger)];
    if (nodesWillDo && ways.every((way) => !way || cures.savesNothing(way))) return mixed;
    const whole = this.forDiskSpeed(larger);
    return mixed && !(whole && whole.remedy.remains.length < mixed.remedy.remains.length) ? mixed : whole;
  }

  /**
   * Completes an attempt, with faster disks or with more memory if the disks are too slow. The one that leaves less undone
   * wins, then the cheaper, then the one that adds fewer nodes. On a tie the disks win, because the effect of memory is
   * only estimated.
   */
  private forDiskSpeed(start: TriedProposal): TriedRemedy | undefined {
    const [disks, memory] = this.cures.forDiskSpeed(start).map((way) => {
      const tried = way && this.withMachines(way);
      return tried && { ...tried, added: addedNodes(this.cures.shortfall(way).orders) };
    });
    const [chosen, other] = [disks ?? [], memory ?? []]
      .flat()
      .sort(
        (a, b) =>
          a.remedy.remains.length - b.remedy.remains.length ||
          priceOf(a.remedy, this.horizon) - priceOf(b.remedy, this.horizon) ||
          a.added - b.added,
      );
    if (chosen === undefined) return this.withMachines(start);
    const { remedy } = chosen;
    // A larger type has both faster volumes and more memory, so there is no choice between them.
    const changesType = ({ changes }: Remedy) => changes.some(({ key }) => key === 'hardware.tikv.type');
    if (changesType(remedy) && (other === undefined || changesType(other.remedy))) return chosen;
    const drawback = message(other ? messages.instead : disks ? messages.noMemory : messages.noDisks, {
      drawback: remedy.drawback,
      other: asClause(other?.remedy.title ?? ''),
    });
    const words = { drawback: render(drawback, this.options.language), parts: undefined };
    return { ...chosen, remedy: withFields(remedy, words) };
  }

  private completed(kind: RemedyKind, attempt: TriedProposal): TriedRemedy | undefined {
    if (attempt.steps.length === 0) return undefined;
    const first = this.judged(kind, attempt);
    const isComplete = first?.remedy.remains.length === 0;
    const withCaches = isComplete || kind === 'setting' ? attempt : this.cures.withCaches(attempt);
    return (withCaches === attempt ? undefined : this.judged(kind, withCaches)) ?? first;
  }

  /** Adds the nodes that an attempt still needs. Returns its remedy, or undefined if the result is not good enough. */
  private judged(kind: RemedyKind, withoutNodes: TriedProposal): TriedRemedy | undefined {
    const orders = this.cures.shortfall(withoutNodes).orders;
    const ordered = withOrders(withoutNodes, orders);
    // More stores end a trial, and the cluster then needs spare TiDB and PD too.
    const isTrial = isTrialCluster(this.start.cluster, this.start.plan);
    const spares = ordered && isTrial ? this.cures.shortfall(ordered).orders : [];
    const newOrders = spares.filter((spare) =>
      orders.every(({ component }) => component !== spare.component),
    );
    const withNodes = newOrders.length > 0 ? withOrders(withoutNodes, [...orders, ...newOrders]) : ordered;
    if (withNodes === undefined || withNodes.steps.length === 0) return undefined;
    const attempt = this.cures.withUnavoidable(withNodes);
    const { proposal } = attempt;
    const after = trialSize(descriptionOf(proposal), this.options);
    // While nodes are missing, `size` judges neither the objectives nor a guessed or missing load. A condition that only
    // appears afterwards as unknown is therefore not worse.
    // Nor is the doubt about the places of new Pods, which the scheduler chooses later, beside those of saved stores.
    const isOfNewPods = (what: string) =>
      proposal.lacksDumps && proposal.cluster.kubernetes && /^(quorums|pd|tidb|tiproxy)$/.test(what);
    const isWorseNow = ({ what, status }: Condition) =>
      isWorse(status, markOf(this.before, what) ?? 'ok') &&
      (status === 'failed' ||
        !(/^objectives\.|^machines$|^(query|tiflash)-load$/.test(what) || isOfNewPods(what)));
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
    return { ...attempt, start: this.start, withoutNodes: withoutNodes.proposal, remedy, provenRemains };
  }

  private remedyOf(
    kind: RemedyKind,
    { proposal, steps }: TriedProposal,
    withoutNodes: Proposal,
    after: QuickSizeResult,
  ): Remedy {
    const { language } = this.options;
    const effect = effectOf(proposal, this.before, after, this.options, this.descriptionOf(withoutNodes));
    const multiplies = after.needs.some(({ component, present }) =>
      this.before.needs.some(
        (need) => need.component === component && isOutOfProportion(need.present, present),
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
      ...wordsOf(steps, cautions),
      changes: steps.flatMap(({ changes }) => changes),
      ...(multiplies && { isOutOfProportion: true as const }),
      ...(steps.some(({ givesUpSafety }) => givesUpSafety) && { givesUpSafety: true as const }),
      ...(memory.length > 0 &&
        rest.length > 0 && {
          parts: { memory: wordsOf(memory, []), rest: wordsOf(rest, cautions) },
        }),
      remains: after.outcome.conditions.filter(isLackOfCapacity).map(({ reason = '' }) => reason),
    };
    return withFields(rendered<Omit<Remedy, keyof RemedyEffect>>(remedy, language), effect);
  }
}
