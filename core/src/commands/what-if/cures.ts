/**
 * Chooses the steps of a remedy other than its new nodes: the settings, and the larger machines. The choice rests on what
 * each step leaves to do and on its price. `remedy-search.ts` then tries the whole.
 */

import { isShortage } from '../../answers/conditions/shortage';
import { cached, groupBy } from '../../base/collections/maps';
import { once, remembered } from '../../base/collections/remembered';
import type { SizedRole } from '../../base/facts/hardware';
import type { Language } from '../../base/messages/message';
import {
  capacityStep,
  mergeStep,
  proxyConnectionsStep,
  quotaStep,
  spaceStep,
  tiflashCapacityStep,
} from '../../generate/what-if/default-steps';
import { fasterDisksStep } from '../../generate/what-if/faster-disks';
import { largerRegionsStep } from '../../generate/what-if/larger-regions';
import type { RemedyStep } from '../../generate/what-if/remedy-step';
import {
  cacheStep,
  isolationStep,
  poolStep,
  preferencesStep,
  replaceStep,
  upgradeSteps,
} from '../../generate/what-if/remedy-steps';
import { followsHardware } from '../../input/formats/plan/plan';
import { lacksStoresForRegions } from '../../model/capacity/many-regions';
import type { Description } from '../../model/description/describe';
import { markOf } from '../../model/results/outcome';
import type { RemedyKind } from '../../model/results/remedy';
import type { Component, Resource } from '../../model/results/resource';
import type { QuickSizeResult } from '../../model/results/size-result';
import type { Proposal } from '../../workspace/proposal/proposal';
import { type TriedProposal, withStep } from './attempt';
import { type CapacityShortage, type Scarcity, shortfallOf } from './shortfall';

/** An attempt that is only made when it is asked for. Undefined if the files cannot take its step. */
type Candidate = () => TriedProposal | undefined;

/** Returns true if a step that leaves `next` is better than what leaves `best`. */
type Preference = (next: CapacityShortage, best: CapacityShortage) => boolean;

const leavesLess: Preference = (next, best) => next.size < best.size;

/** Ending what nodes cannot end counts first, and then the price. At the same price, the nodes or the smaller size stay. */
const isCheaper: Preference = (next, best) =>
  next.size !== Number.MAX_VALUE &&
  (best.size === Number.MAX_VALUE ||
    (next.beyondNodes.length - best.beyondNodes.length ||
      Math.round((next.cost ?? Number.MAX_VALUE) - (best.cost ?? Number.MAX_VALUE))) < 0);

const keyOf = ({ role, resource }: Scarcity) => `${role} ${resource}`;

export class Cures {
  readonly unchanged: TriedProposal;
  private readonly shortfalls = remembered((described: Description) => shortfallOf(described, this.horizon));
  /** Each step is made once, so that attempts which begin alike share their work. */
  private readonly candidates = remembered((_: TriedProposal) => new Map<string, readonly Candidate[]>());

  constructor(
    start: Proposal,
    private readonly descriptionOf: (proposal: Proposal) => Description,
    private readonly before: QuickSizeResult,
    private readonly horizon: number,
    private readonly language: Language,
  ) {
    this.unchanged = { proposal: start, steps: [] };
  }

  /** Returns what an attempt still lacks. */
  shortfall({ proposal }: TriedProposal): CapacityShortage {
    return this.shortfalls(this.descriptionOf(proposal));
  }

  /** The settings that relieve a shortage, and give up no safety. */
  private readonly safeSettings = once((): TriedProposal => {
    // A setting that causes the shortage comes first, because the other steps may not be needed without it.
    const withDefaults = [
      mergeStep,
      ...(this.lacksDisks() ? [capacityStep, tiflashCapacityStep, spaceStep] : []),
      ...(this.lacks('tikv', 'cpu') ? [quotaStep] : []),
      ...(this.lacks('tiproxy', 'connections') ? [proxyConnectionsStep] : []),
    ].reduce((attempt, stepOf) => this.ifItHelps(attempt, stepOf(attempt.proposal)), this.unchanged);
    const withRegions = this.best(withDefaults, this.largerRegionsOf(withDefaults), leavesLess);
    const withLimits = this.withCaches(withRegions);
    const withPools = withStep(withLimits, poolStep(withLimits.proposal, this.horizon)) ?? withLimits;
    const costsQuorum = this.before.needs.some((need) => need.costsQuorum);
    return (costsQuorum && withStep(withPools, preferencesStep(withPools.proposal))) || withPools;
  });

  /** Returns true if the only step that a kind of option can try gives up safety. */
  givesUpSafety(kind: RemedyKind): boolean {
    return (
      this.lacksDisks() &&
      (kind === 'objective' || (kind === 'setting' && this.safeSettings() === this.unchanged))
    );
  }

  /** Returns the attempt with other settings. An unsafe one never joins safe ones, which could then not be recommended. */
  setting(): TriedProposal {
    const safe = this.safeSettings();
    return this.givesUpSafety('setting')
      ? this.ifItHelps(safe, isolationStep(safe.proposal, this.language))
      : safe;
  }

  objective(): TriedProposal {
    return this.givesUpSafety('objective') ? this.ifItHelps(this.unchanged, replaceStep) : this.unchanged;
  }

  /** Returns the attempt in which everything that is scarce grows. */
  largerMachines(): TriedProposal {
    return this.perhapsWithLargerRegions(this.unchanged, (start) =>
      this.upgraded(start, this.shortfall(start).scarce, () => leavesLess),
    );
  }

  /**
   * Returns the attempt that leaves each shortage to its cheapest cure: a safe setting, a larger machine, or else the
   * nodes that are added afterwards. `withSettings` is false if the settings were found not to work.
   */
  cheapestMix(withSettings: boolean): TriedProposal {
    const settings = withSettings ? this.safeSettings() : this.unchanged;
    // Nobody shrinks the caches to fit a memory that must grow anyway.
    const lacksMemory = this.shortfall(settings).scarce.some(({ resource }) => resource === 'memory');
    return this.perhapsWithLargerRegions(lacksMemory ? this.unchanged : settings, (start) => {
      const { scarce, unavoidable } = this.shortfall(start);
      const avoidable = scarce.filter((one) => !unavoidable.map(keyOf).includes(keyOf(one)));
      return this.upgraded(start, avoidable, (attempt, role) => this.againstNodes(attempt, role));
    });
  }

  /** Returns the upgraded attempt, with larger Regions if it then lacks less. Each of the two may be of no use alone. */
  private perhapsWithLargerRegions(
    start: TriedProposal,
    upgrade: (attempt: TriedProposal) => TriedProposal,
  ): TriedProposal {
    const candidates = this.largerRegionsOf(start).map((candidate) => () => {
      const withRegions = candidate();
      const both = withRegions && upgrade(withRegions);
      return both === withRegions ? undefined : both;
    });
    return this.best(upgrade(start), candidates, leavesLess);
  }

  private largerRegionsOf(attempt: TriedProposal): readonly Candidate[] {
    return this.candidatesOf(attempt, 'regions', () =>
      this.before.needs.some(({ component, short }) => component === 'tikv' && short) &&
      lacksStoresForRegions(this.descriptionOf(attempt.proposal), this.horizon)
        ? [() => largerRegionsStep(attempt.proposal)]
        : [],
    );
  }

  /** Returns the attempt with what no other cure relieves. This follows the order, because Prometheus needs room for new stores. */
  withUnavoidable(attempt: TriedProposal): TriedProposal {
    return this.upgraded(attempt, this.shortfall(attempt).unavoidable, () => leavesLess);
  }

  withCaches(attempt: TriedProposal): TriedProposal {
    const step = markOf(this.before, 'memory') === undefined ? undefined : cacheStep(attempt.proposal);
    return withStep(attempt, step) ?? attempt;
  }

  /** Returns the attempt with faster disks, and the one with more memory. Each is undefined if it does not help. */
  forDiskSpeed(start: TriedProposal): (TriedProposal | undefined)[] {
    const { needs } = this.before;
    const isSlow =
      isShortage(markOf(this.before, 'disk-speed') ?? 'ok') ||
      needs.some(
        ({ component, short, because }) =>
          component === 'tikv' && short && (because === 'iops' || because === 'disk-bandwidth'),
      );
    if (!isSlow) return [];
    const faster = () => [() => fasterDisksStep(start.proposal, this.horizon)];
    return [
      this.best(start, this.candidatesOf(start, 'speed', faster), leavesLess),
      this.best(start, this.upgradesOf(start, { role: 'tikv', resource: 'memory' }), leavesLess),
    ].map((way) => (way === start ? undefined : way));
  }

  /** Returns true if larger machines of a role can win against its nodes in a mix. */
  weighsMachines(attempt: TriedProposal, role: SizedRole): boolean {
    return this.againstNodes(attempt, role) !== undefined;
  }

  /** Returns true if the larger machines that `next` gives to a role are a better cure than the nodes that `attempt` lacks. */
  beatsNodes(next: TriedProposal, attempt: TriedProposal, role: SizedRole): boolean {
    return this.againstNodes(attempt, role)?.(this.shortfall(next), this.shortfall(attempt)) ?? false;
  }

  /** Returns true if an attempt with its nodes is known to cost no less than new nodes alone. */
  savesNothing(attempt: TriedProposal): boolean {
    const { plan } = attempt.proposal;
    const [after, nodes] = [this.shortfall(attempt), this.shortfall(this.unchanged)];
    const isPriced = nodes.scarce.every(({ role }) => followsHardware(plan, role));
    return isPriced && after.cost !== undefined && nodes.cost !== undefined && !isCheaper(after, nodes);
  }

  /** Says how larger machines of a role are compared with nodes. Without a price, they are not, as long as nodes will do. */
  private againstNodes(attempt: TriedProposal, role: SizedRole): Preference | undefined {
    const shortfall = this.shortfall(attempt);
    if (followsHardware(attempt.proposal.plan, role) && shortfall.cost !== undefined) return isCheaper;
    return shortfall.beyondNodes.includes(role) ? leavesLess : undefined;
  }

  /** Returns the attempt with the preferred size of each scarce resource. Without a preference, a role stays as it is. */
  private upgraded(
    start: TriedProposal,
    scarce: readonly Scarcity[],
    preferenceFor: (attempt: TriedProposal, role: SizedRole) => Preference | undefined,
  ): TriedProposal {
    return [...groupBy(scarce, keyOf)].reduce((attempt, [key, [one]]) => {
      const preference = preferenceFor(attempt, one.role);
      const isScarce = ({ scarce, unavoidable, size }: CapacityShortage) =>
        size === Number.MAX_VALUE || [...scarce, ...unavoidable].some((other) => keyOf(other) === key);
      return preference ? this.best(attempt, this.upgradesOf(attempt, one), preference, isScarce) : attempt;
    }, start);
  }

  private upgradesOf(attempt: TriedProposal, one: Scarcity): readonly Candidate[] {
    const stepsFor = (proposal: Proposal) => upgradeSteps(proposal, one.role, one.resource);
    return this.candidatesOf(attempt, keyOf(one), () =>
      stepsFor(attempt.proposal).map((make, index) => () => {
        const step = make();
        return step && { ...step, again: (other: Proposal) => stepsFor(other)[index]?.() };
      }),
    );
  }

  private candidatesOf(attempt: TriedProposal, key: string, steps: () => (() => RemedyStep | undefined)[]) {
    return cached(this.candidates(attempt), key, () =>
      steps().map((step) => once(() => withStep(attempt, step()))),
    );
  }

  private ifItHelps(attempt: TriedProposal, step: RemedyStep | undefined): TriedProposal {
    return step ? this.best(attempt, [() => withStep(attempt, step)], leavesLess) : attempt;
  }

  /** Returns the first of the best candidates, or `attempt` if none is better. They are made only while the last one `isShort`. */
  private best(
    attempt: TriedProposal,
    candidates: readonly Candidate[],
    isBetter: Preference,
    isShort = ({ size }: CapacityShortage) => size > 0,
  ): TriedProposal {
    let [best, last] = [attempt, attempt];
    for (const candidate of candidates) {
      if (!isShort(this.shortfall(last))) break;
      last = candidate() ?? last;
      if (isBetter(this.shortfall(last), this.shortfall(best))) best = last;
    }
    return best;
  }

  private lacks(component: Component, resource: Resource): boolean {
    return this.before.needs.some(
      (need) => need.short && need.component === component && need.because === resource,
    );
  }

  private lacksDisks(): boolean {
    return (
      this.before.needs.some(({ short, because }) => short && because === 'disk-space') ||
      markOf(this.before, 'repair') === 'warning'
    );
  }
}
