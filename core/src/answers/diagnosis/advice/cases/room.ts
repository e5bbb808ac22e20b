/** Builds the advice for missing copies that no existing store can take. */

import { message, type Template, tr } from '../../../../base/messages/message';
import { addNodes } from '../../../actions/dead-nodes';
import { pdCommand } from '../../../actions/pd-ctl';
import { shellWord } from '../../../actions/shell';
import type { Advice, Case, Situation } from '../advice';
import type { ObstacleReason, TroubleObstacle } from '../trouble';

interface Row {
  readonly title: Template;
  readonly unless: Template;
}

/** The advice for obstacles that need another store, by the reason of the obstacle. */
const rows: Readonly<Partial<Record<ObstacleReason, Row>>> = {
  'low-space': {
    title: tr('Free or enlarge the disk of {stores}, or add {another}.'),
    unless: tr('Do not delete data files or raise low-space-ratio. A store stops when its disk is full.'),
  },
  'too-few-stores': {
    title: tr('Add a store. There are fewer stores than copies.'),
    unless: tr('Do not scale in a store before that.'),
  },
  'isolation-level': {
    title: tr(
      'Add a store in the {level} that lacks its copy, or in a new {level}. Each other one has a copy already.',
    ),
    unless: tr('Do not turn off isolation-level, or one {level} can hold two copies.'),
  },
  'label-constraint': {
    title: tr('Add a store with the labels that {rule} asks for.'),
    unless: tr('Do not put these labels on a store that is somewhere else.'),
  },
};

const another = {
  store: tr('a store'),
  tiflash: tr('a TiFlash node'),
};

export const room: Case = (situation) =>
  situation.trouble.pd === 'lost' ? [] : situation.trouble.obstacles.flatMap((one) => roomOf(situation, one));

/** Returns true if the advice for one of the obstacles already adds a store. */
export function addsStore(obstacles: readonly TroubleObstacle[]): boolean {
  return obstacles.some(({ reason }) => rows[reason] !== undefined || reason === 'removing-stuck');
}

function roomOf({ names }: Situation, { reason, stores, level, rule, tiflash }: TroubleObstacle): Advice[] {
  const row = rows[reason];
  // TiFlash has its own advice in `tiflashReplicas`, because fewer replicas may be acceptable too.
  if (row === undefined || (reason === 'too-few-stores' && tiflash !== undefined)) return [];
  const args = {
    stores: names(stores),
    level: level ?? 'location',
    rule: rule ?? 'placement-rules',
    another: message(tiflash === undefined ? another.store : another.tiflash),
  };
  return [
    {
      title: message(row.title, args),
      commands: [
        ...(reason === 'label-constraint' ? showRule(rule) : []),
        addNodes(tiflash === undefined ? 'tikv' : 'tiflash'),
      ],
      unless: message(row.unless, args),
    },
  ];
}

/** Returns the command that shows a rule. A name like `pd/default` is the group and the id, which may contain slashes. */
function showRule(rule = ''): readonly string[] {
  const cut = rule.indexOf('/');
  if (cut < 0) return [];
  const [group, id] = [rule.slice(0, cut), rule.slice(cut + 1)].map(shellWord);
  return [pdCommand(`config placement-rules show --group=${group} --id=${id}`)];
}
