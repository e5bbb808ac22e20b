import { tr } from '../../base/messages/message';
import { tiflashDataDir } from '../../input/formats/tiup/tiflash-dirs';
import { exampleTopology, serverAt, withConfig } from '../example';
import type { Rule } from '../rule';
import { onTopology } from './instances';

const messages = tr(
  '“{dir}” in “{list}” is not an absolute path, so TiUP refuses the file. Begin it with “/”.',
);

const topology = (dir: string) =>
  exampleTopology({
    tikv: ['10.0.1.2', '10.0.2.2', '10.0.3.2'],
    tiflash: [serverAt('10.0.4.1', withConfig(`storage.main.dir: [${dir}]`))],
  });

/** A relative directory in a storage list of TiFlash. */
export const tiflashStorageRelative: Rule = {
  code: 'tiup/tiflash-storage-relative',
  severity: 'error',
  title: tr('A relative directory in TiFlash’s storage'),
  why: tr(
    'The lists `storage.main.dir` and `storage.latest.dir` take absolute directories only; TiUP refuses any other.',
  ),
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
