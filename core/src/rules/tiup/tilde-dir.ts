import { remembered } from '../../base/collections/remembered';
import { replaceScalar } from '../../base/text/edit/edit';
import type { MapNode } from '../../base/text/tree/node';
import { pdAndTiDB } from '../example';
import { choiceFix } from '../messages';
import type { Rule, Violation } from '../rule';
import { instancesOf, mapOf, writtenIn } from './instances';

const fields = ['deploy_dir', 'data_dir', 'log_dir'];

export const tildeDir: Rule = {
  code: 'tiup/tilde-dir',
  severity: 'warning',
  title: { en: 'A directory that begins with ~', 'zh-cn': '以 ~ 开头的目录' },
  why: {
    en: 'TiUP puts paths between quotes, and no shell replaces `~` there: it creates a directory of that \
name below the deploy user’s home or the deploy directory. A path without a leading slash is already \
relative to the home.',
    'zh-cn':
      'TiUP 会给路径加上引号，shell 不会展开其中的 `~`：会在部署用户的家目录或部署目录下创建名为 `~` 的目录。不以斜杠开头\
的路径本来就位于家目录之下。',
  },
  sources: [
    'pingcap/tiup: pkg/cluster/spec/util.go, Abs',
    'https://docs.pingcap.com/tidb/stable/tiup-cluster-topology-reference',
  ],
  liveCheck: "ls -d '/home/tidb/~'",
  example: {
    bad: `global:\n  deploy_dir: ~/tidb\nmonitored:\n  log_dir: log\n${pdAndTiDB}`,
    good: `global:\n  deploy_dir: /home/tidb/tidb\nmonitored:\n  log_dir: log\n${pdAndTiDB}`,
  },
  perPlace: ['field', 'dir'],
  check: function* (cluster, context) {
    const maps = [
      mapOf(cluster, context, 'global'),
      mapOf(cluster, context, 'monitored'),
      ...instancesOf(cluster, context).map(({ node }) => node),
    ];
    for (const map of maps) {
      if (map !== undefined) yield* tildes(map, String(context.topology().global.user));
    }
  },
};

const messages = {
  tilde: {
    en: '{field} {dir} is not the home: TiUP creates a directory named ~. Write the whole path.',
    'zh-cn': '{field} {dir} 并不指家目录：TiUP 会创建名为 ~ 的目录。请填写完整路径。',
  },
  home: { en: 'Write {home} for ~', 'zh-cn': '将 ~ 改为 {home}' },
};

/** Returns the directories of a map that begin with `~`. The `data_dir` of TiFlash may be a list with commas. */
const tildes = remembered((map: MapNode, user: string): readonly Violation[] => {
  const home = user === 'root' ? '/root' : `/home/${user}`;
  return fields.flatMap((field) => {
    const at = writtenIn(map, field);
    if (at === undefined || !/^~(?:\/|$)/.test(at.text)) return [];
    const whole = at.text.replace(/(?<=^|,\s*)~(?=[/,]|$)/g, () => home);
    const fixes = [choiceFix(messages.home, { home }, replaceScalar(at, whole))];
    return { at, template: messages.tilde, args: { field, dir: at.text }, fixes };
  });
});
