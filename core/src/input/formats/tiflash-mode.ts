import type { MapNode } from '../../base/text/tree/node';
import { asScalar } from '../../base/text/tree/walk';
import type { TiFlashMode } from '../cluster/cluster';
import { findPath } from './keys';

/** Returns the mode that `flash.disaggregated_mode` gives a TiFlash, or undefined if it gives none. */
export function tiflashModeIn(config: MapNode | undefined): TiFlashMode | undefined {
  const mode = asScalar(findPath(config, 'flash.disaggregated_mode')?.value)?.text;
  if (mode === 'tiflash_write') return 'write';
  return mode === 'tiflash_compute' ? 'compute' : undefined;
}
