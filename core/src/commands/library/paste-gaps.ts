/** Words what an answer cannot learn from pasted output. */

import { type Message, message, tr } from '../../base/messages/message';
import { abbreviatedList } from '../../base/messages/name-lists';
import type { InputFile } from '../../workspace/files';
import { hasPods, kubectlOutputOf } from '../../workspace/kubectl/output';
import type { PastedOutput } from './beside-topology';

const messages = {
  noLabels: tr('{path} shows no labels of the Nodes, so it is not used. Add `--show-labels` or `-o json`.'),
  noNodes: tr('{path} shows the Node of no Pod, so their zones are only assumed. Add `-o wide`.'),
  unlisted: tr('{path} has Pods on {nodes}, which the list of Nodes lacks. Their zones are only assumed.'),
  columns: tr(
    'The table in {path} lacks {columns}, so the stores cannot be fully compared. Select all columns.',
  ),
};

/** Returns a warning for each table of stores that lacks a figure. */
export function columnGaps(outputs: readonly PastedOutput[]): Message[] {
  return outputs.flatMap(({ file: { path }, parts }) =>
    parts.flatMap(({ lackingColumns = [] }) =>
      lackingColumns.length === 0
        ? []
        : message(messages.columns, { path, columns: lackingColumns.join(', ') }),
    ),
  );
}

/** Returns the warnings about outputs that are read beside a topology. */
export function gapsBesideTopology(outputs: readonly PastedOutput[]): Message[] {
  const gaps = outputs.flatMap(({ parts }) => parts.flatMap(({ warnings = [] }) => warnings));
  return [...gaps, ...columnGaps(outputs)];
}

/** Returns why the lists of Nodes and Pods among the files leave locations unknown. */
export function kubectlGaps(files: readonly InputFile[]): Message[] {
  const outputs = files.map((file) => ({ path: file.path, parts: kubectlOutputOf(file)?.parts ?? [] }));
  const lists = outputs.flatMap(({ parts }) => parts.flatMap(({ machines }) => machines ?? []));
  if (lists.length === 0) return [];
  return outputs.flatMap(({ path, parts }) => {
    const isBare = parts.some(
      ({ machines, kubernetesNodes }) =>
        machines &&
        !kubernetesNodes &&
        [...machines.values()].every((labels) => Object.keys(labels).length === 0),
    );
    if (isBare) return message(messages.noLabels, { path });
    const pods = parts.filter(hasPods).flatMap(({ nodes = [] }) => nodes);
    const names = new Set(pods.flatMap(({ machine }) => machine ?? []));
    if (names.size === 0 && pods.some(({ state }) => state === 'Running'))
      return message(messages.noNodes, { path });
    const unlisted = [...names].filter((name) => !lists.some((list) => list.has(name)));
    return unlisted.length === 0
      ? []
      : message(messages.unlisted, { path, nodes: abbreviatedList(unlisted) });
  });
}
