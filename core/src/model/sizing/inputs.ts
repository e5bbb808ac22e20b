/**
 * Collects the inputs of the formulas from the topology and the plan. Each input has a name, a value and a source. The
 * source tells the user where the value came from.
 */

import { advisedShapeOf, isCompanion, shapeSource, sizedRoles } from '../../base/facts/hardware';
import { roleName } from '../../base/facts/roles';
import { newestLts, parseVersion } from '../../base/facts/versions';
import { type Message, message, type Template, tr } from '../../base/messages/message';
import type { Interval } from '../../base/units/quantity';
import type { Profile } from '../../engines/formula/catalogue';
import { printFigure } from '../../engines/formula/derivation';
import type { GivenValue } from '../../engines/formula/sheet';
import { rankOf } from '../../input/cluster/level-names';
import { instanceLocations } from '../../input/cluster/location';
import { isSizedByCapacities } from '../../input/config/capped-stores';
import { statedPrice } from '../../input/formats/plan/plan';
import { lacksTrafficPrice } from '../network/traffic-price';
import { assumptionTexts, sourceOfSetting, sources } from './assumptions';
import { backupInputs } from './backups/inputs';
import { carriesLoad } from './companions';
import { connectionKeys, meanConnectionLimit } from './connections';
import { diskSourceOf } from './disk-parts';
import { type GivenInputs, givenValue } from './given';
import type { StatedShape } from './hardware';
import { scaled, sumIntervals } from './intervals';
import { crossingInputs } from './link-traffic';
import { quotaNoteOf, requestQuotaKey } from './measured/request-quota';
import { storageInputs } from './storage-inputs';
import { isDisaggregated, type Subject } from './subject';
import { waitInputs } from './wait-inputs';

export function inputsOf(subject: Subject, profile: Profile): GivenInputs {
  const nodes = nodeInputs(subject, profile);
  const storage = storageInputs(subject);
  const bandwidth = subject.plan?.network.bandwidth?.value;

  return {
    given: [
      ...subject.workload.given,
      ...clusterInputs(subject),
      ...nodes.given,
      ...survivalInputs(subject),
      ...storage.given,
      ...(bandwidth === undefined
        ? []
        : [['machine_bandwidth', givenValue(bandwidth, sources.plan)] as const]),
      ...connectionInputs(subject),
      ...quotaInputs(subject),
      ...waitInputs(subject.network),
      ...crossingInputs(subject),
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
  const maxReplicasSource = replication.maxReplicas.origin === 'default' ? sources.pd : sources.topology;
  const { major = 0 } = parseVersion(cluster.version.value) ?? parseVersion(newestLts) ?? {};
  return [
    ['major_version', givenValue(major, sources.topology)],
    [
      'replicas',
      givenValue(replicas, replicas === replication.maxReplicas.value ? maxReplicasSource : sources.rules),
    ],
    ['cpu_skew', givenValue(1, sources.assumption)],
    ['stores', givenValue(stores, shapes.tikv.count > 0 ? sources.topology : sources.assumption)],
    ['tidb_servers', givenValue(Math.max(1, shapes.tidb.count), sources.topology)],
    ['region_size', givenValue(regionBytes, tr('TiKV, {version}', { version: cluster.version.value }))],
    ['low_space_ratio', givenValue(replication.lowSpaceRatio.value, sources.pd)],
    [
      'headroom',
      givenValue(headroom?.mid ?? 0.2, headroom === undefined ? sources.assumption : sources.plan),
    ],
  ];
}

function quotaInputs(subject: Subject): [string, GivenValue][] {
  const quota = quotaNoteOf(subject);
  return quota?.isCounted
    ? [['tikv_request_cores', givenValue(quota.cores, sourceOfSetting(requestQuotaKey))]]
    : [];
}

function connectionInputs({ cluster, plan }: Subject): [string, GivenValue][] {
  const connections = plan?.workload.connections?.value;
  if (connections === undefined) return [];
  return [
    ['connections', givenValue(connections, sources.plan)],
    ...(['tidb', 'tiproxy'] as const).flatMap((role): [string, GivenValue][] => {
      const limit = meanConnectionLimit(cluster, role);
      const source = role === 'tidb' ? sources.topology : sourceOfSetting(connectionKeys.tiproxy[0]);
      return limit === undefined ? [] : [[`${role}_connection_limit`, givenValue(limit, source)]];
    }),
  ];
}

/**
 * Returns the inputs for the cores, memory and disk of each role. If the files lack a value, the profile's recommended
 * value is used and listed as an assumption.
 */
function nodeInputs(subject: Subject, profile: Profile): GivenInputs {
  const { shapes } = subject;
  const given: [string, GivenValue][] = [];
  const assumptions: Message[] = [];
  for (const role of sizedRoles) {
    const stated = shapes[role];
    const recommended = advisedShapeOf(role, isDisaggregated(subject.cluster), profile);
    // Assumed hardware is at least as large as the resource requests of the role's Pods.
    const fallback = {
      ...recommended,
      cpuCores: Math.max(recommended.cpuCores, stated.requested.cpuCores),
      memoryBytes: Math.max(recommended.memoryBytes, stated.requested.memoryBytes),
    };
    const capped = subject.cluster.instances.find(
      (one) =>
        one.role === role && isSizedByCapacities(one) && one.resources.diskBytes?.value === stated.diskBytes,
    );
    // Adds one input. Returns its printed value if it had to be guessed, and otherwise nothing.
    const addInput = (
      field: 'cpuCores' | 'memoryBytes' | 'diskBytes',
      name: string,
      unit: string,
    ): string[] => {
      const statedValue = stated[field];
      const statedSource = field === 'diskBytes' && capped ? diskSourceOf(capped) : statedBy(stated);
      const source = statedValue === undefined ? shapeSource[profile] : statedSource;
      given.push([`${role}_node_${name}`, givenValue(statedValue ?? fallback[field], source)]);
      return statedValue === undefined && fallback[field] > 0 ? [printFigure(fallback[field], unit)] : [];
    };
    const guessedValues = [
      ...addInput('cpuCores', 'cores', 'cores'),
      ...addInput('memoryBytes', 'memory', 'B'),
      // TiKV's disk is not an input: it is the formula `store_disk`, which `sheet.ts` overrides with a stated size.
      ...(role === 'tikv' ? [] : addInput('diskBytes', 'disk', 'B')),
    ];
    const isUsed = isCompanion(role) ? carriesLoad(subject, role) : stated.count > 0;
    if (guessedValues.length === 0 || !isUsed) continue;
    assumptions.push(
      message(assumptionTexts.assumedHardware, { role: roleName(role), machine: guessedValues.join(', ') }),
    );
  }
  return { given, assumptions };
}

/** Returns the name of the file that a role's hardware comes from. */
export function statedBy({ isFromPlan }: StatedShape): Template {
  return isFromPlan ? sources.plan : sources.topology;
}

/** Returns how many failure domains there are, and whether a whole one may fail. */
function survivalInputs({ plan, survivalDomains }: Subject): [string, GivenValue][] {
  const { domains, mustSurviveDomain } = survivalDomains;
  const count = domains.level === undefined ? 1 : domains.domains.length;
  const source = plan?.objectives.survive === undefined ? sources.assumption : sources.plan;
  return [
    ['zones', givenValue(Math.max(1, count), sources.topology)],
    ['survive_zone', givenValue(mustSurviveDomain ? 1 : 0, source)],
  ];
}

/**
 * Returns the inputs for prices. S3 and traffic cost nothing if they have no price. A role gets an input only if
 * the plan states its price for a period.
 */
function priceInputs(subject: Subject): [string, GivenValue][] {
  const { plan } = subject;
  const { prices } = plan ?? {};
  const priced = (price: Interval | undefined) =>
    givenValue(price ?? 0, price === undefined ? sources.assumption : sources.plan);
  const traffic: [string, GivenValue][] = lacksTrafficPrice(subject)
    ? []
    : [['traffic_price', priced(prices?.traffic?.value)]];
  return [
    ...sizedRoles.flatMap((role): [string, GivenValue][] => {
      const price = statedPrice(plan, role);
      return price?.dimension === 'nodePrice' ? [[`${role}_price`, givenValue(price, sources.plan)]] : [];
    }),
    ['s3_price', priced(prices?.s3?.value)],
    ...traffic,
  ];
}

/**
 * Returns the inputs for the failure rate of the whole cluster. The plan gives rates for a single domain or disk, so
 * each rate is multiplied by the number of domains or disks. The list is empty if no rate applies.
 */
function failureInputs({ cluster, plan }: Subject): [string, GivenValue][] {
  const { levels, repair } = plan?.failures ?? {};
  const totalRate = sumIntervals(
    [...(levels ?? [])].map(([level, rate]) => scaled(rate.value, domainCount(cluster, level))),
  );
  if (totalRate.high <= 0) return [];
  const given: [string, GivenValue][] = [['failures_of_all', givenValue(totalRate, sources.plan)]];
  return repair === undefined
    ? given
    : [...given, ['repair_time', givenValue(scaled(repair.value, hoursPerMs), sources.plan)]];
}

const hoursPerMs = 1 / 3_600_000;

/** Returns the number of failure domains on a level. The level `disk` counts the disks of all stores. */
function domainCount(cluster: Subject['cluster'], level: string): number {
  const { instances, replication } = cluster;
  if (level === 'disk') return instances.filter(({ role }) => role === 'tikv' || role === 'tiflash').length;
  const locations = [...instanceLocations(cluster).values()];
  if (level === 'host') return new Set(locations.map(({ machine }) => machine)).size;
  const label = replication.locationLabels.value.find((name) => rankOf(name) === rankOf(level));
  if (label === undefined) return 0;
  return new Set(locations.flatMap(({ value: labelValue }) => labelValue(label) ?? [])).size;
}
