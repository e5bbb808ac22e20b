import { tr } from '../../base/messages/message';
import { tiflashDataDir } from '../../input/formats/tiup/tiflash-dirs';
import type { Rule } from '../rule';
import { onTopology } from './instances';

const template = tr(
  '“{dir}” in “{list}” is not an absolute path, so TiUP refuses the file. Begin it with “/”.',
);

export const tiflashStorageRelative: Rule = {
  code: 'tiup/tiflash-storage-relative',
  severity: 'error',
  title: tr('A relative directory in TiFlash’s storage'),
  onFragments: true,
  check: onTopology(function* ({ instances }) {
    for (const { section, node } of instances) {
      if (section.role !== 'tiflash') continue;
      // `list` is the configuration key of the list that has the directory.
      for (const { kind, list, dir, at } of tiflashDataDir(node).faults) {
        if (kind === 'relative') {
          yield { at, template, args: { dir, list } };
        }
      }
    }
  }),
};
