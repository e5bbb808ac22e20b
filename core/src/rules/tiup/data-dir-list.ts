import { tr } from '../../base/messages/message';
import type { Rule } from '../rule';
import { cachedInstanceCheck, instancesOf, topologySectionOf, writtenScalarAt } from './instances';

export const dataDirList: Rule = {
  code: 'tiup/data-dir-list',
  severity: 'warning',
  title: tr('Several data directories for a component that uses one'),
  onFragments: true,
  check: function* (cluster, context) {
    const globalDataDir = writtenScalarAt(topologySectionOf(cluster, context, 'global'), 'data_dir');
    if (globalDataDir !== undefined && splitDirList(globalDataDir.text).length > 1)
      yield { at: globalDataDir, template: messages.global };
    yield* checkInstances(instancesOf(cluster, context));
  },
};

const checkInstances = cachedInstanceCheck(function* ({ section, node }) {
  const dataDir = writtenScalarAt(node, 'data_dir');
  if (dataDir === undefined || section.role === 'tiflash') return;
  const [first, second] = splitDirList(dataDir.text);
  if (first === undefined || second === undefined) return;
  yield { at: dataDir, template: messages.instance, args: { first, second, section: section.name } };
});

const splitDirList = (text: string): string[] =>
  text
    .split(',')
    .map((part) => part.trim())
    .filter((part) => part !== '');

const messages = {
  global: tr(
    'A list in `global.data_dir` gives every instance the same first directory. Write one directory here, and the list in each TiFlash instance.',
  ),
  instance: tr(
    'Only {first} is used: this {section} entry ignores {second}. To use several disks, put an instance on each, or join them below one directory.',
  ),
};
