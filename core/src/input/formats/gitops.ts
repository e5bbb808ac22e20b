/**
 * Reads the objects with which Flux and Argo CD deploy manifests. Sources: the APIs of Flux's kustomize-controller and
 * helm-controller, and Argo CD's application specification.
 */

import { remembered } from '../../base/collections/remembered';
import type { MapNode, ParsedFile } from '../../base/text/tree/node';
import { asMap, find, itemsAt, mapAt, textAt } from '../../base/text/tree/walk';
import { objectsOf } from './operator/kind';

/** One source that a Kustomization or a HelmRelease of Flux, or an Application of Argo CD, renders and deploys. */
export interface GitOpsSource {
  readonly tool: 'flux build' | 'helm get manifest' | 'argocd app manifests';
  /** The source's folder, from the root of its repository. For a chart of a registry, the chart's name. */
  readonly source: string;
  /** The maps with the keys of a kustomization, such as `patches`, that change what the source renders. */
  readonly edits: readonly MapNode[];
  /** The whole object. */
  readonly root: MapNode;
  /** For Argo CD, the item of `source` or `sources`. It says how the folder is rendered. */
  readonly options?: MapNode;
  /** For Argo CD, the Application's `destination`. */
  readonly destination?: MapNode | undefined;
  /** True for a file of Argo CD's overrides, whose source is the folder of that file. `source` is then empty. */
  readonly isOwnFolder?: true;
}

/** Returns whether a file is `.argocd-source.yaml` or `.argocd-source-NAME.yaml`, which override an Application's source. */
export function isArgoOverride(path: string): boolean {
  return /(?:^|\/)\.argocd-source(?:-[^/]+)?\.yaml$/.test(path);
}

/** Returns false for a text that surely has no such object, without parsing it. */
export function mayHaveDeliveries(text: string): boolean {
  return text.includes('.toolkit.fluxcd.io/') || text.includes('argoproj.io/');
}

/** Returns the sources of all objects in a file, or the one of a file of Argo CD's overrides. */
export const deliveriesIn = remembered(({ path, text, documents }: ParsedFile): readonly GitOpsSource[] => {
  if (isArgoOverride(path)) {
    const root = asMap(documents[0]?.root);
    return root ? [{ ...applicationSource(root, root), source: '', isOwnFolder: true }] : [];
  }
  return mayHaveDeliveries(text)
    ? documents.flatMap(({ root }) => objectsOf(root)).flatMap(deliveriesOf)
    : [];
});

/** Returns the sources of one object. It has none unless it is an object of Flux or Argo CD. */
export function deliveriesOf(root: MapNode): GitOpsSource[] {
  const spec = mapAt(root, 'spec');
  if (spec === undefined) return [];
  switch (`${textAt(root, 'apiVersion')?.split('/')[0]} ${textAt(root, 'kind')}`) {
    case 'kustomize.toolkit.fluxcd.io Kustomization':
      return [{ tool: 'flux build', source: textAt(spec, 'path') ?? '', edits: [spec], root }];
    case 'helm.toolkit.fluxcd.io HelmRelease': {
      const source = textAt(mapAt(spec, 'chart', 'spec'), 'chart') ?? textAt(mapAt(spec, 'chartRef'), 'name');
      const edits = itemsAt(spec, 'postRenderers').flatMap((item) => mapAt(asMap(item), 'kustomize') ?? []);
      return [{ tool: 'helm get manifest', source: source ?? '', edits, root }];
    }
    case 'argoproj.io Application':
      return applicationSources(spec, root);
    case 'argoproj.io ApplicationSet':
      return templatesOf(spec).flatMap((template) => applicationSources(template, root));
    default:
      return [];
  }
}

function applicationSources(spec: MapNode, root: MapNode): GitOpsSource[] {
  return [mapAt(spec, 'source'), ...itemsAt(spec, 'sources').map(asMap)]
    .filter((source) => source !== undefined)
    .map((source) => ({ destination: mapAt(spec, 'destination'), ...applicationSource(source, root) }));
}

function applicationSource(options: MapNode, root: MapNode): GitOpsSource {
  const source = textAt(options, 'path') ?? textAt(options, 'chart') ?? '';
  return {
    tool: 'argocd app manifests',
    source,
    edits: [mapAt(options, 'kustomize') ?? []].flat(),
    root,
    options,
  };
}

/** Returns the `spec` of an ApplicationSet's template, and of those with which its generators override it. */
function templatesOf(owner: MapNode | undefined, depth = 0): MapNode[] {
  // Argo CD nests generators at most two deep.
  const generators =
    depth > 2 ? [] : itemsAt(owner, 'generators').flatMap((item) => asMap(item)?.pairs ?? []);
  return [
    ...[mapAt(owner, 'template', 'spec') ?? []].flat(),
    ...generators.flatMap(({ value }) => templatesOf(asMap(value), depth + 1)),
  ];
}

/** Returns the command that prints what is deployed. `folder` is the local path of the source, if it is known. */
export function renderCommand({ tool, root, source }: GitOpsSource, folder?: string): string {
  const [metadata, spec] = [mapAt(root, 'metadata'), mapAt(root, 'spec')];
  const name = plainName(metadata, 'name') ?? 'NAME';
  const flag = (namespace: string | undefined) => (namespace ? ` -n ${namespace}` : '');
  const namespace = plainName(metadata, 'namespace');
  if (tool === 'argocd app manifests')
    return `${tool} ${textAt(root, 'kind') === 'Application' ? name : 'NAME'}`;
  if (tool === 'helm get manifest') {
    const release =
      plainName(spec, 'releaseName') ?? [plainName(spec, 'targetNamespace') ?? [], name].flat().join('-');
    return `${tool} ${release}${flag(plainName(spec, 'storageNamespace') ?? namespace)}`;
  }
  // A dry run needs no cluster, but skips the variables of ConfigMaps and Secrets.
  const mode = find(mapAt(spec, 'postBuild'), 'substituteFrom') ? '' : ' --dry-run';
  const where = flag(namespace === 'flux-system' ? undefined : namespace);
  const path = folder ?? (/^[\w./-]*$/.test(source) ? source || '.' : 'FOLDER');
  return `${tool} kustomization ${name}${where} --path ${path} --kustomization-file ${root.block.path}${mode}`;
}

/** Returns a name unless it is a placeholder, or has other characters that a shell would interpret. */
function plainName(map: MapNode | undefined, key: string): string | undefined {
  return /^\w[\w.-]*$/.exec(textAt(map, key) ?? '')?.[0];
}
