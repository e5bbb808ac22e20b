import { tr } from '../../base/messages/message';
import { exampleTopology, serverAt } from '../example';
import type { Rule } from '../rule';
import { eachInstance, instancesOf, mapOf, writtenIn } from './instances';

const topology = (dirs: string) =>
  exampleTopology({ tikv: [serverAt('10.0.1.1', `data_dir: ${dirs}`), '10.0.2.1', '10.0.3.1'] });

export const dataDirList: Rule = {
  code: 'tiup/data-dir-list',
  severity: 'warning',
  title: tr('Several data directories for a component that uses one'),
  why: tr(
    'Only TiFlash spreads its data over a list of directories. Every other component uses only the first one. TiUP creates the rest on the machine, and the disks behind them stay empty.\n\nIn `global`, TiUP appends the name of each instance to the end of the whole list, so the first directories are the same for all.',
  ),
  sources: [
    'pingcap/tiup: pkg/cluster/spec/tikv.go, InitConfig; pkg/cluster/spec/pd.go, InitConfig',
    'https://docs.pingcap.com/tidb/stable/tiup-cluster-topology-reference',
  ],
  liveCheck: 'ps -ef | grep -- --data-dir',
  onFragments: true,
  example: { bad: topology('/data1/tikv,/data2/tikv'), good: topology('/data1/tikv') },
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
