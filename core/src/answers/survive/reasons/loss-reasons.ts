/** Says why one loss breaks a condition, and what would cure that. The headline has said what the loss does. */

import { type Role, roleName } from '../../../base/facts/roles';
import {
  type Message,
  type MessageArguments,
  message,
  type Template,
  tr,
} from '../../../base/messages/message';
import { listOf } from '../../../base/messages/punctuation';
import { printShare } from '../../../base/units/print';
import { isMachineLevel } from '../../../input/cluster/level-names';
import { diskLimitsOf } from '../../../model/disks/account/limits';
import { calledAs, partName } from '../../../model/results/names';
import { type Breach, provisoOf } from '../../conditions/breaches';
import { nodesLost } from '../../judge/damage';
import type { Loss, LossLevel } from '../../judge/losses';
import type { SurvivalModel } from '../../judge/model';
import { lossName } from '../outcome';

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
  busy: tr('The other nodes take over the work of {domain}, and have little reserve left.'),
  'no-room': tr('PD fills no disk beyond {limit}, so it cannot rebuild all replicas of {domain}.'),
  'fills-disk': tr('Rebuilding the replicas of {domain} fills another disk to {limit}, which is PD’s limit.'),
  'repair-off': tr(
    'The replicas of a lost {level} stay missing, which makes the next failure more dangerous.',
  ),
  'unknown-room': tr('Disks of a usual size would be too small to rebuild the replicas of {domain}.'),
  unlocated: tr('It is unknown in which {level} the {roles} nodes are.'),
  noPd: tr('The cluster also needs a majority of PD, and that could not be checked.'),
  unnamedZones: tr('The files do not say which zones the Kubernetes Nodes are in.'),
  unproved: tr('The files do not show whether that is so.'),
};

const causes = {
  together: tr('Some Regions have most or all of their replicas in {domain}.'),
  tooMany: tr('Some Regions have too many replicas in {domain} to keep a majority without it.'),
  fewReplicas: tr('Each Region has only {replicas} replicas, so it cannot spare one.'),
  ownRules: tr(
    'The worst hit is the data under the placement rules of {names}, which put too many of its replicas in {domain}.',
  ),
  rules: tr('The placement rules put too many replicas of a Region in {domain}.'),
  oneDomain: tr('All TiKV are in {domain}.'),
  fewDomains: tr(
    'The TiKV are in only 2 {level}s, so one {level} holds {most} of a Region’s {replicas} replicas. Without that {level}, the Region has no majority.',
  ),
  unlisted: tr(
    'PD can put several replicas of a Region in one {level}, because location-labels does not list {key}.',
  ),
  sharedMachine: tr(
    'PD can put several replicas of a Region on {domain}, because no location label says that its stores share a machine.',
  ),
};

const cures = {
  fewReplicas: tr('Keep at least 3 replicas of each Region.'),
  fewDomains: tr('Spread the TiKV over at least 3 {level}s.'),
  unlisted: tr('Add {key} to PD’s location-labels.'),
  sharedMachine: tr(
    'Give each store a host label that names its machine, and add host to PD’s location-labels.',
  ),
  pd: tr('Spread the PD over at least 3 {level}s, so that each has fewer than half of them.'),
  role: tr('Spread {role} over at least 2 {level}s.'),
};

/** One breach of one loss. */
export interface BrokenBy {
  readonly level: LossLevel['level'];
  readonly loss: Loss;
  readonly breach: Breach;
}

export interface LossReason {
  readonly text: Message;
  readonly cure?: Message;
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
  const worded = (template: Template, args?: MessageArguments) =>
    message(template, {
      domain: partName(calledAs(name, domain.path), { withLevel: !level.ofPods, among: described.nodes }),
      level: name,
      key: level.level,
      why,
      ...args,
    });
  if (breach.guess) return undefined;
  if (cause === 'busy-link') return { text: worded(effects.any) };
  if (cause === 'no-room' || cause === 'fills-disk' || cause === 'repair-off' || cause === 'unknown-room')
    return { text: worded(effects[cause], { limit: printShare(diskLimitsOf(described).lowSpace) }) };
  if (status === 'unknown') {
    const roles = [...new Set([...perhaps].map(({ role }) => roleName(role)))];
    if (cause === 'no-majority' && byRole.pd.length === 0) return { text: worded(effects.noPd) };
    if (provisoOf(breach, loss.after))
      return {
        text: worded(
          loss.after.isGuess && described.hasUnnamedZones ? effects.unnamedZones : effects.unproved,
        ),
      };
    return roles.length > 0 && cause !== 'unknown-cores'
      ? { text: worded(effects.unlocated, { roles: listOf(roles) }) }
      : { text: worded(effects.any) };
  }
  const role = lostRoles[cause];
  // Nodes that are down already explain the harm, and their return cures it.
  const isWhole = (ofRole: Role) => [...nodesLost(model, []).lost].every((node) => node.role !== ofRole);
  if (role !== undefined) {
    const args = { role: roleName(role) };
    return { text: worded(effects.none, args), ...(isWhole(role) && { cure: worded(cures.role, args) }) };
  }
  if (cause === 'no-majority') {
    const left = byRole.pd.filter((member) => !lost.has(member)).length;
    const args = { left, count: byRole.pd.length, role: roleName('pd') };
    const effect = worded(left === 0 ? effects.none : effects.pd, args);
    return { text: effect, ...(isWhole('pd') && { cure: worded(cures.pd) }) };
  }
  if (cause === 'no-tiflash') return { text: worded(effects.tiflash) };
  const dueTo = loss.after.load.busy.find(({ guess }) => guess === undefined)?.dueTo;
  if (cause === 'busy') return { text: worded(dueTo === undefined ? effects.busy : effects.any) };
  if (cause !== 'offline' && cause !== 'data-lost') return { text: worded(effects.any) };
  const template = cause === 'data-lost' ? effects.lost : amount < 1 ? effects.offline : effects.allOffline;
  const names = loss.after.quorums.under ?? [];
  const effect = worded(names.length > 0 ? effects.any : template, { share: printShare(amount) });
  if (!isWhole('tikv')) return { text: effect };
  if (names.length > 0) return { text: worded(causes.ownRules, { names: listOf(names) }) };
  const unexplained = amount >= 1 ? undefined : cause === 'data-lost' ? causes.together : causes.tooMany;
  const [fault = unexplained, cure] = placementFault(model, broken) ?? [];
  const { replicas } = model;
  const args = { replicas, most: Math.ceil(replicas / 2) };
  return { text: fault ? worded(fault, args) : effect, ...(cure && { cure: worded(cure) }) };
}

/** Returns the cause and the cure if the layout alone explains why one domain has too many replicas of a Region. */
function placementFault(
  { described, replicas, placed, ruleParts }: SurvivalModel,
  { level, loss }: BrokenBy,
): [Template, Template?] | undefined {
  if (replicas < 3) return [causes.fewReplicas, cures.fewReplicas];
  const count = level.domains.filter(({ stores }) => stores.length > 0).length;
  const isLocated = level.domains.every(({ possibleMembers }) => possibleMembers.stores.length === 0);
  if (!isLocated || placed < replicas) return undefined;
  if (count === 1) return [causes.oneDomain, cures.fewDomains];
  if (ruleParts.filter(({ votes }) => votes).length > 1) return [causes.rules];
  if (count === 2) return [causes.fewDomains, cures.fewDomains];
  const labels = described.view.config.replication.locationLabels.map((key) => key.toLowerCase());
  if (described.standings.locationLabels === 'unknown' || described.isKubernetes) return undefined;
  if (level.isMachine || isMachineLevel(level.level))
    return labels.some(isMachineLevel) || loss.domains[0].stores.length < 2
      ? undefined
      : [causes.sharedMachine, cures.sharedMachine];
  return level.isPlanned || labels.includes(level.level.toLowerCase())
    ? undefined
    : [causes.unlisted, cures.unlisted];
}
