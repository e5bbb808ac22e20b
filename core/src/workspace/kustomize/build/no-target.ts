/** Reports a patch that matches no object, and names the object that it may be meant for. */

import { newFinding } from '../../../base/findings/finding';
import { nearest } from '../../../base/findings/nearest';
import { type Message, message, tr } from '../../../base/messages/message';
import type { MapNode, Place } from '../../../base/text/tree/node';
import { firstToken, mapAt, scalarAt } from '../../../base/text/tree/walk';
import { type Draft, identitiesOf } from './draft';
import { type Identity, identityOf, isRead, titleOf } from './identity';
import { scalarOf, textOf } from './keys';

const messages = {
  fails: tr('This patch is for {object}, which is not among the resources, so Kustomize fails. {advice}'),
  idle: tr('This target selects no object, so its patch changes nothing. {advice}'),
  replicas: tr(
    '`replicas` finds no Deployment or StatefulSet named {name}, so Kustomize fails. Use a patch for the replicas of any other kind.',
  ),
  generator: tr(
    'This generator changes {object}, which is not among the resources, so Kustomize fails. Correct its name and namespace, or remove `behavior`.',
  ),
  other: tr('Did you mean `{key}: {value}`?'),
  none: tr('Correct it, or remove the patch.'),
};

/** Reports a strategic merge patch without a `target`, whose object is missing. */
export function reportMissingObject(draft: Draft, patch: MapNode): void {
  if (draft.areOthersOpen && !isRead(patch)) return;
  const wanted = identityOf(patch);
  const { key, advice } = adviceFor(wanted, draft, (identity) => {
    const apiVersion = [identity.group || [], identity.version].flat().join('/');
    if (identity.namespace !== wanted.namespace) return { key: 'namespace', value: identity.namespace };
    return { key: 'apiVersion', value: apiVersion };
  });
  const metadata = mapAt(patch, 'metadata');
  const at = scalarAt(patch, key) ?? scalarAt(metadata, key) ?? scalarAt(metadata, 'name') ?? patch;
  report(draft, 'error', at, message(messages.fails, { object: titleOf(patch), advice }));
}

/** Notes a `target` that selects nothing, which Kustomize accepts. */
export function reportIdleTarget(draft: Draft, target: MapNode): void {
  const wanted = { kind: textOf(target, 'kind'), name: textOf(target, 'name') };
  const isForRead = () =>
    draft.entries.some(({ root }) => isRead(root) && identityOf(root).kind === wanted.kind);
  if (draft.areOthersOpen && !isForRead()) return;
  const { key, advice } = adviceFor(wanted, draft, (identity) => {
    const differing = (['namespace', 'group', 'version'] as const).find(
      (one) => textOf(target, one) !== '' && textOf(target, one) !== identity[one],
    );
    return differing && { key: differing, value: identity[differing] };
  });
  report(
    draft,
    'information',
    scalarOf(target, key) ?? firstToken(target),
    message(messages.idle, { advice }),
  );
}

/** Reports an item of `replicas` that names no object which Kustomize can scale. */
export function reportMissingWorkload(draft: Draft, at: Place, name: string): void {
  if (!draft.areOthersOpen) report(draft, 'error', at, message(messages.replicas, { name }));
}

/** Reports a generator that merges into a missing object, or replaces one. */
export function reportMissingOriginal(draft: Draft, at: Place, generated: MapNode): void {
  if (!draft.areOthersOpen)
    report(draft, 'error', at, message(messages.generator, { object: titleOf(generated) }));
}

function report(
  draft: Draft,
  severity: 'error' | 'information',
  at: Place,
  { template, args }: Message,
): void {
  if (!draft.isOpen) draft.findings.add(newFinding('kustomize/no-target', severity, at, template, { args }));
}

type Correction = { readonly key: string; readonly value: string } | undefined;

/** Returns the key that is likely wrong, and the advice. `compare` gets an object that has the wanted kind and name. */
function adviceFor(
  { kind, name }: Pick<Identity, 'kind' | 'name'>,
  draft: Draft,
  compare: (identity: Identity) => Correction,
): { readonly key: string; readonly advice: Message } {
  // The search is slow, and a build with many findings has a common cause.
  const known = draft.isOpen || draft.findings.size > 100 ? [] : draft.entries.flatMap(identitiesOf);
  const ofKind = known.filter((one) => kind === '' || one.kind === kind);
  const named = ofKind.findLast((one) => name === '' || one.name === name);
  const closest = (key: 'kind' | 'name', text: string, among: readonly Identity[]): Correction => {
    const values = new Set(among.map((one) => one[key]));
    const value = nearest(text, values) ?? (key === 'name' && values.size === 1 ? among[0]?.name : undefined);
    return value === undefined ? undefined : { key, value };
  };
  const correction = named
    ? compare(named)
    : ofKind.length > 0
      ? closest('name', name, ofKind)
      : closest('kind', kind, known);
  return correction
    ? { key: correction.key, advice: message(messages.other, correction) }
    : { key: 'name', advice: message(messages.none) };
}
