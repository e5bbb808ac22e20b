/**
 * Classifies TiFlash nodes and looks up their settings. A coupled node both stores data and answers queries. A
 * disaggregated one is either a Write Node, which keeps the data in S3, or a Compute Node, which answers queries.
 */

import { nearest } from '../../base/findings/nearest';
import type { Pair, ScalarNode } from '../../base/text/tree/node';
import type { Cluster, Instance, TiFlashMode } from '../../input/cluster/cluster';
import type { RuleContext } from '../context';
import { isTiUP, scalarSetting, settingOf } from '../settings';

/** The values of `flash.disaggregated_mode`. `tiflash_storage` is an older name of the Write Node. */
export const tiflashModeByName: ReadonlyMap<string, TiFlashMode> = new Map([
  ['tiflash_write', 'write'],
  ['tiflash_storage', 'write'],
  ['tiflash_compute', 'compute'],
]);

export interface TiFlashNode {
  readonly instance: Instance;
  readonly mode: TiFlashMode;
  /** The YAML value of `flash.disaggregated_mode`. Undefined for a coupled node. */
  readonly modeScalar: ScalarNode | undefined;
}

/** Returns the TiFlash nodes. A misspelt mode counts as the intended one. Nodes with other unknown modes are omitted. */
export function tiflashNodes(cluster: Cluster, context: RuleContext): readonly TiFlashNode[] {
  return context.ofRole('tiflash').flatMap((instance): TiFlashNode[] => {
    const modeScalar = scalarSetting(cluster, instance, 'flash.disaggregated_mode');
    if (modeScalar === undefined || modeScalar.text === '') {
      return [{ instance, mode: 'coupled', modeScalar: undefined }];
    }
    const mode =
      tiflashModeByName.get(modeScalar.text) ??
      tiflashModeByName.get(nearest(modeScalar.text, tiflashModeByName.keys()) ?? '');
    return mode === undefined ? [] : [{ instance, mode, modeScalar }];
  });
}

/** Returns the Write and Compute Nodes. */
export function disaggregatedNodes(cluster: Cluster, context: RuleContext): readonly TiFlashNode[] {
  return tiflashNodes(cluster, context).filter(({ mode }) => mode !== 'coupled');
}

/**
 * Returns the key-value pairs that set `path` for these nodes. A pair that they share in `server_configs` is listed
 * once.
 */
export function settingPairsOf(
  cluster: Cluster,
  nodes: readonly TiFlashNode[],
  path: string,
): readonly Pair[] {
  return [...new Set(nodes.flatMap(({ instance }) => settingOf(cluster, instance, path)?.pair ?? []))];
}

/**
 * Returns the place at which to report that a TiUP topology has no node of the mode `wanted`: the mode value of its
 * first disaggregated node. Returns undefined if there is nothing to report.
 */
export function missingModePlace(
  wanted: TiFlashMode,
  cluster: Cluster,
  context: RuleContext,
): ScalarNode | undefined {
  const nodes = tiflashNodes(cluster, context);
  // A node with an unknown mode may be the one that seems to be missing.
  if (!isTiUP(cluster) || nodes.length < context.ofRole('tiflash').length) return undefined;
  if (nodes.some(({ mode }) => mode === wanted)) return undefined;
  return nodes.find(({ mode }) => mode !== 'coupled')?.modeScalar;
}
