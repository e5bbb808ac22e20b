import { tr } from '../../base/messages/message';
import { stringText } from '../../base/text/edit/render';
import type { SequenceNode } from '../../base/text/tree/node';
import { asScalar, resolve } from '../../base/text/tree/walk';
import { byZoneAndHost, exampleTopology, grid } from '../example';
import { safeFix } from '../messages';
import type { Rule } from '../rule';
import { isTiUP } from '../settings';

const topology = (level: string) =>
  exampleTopology({
    levels: 'zone, host',
    pdConfig: [`replication.isolation-level: ${level}`],
    tikv: grid(byZoneAndHost, 4),
  });

export const isolationLevelList: Rule = {
  code: 'labels/isolation-level-list',
  severity: 'error',
  onFragments: true,
  title: tr('isolation-level is not a single name'),
  why: tr(
    '`isolation-level` is one string, the name of one location label: PD does not start with a list or a map. All coarser levels are isolated too. (One page of the documentation calls it an array, but it never was.)',
  ),
  sources: ['tikv/pd: pkg/schedule/config/config.go, ReplicationConfig (IsolationLevel is a string)'],
  example: { bad: topology('[zone]'), good: topology('zone') },
  check: function* (cluster) {
    const node = resolve(cluster.replication.isolationLevelNode);
    if (node === undefined || node.kind === 'scalar') return;
    const only = node.kind === 'sequence' ? onlyItem(node) : undefined;
    yield {
      at: node,
      template: tr(
        'isolation-level must be the name of one location label, not a list or a map: PD does not start.',
      ),
      fixes:
        only === undefined || !isTiUP(cluster)
          ? []
          : [
              safeFix(tr('Write {level} without the list'), { level: only }, [
                { at: node, newText: stringText(only) },
              ]),
            ],
    };
  },
};

function onlyItem(node: SequenceNode): string | undefined {
  return node.items.length === 1 ? asScalar(node.items[0])?.text : undefined;
}
