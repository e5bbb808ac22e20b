/** Builds overlays from texts, and turns the result into plain values. */
import { strict as assert } from 'node:assert';
import { render } from '#core/base/messages/message';
import { parseFile } from '#core/base/text/parse';
import type { Pair, Place, YamlNode } from '#core/base/text/tree/node';
import { absolute } from '#core/base/text/tree/place';
import { resolveScalar } from '#core/base/text/tree/scalar';
import { entries, find, mapAt, resolve } from '#core/base/text/tree/walk';
import { build } from '#core/workspace/kustomize/build/build';
import { kustomizationIn } from '#core/workspace/kustomize/build/kustomization';
import type { Build, FileTree } from '#core/workspace/kustomize/build/types';

/** The texts of files, by their paths. */
export type Texts = Readonly<Record<string, string>>;

export function treeOf(files: Texts): FileTree {
  const parsed = new Map(Object.entries(files).map(([path, text]) => [path, parseFile(path, text)]));
  return { paths: [...parsed.keys()], fileAt: (path) => parsed.get(path) };
}

/** Builds the kustomization of a folder. */
export function built(files: Texts, folder: string, tree = treeOf(files)): Build {
  const layer = kustomizationIn(folder, tree);
  assert.ok(layer, `${folder} has no kustomization`);
  return build(layer, tree);
}

/** Returns the JSON that Kubernetes would get for a node. */
export function jsonOf(node: YamlNode | undefined): unknown {
  const value = resolve(node);
  if (value === undefined) return null;
  if (value.kind === 'sequence') return value.items.map(jsonOf);
  if (value.kind === 'map')
    return Object.fromEntries(entries(value).map((pair) => [pair.key.text, jsonOf(pair.value)]));
  const scalar = resolveScalar(value, 'kubernetes');
  return scalar.type === 'null' ? null : scalar.value;
}

/** Returns the file, the line and the text of a place, as in `prod/tikv.yaml:7 replicas`. */
export function whereIs(place: Place, files: Texts): string {
  const { from, to } = absolute(place);
  const text = files[place.block.path] ?? '';
  return `${place.block.path}:${text.slice(0, from).split('\n').length} ${text.slice(from, to)}`;
}

/** Returns a line for each finding of a build. */
export function findingsOf({ findings }: Build, files: Texts): string[] {
  return findings.map(
    ({ severity, code, at, message }) =>
      `${severity} ${code} ${whereIs(at, files)}: ${render(message, 'en')}`,
  );
}

/** Returns the pair at a path such as `spec.tikv` in the first object of a build. */
export function pairAt({ objects }: Build, path: string): Pair | undefined {
  const keys = path.split('.');
  return find(mapAt(objects[0]?.root, ...keys.slice(0, -1)), keys.at(-1) ?? '');
}

export function valueAt(result: Build, path: string): unknown {
  return jsonOf(pairAt(result, path)?.value);
}

export const cluster = `apiVersion: pingcap.com/v1alpha1
kind: TidbCluster
metadata:
  name: db
spec:
  tikv:
    replicas: 3
    requests:
      cpu: "4"
    env: [{name: A}]
`;

export const base: Texts = { 'base/kustomization.yaml': 'resources: [db.yaml]\n', 'base/db.yaml': cluster };
