/** What PD needs besides the restart when stores get other labels. */

import type { LabelConstraint, Rule } from '../../../engines/placement/model/rule';
import { engineKey, labelValueIn } from '../../../engines/placement/store/label';
import { storeLabels } from '../../../model/description/stores';
import type { Action } from '../../actions/action';
import { deleteLabel } from '../../actions/pd-labels';
import { storeNameOf } from '../../actions/tiup';
import type { RefusalKind, Runbook } from '../runbook';

const namedByPolicy: RefusalKind = {
  reason: {
    en: 'The policy {subject} names a label value that is renamed. Relabelled stores would match it no longer.',
    'zh-cn': '放置策略 {subject} 引用了被重命名的标签值，改完标签的 store 将不再匹配。',
  },
  instead: {
    en: 'Make it three changes: add a second label, let the policy name that one, then rename.',
    'zh-cn': '请分三次变更：先增加另一个标签，再让策略改用该标签，最后重命名。',
  },
};

/** Each relabelled store as PD has it, with the labels that it gets. */
function relabelledStores({ cluster, difference }: Runbook) {
  const wanted = new Map(difference.relabelled.map((one) => [one.id, storeLabels(one)]));
  return cluster.stores.flatMap((described) => {
    const labels = wanted.get(described.node.id);
    return labels === undefined ? [] : [{ described, labels }];
  });
}

/** Deletes the labels that the files drop. PD would keep them. */
export function staleLabels(book: Runbook): Action[] {
  return relabelledStores(book).flatMap(({ described, labels }) =>
    described.store.labels
      .filter(({ key }) => !key.startsWith(engineKey) && labelValueIn(labels, key) === '')
      .map(({ key }) => deleteLabel(storeNameOf(described), key, labels)),
  );
}

/** The rules that name a label value which is renamed, with the new name beside the old one. Refuses a policy that does. */
export function widenedRules(book: Runbook): Rule[] {
  const stores = relabelledStores(book);
  const isGone = (key: string, value: string) =>
    book.sides.wanted.description.stores.every(({ store }) => labelValueIn(store.labels, key) !== value);
  const newNames = ({ key, values }: LabelConstraint) =>
    stores.flatMap(({ described, labels }) => {
      const [old, name] = [labelValueIn(described.store.labels, key), labelValueIn(labels, key)];
      return values.includes(old) && name !== '' && !values.includes(name) && isGone(key, old) ? name : [];
    });
  const isAffected = ({ labelConstraints }: Rule) => labelConstraints.some((one) => newNames(one).length > 0);
  for (const { name, rules } of book.difference.before.placement?.policies ?? [])
    if (rules.some(({ rule }) => isAffected(rule))) book.refuse(namedByPolicy, name);
  return (book.cluster.rules?.rules ?? []).filter(isAffected).map((rule) => ({
    ...rule,
    labelConstraints: rule.labelConstraints.map((one) => ({
      ...one,
      values: [...new Set([...one.values, ...newNames(one)])],
    })),
  }));
}
