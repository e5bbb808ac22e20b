/**
 * Packs machines into as few waves as is safe. The stores come first, domain by domain, because they allow the fewest
 * choices. The other machines are then dealt out among those waves.
 */

import { append, groupBy } from '../../base/collections/maps';
import type { Role } from '../../base/facts/roles';
import { isBeyond } from '../../model/capacity/usage';
import { atLikelyLocation, domainOf, type Node } from '../../model/description/nodes';
import { disruptionBudgetsOf } from '../../model/description/pods/disruption-budgets';
import type { ConditionName } from '../../model/results/outcome';
import { busyShare } from '../../model/results/overload';
import { lagOf, suspectStoresOf } from '../judge/behind/lagging-peers';
import { storesInGuessedZones } from '../judge/guessed-zones';
import type { MaintainedMachine } from './machines';
import type { JudgedStop, StopJudge } from './stops';

/** The role of the nodes that a doubt is about. */
const doubtedRoles: Partial<Record<ConditionName, Role>> = {
  quorums: 'tikv',
  pd: 'pd',
  tidb: 'tidb',
  tiproxy: 'tiproxy',
  load: 'tidb',
};

const hasRole = ({ nodes }: MaintainedMachine, role: Role | undefined) =>
  nodes.some((node) => node.role === role);

/** A wave that is being filled. `refused` has the keys of the machines that it could not take. */
interface OpenWave {
  stop: JudgedStop | undefined;
  readonly refused: Set<string>;
}

/** Machines that may stop together. Two parts with the same `origin` may not. */
interface Part {
  readonly stop: JudgedStop;
  readonly origin: number;
}

/** Returns the waves for the machines of `alone`, which has the stop of each by itself. None of those may be unsafe. */
export function* packingWaves(
  judge: StopJudge,
  alone: ReadonlyMap<MaintainedMachine, JudgedStop>,
): Generator<void, JudgedStop[]> {
  const packer = new WavePacker(judge, alone);
  const machines = [...alone.keys()];
  const ofStores = yield* packer.packing(
    machines.filter((one) => hasRole(one, 'tikv')),
    0,
  );
  const others = machines.filter((one) => !hasRole(one, 'tikv'));
  const waves = yield* packer.dealing(others, ofStores, Math.max(1, ofStores.length));
  if (waves.length <= Math.max(1, ofStores.length)) return waves;
  // Now that their number is known, the waves can get equal parts.
  const even = yield* packer.dealing(others, ofStores, waves.length);
  return even.length <= waves.length ? even : waves;
}

class WavePacker {
  /** The location labels by which machines are grouped. */
  private readonly levels: readonly string[];
  private readonly keyCache = new WeakMap<
    readonly MaintainedMachine[],
    { shape: string; equivalence?: string }
  >();

  constructor(
    private readonly judge: StopJudge,
    private readonly alone: ReadonlyMap<MaintainedMachine, JudgedStop>,
  ) {
    this.levels = storesInGuessedZones(judge.models[0]) ? [] : judge.described.levels;
  }

  /** Packs machines that share their first `depth` location labels. */
  *packing(machines: readonly MaintainedMachine[], depth: number): Generator<void, JudgedStop[]> {
    const [first, second] = machines;
    if (first === undefined || second === undefined)
      return machines.flatMap((one) => this.alone.get(one) ?? []);
    const level = this.levels[depth];
    const groups = [
      ...groupBy(machines, (one) => (level === undefined ? one : placeOf(one, level))).values(),
    ];
    if (groups.length === 1) return yield* this.packing(machines, depth + 1);
    const whole = yield* this.judge.judging(machines);
    if (this.faultOf(whole) === undefined) return [whole];
    const parts: Part[] = [];
    for (const [origin, group] of groups.entries())
      for (const stop of yield* this.packing(group, depth + 1)) parts.push({ stop, origin });
    return yield* this.merging(parts);
  }

  /** Fills one wave after the other with all parts that it can take. */
  private *merging(parts: readonly Part[]): Generator<void, JudgedStop[]> {
    const stops: JudgedStop[] = [];
    const left = new Set(parts);
    for (const seed of left) {
      left.delete(seed);
      const wave: OpenWave = { stop: seed.stop, refused: new Set() };
      const origins = new Set([seed.origin]);
      for (const part of left) {
        if (origins.has(part.origin) || this.isRefused(wave, part.stop.machines)) continue;
        const joined = yield* this.joining(wave, part.stop.machines);
        if (joined === undefined) continue;
        wave.stop = joined;
        origins.add(part.origin);
        left.delete(part);
      }
      stops.push(wave.stop ?? seed.stop);
    }
    return stops;
  }

  /** Adds machines without TiKV to at least `count` waves. Each goes with its own zone, or else where its role is rarest. */
  *dealing(
    machines: readonly MaintainedMachine[],
    stops: readonly JudgedStop[],
    count: number,
  ): Generator<void, JudgedStop[]> {
    const waves = Array.from(
      { length: count },
      (_, index): OpenWave => ({ stop: stops[index], refused: new Set() }),
    );
    const unplaced: MaintainedMachine[] = [];
    for (const [wave, wanted] of this.wishesOf(machines, waves)) {
      const joined = yield* this.joining({ ...wave, refused: new Set() }, wanted);
      if (joined && !this.addsWarning(joined, wave, wanted)) wave.stop = joined;
      else unplaced.push(...wanted);
    }
    for (const machine of unplaced) yield* this.placing(machine, waves);
    return waves.flatMap(({ stop }) => stop ?? []);
  }

  /** Returns the machines that each wave should get, if it can take them. */
  private wishesOf(
    machines: readonly MaintainedMachine[],
    waves: readonly OpenWave[],
  ): Map<OpenWave, MaintainedMachine[]> {
    const wishes = new Map<OpenWave, MaintainedMachine[]>();
    const byZone = groupBy(waves, ({ stop }) => stop?.machines[0] && this.zoneOf(stop.machines[0]));
    const counts = new Map(
      waves.map((wave) => [
        wave,
        groupBy(wave.stop?.machines.flatMap(({ nodes }) => nodes) ?? [], ({ role }) => role),
      ]),
    );
    const spare = waves.filter(({ stop }) => stop === undefined);
    for (const machine of machines) {
      const zone = this.zoneOf(machine);
      const near = zone === undefined ? undefined : byZone.get(zone);
      const crowding = (wave: OpenWave) =>
        Math.max(...machine.nodes.map(({ role }) => counts.get(wave)?.get(role)?.length ?? 0));
      const wave = (near ? [...near, ...spare] : waves).reduce((best, one) =>
        crowding(one) < crowding(best) ? one : best,
      );
      append(wishes, wave, machine);
      for (const node of machine.nodes) append<Role, Node>(counts.get(wave) ?? new Map(), node.role, node);
    }
    return wishes;
  }

  /** Adds one machine to the best wave that can take it, or else to a new one. A wave that gets no new warning is better. */
  private *placing(machine: MaintainedMachine, waves: OpenWave[]): Generator<void> {
    const zone = this.zoneOf(machine);
    const rankOf = ({
      stop: { machines } = { machines: [] },
    }: {
      stop?: Pick<JudgedStop, 'machines'> | undefined;
    }) =>
      machines.filter((other) => machine.nodes.some(({ role }) => hasRole(other, role))).length -
      (machines[0] && this.zoneOf(machines[0]) === zone ? 0.5 : 0);
    const added = this.alone.get(machine)?.machines ?? [machine];
    const candidates = waves
      .filter((wave) => !this.isRefused(wave, added))
      .map((wave) => ({ wave, rank: rankOf(wave) }))
      .sort((a, b) => a.rank - b.rank);
    let best: readonly [OpenWave, JudgedStop] | undefined;
    for (const { wave } of candidates) {
      const joined = yield* this.joining(wave, added);
      if (joined === undefined) continue;
      const isQuiet = !this.addsWarning(joined, wave, added);
      if (isQuiet || best === undefined) best = [wave, joined];
      if (isQuiet) break;
    }
    if (best) best[0].stop = best[1];
    else waves.push({ stop: this.alone.get(machine), refused: new Set() });
  }

  /** Returns the stop of a wave with more machines, or undefined if they may not join it. */
  private *joining(
    wave: OpenWave,
    added: readonly MaintainedMachine[],
  ): Generator<void, JudgedStop | undefined> {
    const joined = yield* this.judge.judging([...(wave.stop?.machines ?? []), ...added]);
    const fault = this.faultOf(joined);
    if (fault === undefined) return joined;
    // Saved Regions and a store that is behind tell apart stores of the same shape.
    const [main] = this.judge.models;
    if (fault !== 'quorums' || !(main.copysets || lagOf(main) || suspectStoresOf(main).length > 0))
      wave.refused.add(this.keyOf(added, fault === 'load' || fault === 'disks' ? 'equivalence' : 'shape'));
    return undefined;
  }

  /** Returns true if the wave has refused machines like these. It only grows, so it would refuse these too. */
  private isRefused({ refused }: OpenWave, added: readonly MaintainedMachine[]): boolean {
    return (
      refused.size > 0 &&
      (refused.has(this.keyOf(added, 'shape')) || refused.has(this.keyOf(added, 'equivalence')))
    );
  }

  /** A shape has the roles of the nodes, and the rules and budgets that cover them. The load depends on the hardware too. */
  private keyOf(machines: readonly MaintainedMachine[], kind: 'shape' | 'equivalence'): string {
    const keys = this.keyCache.get(machines) ?? { shape: this.shapeOf(machines) };
    this.keyCache.set(machines, keys);
    if (kind === 'equivalence') keys.equivalence ??= `${keys.shape} ${this.judge.equivalenceKeyOf(machines)}`;
    return keys[kind] ?? '';
  }

  private shapeOf(machines: readonly MaintainedMachine[]): string {
    const budgets = disruptionBudgetsOf(this.judge.described);
    const keyOf = (node: Node) =>
      `${node.role}${this.judge.ruleKeyOf(node)}${budgets.map(({ nodes }) => Number(nodes.has(node)))}`;
    return machines
      .flatMap(({ nodes }) => nodes.map(keyOf))
      .sort()
      .join();
  }

  /**
   * Returns the condition that keeps these machines from being one wave. A doubt or a high load does that only if none of
   * them has it alone, because a smaller wave would otherwise be no better.
   */
  private faultOf({ machines, breaches, loads }: JudgedStop): ConditionName | undefined {
    const isShared = (what: ConditionName) =>
      machines.filter((one) => hasRole(one, doubtedRoles[what])).length > 1;
    const breach = breaches.find(
      ({ what, status }) => status === 'failed' || (status === 'unknown' && isShared(what)),
    );
    if (breach) return breach.what;
    const isRaised = ([key, at]: readonly [string, number]) =>
      isBeyond(at, busyShare) &&
      machines.every((one) => isBeyond(at, this.alone.get(one)?.loads.get(key) ?? 0));
    return [...loads].some(isRaised) ? 'load' : undefined;
  }

  /** Returns true if only the wave and the added machines together stop TiFlash, TiCDC or the like. */
  private addsWarning(
    { breaches }: JudgedStop,
    { stop }: OpenWave,
    added: readonly MaintainedMachine[],
  ): boolean {
    const parts = [stop, ...added.map((one) => this.alone.get(one))];
    return breaches.some(
      ({ what }) => what !== 'load' && !parts.some((part) => part?.breaches.some((one) => one.what === what)),
    );
  }

  /** The zone only orders the choices, so a guess from the subnet may give it. */
  private zoneOf(machine: MaintainedMachine): string | undefined {
    const [level] = this.levels;
    return level === undefined
      ? undefined
      : placeOf({ ...machine, nodes: machine.nodes.map(atLikelyLocation) }, level);
  }
}

/** Returns a machine's value of a label. That of its TiKV counts, because PD sees only those. */
function placeOf({ nodes }: MaintainedMachine, level: string): string | undefined {
  const node = nodes.find(({ role }) => role === 'tikv') ?? nodes[0];
  return node && domainOf(node, level)?.toLowerCase();
}
