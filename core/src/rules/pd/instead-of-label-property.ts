/**
 * Builds the fix for PD's deprecated `label-property.reject-leader`, which keeps leaders off stores that have a given
 * label. The fix comments the setting out. It also adds equivalent placement rules as comments, for the user to load
 * with `pd-ctl`.
 */

import type { Fix } from '../../base/findings/finding';
import { tr } from '../../base/messages/message';
import type { MapNode, Pair } from '../../base/text/tree/node';
import { asMap, asScalar, asSequence } from '../../base/text/tree/walk';
import { lineEnd, lineStart } from '../../base/text/yaml/lexical';
import type { Cluster } from '../../input/cluster/cluster';
import { labelOf } from '../locations';
import { choiceFix } from '../messages';

/** Returns the fix if the property names exactly one label value. Other cases need rules written by hand. */
export function insteadOfRejectLeader(cluster: Cluster, config: MapNode): readonly Fix[] {
  const property = config.pairs.find(({ key }) => key.text === 'label-property');
  const propertyMap = asMap(property?.value);
  const [rejectLeader, ...others] = propertyMap?.pairs ?? [];
  const items = asSequence(rejectLeader?.value)?.items ?? [];
  const item = items.length === 1 ? asMap(items[0]) : undefined;
  const [key, value] = ['key', 'value'].map((name) =>
    asScalar(item?.pairs.find((pair) => pair.key.text === name)?.value),
  );
  if (property === undefined || config.flow || rejectLeader?.key.text !== 'reject-leader') return [];
  if (others.length > 0 || key === undefined || value === undefined) return [];
  const rules = ruleBundleJson(cluster, key.text, value.text);
  if (rules === undefined) return [];
  return choiceFix(title, {}, [{ at: linesOf(property), newText: commentedReplacement(property, rules) }]);
}

const title = tr('Comment it out, with a rule bundle for pd-ctl below it');

/**
 * Returns a rule bundle, which is PD's JSON for one group of placement rules. Stores that have the label get followers,
 * which never lead. All other stores get voters. The bundle replaces only the group `pd`, so TiFlash's rules are
 * unaffected.
 */
function ruleBundleJson(cluster: Cluster, key: string, value: string): string | undefined {
  const stores = cluster.instances.filter(({ role }) => role === 'tikv');
  const labelValues = new Set(stores.flatMap((store) => labelOf(store, key)?.value ?? []));
  const replicas = cluster.replication.maxReplicas.value;
  if (!labelValues.has(value) || labelValues.size < 2 || replicas < 2) return undefined;
  // Each value of the label is assumed to hold an equal share of the copies.
  const followerCount = Math.max(1, Math.floor(replicas / labelValues.size));
  const rule = (id: string, role: string, count: number, op: string) => ({
    group_id: 'pd',
    id,
    start_key: '',
    end_key: '',
    role,
    count,
    label_constraints: [{ key, op, values: [value] }],
    location_labels: cluster.replication.locationLabels.value,
  });
  const rules = [
    rule('near', 'voter', replicas - followerCount, 'notIn'),
    rule('far', 'follower', followerCount, 'in'),
  ];
  // Use one line for each rule, to keep the comment in the topology short.
  const lines = rules.map((each) => `  ${JSON.stringify(each)}`).join(',\n');
  return `{"group_id":"pd","group_index":0,"group_override":false,"rules":[\n${lines}\n]}`;
}

/** Returns the place from a pair's key to the end of the pair's last line. */
function linesOf({ key, block, to }: Pair) {
  return { block: key.block, from: key.from, to: lineEnd(block.text, Math.max(key.to, to - 1)) };
}

/** Returns the old lines, followed by the command and the rules that replace them, all as comments. */
function commentedReplacement(property: Pair, rules: string): string {
  const { block, from, to } = linesOf(property);
  const indent = ' '.repeat(from - lineStart(block.text, from));
  const lineBreak = block.text.includes('\r\n') ? '\r\n' : '\n';
  const oldLines = block.text.slice(from, to).replace(/\r$/, '').split(/\r?\n/);
  const lines = [
    ...oldLines.map((line) => line.replace(indent, '')),
    'pd-ctl config placement-rules rule-bundle set --in=group.json, with this in group.json:',
    ...rules.split('\n'),
  ];
  const trailingReturn = block.text.slice(from, to).endsWith('\r') ? '\r' : '';
  return lines.map((line, index) => `${index === 0 ? '' : indent}# ${line}`).join(lineBreak) + trailingReturn;
}
