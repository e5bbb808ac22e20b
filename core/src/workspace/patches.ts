/** Manifests that are laid over others, as Kustomize does: what they leave out stands there. */
import type { Finding } from '../base/findings/finding';
import { isLeftOut } from '../input/formats/operator/judge';
import { isSameObject } from './overlays';
import type { AnalysedFile, Workspace } from './workspace';

/** Whether a finding of a file misses what the whole manifest of the same cluster has. */
export function leftToBase({ path }: AnalysedFile, { clusters }: Workspace): (finding: Finding) => boolean {
  const parts = clusters.filter((cluster) => cluster.path === path && cluster.kind === 'tidbcluster');
  const isPatch =
    parts.length > 0 &&
    parts.every(
      (part) => part.fragment && clusters.some((other) => !other.fragment && isSameObject(part, other)),
    );
  return isPatch ? isLeftOut : () => false;
}
