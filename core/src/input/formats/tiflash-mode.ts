import type { MapNode } from '../../base/text/tree/node';
import { asScalar } from '../../base/text/tree/walk';
import type { TiFlashMode } from '../cluster/cluster';
import { findPath } from './keys';

/**
 * Returns whether `flash.disaggregated_mode` in a TiFlash configuration makes it a Write Node or a Compute Node, or
 * undefined if neither.
 */
export function tiflashModeIn(config: MapNode | undefined): TiFlashMode | undefined {
  const mode = asScalar(findPath(config, 'flash.disaggregated_mode')?.value)?.text;
  if (mode === 'tiflash_write') return 'write';
  return mode === 'tiflash_compute' ? 'compute' : undefined;
}
