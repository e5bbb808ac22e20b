import { editDistance } from '../../base/collections/nearest-words';
import { tr } from '../../base/messages/message';
import { levelNamed, rankOf } from '../../input/cluster/level-names';
import { isOnNoNode } from '../../input/formats/operator/places/store-labels';
import { standardLabels } from '../k8s/node-labels';
import { choiceFix } from '../messages';
import type { Rule } from '../rule';
import { onKubernetes } from '../settings';
import { removeLevelFix, renameLevel } from './level-fixes';

/** The labels that Kubernetes or the cloud puts on every Node, and the short names that TiDB Operator translates. */
const knownNodeLabels = ['region', 'zone', 'host', ...standardLabels];

export const unknownToNodes: Rule = {
  code: 'labels/unknown-to-nodes',
  severity: 'warning',
  title: tr('A location label that Nodes do not have by themselves'),
  needs: ['pd'],
  check: function* (cluster, context) {
    if (!onKubernetes(cluster)) return;
    for (const { name, at } of context.locations.levels) {
      const areListed = cluster.kubernetes?.nodes !== undefined;
      if (areListed ? !isOnNoNode(cluster, name) : knownNodeLabels.includes(name)) continue;
      const meant = knownNodeLabels.find(
        (label) => label !== name && editDistance(name.toLowerCase(), label) <= 1,
      );
      const changeTo = (key: string) =>
        choiceFix(tr('Change it to {meant}'), { meant: key }, renameLevel(cluster, { name, at }, key));
      // Kubernetes may have its own label for the same level, as it has for `az` or `dc`.
      const synonym = levelNamed(standardLabels, name);
      const isSynonymFree =
        synonym !== undefined &&
        !(areListed && isOnNoNode(cluster, synonym)) &&
        context.locations.levels.every(
          (other) => other.name === name || rankOf(other.name) !== rankOf(synonym),
        );
      yield meant !== undefined
        ? {
            at,
            template: tr('Nodes have no label {level}, so PD isolates nothing by it. Did you mean {meant}?'),
            args: { level: name, meant },
            fixes: changeTo(meant),
            topic: 'labels/unknown-to-nodes',
          }
        : {
            severity: areListed ? 'warning' : 'information',
            at,
            template: areListed
              ? tr(
                  'None of the listed Nodes that may run TiKV has the label {level}, so PD isolates nothing by it. Label the Nodes, or use a label that they have.',
                )
              : tr(
                  'Nodes have no label {level} unless you set it: a store on a Node without it gets none, and PD isolates nothing by it. Label every Node that may run TiKV.',
                ),
            args: { level: name },
            fixes: [...(isSynonymFree ? changeTo(synonym) : []), ...removeLevelFix(cluster, context, name)],
            topic: 'labels/unknown-to-nodes',
          };
    }
  },
};
