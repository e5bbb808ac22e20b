/**
 * Checks the changes between a Kubernetes manifest and its base: an earlier version, named by `# regionwise:
 * base=FILE`.
 */

import type { Finding } from '../base/findings/finding';
import { message, tr } from '../base/messages/message';
import type { MapNode, ParsedFile } from '../base/text/tree/node';
import { find, mapAt, textAt } from '../base/text/tree/walk';
import { detectTidbClusters } from '../input/formats/operator/detect';
import { groupObjects } from '../input/formats/operator/groups/objects';
import { judgeUpdate } from '../input/formats/operator/judge';
import type { ReadFile } from './files';
import { baseNotFound } from './files';
import { resolvePath } from './paths';

const messages = {
  noBase: tr(
    'The base “{base}” was not found, or has none of the objects of this file, so that the change is not checked. Correct the path, which is relative to this file.',
  ),
  before: tr('It was here.'),
};

/** Compares each object with the same object in its file's base, and returns the findings. */
export function kubernetesUpdates(files: readonly ReadFile[]): Finding[] {
  const findings: Finding[] = [];
  for (const { parsed, read } of files) {
    if (read.kind !== 'tidbcluster' && read.kind !== 'operator-v2') continue;
    for (const directive of parsed.directives.filter(({ name }) => name === 'base')) {
      const basePath = resolvePath(parsed.path, directive.value);
      const base = files.find((file) => file.parsed.path === basePath);
      const pairs = base === undefined ? [] : pairsOf(parsed, base.parsed);
      if (pairs.length === 0) findings.push(baseNotFound(directive, messages.noBase));
      for (const [root, baseRoot] of pairs) {
        findings.push(...judgeUpdate(root, baseRoot).map((finding) => movedToPresentFile(finding, root)));
      }
    }
  }
  return findings;
}

/** Returns a pair of root YAML maps for each object that both files have: the present one, and the one in the base. */
function pairsOf(present: ParsedFile, base: ParsedFile): (readonly [MapNode, MapNode])[] {
  const baseObjects = new Map(objectsOf(base).map((root) => [identityOf(root), root]));
  return objectsOf(present).flatMap((root) => {
    const baseRoot = baseObjects.get(identityOf(root));
    return baseRoot === undefined ? [] : [[root, baseRoot] as const];
  });
}

/** Returns the root YAML maps of a file's TidbClusters and of its Operator v2 objects. */
function objectsOf(parsed: ParsedFile): MapNode[] {
  const tidbClusters = parsed.documents.flatMap(({ root }) => detectTidbClusters(root));
  return [...tidbClusters, ...groupObjects(parsed).map(({ root }) => root)];
}

function identityOf(root: MapNode): string {
  const metadata = mapAt(root, 'metadata');
  return [textAt(root, 'kind'), textAt(metadata, 'namespace'), textAt(metadata, 'name')].join('/');
}

/** Moves a finding from the base file to the present object, because findings in the base are not shown. */
function movedToPresentFile(finding: Finding, root: MapNode): Finding {
  const { at } = finding;
  const anchorKey = find(root, 'spec')?.key ?? find(root, 'kind')?.key;
  if (at.block.path === root.block.path || anchorKey === undefined) return finding;
  const { block, from, to } = anchorKey;
  return { ...finding, at: { block, from, to }, related: [{ at, message: message(messages.before) }] };
}
