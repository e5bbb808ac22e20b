import { removeBranch } from '../../base/text/edit/remove-branch';
import { configEntries } from '../../input/config/walk';
import { fieldBehindFlag } from '../../input/schemas/config/reactions';
import { choiceFix } from '../messages';
import type { Rule } from '../rule';
import { eachMap, exampleWith, programName } from './judge';

const messages = {
  ofField: {
    en: '{key} has no effect: TiUP overrides it when it starts {program}. Set {field} of the instance instead.',
    'zh-cn': '{key} 不起作用：TiUP 启动 {program} 时会以命令行参数覆盖它。请改为设置实例的 {field}。',
  },
  ofTopology: {
    en: '{key} has no effect: TiUP starts {program} with the value that follows from the topology.',
    'zh-cn': '{key} 不起作用：TiUP 启动 {program} 时会根据拓扑自动指定。',
  },
};

export const setByDeployer: Rule = {
  code: 'config/set-by-deployer',
  severity: 'warning',
  onFragments: true,
  title: {
    en: 'A configuration key that TiUP overrides',
    'zh-cn': '被 TiUP 覆盖的配置项',
  },
  why: {
    en: 'TiUP starts PD, TiKV, TiDB and TiCDC with flags for addresses, directories and log files, and \
flags win over the file. Set the port, `data_dir` or `log_dir` of the instance: the checks of TiUP for \
conflicting ports and directories look there too.',
    'zh-cn':
      'TiUP 启动 PD、TiKV、TiDB 和 TiCDC 时通过命令行参数指定地址、目录和日志文件，优先于配置文件。请设置\
实例的端口、`data_dir` 或 `log_dir`：TiUP 的端口和目录冲突检查也以这些为准。',
  },
  sources: ['pingcap/tiup: embed/templates/scripts/run_tikv.sh.tpl'],
  example: {
    bad: exampleWith('v8.5.7', 'tikv:\n  storage.data-dir: /data/tikv\n  log.level: warn'),
    good: exampleWith('v8.5.7', 'tikv:\n  log.level: warn'),
  },
  check: eachMap(function* (config) {
    if (config.deployer !== 'tiup') return;
    for (const entry of configEntries(config.map)) {
      const field = fieldBehindFlag(config.component, entry.key);
      if (entry.value?.kind !== 'scalar' || field === undefined) continue;
      const edits = removeBranch(entry.map, entry.pair);
      yield {
        at: entry.pair.key,
        template: field === '' ? messages.ofTopology : messages.ofField,
        args: { key: entry.key, program: programName(config.component), field },
        tags: ['unnecessary'],
        fixes:
          edits.length === 0
            ? []
            : [choiceFix({ en: 'Remove {key}', 'zh-cn': '删除 {key}' }, { key: entry.key }, edits)],
      };
    }
  }),
};
