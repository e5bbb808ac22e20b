/** Builds the fix that replaces `reject-leader` with comments that hold equivalent placement rules for `pd-ctl`. */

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
  const inner = asMap(property?.value);
  const [reject, ...others] = inner?.pairs ?? [];
  const items = asSequence(reject?.value)?.items ?? [];
  const item = items.length === 1 ? asMap(items[0]) : undefined;
  const [key, value] = ['key', 'value'].map((name) =>
    asScalar(item?.pairs.find((pair) => pair.key.text === name)?.value),
  );
  if (property === undefined || config.flow || reject?.key.text !== 'reject-leader') return [];
  if (others.length > 0 || key === undefined || value === undefined) return [];
  const rules = bundle(cluster, key.text, value.text);
  if (rules === undefined) return [];
  return choiceFix(title, {}, [{ at: linesOf(property), newText: comments(property, rules) }]);
}

const title = tr('Comment it out, with a rule bundle for pd-ctl below it');

/**
 * Returns a rule bundle with followers on the labelled stores, in proportion to their share of the copies, and voters
 * elsewhere. It covers only the group `pd`, so TiFlash's rules are unaffected.
 */
function bundle(cluster: Cluster, key: string, value: string): string | undefined {
  const stores = cluster.instances.filter(({ role }) => role === 'tikv');
  const places = new Set(stores.flatMap((store) => labelOf(store, key)?.value ?? []));
  const replicas = cluster.replication.maxReplicas.value;
  if (!places.has(value) || places.size < 2 || replicas < 2) return undefined;
  const far = Math.max(1, Math.floor(replicas / places.size));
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
  const rules = [rule('near', 'voter', replicas - far, 'notIn'), rule('far', 'follower', far, 'in')];
  // Use one line for each rule, to keep the comment in the topology short.
  const lines = rules.map((each) => `  ${JSON.stringify(each)}`).join(',\n');
  return `{"group_id":"pd","group_index":0,"group_override":false,"rules":[\n${lines}\n]}`;
}

function linesOf({ key, block, to }: Pair) {
  return { block: key.block, from: key.from, to: lineEnd(block.text, Math.max(key.to, to - 1)) };
}

/** Returns the old lines, followed by the command and the rules that replace them, all as comments. */
function comments(property: Pair, rules: string): string {
  const { block, from, to } = linesOf(property);
  const indent = ' '.repeat(from - lineStart(block.text, from));
  const lineBreak = block.text.includes('\r\n') ? '\r\n' : '\n';
  const old = block.text.slice(from, to).replace(/\r$/, '').split(/\r?\n/);
  const lines = [
    ...old.map((line) => line.replace(indent, '')),
    'pd-ctl config placement-rules rule-bundle set --in=group.json, with this in group.json:',
    ...rules.split('\n'),
  ];
  const end = block.text.slice(from, to).endsWith('\r') ? '\r' : '';
  return lines.map((line, index) => `${index === 0 ? '' : indent}# ${line}`).join(lineBreak) + end;
}
