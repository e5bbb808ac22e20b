/** Collects the inputs of the formulas from the topology and the plan. */

import { advisedShapes, isCompanion, shapeSource, sizedRoles } from '../../base/facts/hardware';
import { roleName } from '../../base/facts/roles';
import { newestLts, parseVersion } from '../../base/facts/versions';
import { type Message, message, type Template, tr } from '../../base/messages/message';
import type { Interval } from '../../base/units/quantity';
import type { Profile } from '../../engines/formula/catalogue';
import { printFigure } from '../../engines/formula/derivation';
import type { GivenValue } from '../../engines/formula/sheet';
import { isWithinZone, rankOf } from '../../input/cluster/level-names';
import { instanceLocations } from '../../input/cluster/location';
import { assumed, sources } from './assumptions';
import { backupInputs } from './backups/inputs';
import { isLoaded } from './companions';
import { meanConnectionLimit } from './connections';
import { type Inputs, value } from './given';
import type { StatedShape } from './hardware';
import { add, scaled } from './intervals';
import { roundTripInputs } from './round-trips';
import { storageInputs } from './storage-inputs';
import type { Subject } from './subject';

export function inputsOf(subject: Subject, profile: Profile): Inputs {
  const nodes = nodeInputs(subject, profile);
  const storage = storageInputs(subject);
  const line = subject.plan?.network.bandwidth?.value;

  return {
    given: [
      ...subject.workload.given,
      ...clusterInputs(subject),
      ...nodes.given,
      ...survivalInputs(subject),
      ...storage.given,
      ...(line === undefined ? [] : [['machine_bandwidth', value(line, sources.plan)] as const]),
      ...connectionInputs(subject),
      ...roundTripInputs(subject),
      ...priceInputs(subject),
      ...failureInputs(subject),
      ...backupInputs(subject),
    ],
    assumptions: [...nodes.assumptions, ...storage.assumptions],
  };
}

function clusterInputs(subject: Subject): [string, GivenValue][] {
  const { cluster, plan, stores, replicas, regionBytes, shapes } = subject;
  const { replication } = cluster;
  const headroom = plan?.objectives.headroom?.value;
  const written = replication.maxReplicas.origin === 'default' ? sources.pd : sources.topology;
  const { major = 0 } = parseVersion(cluster.version.value) ?? parseVersion(newestLts) ?? {};
  return [
    ['major_version', value(major, sources.topology)],
    ['replicas', value(replicas, replicas === replication.maxReplicas.value ? written : sources.rules)],
    ['cpu_skew', value(1, sources.assumption)],
    ['stores', value(stores, shapes.tikv.count > 0 ? sources.topology : sources.assumption)],
    ['tidb_servers', value(Math.max(1, shapes.tidb.count), sources.topology)],
    ['region_size', value(regionBytes, tr('TiKV, {version}', { version: cluster.version.value }))],
    ['low_space_ratio', value(replication.lowSpaceRatio.value, sources.pd)],
    ['headroom', value(headroom?.mid ?? 0.2, headroom === undefined ? sources.assumption : sources.plan)],
  ];
}

function connectionInputs({ cluster, plan }: Subject): [string, GivenValue][] {
  const open = plan?.workload.connections?.value;
  if (open === undefined) return [];
  const given: [string, GivenValue][] = [['connections', value(open, sources.plan)]];
  const limit = meanConnectionLimit(cluster);
  return limit === undefined ? given : [...given, ['tidb_connection_limit', value(limit, sources.topology)]];
}

/** Returns the inputs for the machines: as stated, or else as the profile's source advises. */
function nodeInputs(subject: Subject, profile: Profile): Inputs {
  const { shapes } = subject;
  const given: [string, GivenValue][] = [];
  const assumptions: Message[] = [];
  for (const role of sizedRoles) {
    const stated = shapes[role];
    const usual = advisedShapes[profile][role];
    const advised = {
      ...usual,
      cpuCores: Math.max(usual.cpuCores, stated.requested.cpuCores),
      memoryBytes: Math.max(usual.memoryBytes, stated.requested.memoryBytes),
    };
    const add = (what: 'cpuCores' | 'memoryBytes' | 'diskBytes', name: string, unit: string): string[] => {
      const known = stated[what];
      const source = known === undefined ? shapeSource[profile] : statedBy(stated);
      given.push([`${role}_node_${name}`, value(known ?? advised[what], source)]);
      return known === undefined && advised[what] > 0 ? [printFigure(advised[what], unit)] : [];
    };
    const guessed = [
      ...add('cpuCores', 'cores', 'cores'),
      ...add('memoryBytes', 'memory', 'B'),
      // TiKV's disk is a formula, which is overridden if the disk is stated.
      ...(role === 'tikv' ? [] : add('diskBytes', 'disk', 'B')),
    ];
    const isUsed = isCompanion(role) ? isLoaded(subject, role) : stated.count > 0;
    if (guessed.length === 0 || !isUsed) continue;
    assumptions.push(message(assumed.shape, { role: roleName(role), machine: guessed.join(', ') }));
  }
  return { given, assumptions };
}

export function statedBy({ planned }: StatedShape): Template {
  return planned ? sources.plan : sources.topology;
}

/** Returns how many failure domains there are, and whether a whole one may fail. */
function survivalInputs({ plan, wanted }: Subject): [string, GivenValue][] {
  const { domains, survives } = wanted;
  const count = domains.level === undefined ? 1 : domains.domains.length;
  const source = plan?.objectives.survive === undefined ? sources.assumption : sources.plan;
  return [
    ['zones', value(Math.max(1, count), sources.topology)],
    ['survive_zone', value(survives ? 1 : 0, source)],
  ];
}

/**
 * Returns the inputs for prices. A service without a price costs nothing, and without the price of a node there is no
 * total.
 */
function priceInputs({ plan, wanted, application }: Subject): [string, GivenValue][] {
  const { prices, workload } = plan ?? {};
  const { level, domains } = wanted.domains;
  // Clouds charge for what leaves a zone, not for what leaves a rack.
  const zones = level !== undefined && !isWithinZone(level) ? domains.length : 1;
  const areLeadersNear = application?.areLeadersNear === true;
  const isLocal = workload?.replicaRead?.value.startsWith('closest') === true || areLeadersNear;
  const priced = (price: Interval | undefined) =>
    value(price ?? 0, price === undefined ? sources.assumption : sources.plan);
  return [
    ...sizedRoles.flatMap((role): [string, GivenValue][] => {
      const price = prices?.nodes.get(role) ?? prices?.nodes.get('node');
      return price === undefined ? [] : [[`${role}_price`, value(price.value, sources.plan)]];
    }),
    ['s3_price', priced(prices?.s3?.value)],
    ['traffic_price', priced(prices?.traffic?.value)],
    ['crossing_share', value((zones - 1) / Math.max(1, zones), sources.topology)],
    ['crossing_writes', value(isLocal && !areLeadersNear ? 1 : 0, sources.plan)],
    ['crossing_reads', value(isLocal ? 0 : 1, isLocal ? sources.plan : sources.assumption)],
  ];
}

/** Returns the cluster's failure rate, from the plan's rates for one domain or disk. Empty if no rate applies. */
function failureInputs({ cluster, plan }: Subject): [string, GivenValue][] {
  const { levels, repair } = plan?.failures ?? {};
  const all = add([...(levels ?? [])].map(([level, rate]) => scaled(rate.value, countOf(cluster, level))));
  if (all.high <= 0) return [];
  const given: [string, GivenValue][] = [['failures_of_all', value(all, sources.plan)]];
  return repair === undefined
    ? given
    : [...given, ['repair_time', value(scaled(repair.value, hoursPerMs), sources.plan)]];
}

const hoursPerMs = 1 / 3_600_000;

function countOf(cluster: Subject['cluster'], level: string): number {
  const { instances, replication } = cluster;
  if (level === 'disk') return instances.filter(({ role }) => role === 'tikv' || role === 'tiflash').length;
  const where = [...instanceLocations(cluster).values()];
  if (level === 'host') return new Set(where.map(({ machine }) => machine)).size;
  const label = replication.locationLabels.value.find((name) => rankOf(name) === rankOf(level));
  if (label === undefined) return 0;
  return new Set(where.flatMap(({ value }) => value(label) ?? [])).size;
}
