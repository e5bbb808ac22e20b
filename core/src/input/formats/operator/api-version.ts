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
import { manifestError } from './problem';

/** Reports a missing or wrong `apiVersion`. `servedVersion` is the only `apiVersion` that TiDB Operator has for the kind. */
export function checkApiVersion(root: MapNode, servedVersion: string): Finding[] {
  const pair = find(root, 'apiVersion');
  const scalar = asScalar(pair?.value);
  // A template expression is unknown until it is rendered, so it is accepted.
  if (scalar?.text === servedVersion || scalar?.template) return [];
  const kindPlace = find(root, 'kind')?.key ?? root;
  const code = 'operator/api-version';
  const args = { kind: kindOf(root), api: servedVersion };
  if (scalar === undefined || scalar.text === '') {
    const advice = message(messages.apiVersionFound.missing);
    const fix = scalar === undefined ? addApiVersion(root, servedVersion) : [];
    return [
      manifestError(code, kindPlace, messages.apiVersion, { ...args, found: advice }, 'apiVersion', fix),
    ];
  }
  const advice = message(messages.apiVersionFound.other, { text: scalar.text });
  const fix = fixTo(scalar, servedVersion);
  return [manifestError(code, scalar, messages.apiVersion, { ...args, found: advice }, 'apiVersion', [fix])];
}

/** Returns a fix that inserts `apiVersion` as the first line. A manifest in flow style (`{…}`) gets no fix. */
function addApiVersion(root: MapNode, servedVersion: string): Fix[] {
  const firstKey = root.pairs[0]?.key;
  if (root.flow || firstKey === undefined || find(root, 'apiVersion') !== undefined) return [];
  const insertionPlace = { block: firstKey.block, from: firstKey.from, to: firstKey.from };
  const indent = ' '.repeat(firstKey.from - lineStart(firstKey.block.text, firstKey.from));
  const line = `apiVersion: ${servedVersion}${lineBreakOf(firstKey.block.text)}${indent}`;
  const isSafe = true;
  return [replacement(message(messages.fixes.addApiVersion), isSafe, insertionPlace, line)];
}
