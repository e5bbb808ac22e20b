import { asMap, asScalar, find } from '../../base/text/tree/walk';
import type { Instance } from './cluster';

/** The `data_dir` as an instance writes it, without TiUP's defaults. Undefined where it has none of its own. */
export function dataDirOf({ node }: Pick<Instance, 'node'>): string | undefined {
  return asScalar(find(asMap(node), 'data_dir')?.value)?.text;
}
