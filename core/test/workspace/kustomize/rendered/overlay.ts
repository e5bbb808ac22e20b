/** Builds and prints the overlay `prod` of some files, for the tests of this folder. */

import { strict as assert } from 'node:assert';
import { parseFile } from '#core/base/text/parse';
import { deliveriesIn } from '#core/input/formats/gitops';
import { build } from '#core/workspace/kustomize/build/build';
import { kustomizationIn } from '#core/workspace/kustomize/build/kustomization';
import type { FileTree } from '#core/workspace/kustomize/build/types';
import { printObjects } from '#core/workspace/kustomize/rendered/print';

export type Files = Readonly<Record<string, string>>;

export const lines = (...texts: readonly string[]) => `${texts.join('\n')}\n`;

export const header = (name = 'db', kind = 'TidbCluster') =>
  lines('apiVersion: pingcap.com/v1alpha1', `kind: ${kind}`, 'metadata:', `  name: ${name}`);

export const base: Files = {
  'base/kustomization.yaml': lines('resources:', '  - cluster.yaml'),
  'base/cluster.yaml':
    header() +
    lines(
      'spec:',
      '  version: v8.5.0',
      '  pd:',
      '    replicas: 3',
      '  tikv:',
      '    replicas: 3',
      '    limits: { cpu: "8", memory: 32Gi }',
      '    tolerations:',
      '      - key: dedicated',
      '        value: tikv',
      '    config: |',
      '      [storage]',
      '      reserve-space = "5GiB"',
    ),
};

/** If the files have `deploy.yaml`, its object of Flux or Argo CD is the layer, and renders `base`. */
export function rendered(files: Files) {
  const parsed = new Map(Object.entries(files).map(([path, text]) => [path, parseFile(path, text)]));
  const tree: FileTree = { paths: [...parsed.keys()], fileAt: (path) => parsed.get(path) };
  const deploy = parsed.get('deploy.yaml');
  const [delivery] = deploy ? deliveriesIn(deploy) : [];
  const layer = delivery
    ? { path: 'deploy.yaml', root: delivery.root, folder: 'base', delivery }
    : kustomizationIn('prod', tree);
  assert.ok(layer);
  const { objects, findings } = build(layer, tree);
  const errors = findings.filter(({ severity }) => severity === 'error').map(({ code }) => code);
  return { layer, tree, objects, errors, text: printObjects(objects.map(({ root }) => root)) };
}
