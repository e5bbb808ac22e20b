import { message, type Template } from '../../../../base/messages/message';
import type { Access } from '../../../actions/action';
import { addNodes } from '../../../actions/dead-nodes';
import { pdRead } from '../../../actions/pd-ctl';
import { shellWord } from '../../../actions/shell';
import type { Advice, Case, Scene } from '../advice';
import type { ObstacleReason, TroubleObstacle } from '../trouble';

interface Row {
  readonly title: Template;
  readonly unless: Template;
}

/** What is missing is a place for copies: a further store, and of which kind. */
const rows: Readonly<Partial<Record<ObstacleReason, Row>>> = {
  'low-space': {
    title: {
      en: 'Free or enlarge the disk of {stores}, or add {another}: PD places no copy on a disk that is so full.',
      'zh-cn': '为 {stores} 释放或扩容磁盘，或增加{another}：磁盘过满时 PD 不再向其放置副本。',
    },
    unless: {
      en: 'Do not delete files in a data directory, and do not raise low-space-ratio instead: a store stops when its disk is full.',
      'zh-cn': '不要删除数据目录中的文件，也不要以调高 low-space-ratio 代替：磁盘写满后 store 会停止服务。',
    },
  },
  'too-few-stores': {
    title: {
      en: 'Add a store: there are fewer stores than copies.',
      'zh-cn': '增加 store：现有数量少于所需副本数。',
    },
    unless: {
      en: 'Do not scale in a store before that: there would be no place for its copies.',
      'zh-cn': '在此之前不要缩容 store：其副本将无处放置。',
    },
  },
  'isolation-level': {
    title: {
      en: 'Add a store in a {level} that has no other copy of these Regions: isolation-level allows one in each.',
      'zh-cn':
        '在没有这些 Region 其他副本的 {level} 中增加 store：isolation-level 只允许每个 {level} 存放一个副本。',
    },
    unless: {
      en: 'Do not turn isolation-level off instead: two copies would then fall with one {level}.',
      'zh-cn': '不要以关闭 isolation-level 代替：否则一个 {level} 故障会同时丢失两个副本。',
    },
  },
  'label-constraint': {
    title: {
      en: 'Add a store with the labels that {rule} asks for.',
      'zh-cn': '增加带有 {rule} 所需标签的 store。',
    },
    unless: {
      en: 'Do not give these labels to a store in another place: PD would believe them.',
      'zh-cn': '不要给实际位于别处的 store 添加这些标签：PD 会完全相信标签。',
    },
  },
};

const another = {
  store: { en: 'a store', 'zh-cn': ' store' },
  tiflash: { en: 'a TiFlash node', 'zh-cn': ' TiFlash 节点' },
} satisfies Record<string, Template>;

export const room: Case = (scene) =>
  scene.trouble.pd === 'lost' ? [] : scene.trouble.obstacles.flatMap((one) => roomOf(scene, one));

/** Whether one of the steps adds a store already. */
export function addsStore(obstacles: readonly TroubleObstacle[]): boolean {
  return obstacles.some(({ reason }) => rows[reason] !== undefined || reason === 'removing-stuck');
}

function roomOf(
  { trouble, names }: Scene,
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
