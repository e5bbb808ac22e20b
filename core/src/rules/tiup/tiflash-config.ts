/** Reports the settings of TiFlash's directories that make TiUP refuse a topology. */

import { tr } from '../../base/messages/message';
import { stringList } from '../../base/text/json/value';
import type { MapNode, Pair } from '../../base/text/tree/node';
import { entries, find, mapAt } from '../../base/text/tree/walk';
import { decodeUntyped } from '../../input/formats/tiup/decode';
import type { Rule, Template, Violation } from '../rule';
import { onTopology } from './instances';

const messages = {
  dataDir: tr(
    '“{key}” in the configuration of TiFlash is not for users, and TiUP refuses the file. Set “data_dir” of the instance instead.',
  ),
  shared: tr(
    '“{key}” is set for all TiFlash instances at once, and TiUP refuses the file. Set it under “config” of each instance.',
  ),
  needsMain: tr(
    '“{key}” also needs “storage.main.dir”, and TiUP refuses the file. Add it, or remove “{key}”.',
  ),
  list: tr(
    '“{key}” must be a list of directories with at least one entry, and TiUP refuses the file. Write “[/dir]”.',
  ),
} as const;

const mainDirKey = 'storage.main.dir';
const latestDirKey = 'storage.latest.dir';

export const tiflashConfig: Rule = {
  code: 'tiup/tiflash-config',
  severity: 'error',
  title: tr('TiFlash directories set in the wrong place'),
  onFragments: true,
  check: onTopology(function* ({ root, instances }) {
    const tiflashInstances = instances.filter(({ section }) => section.role === 'tiflash');
    if (tiflashInstances.length === 0) return;
    const sharedConfig = mapAt(root, 'server_configs', 'tiflash');
    yield* reservedKeyViolations(sharedConfig);
    for (const key of [mainDirKey, latestDirKey, 'storage.raft.dir']) {
      const pair = find(sharedConfig, key);
      if (pair !== undefined) yield violationAt(pair, messages.shared);
    }
    for (const { node } of tiflashInstances) {
      const config = mapAt(node, 'config');
      yield* reservedKeyViolations(config);
      yield* storageViolations(config);
    }
  }),
};

/** Reports `data_dir` and `path` in a configuration. TiUP sets these keys itself. */
function* reservedKeyViolations(config: MapNode | undefined): Iterable<Violation> {
  for (const key of ['data_dir', 'path']) {
    const pair = find(config, key);
    const value = decodeUntyped(pair?.value);
    if (pair !== undefined && typeof value === 'string' && value !== '')
      yield violationAt(pair, messages.dataDir);
  }
}

/** Reports invalid directory lists, and any `storage.latest` or `storage.raft` key without `storage.main.dir`. */
function* storageViolations(config: MapNode | undefined): Iterable<Violation> {
  const mainPair = find(config, mainDirKey);
  const latestPair = find(config, latestDirKey);
  if (mainPair === undefined) {
    if (config === undefined) return;
    const pairNeedingMain = entries(config).find(({ key }) => /^storage\.(?:latest|raft)/.test(key.text));
    if (pairNeedingMain !== undefined) yield violationAt(pairNeedingMain, messages.needsMain);
    return;
  }
  if ((stringList(decodeUntyped(mainPair.value)) ?? []).length === 0)
    yield violationAt(mainPair, messages.list);
  if (latestPair !== undefined && stringList(decodeUntyped(latestPair.value)) === undefined) {
    yield violationAt(latestPair, messages.list);
  }
}

function violationAt(pair: Pair, template: Template): Violation {
  return { at: pair.key, template, args: { key: pair.key.text } };
}
