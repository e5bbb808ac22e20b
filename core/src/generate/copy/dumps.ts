/** Copies those dumps that are still true of a proposed cluster. */

import { groupBy } from '../../base/collections/maps';
import type { YamlNode } from '../../base/text/tree/node';
import { entries, resolve } from '../../base/text/tree/walk';
import type { Cluster } from '../../input/cluster/cluster';
import type { DumpContents } from '../../input/formats/pd/dump';
import { mergedStoreDump } from '../../input/formats/pd/merged-store-dump';
import type { InputFile } from '../../workspace/files';
import { resolvePath, sameFolder } from '../../workspace/paths';
import type { AnalysedFile } from '../../workspace/workspace';

/**
 * Returns the dumps that `cluster` uses, under the names with which they are found beside `topology`. PD's settings lack
 * the keys that a proposal changes. The dump of Regions is left out, because it is large and only `--state` reads it.
 */
export function copiedDumps(
  cluster: Cluster,
  originals: readonly AnalysedFile[],
  topology: string,
): InputFile[] {
  const state = cluster.running?.state;
  if (state === undefined) return [];
  const nameFor = (kind: DumpContents['kind'], path: string): string | undefined =>
    ({
      stores: (state.stores ?? state.singleStores) && 'store',
      regions: undefined,
      config: 'config',
      members: state.members && 'members',
      health: state.members && 'health',
      rules: cluster.placement?.ruleFiles.some((file) => file.path === path) ? 'rules' : undefined,
      'rules-off': state.rulesOff && 'rules',
      schedulers: undefined,
      paused: 'paused-schedulers',
      'evict-leader': kind,
      'grant-leader': kind,
      'balance-leader': undefined,
      'balance-region': undefined,
    })[kind];
  const used = [...new Map(originals.map((file) => [file.path, file])).values()].flatMap(
    ({ path, parsed: { text }, dump }) => {
      const contents = sameFolder(path, state.place.block.path) ? dump?.contents : undefined;
      const name = contents && nameFor(contents.kind, path);
      return contents && name ? { name, path, text, contents } : [];
    },
  );
  return [...groupBy(used, ({ name }) => name)].map(([name, dumps]) => {
    const longest = dumps.reduce((one, other) => (other.text.length > one.text.length ? other : one));
    // Each group of rules may have been dumped into its own file.
    const groups = dumps.flatMap(({ contents }) => (contents.kind === 'rules' ? contents.root : []));
    const joined = name === 'config' ? jsonOf(state.config) : groups.length > 1 && groups.flatMap(jsonOf);
    const lists = name === 'store' ? mergedStoreDump(dumps.map(({ text }) => text)) : undefined;
    const text =
      name === 'members' && state.leader === undefined ? withoutLeader(longest.text) : longest.text;
    return {
      path: resolvePath(topology, `state/${name}.json`),
      text: joined ? `${JSON.stringify(joined, undefined, 2)}\n` : (lists?.text ?? text),
      state: true,
      copyOf: longest.path,
    };
  });
}

/** Empties the leader and the priorities in the output of `pd-ctl member`. It edits the text, because the ids of members have 64 bits. */
function withoutLeader(text: string): string {
  return text
    .replace(/("(?:etcd_)?leader"\s*:\s*)\{[^{}]*\}/g, '$1{}')
    .replace(/("leader_priority"\s*:\s*)-?\d+/g, (_, key) => `${key}0`);
}

/** Returns the value of a node that was read from JSON. */
function jsonOf(source: YamlNode | undefined): unknown {
  const node = resolve(source);
  if (node === undefined) return null;
  if (node.kind === 'sequence') return node.items.map(jsonOf);
  if (node.kind === 'map')
    return Object.fromEntries(entries(node).map(({ key, value }) => [key.text, jsonOf(value)]));
  const isLiteral = /^(?:true|false|null|-?(?:0|[1-9]\d*)(?:\.\d+)?(?:[eE][+-]?\d+)?)$/.test(node.text);
  return node.style === 'plain' && isLiteral ? JSON.parse(node.text) : node.text;
}
