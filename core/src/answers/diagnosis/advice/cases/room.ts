/** Builds the advice for missing copies that no existing store can take. */

import { message, type Template, tr } from '../../../../base/messages/message';
import { addNodes } from '../../../actions/dead-nodes';
import { pdCommand } from '../../../actions/pd-ctl';
import { shellWord } from '../../../actions/shell';
import type { Advice, AdviceContext, Adviser } from '../advice';
import { inZonesOf } from '../in-zones';
import { type ObstacleReason, restartableStores, type TroubleObstacle } from '../trouble';

interface StepTexts {
  readonly title: Template;
  /** The title if failed stores may return, which would make the step needless. */
  readonly ifFailed?: Template;
  /** A warning about what not to do, which is shown with the step. */
  readonly unless: Template;
}

/** The advice for obstacles that need another store, by the reason of the obstacle. */
const textsByReason: Readonly<Partial<Record<ObstacleReason, StepTexts>>> = {
  'low-space': {
    title: tr('Free or enlarge the disk of {stores}, or add {another}.'),
    unless: tr(
      'Do not delete data files. Do not raise low-space-ratio either, because a store stops when its disk is full.',
    ),
  },
  'too-few-stores': {
    title: tr('Add a store. There are fewer stores than replicas.'),
    ifFailed: tr(
      'If {failed} cannot come back, add a store, because the stores that are left are fewer than the replicas.',
    ),
    unless: tr('Do not scale in a store before that.'),
  },
  'isolation-level': {
    title: tr('Add a store in the {level} that lacks a replica, or in a new {level}.'),
    ifFailed: tr(
      'If {failed} cannot come back, add a store in the {level} that lacks a replica, or in a new {level}.',
    ),
    unless: tr(
      'Do not turn off isolation-level, because one {level} could then hold two replicas of a Region.',
    ),
  },
  'label-constraint': {
    title: tr('Add a store with the labels that {rule} asks for.'),
    ifFailed: tr('If {failed} cannot come back, add a store with the labels that {rule} asks for.'),
    unless: tr('Do not put these labels on a store that is somewhere else.'),
  },
};

const allFull = tr('Free or enlarge the disks of all {count} running TiKV, or add stores.');

/** A list of more stores than this is cut, and would seem to single out the first ones. */
const maxListedStores = 3;

/** The words for the kind of node to add. */
const nodeKinds = {
  store: tr('a store'),
  tiflash: tr('a TiFlash node'),
};

/** Advises adding a store for each obstacle that needs one. There is no advice while PD has no majority. */
export const adviseAddingStores: Adviser = (context) =>
  context.trouble.pd === 'lost'
    ? []
    : context.trouble.obstacles.flatMap((obstacle) => stepsForObstacle(context, obstacle));

/** Returns true if the advice for one of the obstacles already adds a store. */
export function addsStore(obstacles: readonly TroubleObstacle[]): boolean {
  return obstacles.some(({ reason }) => textsByReason[reason] !== undefined || reason === 'removing-stuck');
}

/** Returns the step for one obstacle, if it has one. */
function stepsForObstacle(
  { listNames, trouble }: AdviceContext,
  { reason, stores, level, rule, tiflash }: TroubleObstacle,
): Advice[] {
  const texts = textsByReason[reason];
  // `tiflash` is set if the missing copies are TiFlash replicas. A lack of TiFlash nodes is handled in
  // `tiflash-replicas.ts`, because lowering the replica count may also solve it.
  if (texts === undefined || (reason === 'too-few-stores' && tiflash !== undefined)) return [];
  const failed = restartableStores(trouble);
  const liveTikv = trouble.liveNodes.filter(({ role }) => role === 'tikv');
  const areAllFull =
    reason === 'low-space' &&
    liveTikv.length > maxListedStores &&
    liveTikv.every(({ id }) => stores.includes(id));
  const title = areAllFull ? allFull : (failed.length > 0 && texts.ifFailed) || texts.title;
  const args = {
    failed: listNames(failed),
    stores: listNames(stores),
    count: liveTikv.length,
    level: level ?? 'location',
    rule: rule ?? 'placement-rules',
    another: message(tiflash === undefined ? nodeKinds.store : nodeKinds.tiflash),
  };
  // A new store takes the place of the absent ones, or else relieves the full ones. A rule names its labels itself.
  const absent = trouble.stores.map(({ address }) => address);
  const relieved =
    tiflash || reason === 'label-constraint'
      ? []
      : absent.length > 0 || reason !== 'low-space'
        ? absent
        : stores;
  return [
    {
      title: inZonesOf(trouble, relieved, message(title, args)),
      commands: [
        ...(reason === 'label-constraint' ? showRule(rule) : []),
        addNodes(tiflash === undefined ? 'tikv' : 'tiflash'),
      ],
      unless: message(texts.unless, args),
      ...(title === texts.ifFailed && { procedure: 'replacement' }),
    },
  ];
}

/** Returns the command that shows a rule. `rule` has the form `group/id`, and the id may contain further slashes. */
function showRule(rule = ''): readonly string[] {
  const slashIndex = rule.indexOf('/');
  if (slashIndex < 0) return [];
  const [group, id] = [rule.slice(0, slashIndex), rule.slice(slashIndex + 1)].map(shellWord);
  return [pdCommand(`config placement-rules show --group=${group} --id=${id}`)];
}
