/** Computes what PD needs, besides the restart, when the labels of stores change. */

import { message, tr } from '../../../base/messages/message';
import type { LabelConstraint, Rule } from '../../../engines/placement/model/rule';
import type { StoreLabel } from '../../../engines/placement/model/store';
import { engineKey, labelValueIn } from '../../../engines/placement/store/label';
import { storeLabels } from '../../../model/description/stores';
import type { Action } from '../../actions/action';
import { deleteLabel } from '../../actions/pd-labels';
import { storeNameOf } from '../../actions/tiup';
import type { Phase, RefusalKind, Runbook } from '../runbook';

const namedByPolicy: RefusalKind = {
  reason: tr(
    'The policy {subject} names a label value that is renamed. Relabelled stores would match it no longer.',
  ),
  instead: tr('Make it three changes: add a second label, let the policy name that one, then rename.'),
};

const reverted = tr(
  'The restart gives {names} the labels of the file again, and PD may then move data. To keep PD’s labels, write them into the new file.',
);

/** Returns each relabelled store as PD has it, together with its new labels. */
function relabelledStores({ cluster, difference }: Runbook) {
  const wanted = new Map(difference.relabelled.map((one) => [one.id, storeLabels(one)]));
  return cluster.stores.flatMap((described) => {
    const labels = wanted.get(described.node.id);
    return labels === undefined ? [] : [{ described, labels }];
  });
}

/** Returns the labels that PD has for a store and that the old file lacks. Somebody set these labels with pd-ctl. */
export function unwrittenLabels({ start, sides }: Runbook, id: string): StoreLabel[] {
  const written = sides.today.cluster.running?.written.instances.find((one) => one.id === id);
  const held = start.cluster.stores.find(({ node }) => node.id === id)?.store.labels ?? [];
  return written === undefined
    ? []
    : held.filter(({ key }) => labelValueIn(storeLabels(written), key) === '');
}

/** Returns the actions that delete the labels that the files drop. Otherwise PD would keep them. */
export function staleLabels(book: Runbook): Action[] {
  return relabelledStores(book).flatMap(({ described, labels }) => {
    const unwritten = unwrittenLabels(book, described.node.id);
    const rest = [...labels, ...unwritten.filter(({ key }) => labelValueIn(labels, key) === '')];
    return described.store.labels
      .filter(({ key }) => !key.startsWith(engineKey) && labelValueIn(rest, key) === '')
      .map(({ key }) => deleteLabel(storeNameOf(described, book.state.topology), key, rest));
  });
}

/** Adds a risk if a restart reverts labels that were changed in PD. A starting store reports the labels of its file. */
export const revertedLabels: Phase = (book) => {
  const { start, steps, sides, risks } = book;
  const restarted = new Set(
    steps.flatMap(({ operations = [] }) => operations.flatMap(({ nodes }) => nodes.map(({ id }) => id))),
  );
  const written = new Map(sides.today.cluster.running?.written.instances.map((one) => [one.id, one]));
  const drifted = start.cluster.stores.flatMap(({ node, store }) => {
    const own = written.get(node.id);
    const differs = ({ key, value }: StoreLabel) => labelValueIn(store.labels, key) !== value;
    return own?.host !== undefined && restarted.has(node.id) && storeLabels(own).some(differs) ? [node] : [];
  });
  if (drifted.length > 0) risks.push(message(reverted, { names: book.names(drifted) }));
};

/** Returns the rules that name a renamed label value, extended to match both names. Refuses a policy that names one. */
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
