/** Compares Kubernetes manifests with the earlier version that `# regionwise: base=FILE` names. */

import type { Finding } from '../base/findings/finding';
import { message, tr } from '../base/messages/message';
import type { MapNode, ParsedFile } from '../base/text/tree/node';
import { find, mapAt, textAt } from '../base/text/tree/walk';
import { detectTidbClusters } from '../input/formats/operator/detect';
import { groupObjects } from '../input/formats/operator/groups/objects';
import { judgeUpdate } from '../input/formats/operator/judge';
import { baseNotFound } from './files';
import type { ReadFile } from './join';
import { resolvePath } from './paths';

const messages = {
  noBase: tr(
    'The base “{base}” was not found, or has none of the objects of this file, so that the change is not checked. Correct the path, which is relative to this file.',
  ),
  before: tr('It was here.'),
};

/** Returns the findings on the update from the base, for each object that both files have. */
export function kubernetesUpdates(files: readonly ReadFile[]): Finding[] {
  const findings: Finding[] = [];
  for (const { parsed, read } of files) {
    if (read.kind !== 'tidbcluster' && read.kind !== 'operator-v2') continue;
    for (const directive of parsed.directives.filter(({ name }) => name === 'base')) {
      const wanted = resolvePath(parsed.path, directive.value);
      const base = files.find((file) => file.parsed.path === wanted);
      const pairs = base === undefined ? [] : pairsOf(parsed, base.parsed);
      if (pairs.length === 0) findings.push(baseNotFound(directive, messages.noBase));
      for (const [root, old] of pairs) {
        findings.push(...judgeUpdate(root, old).map((finding) => inPresent(finding, root)));
      }
    }
  }
  return findings;
}

function pairsOf(present: ParsedFile, base: ParsedFile): (readonly [MapNode, MapNode])[] {
  const before = new Map(objectsOf(base).map((root) => [identityOf(root), root]));
  return objectsOf(present).flatMap((root) => {
    const old = before.get(identityOf(root));
    return old === undefined ? [] : [[root, old] as const];
  });
}

function objectsOf(parsed: ParsedFile): MapNode[] {
  const tidbClusters = parsed.documents.flatMap(({ root }) => detectTidbClusters(root));
  return [...tidbClusters, ...groupObjects(parsed).map(({ root }) => root)];
}

function identityOf(root: MapNode): string {
  const metadata = mapAt(root, 'metadata');
  return [textAt(root, 'kind'), textAt(metadata, 'namespace'), textAt(metadata, 'name')].join('/');
}

/** Moves a finding from the base file to the present object, because findings in the base are not shown. */
function inPresent(finding: Finding, root: MapNode): Finding {
  const { at } = finding;
  const spec = find(root, 'spec')?.key ?? find(root, 'kind')?.key;
  if (at.block.path === root.block.path || spec === undefined) return finding;
  const { block, from, to } = spec;
  return { ...finding, at: { block, from, to }, related: [{ at, message: message(messages.before) }] };
}
