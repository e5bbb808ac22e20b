/** Decides whether the target of a patch may be one of a cluster's objects. Source: Kustomize, `resWrangler.Select`. */

import type { MapNode } from '../../base/text/tree/node';
import { mapAt, scalarAt, textAt } from '../../base/text/tree/walk';
import { isTemplate } from '../../base/text/yaml/templates';

/** What a patch asks of an object. The first four are regular expressions, and must match the whole value. */
export type PatchTarget = Partial<
  Record<'group' | 'kind' | 'name' | 'namespace' | 'labelSelector' | 'annotationSelector', string | undefined>
>;

export function readTarget(map: MapNode): PatchTarget {
  const keys = ['group', 'kind', 'name', 'namespace', 'labelSelector', 'annotationSelector'];
  return Object.fromEntries(keys.map((key) => [key, textAt(map, key) || undefined]));
}

/** Returns the target of a strategic merge patch that has none of its own: the object that it names. */
export function namedTarget(patch: MapNode): PatchTarget {
  const group = textAt(patch, 'apiVersion')?.split('/')[0];
  return { group, kind: textAt(patch, 'kind'), name: textAt(mapAt(patch, 'metadata'), 'name') };
}

/**
 * Returns whether a target may select an object. `isRewritten` says whether a layer sets a key, such as `namePrefix` or
 * that of a label. The object may then have another value than its file shows.
 */
export function maySelect(
  target: PatchTarget,
  object: MapNode,
  isRewritten: (key: string) => boolean,
): boolean {
  const metadata = mapAt(object, 'metadata');
  const { group, kind, name = '' } = namedTarget(object);
  const namespace = textAt(metadata, 'namespace');
  const { name: wanted = '' } = target;
  const mayBeRenamed =
    ['namePrefix', 'nameSuffix'].some(isRewritten) && (wanted.includes(name) || /[*+|[]/.test(wanted));
  return (
    mayMatch(target.group, group) &&
    mayMatch(target.kind, kind) &&
    (mayMatch(target.name, name) || mayBeRenamed) &&
    (mayMatch(target.namespace, namespace) || ['namespace', 'targetNamespace'].some(isRewritten)) &&
    mayHold(target.labelSelector, mapAt(metadata, 'labels'), isRewritten) &&
    mayHold(target.annotationSelector, mapAt(metadata, 'annotations'), isRewritten)
  );
}

/** Returns false only if a value is known, and surely does not match. */
export function mayMatch(pattern: string | undefined, value: string | undefined): boolean {
  if (pattern === undefined || !value || isTemplate(pattern) || isTemplate(value)) return true;
  // Go's matcher takes linear time, but ours could take hours on repeated groups or on many repetitions.
  if (/\)[*+{]/.test(pattern) || pattern.split(/[*+?{]/).length > 4 || value.length > 253) return true;
  try {
    return new RegExp(`^(?:${pattern})$`).test(value);
  } catch {
    // Go has forms that JavaScript lacks, such as `(?i)`.
    return true;
  }
}

/** Returns false if labels surely fail a selector such as `app=db,tier in (a, b),!canary`. */
function mayHold(
  selector: string | undefined,
  labels: MapNode | undefined,
  isRewritten: (key: string) => boolean,
): boolean {
  if (selector === undefined || isTemplate(selector)) return true;
  return (selector.match(/(?:[^,(]|\([^()]*\))+/g) ?? []).every((term) => {
    const [, not, key, operator, list = ''] =
      /^(!?)([\w./-]+)(?:\s*(==?|!=|in\b|notin\b)(.*))?$/.exec(term.trim()) ?? [];
    if (key === undefined || isRewritten(key)) return true;
    const value = scalarAt(labels, key);
    if (value?.template) return true;
    if (operator === undefined) return (value === undefined) === (not === '!');
    const isListed = list.split(/[(),]/).some((one) => one.trim() === value?.text);
    return isListed !== (operator === '!=' || operator === 'notin');
  });
}
