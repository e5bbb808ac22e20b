/** Says why one loss breaks a condition, and what would cure that. The headline has said what the loss does. */

import { type Role, roleName } from '../../../base/facts/roles';
import { type Message, message, tr } from '../../../base/messages/message';
import { listOf } from '../../../base/messages/punctuation';
import { printShare } from '../../../base/units/print';
import { diskLimitsOf, printLowSpace } from '../../../model/disks/account/limits';
import { calledAs, partName } from '../../../model/results/names';
import { type Breach, provisoOf } from '../../conditions/breaches';
import { nodesLost } from '../../judge/damage';
import type { Loss, LossLevel } from '../../judge/losses';
import type { SurvivalModel } from '../../judge/model';
import { lossName } from '../outcome';
import { type LossWording, rulesCure, serverCure, storeFault } from './cures';

const effects = {
  any: tr('Without {domain}, {why}.'),
  offline: tr('Without {domain}, {share} of the Regions have too few replicas for a majority.'),
  allOffline: tr('Without {domain}, no Region keeps a majority of its replicas.'),
  lost: tr('Without {domain}, {share} of the Regions have no replica left.'),
  pd: tr('Without {domain}, PD has only {left} of its {count} members, which is no majority.'),
  none: tr('Without {domain}, no {role} is left.'),
  tiflash: tr(
    'Without {domain}, TiFlash lacks replicas or nodes that its queries need. TiKV goes on serving.',
  ),
  busy: tr('The other nodes take over the work of {domain}, and then have little headroom left.'),
  'no-room': tr('PD fills no disk beyond {limit}, so it cannot rebuild all replicas of {domain}.'),
  'fills-disk': tr('Rebuilding the replicas of {domain} fills another disk to {limit}, which is PD’s limit.'),
  'repair-off': tr(
    'The replicas of a lost {level} stay missing, which makes the next failure more dangerous.',
  ),
  'unknown-room': tr('Disks of a usual size would be too small to rebuild the replicas of {domain}.'),
  unlocated: tr('It is unknown in which {level} the {roles} nodes are.'),
  noPd: tr('The cluster also needs a majority of PD, and that could not be checked.'),
  unnamedZones: tr('The files do not say which zones the Kubernetes Nodes are in.'),
  unproved: tr('The files do not show whether this condition is met.'),
};

const causes = {
  together: tr('Some Regions have most or all of their replicas in {domain}.'),
  tooMany: tr('Some Regions have too many replicas in {domain} to keep a majority without it.'),
  ownRules: tr(
    'The placement rules of {names} put too many replicas in {domain}, so their data suffers most.',
  ),
};

/** One breach of one loss. */
export interface BrokenBy {
  readonly level: LossLevel['level'];
  readonly loss: Loss;
  readonly breach: Breach;
}

export interface LossReason {
  readonly text: Message;
  readonly cure?: Message | undefined;
}

const lostRoles: Partial<Record<Breach['cause'], Role>> = { 'no-tidb': 'tidb', 'no-tiproxy': 'tiproxy' };

/** Returns undefined for a breach that rests on a guessed load, which the verdict explains by itself. */
export function lossReason(model: SurvivalModel, broken: BrokenBy): LossReason | undefined {
  const { described, byRole } = model;
  const { level, loss, breach } = broken;
  const { status, cause, why, amount } = breach;
  const [domain] = loss.domains;
  const { lost, perhaps } = nodesLost(model, [domain]);
  const name = lossName(described, level);
  const worded: LossWording = (template, args) =>
    message(template, {
      domain: partName(calledAs(name, domain.path), { withLevel: !level.ofPods, among: described.nodes }),
      level: name,
      key: level.level,
      why,
      ...args,
    });
  const names = loss.after.quorums.under ?? [];
  if (breach.guess) return undefined;
  if (cause === 'busy-link') return { text: worded(effects.any) };
  if (cause === 'no-room' || cause === 'fills-disk' || cause === 'repair-off' || cause === 'unknown-room')
    return { text: worded(effects[cause], { limit: printLowSpace(diskLimitsOf(described)) }) };
  if (status === 'unknown') {
    // Only the stores hold replicas, so no other node is the reason for a doubt about them.
    const unlocated = [...perhaps].filter(({ role }) => breach.what !== 'quorums' || role === 'tikv');
    const roles = [...new Set(unlocated.map(({ role }) => roleName(role)))];
    if (cause === 'no-majority' && byRole.pd.length === 0) return { text: worded(effects.noPd) };
    if (provisoOf(breach, loss.after))
      return {
        text: worded(
          loss.after.isGuess && described.hasUnnamedZones ? effects.unnamedZones : effects.unproved,
        ),
      };
    if (roles.length > 0 && cause !== 'unknown-cores')
      return { text: worded(effects.unlocated, { roles: listOf(roles) }) };
    const isByRules = breach.what === 'quorums' && names.length > 0;
    return { text: worded(effects.any), cure: isByRules ? rulesCure(model, level) : undefined };
  }
  const role = lostRoles[cause];
  // Nodes that are down already explain the harm, and their return cures it.
  const isWhole = (ofRole: Role) => [...nodesLost(model, []).lost].every((node) => node.role !== ofRole);
  if (role !== undefined) {
    const args = { role: roleName(role) };
    return {
      text: worded(effects.none, args),
      ...(isWhole(role) && { cure: serverCure(model, role, level) }),
    };
  }
  if (cause === 'no-majority') {
    const left = byRole.pd.filter((member) => !lost.has(member)).length;
    const args = { left, count: byRole.pd.length, role: roleName('pd') };
    const effect = worded(left === 0 ? effects.none : effects.pd, args);
    return { text: effect, ...(isWhole('pd') && { cure: serverCure(model, 'pd', level) }) };
  }
  if (cause === 'no-tiflash') return { text: worded(effects.tiflash) };
  const dueTo = loss.after.load.busy.find(({ guess }) => guess === undefined)?.dueTo;
  if (cause === 'busy') return { text: worded(dueTo === undefined ? effects.busy : effects.any) };
  if (cause !== 'offline' && cause !== 'data-lost') return { text: worded(effects.any) };
  const template = cause === 'data-lost' ? effects.lost : amount < 1 ? effects.offline : effects.allOffline;
  const effect = worded(names.length > 0 ? effects.any : template, { share: printShare(amount) });
  if (!isWhole('tikv')) return { text: effect };
  if (names.length > 0)
    return { text: worded(causes.ownRules, { names: listOf(names) }), cure: rulesCure(model, level) };
  const unexplained = amount >= 1 ? undefined : cause === 'data-lost' ? causes.together : causes.tooMany;
  const fault = storeFault(model, level, domain, worded);
  return { text: fault.cause ?? (unexplained ? worded(unexplained) : effect), cure: fault.cure };
}
