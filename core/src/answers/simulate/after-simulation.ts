/**
 * Converts a finished simulation into an `AfterLoss`: the state of the quorums, the service, the load and the repair,
 * which the judge checks for breaches.
 */

import type { Role } from '../../base/facts/roles';
import type { Unrendered } from '../../base/messages/rendered';
import { keepsRepairRoom } from '../../input/formats/plan/plan';
import { loadAfter } from '../../model/capacity/serving-load';
import { isBeyond } from '../../model/capacity/usage';
import type { Description } from '../../model/description/describe';
import { knowsFill } from '../../model/description/fill';
import { busiestFirst } from '../../model/results/overload';
import type { SimulateResult } from '../../model/results/results';
import type { Service } from '../../model/results/service';
import type { OutageResult } from '../../model/results/simulation/lasting';
import type { Failure, Script } from '../../simulator/simulation/script/script';
import { nodesIn, silences } from '../../simulator/simulation/script/script';
import type { Period, Progress } from '../../simulator/simulation/stage';
import type { AfterLoss } from '../conditions/breaches';
import { labelsMayPreventOutage, levelOfPath, placementProviso } from '../conditions/placement';
import { tiflashAfter } from '../conditions/tiflash';
import { afterNamedLoss } from '../judge/losses';
import { repairStop } from '../judge/repair-problem';
import { perhapsFailed } from '../survive/unknown-location';
import type { Ending } from './ending';
import { workLoadOf } from './load';
import { recoveryHeadline } from './recovery';

type SimulatedFigures = Pick<Unrendered<SimulateResult>, 'unavailable' | 'outage' | 'load' | 'repair'>;

/**
 * Returns the state to judge after a simulation, normally the state at its worst moment. If the script is just one
 * permanent loss, the state comes from the formulas instead, so that `simulate` agrees with the other commands. The
 * simulation uses only a sample of the Regions, and could disagree with them about a disk that is near a limit.
 */
export function afterSimulation(ending: Ending, figures: SimulatedFigures): AfterLoss {
  const loss = oneLossOf(ending.script);
  return (loss && afterNamedLoss(ending.script.start, loss.domains)) || worstStateOf(ending, figures);
}

/** Returns the script's failure if the whole script is one permanent failure in which nodes stop responding. */
export function oneLossOf({ steps: [step, secondStep], writing }: Script): Failure | undefined {
  return step?.kind === 'fail' && silences(step) && secondStep === undefined && writing === undefined
    ? step
    : undefined;
}

function worstStateOf(ending: Ending, { unavailable, outage, load, repair }: SimulatedFigures): AfterLoss {
  const { script, stage, lastPeriod, failures } = ending;
  const cluster = script.start;
  const rolesInDoubt = undecidedRoles(ending);
  // Ignore an outage that was ended by an unsafe recovery: the lost data matters more.
  const judgedOutage = recoveryHeadline(ending) !== undefined && outage?.toMs !== null ? undefined : outage;
  // The share of the Regions without a quorum. Take it from the worst outage if lost quorums caused that outage, and
  // otherwise from the end of the simulation.
  const offline =
    judgedOutage?.what === 'quorums' ? judgedOutage.share : unavailable.at(-1)?.share || lastPeriod.noQuorum;
  const [domain, ...otherDomains] = failures.flatMap(({ domains }) => domains);
  const failedStoreCount = domain?.nodes.filter(({ role }) => role === 'tikv').length ?? 0;
  // If the placement of copies is not known, `onlyIf` says what must be true for the Regions to keep their quorum.
  const onlyIf =
    domain && otherDomains.length === 0
      ? placementProviso(cluster, failedStoreCount, levelOfPath(domain.path))
      : undefined;
  const noRoom = knowsFill(ending)
    ? repair?.blockedBy.find(({ reason }) => reason === 'low-space')
    : undefined;
  const lacksStore = nodesIn(lastPeriod.domains).some(({ role }) => role === 'tikv');
  const repairDisablingSetting = lacksStore ? repairStop(ending.cluster)?.setting : undefined;
  return {
    quorums: {
      offline: onlyIf !== undefined && labelsMayPreventOutage(cluster) ? 0 : offline,
      lost: 0,
      unwritable: 0,
      maxOffline: rolesInDoubt.includes('tikv') ? 1 : offline,
      onlyIf,
    },
    service: serviceOf(ending, judgedOutage?.what),
    tiflash: worstTiflashState(cluster, stage.periods),
    load: {
      // `at` is the used fraction of the resource.
      busy: busiestFirst(load.map(({ scope, resource, peak }) => ({ scope, resource, at: peak }))),
      possiblyOverloadedRoles: rolesMaybeOverloaded(ending),
    },
    repair: repairDisablingSetting
      ? { cause: 'repair-off', component: 'tikv', setting: repairDisablingSetting }
      : noRoom && keepsRepairRoom(cluster.demand.subject.plan)
        ? { cause: 'no-room', component: noRoom.tiflash ? 'tiflash' : 'tikv' }
        : undefined,
  };
}

/** Returns whether TiFlash answers queries in one period of a simulation. */
export function tiflashDuring(
  cluster: Description,
  { members, serving, domains }: Period,
): AfterLoss['tiflash'] {
  const nodes = members.filter(({ role }) => role === 'tiflash');
  const lost = new Set(nodes.filter((node) => !serving.includes(node)));
  return tiflashAfter(cluster, nodes, lost, new Set(perhapsFailed(domains, 'tiflash')), domains);
}

/**
 * Returns TiFlash's worst state in these periods. `if-apart` means that TiFlash serves only if its replicas are in
 * different locations.
 */
function worstTiflashState(cluster: Description, periods: readonly Period[]): AfterLoss['tiflash'] {
  const states = periods.map((period) => tiflashDuring(cluster, period));
  return (['fails', 'unknown', 'if-apart'] as const).find((state) => states.includes(state)) ?? 'serves';
}

/**
 * Returns the worst effect of these operations on TiProxy, TiFlash and the load while they run. Problems that existed
 * before the simulation are left out. Returns undefined without operations.
 */
export function duringOperations(ending: Ending, operations: readonly Progress[]): AfterLoss | undefined {
  const { stage, cluster } = ending;
  const periods = stage.periods.filter(({ tMs }) =>
    operations.some(({ startsMs = 0, endsMs = 0 }) => tMs >= startsMs && tMs < endsMs),
  );
  const [first] = periods;
  if (first === undefined) return undefined;
  const restartsRole = (role: Role) =>
    operations.some(({ operation }) => operation.nodes.some((node) => node.role === role));
  const risingLoad = workLoadOf(ending, periods).filter(({ peak, before }) => isBeyond(peak, before));
  const { tiproxy = 1 } = restartsRole('tiproxy')
    ? (periods.find(({ service }) => service.tiproxy === 0) ?? first).service
    : {};
  return {
    quorums: { offline: 0, lost: 0, unwritable: 0, maxOffline: 0 },
    service: { ...first.service, pd: 'quorum', tidb: 1, tiproxy },
    tiflash: restartsRole('tiflash') ? worstTiflashState(cluster, periods) : 'serves',
    load: {
      busy: busiestFirst(risingLoad.map(({ scope, resource, peak }) => ({ scope, resource, at: peak }))),
      possiblyOverloadedRoles: [],
    },
    repair: undefined,
  };
}

/**
 * Returns the state of PD, TiDB and TiProxy. A component counts as lost if it is down at the end, or if it caused the
 * worst outage. Other interruptions are left to the verdict's separate check of failed requests.
 */
function serviceOf({ stage, lastPeriod }: Ending, outage: OutageResult['what'] | undefined): Service {
  const services = stage.periods.map(({ service }) => service);
  // Returns the worst `Service` for one component: "gone" is worse than "may be gone". The default is the final state.
  const worstFor = (
    what: 'pd' | 'tidb' | 'tiproxy',
    isGone: (service: Service) => boolean,
    mayBeGone: (service: Service) => boolean,
  ) =>
    (outage === what ? services : [lastPeriod.service]).find(isGone) ??
    services.find((service) => mayBeGone(service) && !isGone(service)) ??
    lastPeriod.service;
  const { pd } = worstFor(
    'pd',
    (service) => service.pd === 'lost',
    (service) => service.pd === 'unknown',
  );
  // `tidb` is the fraction of the servers that survive for certain, and `tidbUnknown` the fraction that may survive.
  const { tidb, tidbUnknown = 0 } = worstFor(
    'tidb',
    (service) => service.tidb === 0 && !service.tidbUnknown,
    (service) => service.tidb === 0,
  );
  const { tiproxy = 1, tiproxyUnknown = 0 } = worstFor(
    'tiproxy',
    (service) => service.tiproxy === 0 && !service.tiproxyUnknown,
    (service) => service.tiproxy === 0,
  );
  return { ...lastPeriod.service, pd, tidb, tidbUnknown, tiproxy, tiproxyUnknown };
}

/**
 * Returns the roles for which the answer is in doubt: their nodes of unknown location may have failed too, and that
 * would change the answer.
 */
export function undecidedRoles(ending: Ending): Role[] {
  const roles = ending.stage.periods.flatMap(({ service, domains }): Role[] => {
    const hasUnknownLocation = (role: Role) => perhapsFailed(domains, role).length > 0;
    return [
      ...(service.pd === 'unknown' ? (['pd'] as const) : []),
      ...(['tidb', 'tiproxy'] as const).filter((role) => service[role] === 0 && hasUnknownLocation(role)),
      ...(['tikv'] as const).filter(hasUnknownLocation),
    ];
  });
  return [...new Set([...roles, ...rolesMaybeOverloaded(ending)])];
}

/** Returns the roles that are overloaded at some moment if their nodes of unknown location have failed too. */
function rolesMaybeOverloaded({ stage, script: { cluster } }: Ending): Role[] {
  const roles = stage.periods.flatMap(({ domains, serving }) => {
    const maybeFailed = new Set(domains.flatMap((domain) => domain.possibleNodes));
    return maybeFailed.size === 0
      ? []
      : loadAfter(cluster, new Set(cluster.nodes.filter((node) => !serving.includes(node))), maybeFailed)
          .possiblyOverloadedRoles;
  });
  return [...new Set(roles)];
}
