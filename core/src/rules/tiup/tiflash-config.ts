import { tr } from '../../base/messages/message';
import { stringList } from '../../base/text/json/value';
import type { MapNode, Pair } from '../../base/text/tree/node';
import { entries, find, mapAt } from '../../base/text/tree/walk';
import { plain } from '../../input/formats/tiup/decode';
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

const main = 'storage.main.dir';
const latest = 'storage.latest.dir';

export const tiflashConfig: Rule = {
  code: 'tiup/tiflash-config',
  severity: 'error',
  title: tr('TiFlash directories set in the wrong place'),
  onFragments: true,
  check: onTopology(function* ({ root, instances }) {
    const tiflash = instances.filter(({ section }) => section.role === 'tiflash');
    if (tiflash.length === 0) return;
    const shared = mapAt(root, 'server_configs', 'tiflash');
    yield* misplaced(shared);
    for (const key of [main, latest, 'storage.raft.dir']) {
      const pair = find(shared, key);
      if (pair !== undefined) yield refuse(pair, messages.shared);
    }
    for (const { node } of tiflash) {
      const config = mapAt(node, 'config');
      yield* misplaced(config);
      yield* storage(config);
    }
  }),
};

function* misplaced(config: MapNode | undefined): Iterable<Violation> {
  for (const key of ['data_dir', 'path']) {
    const pair = find(config, key);
    const value = plain(pair?.value);
    if (pair !== undefined && typeof value === 'string' && value !== '') yield refuse(pair, messages.dataDir);
  }
}

function* storage(config: MapNode | undefined): Iterable<Violation> {
  const mainPair = find(config, main);
  const latestPair = find(config, latest);
  if (mainPair === undefined) {
    if (config === undefined) return;
    const needing = entries(config).find(({ key }) => /^storage\.(?:latest|raft)/.test(key.text));
    if (needing !== undefined) yield refuse(needing, messages.needsMain);
    return;
  }
  if ((stringList(plain(mainPair.value)) ?? []).length === 0) yield refuse(mainPair, messages.list);
  if (latestPair !== undefined && stringList(plain(latestPair.value)) === undefined) {
    yield refuse(latestPair, messages.list);
  }
}

function refuse(pair: Pair, template: Template): Violation {
  return { at: pair.key, template, args: { key: pair.key.text } };
}
