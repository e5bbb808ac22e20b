/** TiFlash nodes by their part in the disaggregated architecture, and what they take from S3. */

import { nearest } from '../../base/findings/nearest';
import type { Pair, ScalarNode } from '../../base/text/tree/node';
import type { Cluster, Instance, TiFlashMode } from '../../input/cluster/cluster';
import type { RuleContext } from '../context';
import { isTiUP, settingOf, typedSetting } from '../settings';

/** Words of `flash.disaggregated_mode`; `tiflash_storage` is an older name of the Write Node. */
export const modes: ReadonlyMap<string, TiFlashMode> = new Map([
  ['tiflash_write', 'write'],
  ['tiflash_storage', 'write'],
  ['tiflash_compute', 'compute'],
]);

export interface TiFlashNode {
  readonly instance: Instance;
  readonly mode: TiFlashMode;
  /** The word that gives it its mode; a coupled node has none. */
  readonly modeNode: ScalarNode | undefined;
}

/**
 * All TiFlash nodes. A misspelt mode counts as what was meant; a node of any other unknown mode is left out.
 */
export function tiflashNodes(cluster: Cluster, context: RuleContext): readonly TiFlashNode[] {
  return context.ofRole('tiflash').flatMap((instance): TiFlashNode[] => {
    const modeNode = typedSetting(cluster, instance, 'flash.disaggregated_mode');
    if (modeNode === undefined || modeNode.text === '') {
      return [{ instance, mode: 'coupled', modeNode: undefined }];
    }
    const mode = modes.get(modeNode.text) ?? modes.get(nearest(modeNode.text, modes.keys()) ?? '');
    return mode === undefined ? [] : [{ instance, mode, modeNode }];
  });
}

/** The Write and Compute Nodes. */
export function disaggregatedNodes(cluster: Cluster, context: RuleContext): readonly TiFlashNode[] {
  return tiflashNodes(cluster, context).filter(({ mode }) => mode !== 'coupled');
}

/** Returns a setting of several nodes. One that they share in `server_configs` is listed once. */
export function placesOf(cluster: Cluster, nodes: readonly TiFlashNode[], path: string): readonly Pair[] {
  return [...new Set(nodes.flatMap(({ instance }) => settingOf(cluster, instance, path)?.pair ?? []))];
}

/** Returns where the first Write or Compute Node of a TiUP topology has its mode, if no node has the mode `wanted`. */
export function placeWithout(
  wanted: TiFlashMode,
  cluster: Cluster,
  context: RuleContext,
): ScalarNode | undefined {
  const nodes = tiflashNodes(cluster, context);
  // A node whose mode means nothing may be the one that is missing.
  if (!isTiUP(cluster) || nodes.length < context.ofRole('tiflash').length) return undefined;
  if (nodes.some(({ mode }) => mode === wanted)) return undefined;
  return nodes.find(({ mode }) => mode !== 'coupled')?.modeNode;
}
