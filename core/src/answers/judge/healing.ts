/**
 * Decides whether PD rebuilds the TiKV copies that a failure takes, and how far apart they end up. A shape is a
 * failure domain's structure without names, and a pool is a set of stores that no location label distinguishes.
 */

import { sum } from '../../base/collections/sum';
import { majority } from '../../base/facts/majority';
import { message, tr } from '../../base/messages/message';
import { paragraph } from '../../base/messages/punctuation';
import type { Unrendered } from '../../base/messages/rendered';
import { printDuration } from '../../base/units/print';
import type { Rule } from '../../engines/placement/model/rule';
import { repairDelayMs } from '../../model/description/repair-delay';
import { openIsolationMessage } from '../../model/description/unknown-labels';
import type { Healing } from '../../model/results/results';
import type { Service } from '../../model/results/service';
import { type Hit, hitOf, survivorsOf } from './copies/hit';
import type { StoreLocations } from './copies/placement-tree';
import type { RulePart } from './copies/rule-parts';
import { copiesWithStores } from './copies/rule-parts';
import type { Shape } from './copies/shape';
import type { Shares } from './copies/shares';
import type { Spreads } from './copies/spread';
import type { SurvivalModel } from './model';
import { type RepairProblem, repairProblem } from './repair-problem';
import { ruleWords } from './rule-text';
import { isTorn } from './store-signs';

/** The results for a failure that the repair depends on. */
export interface JudgedFailure {
  readonly hit: Hit;
  readonly shares: Shares;
  /** The largest number of copies that one Region has on failed stores. */
  readonly most: number;
  readonly pd: Service['pd'];
}

const messages = {
  none: tr('No copy is lost.'),
  full: tr(
    'After {after}, PD rebuilds the missing copies, each on its own machine and as far apart as before.',
  ),
  fullUnlabelled: tr(
    'After {after}, PD rebuilds the missing copies; how far apart depends on the labels of the Kubernetes nodes, which are not known here.',
  ),
  lowered: tr(
    'After {after}, PD rebuilds the missing copies, each on its own machine but closer together than before: {left} × {level} are left for {replicas} copies.',
  ),
  noSpare: tr(
    'There is no spare machine. After {after}, PD rebuilds the missing copies on machines that already have a copy of the Region, so that the loss of one more machine takes two copies.',
  ),
  untold: tr(
    'After {after}, PD rebuilds the missing copies. No location label tells it which stores share a machine, so two copies of a Region can end up on one.',
  ),
  isolation: tr(
    'isolation-level {level} allows one copy in each {level}, and only {left} are left for {replicas} copies. PD cannot rebuild the rest, so {copies} of {replicas} copies remain.',
  ),
  stores: tr('{copies} of {replicas} copies remain: there is no store for the others.'),
  noQuorum: tr('Regions without a quorum wait until their stores are back: PD cannot change them.'),
  noPd: tr('PD has lost its majority. Nothing is rebuilt until its members are back.'),
  perhapsPd: tr('This needs PD, and it is not known whether PD keeps its majority.'),
  acrossRules: tr(
    'After {after}, PD rebuilds the missing copies. When it adds one, it looks only at copies of the same placement rule, so two copies of a Region can end up on one machine.',
  ),
  ofRule: tr('For {rule}: {why}'),
  failover: tr(
    '{why} But TiDB Operator adds a Pod for a store that stays Down for 5 minutes. If a Node has room for it, PD fills it.',
  ),
};

type Repair = Omit<Unrendered<Healing>, 'reason'> & Omit<RepairProblem, 'outcome'>;

/**
 * Returns what PD does about the missing copies once their stores are Down. PD places each copy as far from the
 * others as it still can. Only an isolation level or a lack of stores prevents a placement. Source: tikv/pd
 * pkg/schedule/checker/replica_strategy.go, SelectStoreToFix: the location may get worse.
 */
export function healingOf(model: SurvivalModel, failure: JudgedFailure): Unrendered<Healing> {
  const { placed } = model;
  const { hit, shares, most, pd } = failure;
  if (most === 0)
    return { outcome: 'not-needed', copies: placed, reason: paragraph([message(messages.none)]) };
  const fewest = Math.max(0, placed - most);
  const quorum = majority(placed);
  if (pd === 'lost') {
    const copies = shares.degraded > 0 ? Math.max(fewest, quorum) : fewest;
    return { outcome: 'blocked', copies, reason: paragraph([message(messages.noPd)]) };
  }
  const noQuorum = shares.unavailable > 0 ? [message(messages.noQuorum)] : [];
  if (shares.degraded === 0) return { outcome: 'no-quorum', copies: fewest, reason: paragraph(noQuorum) };
  const repair = repairByDomains(model, hit);
  const reason = paragraph([
    ...noQuorum,
    repair.why,
    ...(pd === 'unknown' ? [message(messages.perhapsPd)] : []),
  ]);
  const outcome = noQuorum.length > 0 ? 'no-quorum' : repair.outcome;
  const { copies, lacking } = repair;
  return { outcome, copies, ...(lacking === undefined ? {} : { lacking }), reason };
}

/** The outcomes of a repair, worst first. */
const outcomes: readonly Healing['outcome'][] = [
  'blocked',
  'unknown',
  'same-machine',
  'isolation-lowered',
  'full',
];

/** Judges a repair by the locations, and then checks that PD's settings allow it and that the disks have room. */
function repairByDomains(model: SurvivalModel, hit: Hit): Repair {
  const repair = repairOf(model, hit);
  if (repair.outcome !== 'blocked') {
    const problem = repairProblem(model, hit.stores);
    if (problem === undefined) return repair;
    return { ...problem, copies: repair.copies - (problem.outcome === 'blocked' ? 1 : 0) };
  }
  const { failoverPods } = model.cluster;
  if (failoverPods === 0 || hit.stores.size > failoverPods) return repair;
  return { ...repair, outcome: 'unknown', why: message(messages.failover, { why: repair.why }) };
}

/** Returns the worst repair outcome among the rules. */
function repairOf(model: SurvivalModel, hit: Hit): Repair {
  const parts = model.parts.filter(({ votes }) => votes);
  const gone = noTargets(model, parts, hit);
  const repairs = parts.map((part) => repairOfRule(model, part, gone));
  const after = printDuration(repairDelayMs(model.cluster));
  const copies = repairs.reduce((sum, repair) => sum + repair.copies, 0);
  const rank = ({ outcome }: Repair) => outcomes.indexOf(outcome);
  const worst = repairs.reduce((worse, repair) => (rank(repair) < rank(worse) ? repair : worse), {
    outcome: 'full',
    copies,
    why: message(messages.full, { after }),
  });
  const wanted = parts.reduce((sum, part) => sum + part.copies, 0);
  const found = copiesWithStores(parts, gone);
  if (worst.outcome !== 'blocked' && found < wanted) {
    const args = { copies: found, replicas: wanted };
    return { outcome: 'blocked', copies: Math.min(copies, found), why: message(messages.stores, args) };
  }
  if (rank(worst) > outcomes.indexOf('same-machine') && mayMeet(model, parts, hit)) {
    return { outcome: 'same-machine', copies, why: message(messages.acrossRules, { after }) };
  }
  const part = parts[repairs.indexOf(worst)];
  if (part === undefined || parts.length === 1) return { ...worst, copies };
  return { ...worst, copies, why: message(messages.ofRule, { rule: ruleWords(part.rule), why: worst.why }) };
}

/**
 * Returns the stores that take no copy: the failed stores, and the Offline stores of the rules that lose copies. PD
 * replaces a rule's Offline peer before its Down peer, and stops if it finds no store. In other rules an Offline
 * store that cannot leave keeps its copies. Source: tikv/pd pkg/schedule/checker/rule_checker.go, fixRulePeer.
 */
function noTargets({ leaving }: SurvivalModel, parts: readonly RulePart[], { stores }: Hit): Set<number> {
  const losing = parts.filter(({ members }) => [...stores].some((store) => members.has(store)));
  const offline = [...leaving].filter((store) => losing.some(({ members }) => members.has(store)));
  return new Set([...stores, ...offline]);
}

/** Returns true if two stores of one surviving machine can hold copies of two different rules. */
function mayMeet({ where }: SurvivalModel, parts: readonly RulePart[], { stores }: Hit): boolean {
  const users = new Map<string, { readonly rules: Set<RulePart>; readonly stores: Set<number> }>();
  for (const part of parts) {
    for (const store of part.members) {
      if (stores.has(store)) continue;
      const machine = where.stores[store]?.machine ?? '';
      const user = users.get(machine) ?? { rules: new Set(), stores: new Set() };
      user.rules.add(part);
      user.stores.add(store);
      users.set(machine, user);
    }
  }
  return [...users.values()].some((user) => user.rules.size > 1 && user.stores.size > 1);
}

/** Returns the repair outcome for one rule. `gone` are the stores that take no copy. */
function repairOfRule(
  model: SurvivalModel,
  { tree, spreads, copies: replicas, placed, locations, members, rule }: RulePart,
  gone: ReadonlySet<number>,
): Repair {
  const hit = hitOf(tree, gone);
  const survivors = survivorsOf(tree, tree.root, hit);
  const copies = Math.min(replicas, survivors.room);
  const args = { after: printDuration(repairDelayMs(model.cluster)), replicas, copies };
  const level = rule.isolationLevel;
  const isolation = { ...args, level, left: survivors.room };
  if (copies < replicas && survivors.stores >= replicas) {
    return { outcome: 'blocked', copies, why: message(messages.isolation, isolation) };
  }
  if (copies < replicas) {
    return { outcome: 'blocked', copies, why: message(messages.stores, { ...args, left: survivors.stores }) };
  }
  const isRule = ({ groupId, id }: Rule) => groupId === rule.groupId && id === rule.id;
  const [open] = openIsolationMessage(model.cluster.openIsolation.find(isRule));
  if (open !== undefined) return { outcome: 'unknown', copies, why: open };
  const together = model.tornMachines.some(
    (_, index) => mostOn(spreads, survivors, copies, (mark) => isTorn(mark, index)) > 1,
  );
  if (together || sharesMachine(spreads, survivors, copies)) {
    const noSpare = knowsMachines(model, locations) || machinesLeft(locations, gone) < replicas;
    return {
      outcome: 'same-machine',
      copies,
      why: message(noSpare ? messages.noSpare : messages.untold, args),
    };
  }
  if (model.labelsUnknown) return { outcome: 'full', copies, why: message(messages.fullUnlabelled, args) };
  const before = spreads.score(tree.root.shape, placed);
  const lowered = loweredLevel(locations, before, spreads.score(survivors, copies));
  if (lowered === undefined) return { outcome: 'full', copies, why: message(messages.full, args) };
  const left = placesLeft(locations, members, locations.levels.indexOf(lowered), gone);
  return {
    outcome: 'isolation-lowered',
    copies,
    why: message(messages.lowered, { ...args, level: lowered, left }),
  };
}

/** Returns true if two copies of a Region can be on one machine of a pool. */
function sharesMachine(spreads: Spreads, shape: Shape, copies: number): boolean {
  if (copies <= 1) return false;
  if (shape.kind === 'pool') return shape.machines.some(({ stores }) => stores > 1);
  const { fixed, free } = spreads.of(shape, copies);
  return shape.groups.some((group, index) => {
    const more = free.some((other) => other.group === index) ? 1 : 0;
    return sharesMachine(spreads, group.shape, (fixed[index] ?? 0) + more);
  });
}

/** Returns the most copies of a Region that can be on a machine whose stores PD sees in several locations. */
function mostOn(spreads: Spreads, shape: Shape, copies: number, isOn: (mark: string) => boolean): number {
  if (copies === 0) return 0;
  if (shape.kind === 'pool') {
    const there = shape.machines.filter(({ mark }) => isOn(mark));
    return Math.min(copies, sum(there.map(({ stores }) => stores)));
  }
  const { fixed, free, take } = spreads.of(shape, copies);
  const gains: number[] = [];
  let most = 0;
  shape.groups.forEach((group, index) => {
    const count = fixed[index] ?? 0;
    const certain = mostOn(spreads, group.shape, count, isOn);
    most += group.count * certain;
    if (!free.some((other) => other.group === index)) return;
    const gain = mostOn(spreads, group.shape, count + 1, isOn) - certain;
    gains.push(...new Array<number>(Math.min(group.count, take)).fill(gain));
  });
  gains.sort((one, other) => other - one);
  return most + gains.slice(0, take).reduce((sum, gain) => sum + gain, 0);
}

/** Returns true if a location label distinguishes the machines. */
function knowsMachines({ levels }: SurvivalModel, locations: StoreLocations): boolean {
  return levels.some(({ level, isMachine }) => isMachine && locations.levels.includes(level));
}

function machinesLeft({ machines }: StoreLocations, failed: ReadonlySet<number>): number {
  return new Set(machines.filter((_, store) => !failed.has(store))).size;
}

/** Returns the coarsest location label on which the copies are closer together than before, by their isolation scores. */
function loweredLevel({ levels }: StoreLocations, before: number, after: number): string | undefined {
  return levels.find((_, level) => {
    const worth = 100 ** (levels.length - 1 - level);
    return Math.floor(after / worth) < Math.floor(before / worth);
  });
}

/** Returns the number of locations that PD distinguishes on a level. A missing label matches any other value. */
function placesLeft(
  { values }: StoreLocations,
  members: ReadonlySet<number>,
  level: number,
  failed: ReadonlySet<number>,
): number {
  const places = new Map<string, readonly string[]>();
  for (const store of members) {
    if (failed.has(store)) continue;
    const place = (values[store] ?? []).slice(0, level + 1).map((value) => value.toLowerCase());
    places.set(JSON.stringify(place), place);
  }
  const isWhole = (place: readonly string[]) => !place.includes('');
  const apart = [...places.values()].filter(isWhole);
  for (const place of places.values()) {
    if (isWhole(place)) continue;
    const meets = (other: readonly string[]) =>
      other.every((value, at) => value === '' || place[at] === '' || value === place[at]);
    if (!apart.some(meets)) apart.push(place);
  }
  return apart.length;
}
