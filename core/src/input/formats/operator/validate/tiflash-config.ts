/** Validates the few keys of TiFlash's configuration that TiDB Operator reads itself. */

import type { Finding } from '../../../../base/findings/finding';
import { tr } from '../../../../base/messages/message';
import { toJson } from '../../../../base/text/json/value';
import type { YamlNode } from '../../../../base/text/tree/node';
import { sourceOf } from '../../../../base/text/tree/place';
import { resolveScalar } from '../../../../base/text/tree/scalar';
import { find, mapAt, resolve } from '../../../../base/text/tree/walk';
import { findPath } from '../../keys';
import { configTree } from '../config/config';
import { problem } from '../problem';
import type { Component } from './component';

const logs = ['flash.flash_cluster.log', 'flash.proxy.log-file', 'logger.log', 'logger.errorlog'];
const base = 'spec.tiflash.config.config';

const noFloat = tr(
  '“{key}” must be a number, and this is “{text}”, so TiDB Operator stops working on the cluster. Write it without quotes.',
);
const range = tr(
  '“{key}” must be between 0 and 1, and this is {text}, so TiDB Operator stops working on the cluster.',
);
const noText = tr(
  '“{key}” must be text, and this is “{text}”, so TiDB Operator stops working on the cluster. Put it in quotes.',
);
const noFolder = tr(
  '“{key}” needs a folder above the file, since TiDB Operator mounts it: {text} has none. Write /data0/logs/….',
);

export function checkTiFlashConfig({ map }: Component): Finding[] {
  const config = configTree(find(mapAt(map, 'config'), 'config')?.value);
  const key = 'flash.overlap_threshold';
  const threshold = resolve(findPath(config, key)?.value);
  const findings = threshold === undefined ? [] : checkThreshold(threshold, key);
  for (const log of logs) {
    const file = resolve(findPath(config, log)?.value);
    if (file !== undefined) findings.push(...checkLog(file, log));
  }
  return findings;
}

// For a wrong type, TiDB Operator's path has no dot before a log key. For this key it has the dot.
function checkThreshold(node: Found, key: string): Finding[] {
  if (node.kind === 'scalar' && node.template) return [];
  const value = toJson(node, 'yaml12');
  if (typeof value === 'number' && value >= 0 && value <= 1) return [];
  const template = typeof value === 'number' ? range : noFloat;
  return [problem('operator/tiflash-config', node, template, { key, text: textOf(node) }, `${base}.${key}`)];
}

function checkLog(scalar: Found, key: string): Finding[] {
  const text = textOf(scalar);
  if (scalar.kind === 'scalar' && scalar.template) return [];
  if (scalar.kind !== 'scalar' || resolveScalar(scalar, 'yaml12').type !== 'string') {
    return [problem('operator/tiflash-config', scalar, noText, { key, text }, `${base}${key}`)];
  }
  if (text.split('/').length >= 3) return [];
  return [problem('operator/tiflash-config', scalar, noFolder, { key, text }, `${base}.${key}`)];
}

type Found = Exclude<YamlNode, { kind: 'alias' }>;

/** Returns the value as it is written. */
function textOf(node: Found): string {
  return node.kind === 'scalar' ? node.text : sourceOf(node);
}
