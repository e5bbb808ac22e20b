/** The commands that dump the state of a running cluster. All of them only read. */
import { atLeast } from '../../../base/facts/versions';
import type { Template } from '../../../base/messages/message';
import { pdCtlOf } from '../../actions/pd-ctl';
import { shellWord } from '../../actions/shell';
import type { Subject } from './subject';

export interface DumpCommand {
  /** Of the folder. */
  readonly file: string;
  readonly command: string;
  /** Fails if the file holds an error: pd-ctl itself exits with 0. */
  readonly check: string;
  /** What the dump tells. */
  readonly about: Template;
}

const about = {
  store: {
    en: 'Stores: which ones are up, how full they are, their labels and weights.',
    'zh-cn': 'Store：是否在线、空间使用、标签与权重。',
  },
  config: { en: "PD's settings in force.", 'zh-cn': 'PD 当前生效的配置。' },
  members: {
    en: 'PD members: their names and addresses.',
    'zh-cn': 'PD 成员：名称与地址。',
  },
  health: { en: 'Which PD members are alive.', 'zh-cn': '各 PD 成员是否存活。' },
  paused: { en: 'Schedulers that are paused.', 'zh-cn': '已暂停的调度器。' },
  evict: { en: 'Stores whose leaders are evicted, if any.', 'zh-cn': '正在驱逐 leader 的 store（如有）。' },
  grant: {
    en: 'Stores that all leaders are moved to, if any.',
    'zh-cn': '被指定集中承载 leader 的 store（如有）。',
  },
  rules: {
    en: 'Placement rules, also those that SQL policies made.',
    'zh-cn': 'Placement Rules，包括由 SQL 放置策略生成的规则。',
  },
  region: {
    en: 'All Regions with their peers: about 0.5 KB each, 500 MB for a million. You can leave it out: \
answers then assume that the Regions are spread as PD balances them.',
    'zh-cn':
      '所有 Region 及其 peer：每个约 0.5 KB，一百万个约 500 MB。若数据量过大可省略，此时按 PD 均衡后的分布估算。',
  },
};

/** In the order in which PD should be asked: the Regions last, since they take longest. */
export function dumpCommands(subject: Subject, folder: string): readonly DumpCommand[] {
  const pdCtl = pdCtlOf(subject);
  const dump = (file: string, command: string, template: Template, ...harmless: string[]): DumpCommand => {
    const path = shellWord(`${folder}/${file}`);
    const expected = shellWord([jsonLine, ...harmless].join('|'));
    return {
      file,
      // pd-ctl reads a piped input as more arguments, and would swallow the rest of a piped script.
      command: `${pdCtl(command)} </dev/null > ${path}`,
      check: `head -c 999 ${path} | grep -Eq ${expected} || { cat ${path} >&2; false; }`,
      about: template,
    };
  };
  // Rule bundles, `--state` and `--status` came with v5.0 (tools/pd-ctl/pdctl/command of tikv/pd).
  const isRecent = subject.version === '' || atLeast(subject.version, 'v5.0.0');
  const rules = `config placement-rules ${isRecent ? 'rule-bundle load --out=' : 'show'}`;
  return [
    dump('store.json', isRecent ? 'store --state Up,Offline,Tombstone' : 'store', about.store),
    dump('config.json', 'config show all', about.config),
    dump('members.json', 'member', about.members),
    dump('health.json', 'health', about.health),
    dump('rules.json', rules, about.rules, 'feature is disabled'),
    ...(isRecent
      ? [
          dump('paused-schedulers.json', 'scheduler show --status paused', about.paused, '^null'),
          dump('evict-leader.json', 'scheduler config evict-leader-scheduler', about.evict, '^.404'),
          dump('grant-leader.json', 'scheduler config grant-leader-scheduler', about.grant, '^.404'),
        ]
      : []),
    dump('region.json', 'region', about.region),
  ];
}

/** The first line of a JSON reply. An error such as `[500] …` does not match. */
const jsonLine = '^[{]|^[[]]?$';
