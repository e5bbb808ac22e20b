/**
 * Lists the states of a finished simulation for the judge, which marks them. The judge works out what each loss does. The
 * simulation adds only what it alone knows: how long an outage lasted, and what operations, writes and moved copies did.
 */

import { withFields } from '../../base/collections/lazy-fields';
import { groupBy } from '../../base/collections/maps';
import type { Role } from '../../base/facts/roles';
import type { Message } from '../../base/messages/message';
import type { Unrendered } from '../../base/messages/rendered';
import { keepsRepairRoom } from '../../input/formats/plan/plan';
import { repairWayOf } from '../../model/capacity/losses/repair-way';
import { loadAfter } from '../../model/capacity/serving-load';
import { isBeyond } from '../../model/capacity/usage';
import type { Description } from '../../model/description/describe';
import { withStores } from '../../model/description/with-stores';
import { knowsFill } from '../../model/disks/account/known-fill';
import { diskLimitsOf, imbalance } from '../../model/disks/account/limits';
import { busiestFirst, type Overload } from '../../model/results/overload';
import type { SimulateResult } from '../../model/results/results';
import type { Service } from '../../model/results/service';
import type { OutageResult } from '../../model/results/simulation/lasting';
import type { Script } from '../../simulator/simulation/script/script';
import { silences } from '../../simulator/simulation/script/script';
import type { OperationProgress, Period } from '../../simulator/simulation/stage';
import type { AfterLoss, Quorums } from '../conditions/breaches';
import { tiflashAfter, worstTiflash } from '../conditions/tiflash';
import { tiflashBehindCuts } from '../cuts/tiflash';
import { allServed } from '../judge/after-loss';
import {
  afterNamedLoss,
  hasLearnersAmongVoters,
  namedRepairPrice,
  repairAfterNamedLoss,
} from '../judge/losses';
import { perhapsFailed } from '../survive/unknown-location';
import type { Ending } from './ending';
import { busyPeaksOf, workLoadOf } from './load';
import { recoveryHeadline } from './recovery';

type SimulatedFigures = Pick<Unrendered<SimulateResult>, 'unavailable' | 'outage' | 'load' | 'repair'>;

/** Returns the state during each loss of a simulation, and its worst measured state if the losses do not cover that. */
export function statesOf(ending: Ending, figures: SimulatedFigures): AfterLoss[] {
  const { script, lastPeriod, stage } = ending;
  const judged = lossesOf(ending).flatMap((loss) => {
    const after = afterNamedLoss(clusterOf(script, loss.start), loss.domains);
    if (after === undefined) return [];
    // PD repairs only a loss that lasts, and with the nodes and the settings of the end.
    const repair = loss.lasts
      ? repairAfterNamedLoss(clusterOf(script, { ...lastPeriod, settings: stage.pd.described }), loss.domains)
      : undefined;
    return { ...loss, after: withFields(after, { repair }) };
  });
  if (judged.length === 1 && isOneLoss(script)) return judged.map(({ after }) => after);
  const measured = measuredStateOf(ending, figures);
  if (judged.length === 0) return [measured];
  // Beside a learner, PD never stops moving voters. The judge's range already allows for those moves.
  const coversMoves = ({ maxOffline }: Quorums) =>
    measured.quorums.offline <= maxOffline && hasLearnersAmongVoters(script.start);
  // The likely outcome of a guessed zone comes from a second simulation.
  return judged.map(({ after: { likely: _, ...after }, start }) => ({
    ...after,
    quorums: withMeasuredOutage(
      after.quorums,
      measured.quorums.offline,
      start.haveCopiesMoved &&
        !coversMoves(after.quorums) &&
        perhapsFailed(start.domains, 'tikv').length === 0,
    ),
    service: measured.service,
    tiflash: measured.tiflash,
    load: {
      ...after.load,
      busy: busiestFirst([...measured.load.busy, ...after.load.busy.filter(isDiskSpace)]),
    },
    repair: after.repair?.cause === 'repair-off' ? after.repair : (measured.repair ?? after.repair),
  }));
}

/** Returns the price of the repair of the loss that lasts, if that repair needs other zones. */
export function lastingRepairPrice(ending: Ending): Message | undefined {
  const { script, lastPeriod, stage } = ending;
  const loss = lossesOf(ending).find(({ lasts }) => lasts);
  if (loss === undefined || lastPeriod.noQuorum > 0 || lastPeriod.service.pd === 'lost') return undefined;
  return namedRepairPrice(clusterOf(script, { ...lastPeriod, settings: stage.pd.described }), loss.domains);
}

/** Returns true if a script begins with a permanent loss of nodes, and after that changes nothing but PD's settings. */
export function isOneLoss({ steps: [first, ...others], writing }: Script): boolean {
  return (
    first?.kind === 'fail' &&
    silences(first) &&
    writing === undefined &&
    others.every((step) => step.kind === 'do' && step.what === 'set')
  );
}

/** Returns each set of domains that was lost at some time, with its first period. A planned restart is no loss. */
function lossesOf({ stage, failures, lastPeriod }: Ending) {
  const failedPaths = new Set(failures.flatMap(({ domains }) => domains.map(({ path }) => path)));
  const lostIn = ({ domains }: Period) => domains.filter(({ path }) => failedPaths.has(path));
  const keyOf = (period: Period) =>
    lostIn(period)
      .map(({ path, nodes }) => `${path} ${nodes.map(({ id }) => id)}`)
      .join();
  return [...groupBy(stage.periods, keyOf)].flatMap(([key, [start]]) =>
    key === '' ? [] : { start, domains: lostIn(start), lasts: key === keyOf(lastPeriod) },
  );
}

/** Returns the description of the cluster with the nodes and the settings of a period. */
export function clusterOf(
  { start, described }: Script,
  { settings, members }: Pick<Period, 'settings' | 'members'>,
): Description {
  const isMember = new Set(members);
  if (
    settings === described &&
    members.length === start.nodes.length &&
    start.nodes.every((node) => isMember.has(node))
  )
    return start;
  const ids = new Set(members.map(({ id }) => id));
  return withStores(
    { ...settings, nodes: members },
    settings.stores.filter(({ node }) => ids.has(node.id)),
  );
}

/**
 * Replaces the judge's outage by the measured one, which leaves out brief outages and follows the moved copies. Where the
 * judge cannot tell where the copies are, the simulation has only guessed, so the doubt remains.
 */
function withMeasuredOutage(quorums: Quorums, offline: number, isOutdated: boolean): Quorums {
  const isInDoubt = quorums.offline === 0 && quorums.unwritable === 0 && quorums.maxOffline > 0;
  if (isInDoubt && !isOutdated) return quorums;
  // `unwritable` includes the Regions that the judge takes to be offline.
  const unwritable = quorums.unwritable > quorums.offline ? quorums.unwritable : 0;
  const { onlyIf, needsEveryVoter = false } = quorums;
  return { onlyIf, needsEveryVoter, offline, lost: 0, unwritable, maxOffline: offline };
}

function isDiskSpace({ resource }: Pick<Overload, 'resource'>): boolean {
  return resource === 'disk-space';
}

/** Returns the worst figures that the simulation has measured. */
function measuredStateOf(ending: Ending, { unavailable, outage, load, repair }: SimulatedFigures): AfterLoss {
  const { script, stage, lastPeriod, failures } = ending;
  // Ignore an outage that was ended by an unsafe recovery: the lost data matters more.
  const judgedOutage = recoveryHeadline(ending) !== undefined && outage?.toMs !== null ? undefined : outage;
  const offline =
    judgedOutage?.what === 'quorums' ? judgedOutage.share : unavailable.at(-1)?.share || lastPeriod.noQuorum;
  // The judge decides what a repair does to the disks, unless the data or the stores change too.
  const measuresDisks =
    !failures.every(silences) ||
    failures.length === 0 ||
    script.writing !== undefined ||
    script.steps.some((step) => step.kind === 'do' && step.what !== 'set');
  const noRoom =
    knowsFill(ending) && keepsRepairRoom(script.start.demand.subject.plan)
      ? repair?.blockedBy.find(({ reason }) => reason === 'low-space')
      : undefined;
  // With `anywhere`, a repair may fill a disk to PD's limit. Only writes take it further.
  const mayFillDisk = failures.some(silences) && repairWayOf(script.start.demand.subject) === 'anywhere';
  const allowedFill = mayFillDisk ? diskLimitsOf(script.start).lowSpace + imbalance : 0;
  const peaks = load.filter((one) => !isDiskSpace(one) || (measuresDisks && one.peak > allowedFill));
  return {
    quorums: { ...allServed, offline, maxOffline: offline },
    service: serviceOf(ending, judgedOutage?.what),
    tiflash: worstTiflashState(script.start, stage.periods),
    load: {
      busy: busyPeaksOf(peaks, script.start),
      possiblyOverloadedRoles: [],
    },
    repair: noRoom && { cause: 'no-room', component: noRoom.tiflash ? 'tiflash' : 'tikv' },
  };
}

/** Returns whether TiFlash answers queries in one period of a simulation. */
export function tiflashDuring(
  described: Description,
  { members, serving, domains, reach }: Period,
): AfterLoss['tiflash'] {
  const nodes = members.filter(({ role }) => role === 'tiflash');
  const lost = new Set(nodes.filter((node) => !serving.includes(node)));
  return worstTiflash([
    tiflashAfter(described, nodes, lost, new Set(perhapsFailed(domains, 'tiflash')), domains),
    reach ? tiflashBehindCuts(described, nodes, reach) : 'serves',
  ]);
}

/**
 * Returns TiFlash's worst state in these periods. `if-apart` means that TiFlash serves only if its replicas are in
 * different locations.
 */
function worstTiflashState(described: Description, periods: readonly Period[]): AfterLoss['tiflash'] {
  return worstTiflash(periods.map((period) => tiflashDuring(described, period)));
}

/**
 * Returns the worst effect of these operations on TiProxy, TiFlash and the load while they run. Problems that existed
 * before the simulation are left out. Returns undefined without operations.
 */
export function duringOperations(
  ending: Ending,
  operations: readonly OperationProgress[],
): AfterLoss | undefined {
  const { stage, described } = ending;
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
    quorums: allServed,
    service: { ...first.service, pd: 'quorum', tidb: 1, tiproxy },
    tiflash: restartsRole('tiflash') ? worstTiflashState(described, periods) : 'serves',
    load: {
      busy: busyPeaksOf(risingLoad),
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
    // The failed requests leave out a TiProxy that the plan does not name, so any time without it counts here.
    (outage === what || (what === 'tiproxy' && !lastPeriod.service.needsTiproxy)
      ? services
      : [lastPeriod.service]
    ).find(isGone) ??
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
function rolesMaybeOverloaded({ stage, script: { described } }: Ending): Role[] {
  const roles = stage.periods.flatMap(({ domains, serving }) => {
    const maybeFailed = new Set(domains.flatMap((domain) => domain.possibleNodes));
    return maybeFailed.size === 0
      ? []
      : loadAfter(described, new Set(described.nodes.filter((node) => !serving.includes(node))), maybeFailed)
          .possiblyOverloadedRoles;
  });
  return [...new Set(roles)];
}
