/** Proposes the cheapest machines for all roles of one arrangement, within the available stock and the latency objective. */

import { modelledLatency } from '../../answers/objectives/latency';
import { serviceLines, totalOf } from '../../answers/size/bill';
import { fewestInSteps } from '../../base/collections/fewest';
import { cached } from '../../base/collections/maps';
import { sum } from '../../base/collections/sum';
import { type Message, message, tr } from '../../base/messages/message';
import { listOf } from '../../base/messages/punctuation';
import { mapInSteps, type Steps } from '../../base/steps';
import type { CatalogueMachine } from '../../input/formats/plan/plan';
import { componentNames } from '../../model/sizing/components';
import { tooSlow } from './accept';
import { type Arrangement, rolesOf } from './arrangements';
import type { Rejection } from './attempt';
import { type Candidate, type Choice, candidateOf, choicesOf, machineCost } from './candidate';
import type { Role } from './catalogue';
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
  noMachine: tr('No machine of the catalogue will do for {role}'),
  stock: tr('Too few machines are available for {role}'),
};

export interface Proposal {
  readonly candidate: Candidate;
  /** The cost in the last month of the horizon, including traffic, S3 and backups. */
  readonly cost: number;
}

/** To lower the latency, the CPU limit is reduced in steps of one twentieth, down to one tenth. */
const [stepsInAll, stepsMost] = [20, 18];

type Banned = Readonly<Partial<Record<Role, readonly CatalogueMachine[]>>>;

export class Proposer {
  readonly what: Message;
  readonly roles: readonly Role[];
  private readonly searches = new Map<string, MachineSearch>();
  private step = 0;

  constructor(
    private readonly wish: Wish,
    private readonly arrangement: Arrangement,
  ) {
    const { level, replicas, places, isPdShared, tiflash } = arrangement;
    let what = message(messages[level], { replicas, places: places.length });
    if (isPdShared) what = message(messages.pdShared, { what });
    if (tiflash) what = message(tiflash.computeNodes > 0 ? messages.s3 : messages.coupled, { what });
    this.what = what;
    this.roles = rolesOf(arrangement);
  }

  /** Returns the cheapest candidate that is not known to fail, or the reason why there is none. */
  *propose(): Steps<Proposal | Rejection> {
    const { wish, what } = this;
    const first = yield* this.cheapest(0);
    if (first === undefined) return yield* this.shortage();
    let lowestMs = Number.POSITIVE_INFINITY;
    const slowness = (candidate: Candidate | undefined) => {
      if (candidate === undefined || wish.plan.objectives.p99 === undefined) return undefined;
      const cluster = describeCandidate(wish, candidate);
      lowestMs = Math.min(lowestMs, modelledLatency(cluster).p99?.mid ?? lowestMs);
      return tooSlow(cluster);
    };
    const slow = slowness(first);
    const cheapest = (tried: number) => this.cheapest(tried);
    function* isFast(tried: number): Steps<boolean> {
      return !slowness(yield* cheapest(tried));
    }
    const step = slow === undefined ? 0 : yield* fewestInSteps(isFast, 1, stepsMost);
    const candidate = step ? yield* this.cheapest(step) : first;
    if (step === undefined || candidate === undefined)
      return { cause: 'p99', what, reason: slow ?? what, lowestMs };
    this.step = step;
    const { traffic, s3 } = wish.plan.prices;
    const services =
      (traffic ?? s3) && hasPrices(wish)
        ? serviceLines(describeCandidate(wish, candidate), wish.options.horizon)
        : [];
    return { candidate, cost: machineCost(wish, candidate) + totalOf(services) };
  }

  /** Returns the search for a role, by default the one behind the last proposal. */
  searchOf(role: Role, step = this.step): MachineSearch {
    const share = role === 'tikv' || role === 'tidb' ? 1 - step / stepsInAll : 1;
    return cached(
      this.searches,
      `${role} ${share}`,
      () => new MachineSearch(this.wish, this.arrangement, role, share),
    );
  }

  /**
   * Returns the cheapest machines at a `step` of the CPU limit. If several roles together exceed a machine's stock,
   * one role takes another machine.
   */
  *cheapest(step: number, banned: Banned = {}): Steps<Candidate | undefined> {
    const { wish, roles } = this;
    const found = yield* this.choices(step, banned);
    const searched = candidateOf(this.arrangement, (role) => found[roles.indexOf(role)]);
    const candidate = searched && withMonitoring(wish, searched, banned.monitoring ?? []);
    if (candidate === undefined) return undefined;
    const choices = choicesOf(candidate).filter(({ count }) => count > 0);
    for (const { machine } of choices) {
      const users = choices.filter((one) => one.machine === machine);
      if (sum(users.map(({ count }) => count)) <= (machine.available ?? Number.POSITIVE_INFINITY)) continue;
      const others = yield* mapInSteps(users, ({ role }) =>
        this.cheapest(step, { ...banned, [role]: [...(banned[role] ?? []), machine] }),
      );
      return others
        .flatMap((one) => one ?? [])
        .sort((a, b) => machineCost(wish, a) - machineCost(wish, b))[0];
    }
    return candidate;
  }

  /** Returns the choice for each role, in the order of `roles`. A choice is undefined if no machine suits the role. */
  private *choices(step: number, banned: Banned): Steps<(Choice | undefined)[]> {
    const { odds, tradesTidb } = this.wish;
    const searches = this.roles.map((role) => [this.searchOf(role, step), banned[role] ?? []] as const);
    if (odds === undefined)
      return yield* mapInSteps(searches, ([search, own]) => search.cheapest(new Set(own)));
    return (yield* lastingChoices(searches, odds, tradesTidb)) ?? [];
  }

  private *shortage(): Steps<Rejection> {
    const { roles } = this;
    const choices = yield* mapInSteps(roles, (role) => this.searchOf(role, 0).cheapest());
    const lacking = roles.filter((_, at) => choices[at] === undefined);
    const beyond = lacking
      .flatMap((role) => this.searchOf(role, 0).rejections(undefined))
      .find(({ cause }) => cause === 'load');
    if (beyond !== undefined) return { ...beyond, what: this.what };
    const unfit = lacking.filter(
      (role) =>
        !this.searchOf(role, 0)
          .rejections(undefined)
          .some(({ cause }) => cause === 'stock'),
    );
    const named = [unfit, lacking].find(({ length }) => length > 0) ?? roles;
    const role = listOf(named.map((one) => componentNames[one]));
    return unfit.length > 0
      ? { cause: 'machine', what: this.what, reason: message(messages.noMachine, { role }) }
      : { cause: 'stock', what: this.what, reason: message(messages.stock, { role }) };
  }
}
