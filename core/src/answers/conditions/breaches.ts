/** Decides which conditions the loss of some nodes breaks, and how badly. No other module assigns marks to a loss. */

import { type Role, roleName } from '../../base/facts/roles';
import { type Message, message, type Template, tr } from '../../base/messages/message';
import { listOf } from '../../base/messages/punctuation';
import { printShare } from '../../base/units/print';
import { type LoadAfter, mayBeOverloaded } from '../../model/capacity/serving-load';
import { isBeyond } from '../../model/capacity/usage';
import type { Description } from '../../model/description/describe';
import type { Proviso } from '../../model/description/pods-apart';
import type { BreachCause } from '../../model/results/breach-result';
import { type Guess, guessMark } from '../../model/results/outcome';
import { busyShare, type GuessedOverload, overloadMessage } from '../../model/results/overload';
import type { Service } from '../../model/results/service';
import { stopsMoreThanIsLost } from '../../model/results/state';
import type { Trouble } from '../../model/results/verdict';
import { isWorse } from '../../model/results/verdict';
import { type BusyLink, linkWords } from './busy-link';
import { guessedHarm } from './guesses';

/** The conditions that a loss can break. Among equally bad conditions, the first provides the headline. */
export const lossConditions = [
  'quorums',
  'pd',
  'tidb',
  'tiproxy',
  'tiflash',
  'load',
  'links',
  'repair',
] as const;

export type LossCondition = (typeof lossConditions)[number];

/** The state of a cluster after one loss, as computed by the formulas or by a simulation. */
export interface AfterLoss {
  readonly quorums: Quorums;
  /** True if the state rests on zones that no file names, so that a failure is only possible. */
  readonly isGuess?: true | undefined;
  readonly service: Service;
  /**
   * Whether TiFlash answers queries. `if-apart` means yes, assuming that its replicas were set with LOCATION LABELS, so
   * that they are in different failure domains.
   */
  readonly tiflash: 'serves' | 'if-apart' | 'fails' | 'unknown';
  readonly load: LoadAfter;
  readonly link?: BusyLink | undefined;
  /** The reason why PD cannot rebuild copies that the rules would allow. Undefined if it can. */
  readonly repair: RepairObstacle | undefined;
  /**
   * Computes the state again under the guess that each subnet is a zone. Returns one result for this loss and one for
   * each equivalent loss, with the paths of the failed domains. Absent if no zone is guessed from a subnet.
   */
  readonly likely?: () => readonly { readonly after: AfterLoss; readonly paths: readonly string[] }[];
}

/** The state of the quorums, as fractions of all Regions, 0..1. */
export interface Quorums {
  /** The Regions that certainly have no quorum, even if the locations of some nodes are unknown. */
  readonly offline: number;
  /** The Regions that certainly have no copy left. */
  readonly lost: number;
  /** The Regions that have a quorum, but too many voters on disks that refuse writes. */
  readonly unwritable: number;
  /** The largest fraction that can be offline, if the unknown locations of the copies are the worst possible. */
  readonly maxOffline: number;
  /** What must be true for the Regions to keep their quorum, or for the component that it names to go on. */
  readonly onlyIf?: Proviso | undefined;
  /** The names of the policies or rules whose data these figures describe. Empty for the cluster's default rules. */
  readonly under?: readonly string[];
  /** True if these Regions have no voter to spare, so that their outage rests on no guess of the zones. */
  readonly needsEveryVoter?: boolean;
}

export interface RepairObstacle {
  readonly cause: 'repair-off' | 'no-room' | 'fills-disk' | 'unknown-room';
  readonly component: 'tikv' | 'tiflash';
  /** The setting that turns the repair off. */
  readonly setting?: string;
  /** Set if the disks have room without guessed files. */
  readonly guess?: Guess;
}

/**
 * A condition (`what`) that a loss breaks or may break. If the status is `unknown`, the `cause` is only a possibility.
 */
export interface Breach {
  readonly what: LossCondition;
  readonly status: Trouble['status'];
  readonly cause: BreachCause;
  /** The severity among breaches of the same condition and status. Higher is worse. */
  readonly amount: number;
  /** The reason, as a clause without a full stop: `PD has no majority`. */
  readonly why: Message;
  /** Set if the condition holds at the low end of a guess. */
  readonly guess?: Guess & Partial<GuessedOverload>;
}

const messages = {
  lost: tr('{share} of the Regions have no replica left'),
  partlyLost: tr('{offline} of the Regions are unavailable, and {share} have no replica left'),
  offline: tr('{share} of the Regions are unavailable'),
  unwritable: tr('{share} of the Regions refuse writes, because another store’s disk is full'),
  upTo: tr('up to {share} of the Regions can be unavailable, depending on where their replicas are'),
  onlyIf: tr('the Regions keep a quorum only if {condition}'),
  goesOnIf: tr('{role} goes on only if {condition}'),
  underPolicies: tr('{why} (data under {names})'),
  pd: tr('PD has no majority'),
  tidb: tr('no TiDB is left'),
  tiproxy: tr('no TiProxy is left'),
  tiflash: tr('TiFlash queries fail'),
  unknownLocation: tr('the location of {roles} is unknown'),
  cores: tr('the number of cores is unknown'),
  'repair-off': tr('{setting} stops all repair'),
  'no-room': tr('the disks have no room for the repair'),
  'unknown-room': tr('the repair may not fit, as hardware.tikv.disk is not set'),
  'no-tiflash-room': tr('the TiFlash disks have no room for the repair'),
  'fills-disk': tr('the repair fills a disk until it takes no more replicas'),
};

/**
 * Returns at most one breach for each condition. The status is `failed` if service stops or data is lost. It is
 * `warning` if service continues, but PD cannot repair or little capacity is left. Placement rules may forbid
 * rebuilding a copy outside the failed zone or machine; that does not count as a breach.
 */
export function breachesOf(described: Description, after: AfterLoss): Breach[] {
  const { repair } = after;
  const breaches = breachesBeforeRepair(described, after);
  return repair === undefined ? breaches : [...breaches, { what: 'repair', ...repairBreach(repair) }];
}

/** Works like `breachesOf`, without the condition `repair`. That one is slow to judge, and never fails. */
export function breachesBeforeRepair(described: Description, after: AfterLoss): Breach[] {
  const { link } = after;
  const breaches = {
    quorums: quorumBreach(after.quorums),
    ...serviceBreaches(after),
    load: loadBreach(described, after.load),
    links: link && details(link.status, 'busy-link', linkWords(link).why, link.use),
    repair: undefined,
  } satisfies Record<LossCondition, BreachDetails | undefined>;
  return lossConditions.flatMap((what) => {
    const breach = breaches[what];
    if (breach === undefined) return [];
    const isGuess = after.isGuess && !(what === 'quorums' && after.quorums.needsEveryVoter);
    return { what, ...breach, status: isGuess && breach.status === 'failed' ? 'unknown' : breach.status };
  });
}

/** Returns true if the breach stops all or part of the service. An overload only slows the service down. */
export function isOutage({ what, status }: Breach): boolean {
  return status === 'failed' && what !== 'load' && what !== 'links';
}

/** Returns true if the breach is unknown for lack of a location or of hardware, and not for a guessed load. */
export function isOpen(breach: Breach): boolean {
  return breach.status === 'unknown' && !isEstimated(breach);
}

/** Returns true if the breach would be gone at the low end of an estimated load. */
export function isEstimated({ what, status, guess }: Breach): boolean {
  return guess !== undefined || (what === 'links' && status !== 'failed');
}

/** Returns what must be true for a condition to hold after a loss, if the doubt about it has such a proviso. */
export function provisoOf(
  { what }: { readonly what: string },
  { quorums: { onlyIf } }: AfterLoss,
): Message | undefined {
  return what === (onlyIf?.role ?? 'quorums') ? onlyIf : undefined;
}

/** Compares two breaches so that the worst sorts first. */
export function worstBreachFirst(a: Breach, b: Breach): number {
  return (
    Number(isWorse(b.status, a.status)) - Number(isWorse(a.status, b.status)) ||
    Number(b.cause === 'data-lost') - Number(a.cause === 'data-lost') ||
    Number(isOutage(b)) - Number(isOutage(a)) ||
    b.amount - a.amount
  );
}

type BreachDetails = Omit<Breach, 'what'>;

function details(status: Breach['status'], cause: BreachCause, why: Message, amount = 1): BreachDetails {
  return { status, cause, why, amount };
}

function quorumBreach({
  offline,
  lost,
  unwritable,
  maxOffline,
  onlyIf,
  under: policyNames = [],
}: Quorums): BreachDetails | undefined {
  const shareBreach = (status: Breach['status'], cause: BreachCause, template: Template, share: number) => {
    const why = message(template, { share: printShare(share), offline: printShare(offline) });
    const names = listOf(policyNames);
    return details(
      status,
      cause,
      policyNames.length === 0 ? why : message(messages.underPolicies, { why, names }),
      share,
    );
  };
  if (stopsMoreThanIsLost(offline, lost))
    return shareBreach('failed', 'data-lost', messages.partlyLost, lost);
  if (lost > 0) return shareBreach('failed', 'data-lost', messages.lost, lost);
  if (offline > 0) return shareBreach('failed', 'offline', messages.offline, offline);
  if (unwritable > 0) return shareBreach('failed', 'unwritable', messages.unwritable, unwritable);
  if (onlyIf !== undefined && onlyIf.role === undefined)
    return details('unknown', 'offline', message(messages.onlyIf, { condition: onlyIf }));
  return maxOffline > 0 ? shareBreach('unknown', 'offline', messages.upTo, maxOffline) : undefined;
}

/** Returns the breaches for PD, TiDB, TiProxy and TiFlash. */
function serviceBreaches({ service, tiflash, quorums: { onlyIf } }: AfterLoss) {
  // `tidb` is the fraction of the servers that certainly survive, and `tidbUnknown` the fraction whose location is
  // unknown. The same goes for TiProxy.
  const { pd, tidb, tidbUnknown = 0, tiproxy = 1, tiproxyUnknown = 0, needsTiproxy } = service;
  const roleBreach = (
    role: Role,
    cause: BreachCause,
    why: Template,
    isGone: boolean,
    mayBeGone: boolean,
    status: Breach['status'],
  ) => {
    if (isGone) return details(status, cause, message(why));
    if (onlyIf?.role === role)
      return details(
        'unknown',
        cause,
        message(messages.goesOnIf, { role: roleName(role), condition: onlyIf }),
      );
    return mayBeGone ? details('unknown', cause, unknownLocationMessage([role])) : undefined;
  };
  return {
    pd: roleBreach('pd', 'no-majority', messages.pd, pd === 'lost', pd === 'unknown', 'failed'),
    tidb: roleBreach('tidb', 'no-tidb', messages.tidb, tidb + tidbUnknown === 0, tidb === 0, 'failed'),
    // Losing TiProxy is a failure if the plan says that applications use it. Otherwise it is only a warning, because
    // they can connect to TiDB directly.
    tiproxy: roleBreach(
      'tiproxy',
      'no-tiproxy',
      messages.tiproxy,
      tiproxy + tiproxyUnknown === 0,
      tiproxy === 0,
      needsTiproxy ? 'failed' : 'warning',
    ),
    tiflash: roleBreach(
      'tiflash',
      'no-tiflash',
      messages.tiflash,
      tiflash === 'fails',
      tiflash === 'unknown',
      'warning',
    ),
  };
}

function loadBreach(
  described: Description,
  { busy, possiblyOverloadedRoles }: LoadAfter,
): BreachDetails | undefined {
  // The busiest resource comes first. `at` is its utilization, where 1 means fully used.
  const worst = busy.find(({ guess }) => guess === undefined);
  if (worst !== undefined && worst.at > 1)
    return details('failed', 'overload', overloadMessage(worst), worst.at);
  const [guessed] = busy
    .flatMap(({ at, guess }) =>
      guess ? { ...details(guessMark(guess), 'guessed-load', guessedHarm(guess, at), at), guess } : [],
    )
    .sort((a, b) => Number(isWorse(b.status, a.status)) - Number(isWorse(a.status, b.status)));
  if (guessed?.status === 'unknown') return guessed;
  if (possiblyOverloadedRoles.length > 0)
    return details('unknown', 'overload', unknownLocationMessage(possiblyOverloadedRoles));
  if (mayBeOverloaded(described)) return details('unknown', 'unknown-cores', message(messages.cores), 0);
  const isBusy = worst !== undefined && (isBeyond(worst.at, busyShare) || worst.isLowOnSpace);
  return isBusy && worst.at >= (guessed?.amount ?? 0)
    ? details('warning', 'busy', overloadMessage(worst), worst.at)
    : guessed;
}

/** Returns a breach whose `amount` ranks the causes, from the mildest to the worst. */
function repairBreach({ cause, component, setting = '', guess }: RepairObstacle): BreachDetails {
  const why = component === 'tiflash' && cause === 'no-room' ? messages['no-tiflash-room'] : messages[cause];
  const breach = details(
    cause === 'unknown-room' ? 'unknown' : 'warning',
    cause,
    message(why, { setting }),
    ['fills-disk', 'no-room', 'repair-off'].indexOf(cause),
  );
  return { ...breach, ...(guess && { guess }) };
}

function unknownLocationMessage(roles: readonly Role[]): Message {
  return message(messages.unknownLocation, {
    roles: listOf(roles.map(roleName)),
  });
}
