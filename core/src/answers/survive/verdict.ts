/** The answer of `survive` in a few sentences. */

import { groupBy } from '../../base/collections/maps';
import { roleName } from '../../base/facts/roles';
import { type Message, message, type Template, tr } from '../../base/messages/message';
import { listOf } from '../../base/messages/punctuation';
import { printShare } from '../../base/units/print';
import type { FailureLevel } from '../../model/description/failures/levels';
import { levelName, partName } from '../../model/results/names';
import { overloadMessage, overloadOf } from '../../model/results/overload';
import { stoppedPart } from '../../model/results/service';
import { recoveryOf } from '../../model/results/state';
import type { SurvivalModel } from '../judge/model';
import type { JudgedClass } from './matrix';
import { unknownLocation } from './unknown-location';

/** A level with its failures, worst first, single domains before pairs. */
export interface JudgedLevel {
  readonly level: FailureLevel;
  readonly classes: readonly JudgedClass[];
}

const messages = {
  repairs: tr('Survives the loss of any one {levels} and repairs itself.'),
  notTiflash: tr('Survives the loss of any one {levels} and repairs itself, except for TiFlash’s replicas.'),
  blocked: tr('Survives the loss of any one {levels}, but cannot repair itself.'),
  partly: tr('Survives the loss of any one {levels}, but cannot always repair itself.'),
  together: tr('Survives the loss of any one {levels}, but the repair can put two copies on one machine.'),
  perhaps: tr('Survives the loss of any one {levels}. Whether it repairs itself is unknown.'),
  unavailable: tr('Losing {failure} makes {share} of the Regions unavailable.'),
  upTo: tr('Losing {failure} makes up to {share} of the Regions unavailable.'),
  pdLost: tr('Losing {failure} stops the service, because PD loses its majority.'),
  serverLost: tr('Losing {failure} stops the service, because no {role} is left.'),
  overloaded: tr('Losing {failure} overloads the rest: {load}.'),
  unknown: tr('Regions keep a quorum without {failure}. Whether PD and TiDB survive is not known: {why}.'),
  noStores: tr('The cluster has no TiKV store.'),
};

/** Which single failures the cluster survives, and what the others do. If it survives all, what two failures do. */
export function verdictMessages(model: SurvivalModel, levels: readonly JudgedLevel[]): Message[] {
  if (model.where.stores.length === 0) return [message(messages.noStores)];
  const harmful = (level: JudgedLevel) => singles(level).find(({ judgement }) => !judgement.service.ok);
  // What survives a machine survives each of its stores.
  const coversStores = levels.some((one) => one.level.isMachine && harmful(one) === undefined);
  const shown = levels.filter(({ level }) => level.level !== 'store' || !coversStores);
  const survived = shown.filter((level) => harmful(level) === undefined);
  const good = [...groupBy(survived, repairTemplate)].map(([template, alike]) => {
    const words = alike.map(({ level }) => (level.ofPods === true ? 'Pod' : levelName(level.level)));
    return message(template, { levels: listOf(words, 'or') });
  });
  const harms = shown.flatMap((level) => harmful(level) ?? []).map((one) => harmOf(model, one));
  // Of each kind of harm, the smallest failure is the likeliest.
  const bad = [...new Map(harms.map((harm) => [harm.template, harm])).values()];
  const pair = bad.every(({ template }) => template === messages.unknown) ? worstPair(levels) : undefined;
  return [...good, ...bad, ...(pair === undefined ? [] : [harmOf(model, pair)])];
}

function singles({ classes }: JudgedLevel): JudgedClass[] {
  return classes.filter(({ example }) => example.length === 1);
}

/** By the worst that becomes of the missing copies. */
function repairTemplate(level: JudgedLevel): Template {
  const found = new Set(singles(level).map(({ judgement }) => recoveryOf(judgement)));
  found.delete('not-needed');
  if (found.has('missing')) return found.size === 1 ? messages.blocked : messages.partly;
  if (found.has('unknown')) return messages.perhaps;
  if (found.has('together')) return messages.together;
  const lacksTiflash = singles(level).some(
    ({ judgement }) => judgement.healing.tiflash?.outcome === 'blocked',
  );
  return lacksTiflash ? messages.notTiflash : messages.repairs;
}

function harmOf({ cluster, where, gone }: SurvivalModel, { judgement, example }: JudgedClass): Message {
  const { unavailable, range, service } = judgement;
  const names = example.map(({ path }) => partName(path, { withLevel: true }));
  const failure = listOf(names);
  const isOpen = unavailable === 0 || example.some(({ perhaps }) => perhaps.stores.length > 0);
  if (range.high > 0 && isOpen) return message(messages.upTo, { failure, share: printShare(range.high) });
  if (unavailable > 0) return message(messages.unavailable, { failure, share: printShare(unavailable) });
  if (service.pd === 'lost') return message(messages.pdLost, { failure });
  const stopped = stoppedPart(service);
  if (stopped !== undefined) return message(messages.serverLost, { failure, role: roleName(stopped) });
  const overload = overloadOf(judgement);
  if (overload !== undefined)
    return message(messages.overloaded, { failure, load: overloadMessage(overload) });
  const unplaced = (['pd', 'tidb', 'tiproxy'] as const).flatMap((kind) =>
    [gone, ...example].flatMap(({ perhaps }) => perhaps[kind].flatMap((at) => where[kind][at] ?? [])),
  );
  return message(messages.unknown, { failure, why: unknownLocation(cluster, unplaced) });
}

/** Of the finest level that has one, stores last: two small failures are likelier than two large ones. */
function worstPair(levels: readonly JudgedLevel[]): JudgedClass | undefined {
  const isStore = ({ level }: JudgedLevel) => Number(level.level === 'store');
  return levels
    .toReversed()
    .sort((a, b) => isStore(a) - isStore(b))
    .flatMap(({ classes }) => classes)
    .find(({ example, judgement }) => example.length === 2 && judgement.range.high > 0);
}
