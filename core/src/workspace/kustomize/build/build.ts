/** Builds a kustomization, or what an object of Flux or Argo CD deploys, in memory. */

import { rememberedPair } from '../../../base/collections/remembered';
import { wordingKey } from '../../../base/messages/message';
import type { Place } from '../../../base/text/tree/node';
import { absolute } from '../../../base/text/tree/place';
import { mapAt, textAt } from '../../../base/text/tree/walk';
import { draftOf } from './accumulate';
import { deliver } from './delivery';
import type { Entry } from './draft';
import type { Build, BuiltObject, FileTree, Layer } from './types';

/** Returns the result of `kustomize build` for a layer, or of the tool that delivers it. It never throws. */
export function build(layer: Layer, tree: FileTree): Build {
  return cachedBuild(tree, layer);
}

const cachedBuild = rememberedPair((tree: FileTree, layer: Layer): Build => {
  const draft = layer.delivery ? deliver(layer, layer.delivery, tree) : draftOf(layer, tree);
  return {
    objects: draft.entries.filter(isDeployed).map(objectOf),
    deleted: draft.deleted.filter(isDeployed).map(objectOf),
    sources: [...draft.sources],
    gaps: withoutRepeats(draft.gaps, ({ name }) => name),
    findings: withoutRepeats(draft.findings, ({ message }) => wordingKey(message)),
  };
});

/** Returns false for a generated object, whose content is not known, and for one that Kustomize leaves out of its output. */
function isDeployed({ root, isGenerated }: Entry): boolean {
  const isLocal =
    textAt(mapAt(root, 'metadata', 'annotations'), 'config.kubernetes.io/local-config') ?? 'false';
  return !isGenerated && isLocal === 'false';
}

function objectOf({ root, source, layers, changedBy, patches }: Entry): BuiltObject {
  return { root, source, layers, changedBy: layers.filter((layer) => changedBy.includes(layer)), patches };
}

/** Keeps one of the items that say the same at the same place, as those of a component that is used twice do. */
function withoutRepeats<Item extends { readonly at: Place }>(
  items: Iterable<Item>,
  textOf: (item: Item) => string,
): Item[] {
  const keyOf = (item: Item) => `${item.at.block.path}:${absolute(item.at).from}:${textOf(item)}`;
  return [...new Map([...items].map((item) => [keyOf(item), item])).values()];
}
