/**
 * Decides whether Flux or Argo CD manages an object. Sources: the APIs of Flux's kustomize-controller and
 * helm-controller, and "Resource Tracking" and "Sync Options" in Argo CD's user guide.
 */

import type { MapNode } from '../../base/text/tree/node';
import { booleanOf } from '../../base/text/tree/scalar';
import { asScalar, entries, itemsAt, mapAt, textAt } from '../../base/text/tree/walk';
import { deliveriesOf, type GitOpsSource } from '../../input/formats/gitops';

/** What keeps an object as Git describes it. */
export interface GitOpsOwner {
  readonly tool: 'Flux' | 'Argo CD';
  readonly kind: 'Kustomization' | 'HelmRelease' | 'Application';
  /** True if the tool replaces the whole object when it applies it, so that no field from kubectl remains. */
  readonly replaces: boolean;
}

/** Each tool with the domain of its labels and annotations. A Kustomization may deploy a HelmRelease, so it comes later. */
const owners = [
  { tool: 'Flux', kind: 'HelmRelease', domain: 'helm.toolkit.fluxcd.io/', renders: 'helm get manifest' },
  { tool: 'Flux', kind: 'Kustomization', domain: 'kustomize.toolkit.fluxcd.io/', renders: 'flux build' },
  { tool: 'Argo CD', kind: 'Application', domain: 'argocd.argoproj.io/', renders: 'argocd app manifests' },
] as const satisfies readonly (Partial<GitOpsOwner> & { domain: string; renders: GitOpsSource['tool'] })[];

/**
 * Returns the owner of an object, by its labels and annotations, or else by the object of Flux or Argo CD that deploys
 * its file. The label `app.kubernetes.io/instance` alone shows nothing, because plain Helm sets it too.
 */
export function gitOpsOwnerOf(object: MapNode, deployedBy: MapNode | undefined): GitOpsOwner | undefined {
  const annotations = mapAt(object, 'metadata', 'annotations');
  const keys = [mapAt(object, 'metadata', 'labels'), annotations].flatMap((map) => entries(map));
  // A file of Argo CD's overrides is no object, so it has no sources.
  const renders = deployedBy && (deliveriesOf(deployedBy)[0]?.tool ?? 'argocd app manifests');
  const owner =
    owners.find(({ domain }) => keys.some(({ key }) => key.text.startsWith(domain))) ??
    owners.find((one) => one.renders === renders);
  if (owner === undefined) return undefined;
  const spec = mapAt(deployedBy, 'spec');
  const syncOptions = [
    textAt(annotations, 'argocd.argoproj.io/sync-options'),
    ...itemsAt(mapAt(mapAt(spec, 'template', 'spec') ?? spec, 'syncPolicy'), 'syncOptions').map(
      (item) => asScalar(item)?.text,
    ),
  ];
  const replaces =
    owner.tool === 'Flux'
      ? booleanOf(textAt(mapAt(spec, 'upgrade'), 'force'), 'kubernetes') === true
      : syncOptions.some((option) => option?.includes('Replace=true'));
  return { tool: owner.tool, kind: owner.kind, replaces };
}
