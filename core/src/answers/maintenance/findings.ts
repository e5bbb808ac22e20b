/** Judges the machines that a user wants to stop, and packs them into waves. It words nothing but its doubts. */

import { groupBy } from '../../base/collections/maps';
import { type Message, message, tr } from '../../base/messages/message';
import { listOf } from '../../base/messages/punctuation';
import { asDeployed } from '../../input/cluster/as-running';
import { isMachineLevel } from '../../input/cluster/level-names';
import { podsWithAssumedZone } from '../../input/formats/operator/domains';
import { stateGapOf } from '../../input/formats/pd/state-gap';
import type { FailedDomain } from '../../model/description/failures/failed-domain';
import { domainOf } from '../../model/description/nodes';
import type { MachineKind } from '../../model/results/maintenance-result';
import { levelWord, partLevel } from '../../model/results/names';
import type { ConditionName } from '../../model/results/outcome';
import type { StopBreach } from '../conditions/stop-breaches';
import { wideDomains } from '../diagnosis/advice/whole-domains';
import { type MaintainedMachine, machinesOf, storesOf } from './machines';
import { singledNodes } from './named-parts';
import type { JudgedStop, StopJudge } from './stops';
import { packingWaves } from './waves';

const messages = {
  missing: tr('the files lack {missing}'),
  guessedPods: tr('no file shows which Pods run in which zone'),
};

export interface MaintenanceFacts {
  readonly judge: StopJudge;
  /** The parts that the user names. Empty if every machine stops. */
  readonly named: readonly FailedDomain[];
  /** The machines that should stop and are running. */
  readonly machines: readonly MaintainedMachine[];
  readonly kind: MachineKind;
  /** The names of those that are down already. */
  readonly down: readonly string[];
  /** The stop of all named parts at once. */
  readonly together: JudgedStop | undefined;
  readonly waves: readonly JudgedStop[];
  /** The stop of each machine that is unsafe even alone. */
  readonly blocked: readonly JudgedStop[];
  /** The indexes of two waves that a reader would expect to be one, and their stop together. */
  readonly split: { readonly waves: readonly [number, number]; readonly stop: JudgedStop } | undefined;
  /** Set if the cluster is in trouble even without a stop, so that every machine is blocked. */
  readonly already: StopBreach | undefined;
  readonly doubt: StopUnknown | undefined;
}

/** A reason why no stop can be called safe, as a clause. */
export interface StopUnknown {
  readonly what: ConditionName;
  readonly why: Message;
}

/** Returns the findings, yielding every few milliseconds. The `failed` domains are down already. */
export function* findingWaves(
  judge: StopJudge,
  named: readonly FailedDomain[],
  failed: readonly FailedDomain[],
): Generator<void, MaintenanceFacts> {
  const { nodes } = judge.described;
  const wanted = new Set(named.length > 0 ? named.flatMap((domain) => domain.nodes) : nodes);
  const running = nodes.filter((node) => !judge.down.has(node));
  const machines = machinesOf(
    running.filter((node) => wanted.has(node)),
    running,
    singledNodes(named),
  );
  const all = machinesOf([...wanted], nodes);
  const names = new Set(machines.map(({ name }) => name));
  const possibleNodes = named.flatMap((domain) => domain.possibleNodes).filter((node) => !wanted.has(node));
  const together = named.length > 0 ? yield* judge.judging(machines, possibleNodes) : undefined;
  const each = yield* judge.judgingEach(machines);
  const alone = machines.flatMap((machine) => {
    const stop = each.get(machine);
    return stop ? [[machine, stop] as const] : [];
  });
  const waves = yield* packingWaves(judge, new Map(alone.filter(([, { status }]) => status !== 'failed')));
  const blocked = alone.flatMap(([, stop]) => (stop.status === 'failed' ? stop : []));
  const [already] = blocked.length > 0 && waves.length === 0 ? (yield* judge.judging([])).breaches : [];
  return {
    judge,
    named,
    machines,
    kind: all.every(({ kind }) => kind === all[0]?.kind) ? (all[0]?.kind ?? 'machine') : 'machine',
    down: all.flatMap(({ name }) => (names.has(name) ? [] : name)),
    together,
    waves,
    // The answer for the named parts says already why they take several waves.
    split: together ? undefined : yield* findingSplit(judge, waves),
    blocked,
    already: already?.status === 'failed' ? already : undefined,
    doubt: doubtOf(judge, [...named, ...failed]),
  };
}

/** Returns the last two waves of the zone that has the most. They are the smallest, so they show what limits the size. */
function* findingSplit(
  judge: StopJudge,
  waves: readonly JudgedStop[],
): Generator<void, MaintenanceFacts['split']> {
  const byDomain = groupBy([...waves.entries()], ([, wave]) => domainOfStop(judge, wave));
  const [most = []] = [...byDomain.values()].sort((a, b) => b.length - a.length);
  const [first, second] = most.slice(-2);
  if (first === undefined || second === undefined) return undefined;
  return {
    waves: [first[0], second[0]],
    stop: yield* judge.judging([...first[1].machines, ...second[1].machines]),
  };
}

/** Returns the zone, or the widest other domain, that has the stores of a stop and none of its nodes elsewhere. */
export function domainOfStop({ described }: StopJudge, { machines }: JudgedStop): string | undefined {
  const level = described.levels.find((one) => !isMachineLevel(one));
  // Only a guess says where such a Pod runs.
  if (level === undefined || machines.some(({ kind }) => kind === 'pod')) return undefined;
  const nodes = machines.flatMap((machine) => machine.nodes);
  const stores = storesOf(machines);
  const [value, ...others] = new Set(
    (stores.length > 0 ? stores : nodes).map((node) => domainOf(node, level)),
  );
  const isElsewhere = others.length > 0 || nodes.some((node) => (domainOf(node, level) ?? value) !== value);
  return value === undefined || isElsewhere ? undefined : `${level}=${value}`;
}

/** Returns what the files leave open about the cluster as a whole, or about the nodes in these domains. */
export function doubtOf(
  { described, models }: StopJudge,
  domains: readonly FailedDomain[],
): StopUnknown | undefined {
  const missing = models[0].byRole.stores.length === 0 ? ['TiKV'] : described.missing;
  if (missing.length > 0)
    return { what: 'nodes', why: message(messages.missing, { missing: listOf(missing) }) };
  const gap = stateGapOf(asDeployed(described.source.cluster));
  if (gap !== undefined) return { what: 'states', why: gap };
  const isGuess =
    wideDomains(domains).length > 0 && podsWithAssumedZone(described.demand.subject.cluster).length > 0;
  return isGuess ? { what: 'zones', why: message(messages.guessedPods) } : undefined;
}

/** Returns the word for the level, such as `zone`, if there are several waves and each has a domain of its own. */
export function levelOfWaves(domains: readonly (string | undefined)[]): string | undefined {
  const [first] = domains;
  const areApart =
    domains.length > 1 && new Set(domains).size === domains.length && !domains.includes(undefined);
  return areApart && first ? levelWord(partLevel(first) ?? '') : undefined;
}
