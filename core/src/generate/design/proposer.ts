/**
 * Proposes the cheapest machines for all roles of one *arrangement*: a choice of failure domains, replicas and
 * components. The proposed *candidate* needs no more machines than are available, and meets the latency objective.
 */

import { modelledLatency } from '../../answers/objectives/latency';
import { serviceLines, totalOf } from '../../answers/size/prices/bill';
import { fewestInSteps } from '../../base/collections/fewest';
import { cached } from '../../base/collections/maps';
import { sum } from '../../base/collections/sum';
import { type Message, message, tr } from '../../base/messages/message';
import { listOf } from '../../base/messages/punctuation';
import { mapInSteps, type Steps } from '../../base/steps';
import type { CatalogueMachine } from '../../input/formats/plan/plan';
import { componentNames } from '../../model/sizing/components';
import { latencyProblem } from './accept';
import { type Arrangement, rolesOf } from './arrangements';
import type { Rejection } from './attempt';
import { candidateOf, choicesOf, type DesignCandidate, type MachineChoice, machineCost } from './candidate';
import type { DesignRole } from './catalogue';
import { withMonitoring } from './companions/monitoring';
import { describeCandidate } from './files';
import { MachineSearch } from './machine-search';
import { lastingChoices } from './recommend/offers';
import { hasPrices, type Wish } from './wish';

const messages = {
  host: tr('{replicas} replicas'),
  rack: tr('{replicas} replicas in {places} racks'),
  zone: tr('{replicas} replicas in {places} zones'),
  region: tr('{replicas} replicas in {places} regions'),
  pdShared: tr('{what}, PD beside TiDB'),
  s3: tr('{what}, TiFlash on S3'),
  coupled: tr('{what}, TiFlash on its own disks'),
  noMachine: tr('No machine of the catalogue is suitable for {role}'),
  stock: tr('Too few machines are available for {role}'),
};

export interface CostedCandidate {
  readonly candidate: DesignCandidate;
  /** The cost in the last month of the horizon, including traffic, S3 and backups. */
  readonly cost: number;
}

/**
 * The CPU limit is the highest CPU utilisation that a design allows. To lower the latency, the search reduces it in
 * steps of 1/20 of the full limit, down to 1/10 after 18 steps.
 */
const [stepsInFullLimit, maxSteps] = [20, 18];

/** The machines that each role must not use. */
type Banned = Readonly<Partial<Record<DesignRole, readonly CatalogueMachine[]>>>;

export class DesignProposer {
  /** The description of the arrangement, such as "3 replicas in 3 zones". */
  readonly what: Message;
  readonly roles: readonly DesignRole[];
  private readonly searches = new Map<string, MachineSearch>();
  /** The number of steps by which the CPU limit was reduced for the last proposal. */
  private cpuReductionSteps = 0;

  constructor(
    private readonly wish: Wish,
    private readonly arrangement: Arrangement,
  ) {
    const { level, replicas, domains, isPdShared, tiflash } = arrangement;
    let what = message(messages[level], { replicas, places: domains.length });
    if (isPdShared) what = message(messages.pdShared, { what });
    if (tiflash) what = message(tiflash.computeNodes > 0 ? messages.s3 : messages.coupled, { what });
    this.what = what;
    this.roles = rolesOf(arrangement);
  }

  /** Returns the cheapest candidate that is not known to fail, or the reason why there is none. */
  *propose(): Steps<CostedCandidate | Rejection> {
    const { wish, what } = this;
    const atFullLimit = yield* this.cheapest(0);
    if (atFullLimit === undefined) return yield* this.whyNoCandidate();
    // The lowest p99 latency of all tried candidates, which a rejection reports.
    let lowestMs = Number.POSITIVE_INFINITY;
    const latencyProblemOf = (candidate: DesignCandidate | undefined) => {
      if (candidate === undefined || wish.plan.objectives.p99 === undefined) return undefined;
      const described = describeCandidate(wish, candidate);
      lowestMs = Math.min(lowestMs, modelledLatency(described).p99?.mid ?? lowestMs);
      return latencyProblem(described);
    };
    const missedLatency = latencyProblemOf(atFullLimit);
    const cheapest = (triedStep: number) => this.cheapest(triedStep);
    function* meetsLatency(triedStep: number): Steps<boolean> {
      return !latencyProblemOf(yield* cheapest(triedStep));
    }
    // If the full CPU limit misses the latency objective, find the fewest steps of reduction that meet the objective.
    const step = missedLatency === undefined ? 0 : yield* fewestInSteps(meetsLatency, 1, maxSteps);
    const candidate = step ? yield* this.cheapest(step) : atFullLimit;
    if (step === undefined || candidate === undefined)
      return { cause: 'p99', what, reason: missedLatency ?? what, lowestMs };
    this.cpuReductionSteps = step;
    const { traffic, s3 } = wish.plan.prices;
    const services =
      (traffic ?? s3) && hasPrices(wish)
        ? serviceLines(describeCandidate(wish, candidate), wish.options.horizon)
        : [];
    return { candidate, cost: machineCost(wish, candidate) + totalOf(services) };
  }

  /**
   * Returns the search for a role with the CPU limit reduced by `cpuReductionSteps` steps. By default, that is the search behind
   * the last proposal.
   */
  searchOf(role: DesignRole, step = this.cpuReductionSteps): MachineSearch {
    const cpuShare = role === 'tikv' || role === 'tidb' ? 1 - step / stepsInFullLimit : 1;
    return cached(
      this.searches,
      `${role} ${cpuShare}`,
      () => new MachineSearch(this.wish, this.arrangement, role, cpuShare),
    );
  }

  /**
   * Returns the cheapest machines with the CPU limit reduced by `cpuReductionSteps` steps. If several roles choose the same machine
   * type and together exceed its stock, one role switches to another type.
   */
  *cheapest(step: number, banned: Banned = {}): Steps<DesignCandidate | undefined> {
    const { wish, roles } = this;
    const roleChoices = yield* this.choices(step, banned);
    const withoutMonitoring = candidateOf(this.arrangement, (role) => roleChoices[roles.indexOf(role)]);
    const candidate = withoutMonitoring && withMonitoring(wish, withoutMonitoring, banned.monitoring ?? []);
    if (candidate === undefined) return undefined;
    const choices = choicesOf(candidate).filter(({ count }) => count > 0);
    for (const { machine } of choices) {
      const rolesOnMachine = choices.filter((choice) => choice.machine === machine);
      if (sum(rolesOnMachine.map(({ count }) => count)) <= (machine.available ?? Number.POSITIVE_INFINITY))
        continue;
      // Too few of this machine are available. Ban it for each of its roles in turn, and keep the cheapest result.
      const alternatives = yield* mapInSteps(rolesOnMachine, ({ role }) =>
        this.cheapest(step, { ...banned, [role]: [...(banned[role] ?? []), machine] }),
      );
      return alternatives
        .flatMap((alternative) => alternative ?? [])
        .sort((a, b) => machineCost(wish, a) - machineCost(wish, b))[0];
    }
    return candidate;
  }

  /** Returns the choice for each role, in the order of `roles`. A choice is undefined if no machine suits the role. */
  private *choices(step: number, banned: Banned): Steps<(MachineChoice | undefined)[]> {
    const { odds, tradesTidb } = this.wish;
    const searches = this.roles.map((role) => [this.searchOf(role, step), banned[role] ?? []] as const);
    // Without `odds`, each role gets its own cheapest machines. `odds` limits the number of futures in which any role
    // runs short of a resource, so with it the roles must be chosen together.
    if (odds === undefined)
      return yield* mapInSteps(searches, ([search, bannedMachines]) =>
        search.cheapest(new Set(bannedMachines)),
      );
    return (yield* lastingChoices(searches, odds, tradesTidb)) ?? [];
  }

  /**
   * Returns why no candidate exists: PD cannot carry the load, no machine suits a role, or too few machines are
   * available.
   */
  private *whyNoCandidate(): Steps<Rejection> {
    const { roles } = this;
    const choices = yield* mapInSteps(roles, (role) => this.searchOf(role, 0).cheapest());
    const rolesWithoutChoice = roles.filter((_, index) => choices[index] === undefined);
    const pdOverload = rolesWithoutChoice
      .flatMap((role) => this.searchOf(role, 0).rejections(undefined))
      .find(({ cause }) => cause === 'load');
    if (pdOverload !== undefined) return { ...pdOverload, what: this.what };
    const rolesWithoutSuitableMachine = rolesWithoutChoice.filter(
      (role) =>
        !this.searchOf(role, 0)
          .rejections(undefined)
          .some(({ cause }) => cause === 'stock'),
    );
    const reportedRoles =
      [rolesWithoutSuitableMachine, rolesWithoutChoice].find(({ length }) => length > 0) ?? roles;
    const role = listOf(reportedRoles.map((reportedRole) => componentNames[reportedRole]));
    return rolesWithoutSuitableMachine.length > 0
      ? { cause: 'machine', what: this.what, reason: message(messages.noMachine, { role }) }
      : { cause: 'stock', what: this.what, reason: message(messages.stock, { role }) };
  }
}
