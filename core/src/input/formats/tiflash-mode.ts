import type { MapNode } from '../../base/text/tree/node';
import { asScalar } from '../../base/text/tree/walk';
import type { TiFlashMode } from '../cluster/cluster';
import { findPath } from './keys';

/** Reads `flash.disaggregated_mode`. Returns undefined unless it selects a Write Node or a Compute Node. */
export function tiflashModeIn(config: MapNode | undefined): TiFlashMode | undefined {
  const mode = asScalar(findPath(config, 'flash.disaggregated_mode')?.value)?.text;
  if (mode === 'tiflash_write') return 'write';
  return mode === 'tiflash_compute' ? 'compute' : undefined;
}
