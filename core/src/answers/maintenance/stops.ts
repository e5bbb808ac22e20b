/** Judges planned stops of one cluster. The waves, the verdict and the editor's hover all ask here. */

import { absentNodes } from '../../model/description/absent-nodes';
import type { Description } from '../../model/description/describe';
import type { FailedDomain } from '../../model/description/failures/failed-domain';
import { type FailureDomain, membersAmong } from '../../model/description/failures/levels';
import type { Node } from '../../model/description/nodes';
import type { OutcomeStatus } from '../../model/results/outcome';
import type { IntervalEnd } from '../../model/sizing/intervals';
import { atMeasuredQps } from '../conditions/measured-load';
import { type AfterStop, statedLoadsOf, stopBreachesOf, worstStatusFirst } from '../conditions/stop-breaches';
import type { Models } from '../judge/after-loss';
import { mayLoseQuorum } from '../judge/after-loss';
import { suspectStoresOf } from '../judge/behind/lagging-peers';
import { acceptedModels, groupingDomains, modelsToJudge } from '../judge/losses';
import { survivalModels } from '../judge/model';
import { afterStop, lossByStop, stopDomainOf } from '../judge/planned/after-stop';
import { logFillTestOf } from '../size/verdict/outage-room';
import type { MaintainedMachine } from './machines';
import { budgetObstacleOf } from './obstacles/budgets';
import { leaderObstacleOf } from './obstacles/leaders';
import { leftoverObstaclesOf } from './obstacles/leftovers';
import type { StopObstacle } from './obstacles/obstacle';

/** The time that a machine stays off, unless the user says otherwise. */
export const defaultStopMs = 15 * 60_000;

/** Some machines that are off together, and what that does. */
export interface JudgedStop {
  readonly machines: readonly MaintainedMachine[];
  readonly status: OutcomeStatus;
  /** The worst comes first. */
  readonly breaches: readonly StopObstacle[];
  readonly after: AfterStop;
  /** The measured or stated loads of 80 % and more. */
  readonly loads: ReadonlyMap<string, number>;
}

export class StopJudge {
  /** The nodes that the files or the user show as down. */
  readonly down: ReadonlySet<Node>;
  private readonly logFills: ReturnType<typeof logFillTestOf>;

  private constructor(
    readonly described: Description,
    readonly models: Models,
    failed: readonly FailedDomain[],
    readonly forMs: number,
  ) {
    this.down = new Set([...absentNodes(described).silent, ...failed.flatMap(({ nodes }) => nodes)]);
    this.logFills = logFillTestOf(described, forMs);
  }

  /** Returns undefined if the failures of this cluster cannot be computed. The `down` domains are down already. */
  static of(stated: Description, down: readonly FailedDomain[], forMs: number): StopJudge | undefined {
    // A stop meets the load that runs, whatever the plan file aims at. That description has its own nodes.
    const described = atMeasuredQps(stated) ?? stated;
    const own = (some: readonly Node[]) =>
      some.flatMap((node) => described.nodes[stated.nodes.indexOf(node)] ?? []);
    const failed = down.map(({ path, nodes, possibleNodes }) => ({
      path,
      nodes: own(nodes),
      possibleNodes: own(possibleNodes),
    }));
    const models =
      modelsToJudge(described, 'sample') && acceptedModels(survivalModels(described, failed))?.sample;
    return models && new StopJudge(described, models, failed, forMs);
  }

  /** Judges the machines together. `possibleNodes` have no known location, and may stop with them. */
  *judging(
    machines: readonly MaintainedMachine[],
    possibleNodes: readonly Node[] = [],
  ): Generator<void, JudgedStop> {
    const stopped = stoppedNodesOf(machines, possibleNodes);
    const domain = stopDomainOf(this.models, stopped);
    const shared = yield* this.judgingDomain(stopped, domain);
    return this.stopOf(machines, stopped, domain, shared);
  }

  /** Judges each machine alone. Equivalent machines share the slow part of that work. */
  *judgingEach(machines: readonly MaintainedMachine[]): Generator<void, Map<MaintainedMachine, JudgedStop>> {
    const entries = new Map(
      machines.map((machine) => {
        const stopped = stoppedNodesOf([machine], []);
        return [stopDomainOf(this.models, stopped), { machine, stopped }];
      }),
    );
    const stops = new Map<MaintainedMachine, JudgedStop>();
    // The locations do not show which machines share Regions with a store that may be behind.
    const groups =
      suspectStoresOf(this.models[0]).length > 0
        ? [...entries.keys()].map((domain) => [domain])
        : yield* groupingDomains(this.models, [...entries.keys()]);
    for (const domains of groups) {
      let shared: SharedState | undefined;
      for (const domain of domains) {
        const entry = entries.get(domain);
        if (entry === undefined) continue;
        shared ??= yield* this.judgingDomain(entry.stopped, domain);
        stops.set(entry.machine, this.stopOf([entry.machine], entry.stopped, domain, shared));
      }
    }
    return stops;
  }

  /** Returns a key that is equal for stops which the locations and the hardware do not tell apart. */
  equivalenceKeyOf(machines: readonly MaintainedMachine[]): string {
    const domain = stopDomainOf(this.models, stoppedNodesOf(machines, []));
    return this.models.map(({ equivalence }) => equivalence.keyOf(domain)).join();
  }

  /** Returns a key that is equal for the stores that the same placement rules may use, and that are as near a store that is down. */
  ruleKeyOf(node: Node): string {
    const {
      stores: [store],
    } = membersAmong(this.models[0].byRole, [node]);
    if (store === undefined) return '';
    const { down, tree } = this.models[0];
    const nearDown = [...down].map(
      (other) => tree.chains[store]?.filter((one, depth) => tree.chains[other]?.[depth] === one).length,
    );
    return [
      ...this.models.flatMap(({ ruleParts }) => ruleParts.map(({ members }) => Number(members.has(store)))),
      ...nearDown,
    ].join('');
  }

  private *judgingDomain({ nodes }: FailedDomain, domain: FailureDomain): Generator<void, SharedState> {
    for (const model of this.models)
      if (model.hasSample && mayLoseQuorum(model, [domain])) yield* model.buildingSample();
    const loss = lossByStop(this.models, domain);
    const logFillsAt =
      domain.stores.length > 0 ? this.logFills?.(new Set([...this.down, ...nodes])) : undefined;
    yield;
    return { loss, logFillsAt };
  }

  private stopOf(
    machines: readonly MaintainedMachine[],
    stopped: FailedDomain,
    domain: FailureDomain,
    { loss, logFillsAt }: SharedState,
  ): JudgedStop {
    const after = afterStop(this.models, stopped, domain, loss, this.down);
    const breaches = [
      ...stopBreachesOf(this.described, after, logFillsAt),
      leaderObstacleOf(this.models, domain) ?? [],
      budgetObstacleOf(this.described, machines, this.down) ?? [],
      ...leftoverObstaclesOf(this.described, stopped.nodes),
    ]
      .flat()
      .sort(worstStatusFirst);
    const loads = statedLoadsOf(this.described, after);
    return { machines, status: breaches[0]?.status ?? 'ok', breaches, after, loads };
  }
}

/** What equivalent stops have in common. */
interface SharedState {
  readonly loss: AfterStop['loss'];
  readonly logFillsAt: IntervalEnd | undefined;
}

/** On Kubernetes, the path names Pods, because no Pod stops that is not listed here. */
function stoppedNodesOf(
  machines: readonly MaintainedMachine[],
  possibleNodes: readonly Node[],
): FailedDomain {
  const level = machines.every(({ kind }) => kind === 'machine') ? 'machine' : 'pod';
  return { path: `${level}=stopped`, nodes: machines.flatMap(({ nodes }) => nodes), possibleNodes };
}
