/**
 * Reads and checks the keys of a kustomization. Kustomize decodes them with Go's JSON decoder, which ignores their case
 * and refuses unknown ones. Source: Kustomize, `types.Kustomization`.
 */

import { nearest } from '../../../base/findings/nearest';
import type { MapNode, Pair, ScalarNode, YamlNode } from '../../../base/text/tree/node';
import { readBoolean } from '../../../base/text/tree/scalar';
import { asScalar, asSequence, entries, find, resolve } from '../../../base/text/tree/walk';
import { type BuildFault, messages } from './messages';
import { isNothing, isString } from './nodes';

/** Returns the pair of a key in any case, unless its value is empty. */
export function fieldOf(map: MapNode | undefined, key: string): Pair | undefined {
  const pair =
    find(map, key) ??
    entries(map).find(
      ({ key: { text } }) => text.length === key.length && text.toLowerCase() === key.toLowerCase(),
    );
  return isNothing(pair?.value) ? undefined : pair;
}

export function scalarOf(map: MapNode | undefined, key: string): ScalarNode | undefined {
  return asScalar(fieldOf(map, key)?.value);
}

export function textOf(map: MapNode | undefined, key: string): string {
  return scalarOf(map, key)?.text ?? '';
}

export function listOf(map: MapNode | undefined, key: string): readonly YamlNode[] {
  return asSequence(fieldOf(map, key)?.value)?.items ?? [];
}

/** What a value must be. `texts` is a map of strings, a list has the shape of its items, and `any` is not checked. */
type Shape = 'any' | 'flag' | 'text' | 'texts' | [Shape] | { readonly [key: string]: Shape };

const having = (shape: Shape, keys: string) => Object.fromEntries(keys.split(' ').map((key) => [key, shape]));

const patch: Shape = {
  ...having('text', 'path patch'),
  target: having('text', 'group version kind name namespace labelSelector annotationSelector'),
  options: having('flag', 'allowNameChange allowKindChange'),
};

const kustomization: Shape = {
  ...having('text', 'apiVersion kind namespace namePrefix nameSuffix'),
  ...having('texts', 'commonLabels commonAnnotations'),
  ...having(['text'], 'resources bases components patchesStrategicMerge crds configurations buildMetadata'),
  ...having(['text'], 'generators transformers validators'),
  ...having([patch], 'patches patchesJson6902'),
  ...having([having('text', 'name newName newTag tagSuffix digest')], 'images imageTags'),
  ...having(['any'], 'replacements replicas vars configMapGenerator secretGenerator'),
  ...having(['any'], 'helmCharts helmChartInflationGenerator'),
  ...having('any', 'metadata openapi sortOptions helmGlobals generatorOptions'),
  labels: [
    {
      pairs: 'texts',
      fields: 'any',
      ...having('flag', 'includeSelectors includeTemplates includeVolumeClaimTemplates'),
    },
  ],
};

/** Returns the keys and values of a kustomization that Kustomize refuses. */
export function shapeFaults(root: MapNode): BuildFault[] {
  const faults = faultsIn(root, kustomization, '');
  const [kind, apiVersion] = [scalarOf(root, 'kind'), scalarOf(root, 'apiVersion')];
  const expected = `kustomize.config.k8s.io/${kind?.text === 'Component' ? 'v1alpha1' : 'v1beta1'}`;
  if (kind?.text && kind.text !== 'Kustomization' && kind.text !== 'Component')
    faults.push({ at: kind, template: messages.head, args: { key: 'kind', expected: 'Kustomization' } });
  else if (apiVersion?.text && apiVersion.text !== expected)
    faults.push({ at: apiVersion, template: messages.head, args: { key: 'apiVersion', expected } });
  return faults;
}

function faultsIn(node: YamlNode | undefined, shape: Shape, key: string): BuildFault[] {
  const value = resolve(node);
  if (value === undefined || shape === 'any' || isNothing(value)) return [];
  if (value.kind === 'scalar' && value.template) return [];
  const wrong = (kind: keyof typeof messages.types) => [
    { at: value, template: messages.types[kind], args: { key } },
  ];
  if (shape === 'text') return value.kind === 'scalar' && isString(value) ? [] : wrong('text');
  if (shape === 'flag')
    return value.kind === 'scalar' && readBoolean(value, 'kubernetes').ok ? [] : wrong('flag');
  if (Array.isArray(shape))
    return value.kind === 'sequence'
      ? value.items.flatMap((item) => faultsIn(item, shape[0], key))
      : wrong('list');
  if (value.kind !== 'map') return wrong('map');
  if (shape === 'texts') return entries(value).flatMap((pair) => faultsIn(pair.value, 'text', pair.key.text));
  const names = Object.keys(shape);
  return entries(value).flatMap((pair) => {
    const { text } = pair.key;
    const name = names.includes(text) ? text : names.find((one) => one.toLowerCase() === text.toLowerCase());
    if (name !== undefined) return faultsIn(pair.value, shape[name] ?? 'any', text);
    const near = nearest(text, names);
    const template = near === undefined ? messages.unknownKey : messages.misspeltKey;
    return [{ at: pair.key, template, args: { key: text, near: near ?? '' } }];
  });
}
