/**
 * Validates the few keys of TiFlash's configuration that TiDB Operator reads itself. The paths in the findings are
 * spelled as TiDB Operator prints them. Values with a template expression are skipped.
 */

import type { Finding } from '../../../../base/findings/finding';
import { tr } from '../../../../base/messages/message';
import { toJson } from '../../../../base/text/json/value';
import type { YamlNode } from '../../../../base/text/tree/node';
import { sourceOf } from '../../../../base/text/tree/place';
import { resolveScalar } from '../../../../base/text/tree/scalar';
import { find, mapAt, resolve } from '../../../../base/text/tree/walk';
import { findPath } from '../../keys';
import { configTree } from '../config/config';
import { manifestError } from '../problem';
import type { ManifestComponent } from './component';

const logKeys = ['flash.flash_cluster.log', 'flash.proxy.log-file', 'logger.log', 'logger.errorlog'];
const configPath = 'spec.tiflash.config.config';

const notNumberMessage = tr(
  '“{key}” must be a number, and this is “{text}”, so TiDB Operator stops working on the cluster. Write it without quotes.',
);
const outOfRangeMessage = tr(
  '“{key}” must be between 0 and 1, and this is {text}, so TiDB Operator stops working on the cluster.',
);
const notTextMessage = tr(
  '“{key}” must be text, and this is “{text}”, so TiDB Operator stops working on the cluster. Put it in quotes.',
);
const missingFolderMessage = tr(
  '“{key}” needs a folder above the file, since TiDB Operator mounts it: {text} has none. Write /data0/logs/….',
);

export function checkTiFlashConfig({ map }: ManifestComponent): Finding[] {
  const config = configTree(find(mapAt(map, 'config'), 'config')?.value);
  const key = 'flash.overlap_threshold';
  const threshold = resolve(findPath(config, key)?.value);
  const findings = threshold === undefined ? [] : checkThreshold(threshold, key);
  for (const logKey of logKeys) {
    const file = resolve(findPath(config, logKey)?.value);
    if (file !== undefined) findings.push(...checkLog(file, logKey));
  }
  return findings;
}

/** Reports a threshold that is not a number from 0 to 1. */
function checkThreshold(node: ResolvedNode, key: string): Finding[] {
  if (node.kind === 'scalar' && node.template) return [];
  const value = toJson(node, 'yaml12');
  if (typeof value === 'number' && value >= 0 && value <= 1) return [];
  const template = typeof value === 'number' ? outOfRangeMessage : notNumberMessage;
  return [
    manifestError(
      'operator/tiflash-config',
      node,
      template,
      { key, text: textOf(node) },
      `${configPath}.${key}`,
    ),
  ];
}

/** Reports a log path that is not text, or that lacks a folder. The shortest valid form is `/data0/x.log`. */
function checkLog(node: ResolvedNode, key: string): Finding[] {
  const text = textOf(node);
  if (node.kind === 'scalar' && node.template) return [];
  if (node.kind !== 'scalar' || resolveScalar(node, 'yaml12').type !== 'string') {
    // For this error, TiDB Operator prints the path without a dot before the key.
    return [
      manifestError('operator/tiflash-config', node, notTextMessage, { key, text }, `${configPath}${key}`),
    ];
  }
  if (text.split('/').length >= 3) return [];
  return [
    manifestError(
      'operator/tiflash-config',
      node,
      missingFolderMessage,
      { key, text },
      `${configPath}.${key}`,
    ),
  ];
}

type ResolvedNode = Exclude<YamlNode, { kind: 'alias' }>;

/** Returns the value as it is written. */
function textOf(node: ResolvedNode): string {
  return node.kind === 'scalar' ? node.text : sourceOf(node);
}
