import { tiflashDataDir } from '../../input/formats/tiup/tiflash-dirs';
import { exampleTopology, serverAt, withConfig } from '../example';
import type { Rule } from '../rule';
import { onTopology } from './instances';

const messages = {
  en: '“{dir}” in “{list}” is not an absolute path, so TiUP refuses the file. Begin it with “/”.',
  'zh-cn': '“{list}”中的“{dir}”不是绝对路径，TiUP 会拒绝此文件。请以“/”开头。',
} as const;

const topology = (dir: string) =>
  exampleTopology({
    tikv: ['10.0.1.2', '10.0.2.2', '10.0.3.2'],
    tiflash: [serverAt('10.0.4.1', withConfig(`storage.main.dir: [${dir}]`))],
  });

/** A relative directory in a storage list of TiFlash. */
export const tiflashStorageRelative: Rule = {
  code: 'tiup/tiflash-storage-relative',
  severity: 'error',
  title: { en: 'A relative directory in TiFlash’s storage', 'zh-cn': 'TiFlash 存储目录为相对路径' },
  why: {
    en: 'The lists `storage.main.dir` and `storage.latest.dir` take absolute directories only; TiUP refuses any other.',
    'zh-cn': '`storage.main.dir` 和 `storage.latest.dir` 只接受绝对路径，否则 TiUP 会拒绝。',
  },
  sources: ['pingcap/tiup pkg/cluster/spec/tiflash.go, GetOverrideDataDir'],
  onFragments: true,
  example: { bad: topology('tiflash'), good: topology('/ssd/tiflash') },
  check: onTopology(function* ({ instances }) {
    for (const { section, node } of instances) {
      if (section.role !== 'tiflash') continue;
      for (const { kind, list, dir, at } of tiflashDataDir(node).faults) {
        if (kind === 'relative') {
          yield { at, template: messages, args: { dir, list } };
        }
      }
    }
  }),
};
