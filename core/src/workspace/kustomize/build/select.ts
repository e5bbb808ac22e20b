/** Decides which objects the `target` of a patch selects. Source: Kustomize, `resWrangler.Select`. */

import type { MapNode } from '../../../base/text/tree/node';
import { find, mapAt, textAt } from '../../../base/text/tree/walk';
import { isTemplate } from '../../../base/text/yaml/templates';
import type { Entry } from './draft';
import { identityOf } from './identity';
import { textOf } from './keys';

/** The answer to a test. It is undefined if a placeholder or an unusual pattern leaves it open. */
export type Match = boolean | undefined;

const all = (matches: readonly Match[]): Match =>
  matches.includes(false) ? false : matches.includes(undefined) ? undefined : true;

const some = (matches: readonly Match[]): Match =>
  matches.includes(true) ? true : matches.includes(undefined) ? undefined : false;

/** Returns the test for a target. A name or a namespace may be the object's original one or its present one. */
export function selectorOf(target: MapNode): (entry: Entry) => Match {
  const test = (key: string) => patternOf(textOf(target, key));
  const [group, version, kind] = [test('group'), test('version'), test('kind')];
  const [name, namespace] = [test('name'), test('namespace')];
  const [labels, annotations] = [textOf(target, 'labelSelector'), textOf(target, 'annotationSelector')];
  return ({ root, former }) => {
    const now = identityOf(root);
    if (kind(now.kind) === false) return false;
    const [original = now] = former;
    return all([
      group(now.group),
      version(now.version),
      kind(now.kind),
      some([name(original.name), name(now.name)]),
      some([namespace(original.namespace), namespace(now.namespace)]),
      holds(labels, mapAt(root, 'metadata', 'labels')),
      holds(annotations, mapAt(root, 'metadata', 'annotations')),
    ]);
  };
}

/** Returns the test for a regular expression of Go that must match a whole value. An empty one matches all values. */
export function patternOf(pattern: string): (value: string) => Match {
  if (pattern === '') return () => true;
  if (isTemplate(pattern)) return () => undefined;
  if (/^[\w-]+$/.test(pattern))
    return (value) => value === pattern || (isTemplate(value) ? undefined : false);
  const expression = compiled(pattern);
  return (value) => (isTemplate(value) || value.length > 253 ? undefined : expression?.test(value));
}

function compiled(pattern: string): RegExp | undefined {
  // Go's matcher takes linear time, but ours could take hours on repeated groups or on many repetitions.
  const isSlow =
    /\)[*+{]/.test(pattern) || pattern.split(/[*+?{]/).length > 4 || pattern.split('(').length > 5;
  // Flags, classes such as `[[:alpha:]]` and most escapes of letters differ between Go and JavaScript.
  if (isSlow || /\(\?[^:]|\[:|\[\^?\]|\\[^\W_dws]/.test(pattern)) return undefined;
  try {
    return new RegExp(`^(?:${pattern})$`);
  } catch {
    return undefined;
  }
}

/** Tests labels against a selector such as `app=db,tier in (a, b),!canary`. Source: Kubernetes, `labels.Parse`. */
function holds(selector: string, labels: MapNode | undefined): Match {
  if (selector.trim() === '') return true;
  if (isTemplate(selector) || selector.length > 4096) return undefined;
  return all(
    selector.split(/,(?![^()]*\))/).map((term) => {
      const [, not, present] = /^(!?)\s*([\w./-]+)$/.exec(term.trim()) ?? [];
      if (present !== undefined) return (find(labels, present) === undefined) === (not === '!');
      const [, key, operator, list = ''] =
        /^([\w./-]+)\s*(==?|!=)\s*([\w.-]*)$/.exec(term.trim()) ??
        /^([\w./-]+)\s+(in|notin)\s*\(([\w\s.,-]*)\)$/.exec(term.trim()) ??
        [];
      const value = key && textAt(labels, key);
      if (key === undefined || isTemplate(value ?? '')) return undefined;
      return (
        list.split(',').some((one) => one.trim() === value) !== (operator === '!=' || operator === 'notin')
      );
    }),
  );
}
