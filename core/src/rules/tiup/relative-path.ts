import { concat } from '../../base/collections/concat';
import { rememberedEach } from '../../base/collections/remembered';
import { type EffectiveInstance, placeOf, textOf } from '../../input/formats/tiup/effective';
import { pdAndTiDB, sections, serverAt } from '../example';
import type { Rule, Violation } from '../rule';
import { onTopology } from './instances';

const messages = {
  en: '“{field}” is “{path}”, which is not an absolute path, so TiUP refuses the file. Write the whole \
path on the machine that runs TiUP, beginning with “/”.',
  'zh-cn': '“{field}”的值“{path}”不是绝对路径，TiUP 会拒绝此文件。请写出中控机上的完整路径，以“/”开头。',
} as const;

const fields = ['rule_dir', 'dashboard_dir', 'config_file'];

const eachInstance = rememberedEach<EffectiveInstance, readonly Violation[]>();

const topology = (file: string) =>
  pdAndTiDB + sections({ alertmanager: [serverAt('10.0.4.1', `config_file: ${file}`)] });

/** A file of the control machine named by a relative path. */
export const relativePath: Rule = {
  code: 'tiup/relative-path',
  severity: 'error',
  title: { en: 'A relative path to a file of the control machine', 'zh-cn': '中控机上的文件使用了相对路径' },
  why: {
    en: '`rule_dir`, `dashboard_dir` and `config_file` are read on the machine that runs TiUP, which takes absolute paths only.',
    'zh-cn': '`rule_dir`、`dashboard_dir` 和 `config_file` 由 TiUP 在中控机上读取，只接受绝对路径。',
  },
  sources: ['pingcap/tiup pkg/cluster/spec/validate.go, RelativePathDetect'],
  onFragments: true,
  example: { bad: topology('alerts.yml'), good: topology('/home/tidb/alerts.yml') },
  check: onTopology(({ instances }) => concat(eachInstance(instances, '', relativePathsOf))),
};

function relativePathsOf(instance: EffectiveInstance): Violation[] {
  return fields.flatMap((field) => {
    const path = textOf(instance.values, field);
    if (path === '' || path.startsWith('/')) return [];
    return { at: placeOf(instance, field), template: messages, args: { field, path } };
  });
}
