import { tr } from '../../base/messages/message';
import type { Rule } from '../rule';
import { eachInstance, instancesOf, mapOf, writtenIn } from './instances';

export const dataDirList: Rule = {
  code: 'tiup/data-dir-list',
  severity: 'warning',
  title: tr('Several data directories for a component that uses one'),
  onFragments: true,
  check: function* (cluster, context) {
    const shared = writtenIn(mapOf(cluster, context, 'global'), 'data_dir');
    if (shared !== undefined && partsOf(shared.text).length > 1)
      yield { at: shared, template: messages.global };
    yield* ofInstances(instancesOf(cluster, context));
  },
};

const ofInstances = eachInstance(function* ({ section, node }) {
  const own = writtenIn(node, 'data_dir');
  if (own === undefined || section.role === 'tiflash') return;
  const [first, second] = partsOf(own.text);
  if (first === undefined || second === undefined) return;
  yield { at: own, template: messages.own, args: { first, second, section: section.name } };
});

const partsOf = (text: string): string[] =>
  text
    .split(',')
    .map((part) => part.trim())
    .filter((part) => part !== '');

const messages = {
  global: tr(
    'A list in `global.data_dir` gives every instance the same first directory. Write one directory here, and the list in each TiFlash instance.',
  ),
  own: tr(
    'Only {first} is used: this {section} entry ignores {second}. To use several disks, put an instance on each, or join them below one directory.',
  ),
};
