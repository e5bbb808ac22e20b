/** Converts the end of a simulation into the `AfterLoss` state that `breachesOf` judges. */

import type { Role } from '../../base/facts/roles';
import type { Unrendered } from '../../base/messages/rendered';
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
import { labelsMayPreventOutage, levelOfPath, placementDoubt } from '../conditions/placement';
import { tiflashAfter } from '../conditions/tiflash';
import { afterNamedLoss } from '../judge/losses';
import { repairStop } from '../judge/repair-problem';
import { perhapsFailed } from '../survive/unknown-location';
import type { Ending } from './ending';
import { workLoadOf } from './load';
import { recoveryHeadline } from './recovery';

type SimulatedFigures = Pick<Unrendered<SimulateResult>, 'unavailable' | 'outage' | 'load' | 'repair'>;

/**
 * Returns the state after a simulation. A single lasting loss uses the same state as every other command, because a
 * sample of Regions could put a disk on the other side of a limit. Any other script is judged by its worst moment.
 */
export function afterSimulation(ending: Ending, played: SimulatedFigures): AfterLoss {
  const loss = oneLossOf(ending.script);
  return (loss && afterNamedLoss(ending.script.start, loss.domains)) || worstOf(ending, played);
}

/** Returns the failure of a script that consists of one lasting loss, and otherwise undefined. */
export function oneLossOf({ steps: [step, other], writing }: Script): Failure | undefined {
  return step?.kind === 'fail' && silences(step) && other === undefined && writing === undefined
    ? step
    : undefined;
}

function worstOf(ending: Ending, { unavailable, outage, load, repair }: SimulatedFigures): AfterLoss {
  const { script, stage, last, failures } = ending;
  const cluster = script.start;
  const undecided = undecidedRoles(ending);
  // After an unsafe recovery, the lost data matters more than the outage that the recovery ended.
  const worst = recoveryHeadline(ending) !== undefined && outage?.toMs !== null ? undefined : outage;
  const offline = worst?.what === 'quorums' ? worst.share : unavailable.at(-1)?.share || last.noQuorum;
  const [domain, ...others] = failures.flatMap(({ domains }) => domains);
  const stores = domain?.nodes.filter(({ role }) => role === 'tikv').length ?? 0;
  const onlyIf =
    domain && others.length === 0 ? placementDoubt(cluster, stores, levelOfPath(domain.path)) : undefined;
  const noRoom = knowsFill(ending)
    ? repair?.blockedBy.find(({ reason }) => reason === 'low-space')
    : undefined;
  const lacksStore = nodesIn(last.domains).some(({ role }) => role === 'tikv');
  const setting = lacksStore ? repairStop(ending.cluster)?.setting : undefined;
  return {
    quorums: {
      offline: onlyIf !== undefined && labelsMayPreventOutage(cluster) ? 0 : offline,
      lost: 0,
      unwritable: 0,
      mostOffline: undecided.includes('tikv') ? 1 : offline,
      onlyIf,
    },
    service: serviceOf(ending, worst?.what),
    tiflash: tiflashIn(cluster, stage.periods),
    load: {
      busy: busiestFirst(load.map(({ scope, resource, peak }) => ({ scope, resource, at: peak }))),
      open: overloadedIfLost(ending),
    },
    repair: setting
      ? { cause: 'repair-off', component: 'tikv', setting }
      : noRoom && { cause: 'no-room', component: noRoom.tiflash ? 'tiflash' : 'tikv' },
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

function tiflashIn(cluster: Description, periods: readonly Period[]): AfterLoss['tiflash'] {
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
  const restarts = (role: Role) =>
    operations.some(({ operation }) => operation.nodes.some((node) => node.role === role));
  const rising = workLoadOf(ending, periods).filter(({ peak, before }) => isBeyond(peak, before));
  const { tiproxy = 1 } = restarts('tiproxy')
    ? (periods.find(({ service }) => service.tiproxy === 0) ?? first).service
    : {};
  return {
    quorums: { offline: 0, lost: 0, unwritable: 0, mostOffline: 0 },
    service: { ...first.service, pd: 'quorum', tidb: 1, tiproxy },
    tiflash: restarts('tiflash') ? tiflashIn(cluster, periods) : 'serves',
    load: {
      busy: busiestFirst(rising.map(({ scope, resource, peak }) => ({ scope, resource, at: peak }))),
      open: [],
    },
    repair: undefined,
  };
}

/**
 * Returns the service to judge. A component is lost if it is down at the end or caused the worst outage. The
 * condition `requests` covers short gaps.
 */
function serviceOf({ stage, last }: Ending, outage: OutageResult['what'] | undefined): Service {
  const all = stage.periods.map(({ service }) => service);
  const worst = (
    what: 'pd' | 'tidb' | 'tiproxy',
    isGone: (one: Service) => boolean,
    mayBeGone: (one: Service) => boolean,
  ) =>
    (outage === what ? all : [last.service]).find(isGone) ??
    all.find((one) => mayBeGone(one) && !isGone(one)) ??
    last.service;
  const { pd } = worst(
    'pd',
    (one) => one.pd === 'lost',
    (one) => one.pd === 'unknown',
  );
  const { tidb, tidbUnknown = 0 } = worst(
    'tidb',
    (one) => one.tidb === 0 && !one.tidbUnknown,
    (one) => one.tidb === 0,
  );
  const { tiproxy = 1, tiproxyUnknown = 0 } = worst(
    'tiproxy',
    (one) => one.tiproxy === 0 && !one.tiproxyUnknown,
    (one) => one.tiproxy === 0,
  );
  return { ...last.service, pd, tidb, tidbUnknown, tiproxy, tiproxyUnknown };
}

/** Returns the roles with nodes of unknown location that would change the answer if those nodes had failed too. */
export function undecidedRoles(ending: Ending): Role[] {
  const roles = ending.stage.periods.flatMap(({ service, domains }): Role[] => {
    const isUnplaced = (role: Role) => perhapsFailed(domains, role).length > 0;
    return [
      ...(service.pd === 'unknown' ? (['pd'] as const) : []),
      ...(['tidb', 'tiproxy'] as const).filter((role) => service[role] === 0 && isUnplaced(role)),
      ...(['tikv'] as const).filter(isUnplaced),
    ];
  });
  return [...new Set([...roles, ...overloadedIfLost(ending)])];
}

/** Returns the roles that are overloaded at some moment if their nodes of unknown location have failed too. */
function overloadedIfLost({ stage, script: { cluster } }: Ending): Role[] {
  const roles = stage.periods.flatMap(({ domains, serving }) => {
    const perhaps = new Set(domains.flatMap((domain) => domain.perhaps));
    return perhaps.size === 0
      ? []
      : loadAfter(cluster, new Set(cluster.nodes.filter((node) => !serving.includes(node))), perhaps).open;
  });
  return [...new Set(roles)];
}
