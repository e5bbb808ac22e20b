/** The conditions of `simulate`'s verdict. */

import { type Role, roleName } from '../../base/facts/roles';
import { type Message, message, tr } from '../../base/messages/message';
import { joinList } from '../../base/messages/punctuation';
import { monthMs, printDuration, printShare } from '../../base/units/print';
import { isHardLimit, mayBeOverloaded, servingLoad } from '../../model/capacity/serving-load';
import { knowsFill } from '../../model/description/fill';
import type { Node } from '../../model/description/nodes';
import { levelWord, partName } from '../../model/results/names';
import type { AnswerOutcome } from '../../model/results/outcome';
import { busyShare } from '../../model/results/overload';
import { resourceNames } from '../../model/results/resource';
import type { SimulateResult } from '../../model/results/results';
import type { OutageResult } from '../../model/results/simulation/lasting';
import { stopsService } from '../../model/results/state';
import { type Assumption, type Check, type Trouble, trouble, verdictOf } from '../../model/results/verdict';
import { roleOf, scopeName } from '../../model/sizing/components';
import {
  loadAssumption,
  locationAssumption,
  pdAssumptions,
  quorumAssumptions,
  roomAssumptions,
  tidbAssumptions,
} from '../conditions/assumptions';
import { limitChecks } from '../conditions/limits';
import { labelsMayPreventOutage, placementDoubt } from '../conditions/placement';
import { type TiflashFailure, tiflashChecks } from '../conditions/tiflash';
import { perhapsFailed } from '../survive/unknown-location';
import type { Ending } from './ending';
import { missedHeadline } from './expectations';
import { outageHeadline } from './outage';
import { recoveryHeadline } from './recovery';
import { writesHeadline } from './writes';

const messages = {
  failing: tr('{share} of the requests fail until you act'),
  overloaded: {
    ...tr('The nodes that are left cannot carry the load'),
    short: tr('The rest cannot carry the load'),
  },
  overloadedAllUp: tr('The nodes cannot carry the load'),
  open: tr('An operation does not end'),
  late: { ...tr('Recovery takes up to {got} (goal {wanted})'), short: tr('Recovery takes up to {got}') },
  places: {
    ...tr('Cannot tell: the location of {roles} is unknown'),
    short: tr('Cannot tell: locations are unknown'),
  },
  ifElsewhere: tr('{headline}, if enough {roles} are elsewhere'),
  onlyIf: { ...tr('{headline}, if {condition}'), short: tr('Cannot tell: labels are unknown') },
  quorums: tr('Regions keep a quorum'),
  noRoom: tr('{headline}, but the disks have no room for the repair'),
  noRoomAlone: {
    ...tr('Survives, but the disks have no room for the repair'),
    short: tr('Survives, no room to repair'),
  },
  cores: {
    ...tr('Cannot tell whether the rest carries the load: the cores are unknown'),
    short: tr('Cannot tell: the cores are unknown'),
  },
  room: {
    ...tr('Cannot tell whether the data fits: its size or the disks are unknown'),
    short: tr('Cannot tell whether the data fits'),
  },
  unnoticed: tr('Service is not interrupted'),
  returns: {
    ...tr('Service returns when the failure is over'),
    short: tr('Service returns after the failure'),
  },
  survives: tr('Survives the loss of {failure}'),
  busy: tr('{headline}, with {scope} {resource} at {share}'),
  recovers: { ...tr('Service returns by itself within {time}'), short: tr('Service returns within {time}') },
};

type Simulated = Omit<SimulateResult, 'outcome'>;

/** The verdict on a simulation. Of equally bad conditions, the first makes the headline. */
export function simulateOutcome(ending: Ending, result: Simulated): AnswerOutcome {
  const { language, script } = ending;
  const { client, load, operations, expect, verdict } = result;
  const cluster = script.start;
  const good = [
    ...lossOf(ending).map((failure) => message(messages.survives, { failure })),
    client.recoveredMs?.high === 0
      ? message(messages.unnoticed)
      : message(messages.recovers, { time: printDuration(client.longestMs ?? 0) }),
  ];
  const service = serviceChecks(ending, result, good);
  const writes = writesHeadline(ending, result);
  const hasOutage = (result.unavailable.at(-1)?.share ?? 0) > 0 || stopsService(ending.last.service);
  const writeChecks: Check[] =
    writes === undefined
      ? []
      : [
          {
            what: 'writes',
            trouble:
              writes.status === 'ok'
                ? undefined
                : {
                    ...writes,
                    status: writes.status,
                    weight: writes.status === 'failed' && !hasOutage ? 2 : 0,
                  },
            rests: roomAssumptions(cluster),
          },
        ];
  const failed = (isFailed: boolean, headline: Message) =>
    isFailed ? trouble('failed', headline) : undefined;
  const movesData = operations.some(({ what, bytes }) => what === 'scaleIn' && bytes > 0);
  const missed = missedHeadline(ending, expect);
  const checks: Check[] = [
    ...service,
    ...tiflashChecks(cluster, tiflashFailures(ending, good)),
    loadCheck(ending, load, good),
    ...writeChecks,
    ...(script.writing?.isPlanned ? limitChecks(cluster, Math.floor(ending.horizonMs / monthMs)) : []),
    repairCheck(ending, result, good),
    ...(operations.length === 0
      ? []
      : [
          {
            what: 'operations',
            trouble:
              failed(
                operations.some(({ endsMs }) => endsMs === null),
                message(messages.open),
              ) ?? (movesData && !knowsFill(ending) ? trouble('unknown', message(messages.room)) : undefined),
            rests: movesData ? roomAssumptions(cluster) : [],
          },
        ]),
    ...(expect.length === 0
      ? []
      : [
          {
            what: 'expect',
            trouble: missed && trouble('failed', missed),
          },
        ]),
    ...verdict.objectives.map(({ name, ok, got, wanted }) => ({
      what: `objectives.${name}`,
      trouble: failed(!ok, message(messages.late, { got, wanted })),
    })),
  ];
  const isAboutWrites = writes?.status === 'ok' && ending.failures.length === 0;
  return verdictOf(checks, isAboutWrites ? writes.headlines : good, language);
}

/** Regions keep their quorums, PD its majority, a TiDB server is left, and requests succeed again. */
function serviceChecks(
  ending: Ending,
  { client, unavailable, healsMs, outage }: Simulated,
  good: readonly Message[],
): Check[] {
  const { language, last, script } = ending;
  const cluster = script.start;
  const undecided = undecidedRoles(ending);
  const roles = joinList(undecided.map(roleName), language);
  const recovered = recoveryHeadline(ending);
  const open = trouble(
    'unknown',
    ...(recovered
      ? [recovered]
      : [
          ...good.map((headline) => message(messages.ifElsewhere, { headline, roles })),
          message(messages.places, { roles }),
        ]),
  );
  const check = (what: string, role: Role, found: Trouble | undefined, rests: Assumption[]): Check =>
    undecided.includes(role)
      ? { what, trouble: found ?? open, rests: [locationAssumption(cluster), ...rests] }
      : { what, trouble: found, rests };
  // After an unsafe recovery, what it has lost matters more than the outage that it has ended.
  const worst = recovered && outage?.toMs !== null ? undefined : outage;
  const harm = (what: OutageResult['what'], share: number): Trouble | undefined => {
    const own = worst?.what === what ? worst : share > 0 && { what, share, fromMs: 0, toMs: null };
    if (!own) return undefined;
    return { ...trouble('failed', outageHeadline(own, client)), weight: Number(own === worst) };
  };
  const offline = harm('quorums', unavailable.at(-1)?.share || last.noQuorum);
  const hasOutage = offline !== undefined;
  const failing = message(messages.failing, { share: printShare(client.errors.at(-1)?.share ?? 1) });
  const doubt = quorumDoubt(ending, hasOutage, good);
  const { recoveredMs } = client;
  const waited =
    healsMs !== undefined && recoveredMs !== null && recoveredMs.high > 0 && recoveredMs.low >= healsMs;
  const isExplained = hasOutage && doubt !== undefined && !stopsService(last.service);
  return [
    check('quorums', 'tikv', doubt ?? offline, quorumAssumptions(cluster)),
    check('pd', 'pd', harm('pd', Number(last.service.pd === 'lost')), pdAssumptions(cluster)),
    check(
      'tidb',
      'tidb',
      harm('tidb', Number(stopsService({ ...last.service, pd: 'quorum' }))),
      tidbAssumptions(cluster),
    ),
    check(
      'requests',
      'tiflash',
      (recoveredMs === null && !isExplained ? trouble('failed', failing) : undefined) ??
        (roles === '' && recovered ? trouble('warning', recovered) : undefined) ??
        (roles === '' && waited ? trouble('warning', message(messages.returns)) : undefined),
      [],
    ),
  ];
}

/** Where one domain with several stores fails, labels that were not seen decide whether it holds two copies of a Region. */
function quorumDoubt(
  { script: { start }, failures }: Ending,
  hasOutage: boolean,
  good: readonly Message[],
): Trouble | undefined {
  const [domain, ...others] = failures.flatMap(({ domains }) => domains);
  if (domain === undefined || others.length > 0) return undefined;
  const stores = domain.nodes.filter(({ role }) => role === 'tikv').length;
  const condition = placementDoubt(start, stores, levelWord(domain.path.replace(/=[^=]*$/, '')));
  const isCertain = hasOutage && !labelsMayPreventOutage(start);
  if (condition === undefined || isCertain) return undefined;
  const headlines = [...(hasOutage ? [] : good), message(messages.quorums)];
  return trouble(
    'unknown',
    ...headlines.map((headline) => message(messages.onlyIf, { headline, condition })),
  );
}

function tiflashFailures({ stage }: Ending, headlines: readonly Message[]): TiflashFailure[] {
  const isTiflash = ({ role }: Node) => role === 'tiflash';
  return stage.periods.map(({ members, serving, domains }) => {
    const nodes = members.filter(isTiflash);
    const failed = nodes.filter((node) => !serving.includes(node));
    return { nodes, failed, perhaps: perhapsFailed(domains, 'tiflash'), headlines };
  });
}

function loadCheck(
  { script: { start: cluster }, stage }: Ending,
  load: Simulated['load'],
  good: readonly Message[],
): Check {
  const isAllUp = stage.periods.every(({ serving }) => serving.length >= cluster.nodes.length);
  const [busy] = load.filter(({ peak }) => peak > busyShare).sort((a, b) => b.peak - a.peak);
  const rests = loadAssumption(cluster, (role) =>
    stage.periods.map(({ serving }) => serving.filter((node) => node.role === role).length),
  );
  const check = { what: 'load', rests };
  if (busy !== undefined && busy.peak > 1)
    return {
      ...check,
      trouble: trouble('failed', message(isAllUp ? messages.overloadedAllUp : messages.overloaded)),
    };
  if (mayBeOverloaded(cluster))
    return {
      ...check,
      trouble: trouble('unknown', message(messages.cores)),
      rests: [{ sources: ['hardware'] }],
    };
  if (busy === undefined) return check;
  const args = {
    scope: scopeName(busy.scope),
    resource: message(resourceNames[busy.resource]),
    share: printShare(busy.peak),
  };
  const headlines = [...good.map((headline) => message(messages.busy, { headline, ...args })), ...good];
  return { ...check, trouble: { status: 'warning', headlines, weight: -1 } };
}

/** As in `survive`: the disks have room for the copies of one lost machine. */
function repairCheck(ending: Ending, { repair }: Simulated, good: readonly Message[]): Check {
  const lost = ending.last.domains.flatMap(({ nodes }) => nodes).filter(({ role }) => role === 'tikv');
  const isFull =
    new Set(lost.map(({ machine }) => machine)).size === 1 &&
    knowsFill(ending) &&
    repair?.blockedBy.some(({ reason }) => reason === 'low-space');
  const headlines = [
    ...good.map((headline) => message(messages.noRoom, { headline })),
    message(messages.noRoomAlone),
  ];
  return {
    what: 'repair',
    trouble: isFull ? trouble('warning', ...headlines) : undefined,
    rests: lost.length === 0 ? [] : roomAssumptions(ending.script.start),
  };
}

/** `zone z3` or `h1 and h2`, where parts go down together and nothing else happens. */
function lossOf({ script, failures: [failure, other], language }: Ending): string[] {
  const isLoss = failure?.how.kind === 'crash' || failure?.how.kind === 'power';
  if (!isLoss || script.file !== undefined || other !== undefined) return [];
  const naming = { withLevel: failure.domains.length === 1, among: script.cluster.nodes };
  const names = new Set(failure.domains.map(({ path }) => partName(path, naming)));
  return [joinList([...names], language)];
}

/** The components with nodes of unknown location, whose failure with the rest would change the answer. */
export function undecidedRoles({ stage, script }: Ending): Role[] {
  const roles = new Set<Role>();
  for (const { service, domains, serving } of stage.periods) {
    const perhaps = new Set(domains.flatMap((domain) => domain.perhaps));
    if (service.pd === 'unknown') roles.add('pd');
    if (perhaps.size === 0) continue;
    const unplaced = new Set([...perhaps].map(({ role }) => role));
    if (service.tidb === 0 && unplaced.has('tidb')) roles.add('tidb');
    if (unplaced.has('tikv')) roles.add('tikv');
    for (const usage of servingLoad(
      script.cluster,
      serving.filter((node) => !perhaps.has(node)),
    ))
      if (isHardLimit(usage) && usage.use > 1 && unplaced.has(roleOf(usage.component)))
        roles.add(roleOf(usage.component));
  }
  return [...roles];
}
