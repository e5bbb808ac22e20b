/** Names an object as a layer's own files must: without what the layer adds after its patches. */

import type { MapNode } from '../../../base/text/tree/node';
import { mapAt, textAt } from '../../../base/text/tree/walk';
import type { BuiltObject, Layer } from '../build/types';

export interface PatchName {
  readonly name: string | undefined;
  readonly namespace: string | undefined;
}

export function objectNameOf(root: MapNode): PatchName {
  const metadata = mapAt(root, 'metadata');
  return { name: textAt(metadata, 'name'), namespace: textAt(metadata, 'namespace') };
}

/** Returns a name without the layer's prefix and suffix, as far as it has them. */
export function withoutAffixes(name: string, layer: Layer): string {
  const [prefix = '', suffix = ''] = [settingOf(layer, 'namePrefix'), settingOf(layer, 'nameSuffix')];
  const rest = name.startsWith(prefix) ? name.slice(prefix.length) : name;
  return rest.endsWith(suffix) ? rest.slice(0, rest.length - suffix.length) : rest;
}

/**
 * Returns the names by which a new patch may select an object, the best first. Kustomize accepts each name that the
 * object has had so far (`resWrangler.GetById`).
 */
export function namesForPatch({ root, source, layers }: BuiltObject, layer: Layer): PatchName[] {
  const [rendered, written] = [objectNameOf(root), objectNameOf(source)];
  const innerNamespaces = layers.flatMap((one) =>
    one.path === layer.path ? [] : (settingOf(one, 'namespace') ?? []),
  );
  const seen = {
    name: withoutAffixes(rendered.name ?? '', layer),
    namespace: settingOf(layer, 'namespace')
      ? (innerNamespaces.at(-1) ?? written.namespace)
      : rendered.namespace,
  };
  if (seen.name === written.name && seen.namespace === written.namespace) return [seen];
  // Flux and Argo CD add their patches to the folder's kustomization, so these run before that one renames anything.
  return layer.delivery === undefined ? [seen, written] : [written, seen];
}

function settingOf({ root, delivery }: Layer, key: string): string | undefined {
  return textAt(delivery === undefined ? root : delivery.edits[0], key);
}
