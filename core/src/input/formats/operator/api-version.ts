/** Checks the `apiVersion` of a manifest, which Kubernetes needs to find its kind. */

import type { Finding, Fix } from '../../../base/findings/finding';
import { fixTo, replacement } from '../../../base/findings/finding';
import { message } from '../../../base/messages/message';
import { lineBreakOf } from '../../../base/text/edit/edit';
import type { MapNode } from '../../../base/text/tree/node';
import { asScalar, find } from '../../../base/text/tree/walk';
import { lineStart } from '../../../base/text/yaml/lexical';
import { kindOf } from './kind';
import * as messages from './messages';
import { problem } from './problem';

/** Reports a missing or wrong `apiVersion`. `wanted` is the only version of the kind that TiDB Operator serves. */
export function checkApiVersion(root: MapNode, wanted: string): Finding[] {
  const pair = find(root, 'apiVersion');
  const scalar = asScalar(pair?.value);
  if (scalar?.text === wanted || scalar?.template) return [];
  const kind = find(root, 'kind')?.key ?? root;
  const code = 'operator/api-version';
  const args = { kind: kindOf(root), api: wanted };
  if (scalar === undefined || scalar.text === '') {
    const found = message(messages.apiVersionFound.missing);
    const fix = scalar === undefined ? addApiVersion(root, wanted) : [];
    return [problem(code, kind, messages.apiVersion, { ...args, found }, 'apiVersion', fix)];
  }
  const found = message(messages.apiVersionFound.other, { text: scalar.text });
  const fix = fixTo(scalar, wanted);
  return [problem(code, scalar, messages.apiVersion, { ...args, found }, 'apiVersion', [fix])];
}

/** Returns a fix that inserts `apiVersion` as the first line. Only for manifests in block style. */
function addApiVersion(root: MapNode, wanted: string): Fix[] {
  const first = root.pairs[0]?.key;
  if (root.flow || first === undefined || find(root, 'apiVersion') !== undefined) return [];
  const at = { block: first.block, from: first.from, to: first.from };
  const indent = ' '.repeat(first.from - lineStart(first.block.text, first.from));
  const line = `apiVersion: ${wanted}${lineBreakOf(first.block.text)}${indent}`;
  return [replacement(message(messages.fixes.addApiVersion), true, at, line)];
}
