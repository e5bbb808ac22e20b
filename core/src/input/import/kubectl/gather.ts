/** Joins all that kubectl printed in one text into one list of Pods and one of Nodes, and says what is missing from them. */

import { type Message, message, tr } from '../../../base/messages/message';
import type { Inventory, InventoryResult } from '../inventory';
import type { TerminalLine } from '../terminal/lines';
import { mergedNodes } from './listing';
import { clustersAmong } from './pods';

const messages = {
  empty: tr('The list in line {line} is empty. Check the namespace and the selector of its command.'),
  foreign: tr('The list in line {line} has no Pod of a TiDB cluster. Check the namespace of its command.'),
  failed: tr('Line {line} is an error of kubectl and not its output.'),
  unread: tr('Line {line} is about a Pod or a Node, but its header is missing or its form is not known.'),
};

/** Matches what kubectl prints in place of a list. */
const errorLine =
  /^(?:error: |Error from server|No resources found|The connection to the server|Unable to connect to the server|E\d{4} \d\d:)/;
/** Matches a Pod of TiDB or a Node in a row, in `-o name` or in `kubectl describe`. */
const looseLines = {
  pods: /^(?:\S+\s+)?(?:pod\/)?[a-z\d-]+-(?:pd|tikv|tidb|tiflash)-(?:\d+|[a-z\d]{6})(?:\s|$)/,
  nodes: /^(?:\S+\s+){1,2}(?:Not)?Ready[\s,]|^Unschedulable:\s/,
};

/** Returns the number of the first line that is an error of kubectl, as a sentence. */
export function kubectlErrorIn(lines: readonly TerminalLine[]): Message | undefined {
  const line = lines.find(({ text }) => errorLine.test(text))?.number;
  return line === undefined ? undefined : message(messages.failed, { line });
}

/** Returns true if a line is an error of kubectl or, in a table, a row about a Pod or a Node. */
export function hasKubectlRemains(lines: readonly TerminalLine[], isTable: boolean): boolean {
  const patterns = isTable ? [errorLine, looseLines.pods, looseLines.nodes, /^(?:pod|node)\//] : [errorLine];
  return lines.some(({ text }) => patterns.some((pattern) => pattern.test(text)));
}

/**
 * Replaces each `listing` among the parts by the Pods of each cluster and by the Nodes. `unreadLines` belong to no output.
 * A `gap` says where a list of Pods or Nodes should have been.
 */
export function withPodsAndNodes(
  parts: readonly Inventory[],
  unreadLines: readonly TerminalLine[] = [],
): InventoryResult {
  const listings = parts.flatMap(({ listing }) => listing ?? []);
  if (listings.length === 0) return { ok: true, result: parts };
  const ofPods = listings.filter(({ pods }) => pods.length > 0);
  const clusters = clustersAmong(
    ofPods.flatMap(({ pods }) => pods),
    ofPods[0]?.line,
  );
  if (clusters?.ok === false) return clusters;
  const kubernetesNodes = mergedNodes(listings.map(({ nodes }) => nodes));
  const has = { pods: clusters !== undefined, nodes: kubernetesNodes.length > 0 };
  // A Pod without a state is a manifest, and a single Pod says nothing about the others.
  const [foreign] = ofPods.filter(({ pods, isList }) => pods[0]?.state && (isList || ofPods.length > 1));
  const empty = listings.find(({ pods, nodes }) => pods.length + nodes.length === 0);
  const loose = unreadLines.find(({ text }) =>
    (['pods', 'nodes'] as const).some((kind) => !has[kind] && looseLines[kind].test(text.slice(0, 500))),
  );
  // A session often has a failed command before the right one, so that counts only if a list is missing.
  const gap =
    has.pods && has.nodes
      ? undefined
      : ((!has.pods && foreign ? message(messages.foreign, { line: foreign.line }) : undefined) ??
        (empty && message(messages.empty, { line: empty.line })) ??
        (loose && message(messages.unread, { line: loose.number })) ??
        kubectlErrorIn(unreadLines));
  const isCopy = ofPods.some((listing) => listing.isCopy);
  const gathered: Inventory[] = [
    ...(clusters?.result ?? []).map((part) => (isCopy ? { ...part, isCopy } : part)),
    ...(has.nodes ? [{ kubernetesNodes }] : []),
    ...(gap ? [{ gap, warnings: [gap] }] : []),
  ];
  const first = parts.findIndex(({ listing }) => listing);
  return {
    ok: true,
    result: parts.flatMap((part, at) => (at === first ? gathered : part.listing ? [] : part)),
  };
}
