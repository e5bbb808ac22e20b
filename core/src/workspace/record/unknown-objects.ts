/** Accounts for the Kubernetes objects of unknown kinds that select the Pods of a cluster. */

import { remembered } from '../../base/collections/remembered';
import { message, tr } from '../../base/messages/message';
import { parseFile } from '../../base/text/parse';
import type { ParsedFile, YamlNode } from '../../base/text/tree/node';
import { asMap, entries, find, mapAt, resolve, scalarsWhere, textAt } from '../../base/text/tree/walk';
import type { Cluster } from '../../input/cluster/cluster';
import { instanceKey } from '../../input/formats/operator/pod-labels';
import { harmlessKinds } from '../tree/harmless-names';
import type { FileEntry } from './entry';

const messages = {
  reason: tr('The {kind} “{name}” in {path} selects Pods of this cluster, and its effect is not counted.'),
  advice: tr('Check by hand what the {kind} “{name}” allows, and then compare that with this answer.'),
  headline: {
    ...tr('Cannot tell: the {kind} in {file} is not counted'),
    short: tr('An object is not counted'),
  },
  clause: tr('the {kind} “{name}” is not counted'),
};

/** The keys of `spec` by which an object selects Pods, or the set that has them. */
const selectingKeys = ['selector', 'podSelector', 'targetRef', 'scaleTargetRef'];

/** A found file has no syntax tree, so that no finding can quote it. */
const objectsIn = remembered(({ path, text, documents }: ParsedFile) =>
  (documents.length > 0 ? documents : parseFile(path, text).documents).flatMap(({ root }) => {
    const items = resolve(find(asMap(root), 'items')?.value);
    return (items?.kind === 'sequence' ? items.items : [root]).flatMap((item) => asMap(item) ?? []);
  }),
);

/** Returns an entry for each such object of a file. */
export function unknownObjects(cluster: Cluster, file: ParsedFile): FileEntry[] {
  const { path } = file;
  return objectsIn(file).flatMap((object): FileEntry[] => {
    const [kind = '', metadata] = [textAt(object, 'kind'), mapAt(object, 'metadata')];
    const namespaces = new Set(
      [textAt(metadata, 'namespace'), cluster.kubernetes?.namespace].filter(Boolean),
    );
    // The readers of TiDB Operator's manifests account for its own kinds, and `budget-files.ts` for budgets.
    const isKnown =
      harmlessKinds.has(kind) ||
      kind === 'PodDisruptionBudget' ||
      /pingcap\.com\//.test(textAt(object, 'apiVersion') ?? '');
    const selectors = selectingKeys.flatMap((key) => mapAt(mapAt(object, 'spec'), key) ?? []);
    if (isKnown || namespaces.size > 1 || !selectors.some((one) => selects(one, cluster))) return [];
    const args = { kind, name: textAt(metadata, 'name') ?? '', path, file: path.replace(/.*\//s, '') };
    const doubt = {
      headlines: [message(messages.headline, args)],
      clause: message(messages.clause, args),
      advice: message(messages.advice, args),
    } as const;
    return [{ path, use: 'left-out', reason: message(messages.reason, args), isQuiet: true, doubt }];
  });
}

/** Returns true if a selector is empty, or names the cluster or one of its sets, or else only a component or the Operator. */
function selects(selector: YamlNode, { name, kubernetes }: Cluster): boolean {
  const values = scalarsWhere(selector, () => true).map(({ text }) => text);
  const labels = mapAt(asMap(selector), 'matchLabels') ?? asMap(selector);
  const owner = [instanceKey, 'pingcap.com/cluster'].map((key) => textAt(labels, key)).find(Boolean);
  if (owner !== undefined)
    return (
      owner === name ||
      (kubernetes?.podSets ?? []).some((set) => set.constraints.labels.get(instanceKey) === owner)
    );
  const role = /^(?:pd|tikv|tidb|tiflash|tiproxy|ticdc)$/;
  const isOurs = (value: string) =>
    value === name || role.test(value.replace(`${name}-`, '')) || /^tidb-(?:operator|cluster)$/.test(value);
  return (labels !== undefined && entries(labels).length === 0) || values.some(isOurs);
}
