import { message, type Template } from '../../../../base/messages/message';
import type { Access } from '../../../actions/action';
import { addNodes } from '../../../actions/dead-nodes';
import { pdRead } from '../../../actions/pd-ctl';
import { shellWord } from '../../../actions/shell';
import type { Advice, Case, Situation } from '../advice';
import type { ObstacleReason, TroubleObstacle } from '../trouble';

interface Row {
  readonly title: Template;
  readonly unless: Template;
}

/** What is missing is a place for copies: a further store, and of which kind. */
const rows: Readonly<Partial<Record<ObstacleReason, Row>>> = {
  'low-space': {
    title: {
      en: 'Free or enlarge the disk of {stores}, or add {another}.',
      'zh-cn': '为 {stores} 释放或扩容磁盘，或增加{another}。',
    },
    unless: {
      en: 'Do not delete data files or raise low-space-ratio. A store stops when its disk is full.',
      'zh-cn': '不要删除数据文件，也不要调高 low-space-ratio。磁盘写满后 store 会停止服务。',
    },
  },
  'too-few-stores': {
    title: {
      en: 'Add a store. There are fewer stores than copies.',
      'zh-cn': '增加 store，现有数量少于副本数。',
    },
    unless: {
      en: 'Do not scale in a store before that.',
      'zh-cn': '在此之前不要缩容 store。',
    },
  },
  'isolation-level': {
    title: {
      en: 'Add a store in a {level} that has no copy of these Regions.',
      'zh-cn': '在没有这些 Region 副本的 {level} 中增加 store。',
    },
    unless: {
      en: 'Do not turn off isolation-level, or one {level} can hold two copies.',
      'zh-cn': '不要关闭 isolation-level，否则一个 {level} 可能存放两个副本。',
    },
  },
  'label-constraint': {
    title: {
      en: 'Add a store with the labels that {rule} asks for.',
      'zh-cn': '增加带有 {rule} 所需标签的 store。',
    },
    unless: {
      en: 'Do not put these labels on a store that is somewhere else.',
      'zh-cn': '不要给实际位于别处的 store 添加这些标签。',
    },
  },
};

const another = {
  store: { en: 'a store', 'zh-cn': ' store' },
  tiflash: { en: 'a TiFlash node', 'zh-cn': ' TiFlash 节点' },
} satisfies Record<string, Template>;

export const room: Case = (situation) =>
  situation.trouble.pd === 'lost' ? [] : situation.trouble.obstacles.flatMap((one) => roomOf(situation, one));

/** Whether one of the steps adds a store already. */
export function addsStore(obstacles: readonly TroubleObstacle[]): boolean {
  return obstacles.some(({ reason }) => rows[reason] !== undefined || reason === 'removing-stuck');
}

function roomOf(
  { trouble, names }: Situation,
  { reason, stores, level, rule, tiflash }: TroubleObstacle,
): Advice[] {
  const row = rows[reason];
  // For TiFlash fewer copies may be wanted as well.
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
        ...(reason === 'label-constraint' ? showRule(trouble, rule) : []),
        addNodes(tiflash === undefined ? 'tikv' : 'tiflash'),
      ],
      unless: message(row.unless, args),
    },
  ];
}

/** `pd/default`: the group, then the id, which may hold slashes itself. */
function showRule(access: Access, rule = ''): readonly string[] {
  const cut = rule.indexOf('/');
  if (cut < 0) return [];
  const [group, id] = [rule.slice(0, cut), rule.slice(cut + 1)].map(shellWord);
  return [pdRead(access, `config placement-rules show --group=${group} --id=${id}`)];
}
