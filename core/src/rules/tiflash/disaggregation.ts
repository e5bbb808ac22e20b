/** Classifies TiFlash nodes as coupled, Write or Compute Nodes, and looks up their settings. */

import { nearest } from '../../base/findings/nearest';
import type { Pair, ScalarNode } from '../../base/text/tree/node';
import type { Cluster, Instance, TiFlashMode } from '../../input/cluster/cluster';
import type { RuleContext } from '../context';
import { isTiUP, scalarSetting, settingOf } from '../settings';

/** The values of `flash.disaggregated_mode`. `tiflash_storage` is an older name of the Write Node. */
export const modes: ReadonlyMap<string, TiFlashMode> = new Map([
  ['tiflash_write', 'write'],
  ['tiflash_storage', 'write'],
  ['tiflash_compute', 'compute'],
]);

export interface TiFlashNode {
  readonly instance: Instance;
  readonly mode: TiFlashMode;
  /** The value of `flash.disaggregated_mode`. Undefined for a coupled node. */
  readonly modeNode: ScalarNode | undefined;
}

/** Returns the TiFlash nodes. A misspelt mode counts as the intended one. Nodes with other unknown modes are omitted. */
export function tiflashNodes(cluster: Cluster, context: RuleContext): readonly TiFlashNode[] {
  return context.ofRole('tiflash').flatMap((instance): TiFlashNode[] => {
    const modeNode = scalarSetting(cluster, instance, 'flash.disaggregated_mode');
    if (modeNode === undefined || modeNode.text === '') {
      return [{ instance, mode: 'coupled', modeNode: undefined }];
    }
    const mode = modes.get(modeNode.text) ?? modes.get(nearest(modeNode.text, modes.keys()) ?? '');
    return mode === undefined ? [] : [{ instance, mode, modeNode }];
  });
}

/** Returns the Write and Compute Nodes. */
export function disaggregatedNodes(cluster: Cluster, context: RuleContext): readonly TiFlashNode[] {
  return tiflashNodes(cluster, context).filter(({ mode }) => mode !== 'coupled');
}

/** Returns the entries of a setting on several nodes. An entry that they share in `server_configs` is listed once. */
export function placesOf(cluster: Cluster, nodes: readonly TiFlashNode[], path: string): readonly Pair[] {
  return [...new Set(nodes.flatMap(({ instance }) => settingOf(cluster, instance, path)?.pair ?? []))];
}

/** Returns the mode value of a TiUP topology's first Write or Compute Node, if no node has the mode `wanted`. */
export function placeWithout(
  wanted: TiFlashMode,
  cluster: Cluster,
  context: RuleContext,
): ScalarNode | undefined {
  const nodes = tiflashNodes(cluster, context);
  // A node with an unknown mode may be the one that seems to be missing.
  if (!isTiUP(cluster) || nodes.length < context.ofRole('tiflash').length) return undefined;
  if (nodes.some(({ mode }) => mode === wanted)) return undefined;
  return nodes.find(({ mode }) => mode !== 'coupled')?.modeNode;
}
