/** Defines the form fields for the two goals: which loss the cluster must survive, and for which the disks keep room. */

import { type Template, tr, trAs } from '../../base/messages/message';
import { mayBeWider, type SurviveLevel, surviveLevel } from '../../input/cluster/survive-objective';
import { keepsRepairRoom, type Plan, type RepairWay, rebuiltLevelOf } from '../../input/formats/plan/plan';
import { levelWord } from '../../model/results/names';
import { choice } from '../new/question';
import { type FieldDefinition, removals, writtenAt } from './field';
import { acceptTyped, acceptWithEntries, type PlanAnswers } from './question';

const [surviveKey, rebuildKey] = ['objectives.survive', 'objectives.rebuild'];

const messages = {
  survive: tr('Must survive'),
  nothing: trAs('to survive', 'nothing'),
  rebuild: tr('Keep disk space to rebuild'),
  rebuildHint: tr('PD rebuilds the replicas of what stays down, so the other disks need room for them.'),
  keepNone: tr('keep none'),
};

const levelTitles: Readonly<Record<string, Template>> = {
  host: tr('a machine'),
  zone: tr('a zone'),
  region: tr('a region'),
};

function levelChoices(levels: readonly string[], none: Template) {
  return [...new Set(levels)].flatMap((level) =>
    level === '' ? [] : choice(level, level === 'none' ? none : levelTitles[level]),
  );
}

/** Returns the removal of `objectives.rebuild` if it would raise a newly chosen loss to survive. */
export function outgrownRebuild(plan: Plan | undefined, survive: SurviveLevel | undefined) {
  const { rebuild } = plan?.objectives ?? {};
  const named = rebuild && { ...rebuild, value: levelWord(rebuild.value) };
  return named && survive && mayBeWider(named, survive) ? removals(rebuildKey) : [];
}

/** Returns the field for the failure to survive. It offers `levels`, and the level that the plan states. */
export function surviveField(
  plan: Plan | undefined,
  levels: readonly string[],
  answers: PlanAnswers = {},
): FieldDefinition {
  const { survive, rebuild } = plan?.objectives ?? {};
  const suggested = writtenAt(plan, survive && survive === rebuild ? rebuildKey : surviveKey);
  const keepsRebuild = (answers[rebuildKey] ?? writtenAt(plan, rebuildKey)) === writtenAt(plan, rebuildKey);
  return {
    id: surviveKey,
    title: messages.survive,
    kind: 'buttons',
    choices: levelChoices([...levels, suggested], messages.nothing),
    suggested,
    entries: (answer) => {
      const typed = acceptTyped(surviveKey, answer);
      const removed = keepsRebuild && answer !== '' ? outgrownRebuild(plan, surviveLevel(answer)) : [];
      return typed.ok ? acceptWithEntries(...typed.result, ...removed) : typed;
    },
  };
}

/** Returns the field for the loss whose repair the disks keep room for. It starts at the level that counts under `way`. */
export function rebuildField(
  plan: Plan | undefined,
  levels: readonly string[],
  way: RepairWay,
): FieldDefinition {
  const level = rebuiltLevelOf(plan, way);
  const name = level.unit === 'machine' ? 'host' : levelWord(level.value);
  const suggested = keepsRepairRoom(plan) ? name : 'none';
  const givesUpRepair = plan?.objectives.repair?.value === 'replace';
  return {
    id: rebuildKey,
    title: messages.rebuild,
    hint: messages.rebuildHint,
    kind: 'buttons',
    choices: levelChoices([...levels, suggested, 'none'], messages.keepNone),
    suggested,
    entries: (answer) => {
      const typed = acceptTyped(rebuildKey, answer);
      const removed = givesUpRepair && answer !== 'none' ? removals('objectives.repair') : [];
      return typed.ok ? acceptWithEntries(...typed.result, ...removed) : typed;
    },
  };
}
