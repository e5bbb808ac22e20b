/** Reads PodDisruptionBudgets. Source: kubernetes/kubernetes, pkg/apis/policy/validation/validation.go. */

import { remembered } from '../../../../base/collections/remembered';
import { parseFile } from '../../../../base/text/parse';
import type { MapNode, ParsedFile, YamlNode } from '../../../../base/text/tree/node';
import {
  asMap,
  asScalar,
  asSequence,
  entries,
  find,
  mapAt,
  scalarAt,
  scalarsWhere,
  textAt,
} from '../../../../base/text/tree/walk';
import type { Pod } from '../../../../engines/scheduler/model';
import { meets } from '../../../../engines/scheduler/selectors';
import { objectsOf } from '../kind';
import { isPerPodLabel } from '../pod-labels';
import { requirementsOf } from './allowed-nodes';

export interface BudgetLimit {
  readonly key: 'minAvailable' | 'maxUnavailable';
  readonly amount: number;
  readonly isPercent: boolean;
}

/** Returns true if a text may have a budget, without parsing it. */
export function namesBudget(text: string): boolean {
  return /\bkind["']? *:\s*["']?PodDisruptionBudget\b/.test(text);
}

/** Returns true for the list that kubectl prints if it finds nothing. That is the same for every kind. */
export function isEmptyList(text: string): boolean {
  return /\bitems["']?:\s*\[\s*\]/.test(text);
}

/**
 * Returns the budgets of a file, also those in a list, or undefined if it names none. Saved output has no syntax tree,
 * so it is parsed here.
 */
export const budgetFileOf = remembered((file: ParsedFile) => {
  if (!namesBudget(file.text)) return undefined;
  const { documents, problems } = file.documents.length > 0 ? file : parseFile(file.path, file.text);
  const roots = documents.flatMap(({ root }) => asMap(root) ?? []);
  const budgets = roots.flatMap(objectsOf).filter((root) => textAt(root, 'kind') === 'PodDisruptionBudget');
  // kubectl prints the kind of a list last, so a list without one is cut off.
  const isBroken =
    roots.some((root) => find(root, 'items') && textAt(root, 'kind') !== 'List') ||
    problems.some(({ code }) => code !== 'yaml/template' || budgets.length === 0);
  return budgets.length > 0 || isBroken ? { budgets, isBroken } : undefined;
});

/** Returns the value of a key, unless it is null. */
function valueAt(map: MapNode | undefined, key: string): YamlNode | undefined {
  const value = find(map, key)?.value;
  const scalar = asScalar(value);
  return scalar && !scalar.template && /^(?:null|~|)$/.test(scalar.text) ? undefined : value;
}

/** Returns the limit of a budget, `none` if it states none, or undefined for a placeholder or what Kubernetes refuses. */
export function limitOf(budget: MapNode): BudgetLimit | 'none' | undefined {
  const spec = mapAt(budget, 'spec');
  const [key, other] = (['minAvailable', 'maxUnavailable'] as const).filter((one) => valueAt(spec, one));
  if (key === undefined) return entries(spec).every(isOtherField) ? 'none' : undefined;
  const scalar = scalarAt(spec, key);
  const [, digits, percent] = /^(\d{1,9})(%?)$/.exec(scalar?.text ?? '') ?? [];
  // Kubernetes takes every string for a percentage.
  const isValid = percent ? Number(digits) <= 100 : digits !== undefined && scalar?.style === 'plain';
  return isValid && other === undefined
    ? { key, amount: Number(digits), isPercent: percent === '%' }
    : undefined;
}

function isOtherField({ key }: { readonly key: { readonly text: string } }): boolean {
  return /^(?:selector|unhealthyPodEvictionPolicy|minAvailable|maxUnavailable)$/.test(key.text);
}

/**
 * Returns whether a budget covers a Pod, or undefined if the files do not show that. An object without a namespace is
 * assumed to be applied to that of the other.
 */
export function covers(budget: MapNode, pod: Pick<Pod, 'namespace' | 'labels'>): boolean | undefined {
  const namespace = textAt(mapAt(budget, 'metadata'), 'namespace') ?? '';
  const isOpen = (text: string | undefined) => text !== undefined && /\{\{|\$[{(]/.test(text);
  const isElsewhere = namespace !== '' && pod.namespace !== '' && namespace !== pod.namespace;
  if (isElsewhere && !isOpen(namespace) && !isOpen(pod.namespace)) return false;
  const spec = mapAt(budget, 'spec');
  const written = valueAt(spec, 'selector');
  if (written === undefined) return spec && entries(spec).every(isOtherField) ? false : undefined;
  const selector = asMap(written);
  if (selector === undefined) return undefined;
  const requirements = requirementsOf(selector);
  const results = requirements.map((one) => {
    const value = pod.labels.get(one.key);
    const isKnown = value === undefined ? !isPerPodLabel(one.key) : !isOpen(value);
    const isValid = /^(?:In|NotIn|Exists|DoesNotExist)$/.test(one.operator) && !isOpen(one.key);
    return isKnown && isValid ? meets(one, value) : undefined;
  });
  if (results.includes(false)) return false;
  if (isElsewhere || results.includes(undefined) || !isWellFormed(selector)) return undefined;
  // An empty selector covers the whole namespace in policy/v1, and no Pod in policy/v1beta1.
  return requirements.length > 0 || textAt(budget, 'apiVersion') !== 'policy/v1beta1';
}

function isWellFormed(selector: MapNode): boolean {
  const isField = (key: string, value: YamlNode | undefined) =>
    key === 'matchLabels'
      ? value === undefined || asMap(value)
      : key === 'matchExpressions' && (value === undefined || asSequence(value)?.items.every(asMap));
  return (
    entries(selector).every(({ key }) => isField(key.text, valueAt(selector, key.text))) &&
    scalarsWhere(selector, ({ template }) => Boolean(template)).length === 0
  );
}
