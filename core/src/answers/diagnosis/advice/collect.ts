/** The commands that dump the state of a running cluster. All of them only read. */
import { atLeast } from '../../../base/facts/versions';
import type { Template } from '../../../base/messages/message';
import { pdCtlOf } from './pd-ctl';
import { shellWord } from './shell-word';
import type { Subject } from './subject';

export interface DumpCommand {
  /** Of the folder. */
  readonly file: string;
  readonly command: string;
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
    en: 'PD members: their health, and which one is the leader.',
    'zh-cn': 'PD 成员：健康状态与 leader。',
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
  const dump = (file: string, command: string, told: Template): DumpCommand => ({
    file,
    command: `${pdCtl(command)} > ${shellWord(`${folder}/${file}`)}`,
    about: told,
  });
  return [
    dump('store.json', 'store', about.store),
    dump('config.json', 'config show all', about.config),
    dump('members.json', 'member', about.members),
    dump('rules.json', rulesCommand(subject.version), about.rules),
    dump('region.json', 'region', about.region),
  ];
}

/**
 * Bundles have the groups of the rules too; `load` without a file prints them
 * (`tools/pd-ctl/pdctl/command/config_command.go` of tikv/pd, since v5.0).
 */
function rulesCommand(version: string): string {
  const hasBundles = version === '' || atLeast(version, 'v5.0.0');
  return `config placement-rules ${hasBundles ? 'rule-bundle load --out=' : 'show'}`;
}
