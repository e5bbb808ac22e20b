/** Decides which conditions a loss breaks, and how badly. This is the only place that assigns marks to a loss. */

import { type Role, roleName } from '../../base/facts/roles';
import { type Message, message, type Template, tr } from '../../base/messages/message';
import { listOf } from '../../base/messages/punctuation';
import { printShare } from '../../base/units/print';
import { type LoadAfter, mayBeOverloaded } from '../../model/capacity/serving-load';
import { isBeyond } from '../../model/capacity/usage';
import type { Description } from '../../model/description/describe';
import type { Cause } from '../../model/results/breach-result';
import { busyShare, overloadMessage } from '../../model/results/overload';
import type { Service } from '../../model/results/service';
import type { Trouble } from '../../model/results/verdict';
import { isWorse } from '../../model/results/verdict';

/** The conditions that a loss decides. Among equally bad conditions, the first provides the headline. */
export const lossConditions = ['quorums', 'pd', 'tidb', 'tiproxy', 'tiflash', 'load', 'repair'] as const;

export type LossCondition = (typeof lossConditions)[number];

/** The state of a cluster after one loss, as computed by the formulas or by a simulation. */
export interface AfterLoss {
  readonly quorums: Quorums;
  readonly service: Service;
  /** Whether TiFlash answers queries. `if-apart`: only if its replicas have the assumed location labels. */
  readonly tiflash: 'serves' | 'if-apart' | 'fails' | 'unknown';
  readonly load: LoadAfter;
  /** The reason why PD cannot rebuild copies that the rules would allow. Undefined if it can. */
  readonly repair: RepairObstacle | undefined;
  /** Returns the states after this loss and equivalent losses if zones follow the subnets. Absent if no zone is guessed. */
  readonly likely?: () => readonly { readonly after: AfterLoss; readonly paths: readonly string[] }[];
}

/** The state of the quorums, as fractions of all Regions, 0..1. */
export interface Quorums {
  /** The Regions without a quorum, wherever the nodes of unknown location are. */
  readonly offline: number;
  /** The Regions that certainly have no copy left. */
  readonly lost: number;
  /** The Regions that have a quorum, but too many voters on disks that refuse writes. */
  readonly unwritable: number;
  /** The upper bound of the Regions that can be offline. */
  readonly mostOffline: number;
  /** What must be true for the Regions to keep their quorum, as a clause that follows "if". */
  readonly onlyIf?: Message | undefined;
  /** The names of the policies or rules whose data these figures describe. Empty for the cluster's default rules. */
  readonly under?: readonly string[];
}

export interface RepairObstacle {
  readonly cause: 'repair-off' | 'no-room' | 'fills-disk';
  readonly component: 'tikv' | 'tiflash';
  /** The setting that turns the repair off. */
  readonly setting?: string;
}

/** A condition that fails, warns or is unknown. With the status `unknown`, `cause` is what may happen. */
export interface Breach {
  readonly what: LossCondition;
  readonly status: Trouble['status'];
  readonly cause: Cause;
  /** The severity among breaches of the same condition and status. Higher is worse. */
  readonly amount: number;
  /** The reason, as a clause without a full stop: `PD has no majority`. */
  readonly why: Message;
}

const messages = {
  lost: tr('{share} of the Regions have no copy left'),
  offline: tr('{share} of the Regions are unavailable'),
  unwritable: tr('{share} of the Regions refuse writes, because another store’s disk is full'),
  upTo: tr('up to {share} of the Regions can be unavailable, depending on where their copies are'),
  onlyIf: tr('the Regions keep a quorum only if {condition}'),
  ofClass: tr('{why} (data under {names})'),
  pd: tr('PD has no majority'),
  tidb: tr('no TiDB is left'),
  tiproxy: tr('no TiProxy is left'),
  tiflash: tr('TiFlash queries fail'),
  unplaced: tr('the location of {roles} is unknown'),
  cores: tr('the cores are unknown'),
  'repair-off': tr('{setting} stops all repair'),
  'no-room': tr('the disks have no room for the repair'),
  'no-tiflash-room': tr('the TiFlash disks have no room for the repair'),
  'fills-disk': tr('the repair fills a disk to PD’s limit'),
};

/**
 * Returns at most one breach for each condition. A loss fails if service stops or data is lost. It warns if service
 * continues without repair or reserve. Copies that wait for their zone or machine by design are no breach.
 */
export function breachesOf(cluster: Description, after: AfterLoss): Breach[] {
  const breaches = {
    quorums: quorumBreach(after.quorums),
    ...serviceBreaches(after),
    load: loadBreach(cluster, after.load),
    repair: after.repair && repairBreach(after.repair),
  } satisfies Record<LossCondition, Mark | undefined>;
  return lossConditions.flatMap((what) => {
    const breach = breaches[what];
    return breach === undefined ? [] : { what, ...breach };
  });
}

/** Returns true if the breach stops all or part of the service. An overload only slows the service down. */
export function isOutage({ what, status }: Breach): boolean {
  return status === 'failed' && what !== 'load';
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

type Mark = Omit<Breach, 'what'>;

function mark(status: Breach['status'], cause: Cause, why: Message, amount = 1): Mark {
  return { status, cause, why, amount };
}

function quorumBreach({
  offline,
  lost,
  unwritable,
  mostOffline,
  onlyIf,
  under = [],
}: Quorums): Mark | undefined {
  const ofShare = (status: Breach['status'], cause: Cause, template: Template, share: number) => {
    const why = message(template, { share: printShare(share) });
    const names = listOf(under);
    return mark(status, cause, under.length === 0 ? why : message(messages.ofClass, { why, names }), share);
  };
  if (lost > 0) return ofShare('failed', 'data-lost', messages.lost, lost);
  if (offline > 0) return ofShare('failed', 'offline', messages.offline, offline);
  if (unwritable > 0) return ofShare('failed', 'unwritable', messages.unwritable, unwritable);
  if (onlyIf !== undefined)
    return mark('unknown', 'offline', message(messages.onlyIf, { condition: onlyIf }));
  return mostOffline > 0 ? ofShare('unknown', 'offline', messages.upTo, mostOffline) : undefined;
}

function serviceBreaches({ service, tiflash }: AfterLoss) {
  const { pd, tidb, tidbUnknown = 0, tiproxy = 1, tiproxyUnknown = 0, needsTiproxy } = service;
  const of = (
    role: Role,
    cause: Cause,
    why: Template,
    isGone: boolean,
    mayBeGone: boolean,
    status: Breach['status'],
  ) => {
    if (isGone) return mark(status, cause, message(why));
    return mayBeGone ? mark('unknown', cause, unplaced([role])) : undefined;
  };
  return {
    pd: of('pd', 'no-majority', messages.pd, pd === 'lost', pd === 'unknown', 'failed'),
    tidb: of('tidb', 'no-tidb', messages.tidb, tidb + tidbUnknown === 0, tidb === 0, 'failed'),
    // Applications can also connect to TiDB directly, unless the plan says that they use TiProxy.
    tiproxy: of(
      'tiproxy',
      'no-tiproxy',
      messages.tiproxy,
      tiproxy + tiproxyUnknown === 0,
      tiproxy === 0,
      needsTiproxy ? 'failed' : 'warning',
    ),
    tiflash: of(
      'tiflash',
      'no-tiflash',
      messages.tiflash,
      tiflash === 'fails',
      tiflash === 'unknown',
      'warning',
    ),
  };
}

function loadBreach(cluster: Description, { busy, open }: LoadAfter): Mark | undefined {
  const [worst] = busy;
  if (worst !== undefined && worst.at > 1)
    return mark('failed', 'overload', overloadMessage(worst), worst.at);
  if (open.length > 0) return mark('unknown', 'overload', unplaced(open));
  if (mayBeOverloaded(cluster)) return mark('unknown', 'unknown-cores', message(messages.cores), 0);
  return worst !== undefined && isBeyond(worst.at, busyShare)
    ? mark('warning', 'busy', overloadMessage(worst), worst.at)
    : undefined;
}

function repairBreach({ cause, component, setting = '' }: RepairObstacle): Mark {
  const why = component === 'tiflash' && cause === 'no-room' ? messages['no-tiflash-room'] : messages[cause];
  return mark(
    'warning',
    cause,
    message(why, { setting }),
    ['fills-disk', 'no-room', 'repair-off'].indexOf(cause),
  );
}

function unplaced(roles: readonly Role[]): Message {
  return message(messages.unplaced, {
    roles: listOf(roles.map(roleName)),
  });
}
