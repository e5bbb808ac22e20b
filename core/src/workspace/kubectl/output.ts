/** Reads a file with the output of `kubectl get pods` or `kubectl get nodes`. */

import { remembered } from '../../base/collections/remembered';
import { type Message, message, tr } from '../../base/messages/message';
import { isKubectlOutput } from '../../input/import/cluster/kubectl-file';
import type { Inventory } from '../../input/import/inventory';
import { readPasted } from '../../input/import/read';
import type { InputFile } from '../files';

const messages = {
  broken: tr('{path} cannot be used. {reason}'),
  nothing: tr(
    '{path} lists no Node and no Pod of a TiDB cluster. Save the output of `kubectl get nodes -o json` or `kubectl get pods -o wide -n NAMESPACE`.',
  ),
};

export interface KubectlOutput {
  /** What each command in the file printed. */
  readonly parts: readonly Inventory[];
  /** Why the file cannot be used. It never quotes the file, which may have a Pod's environment. */
  readonly problem?: Message;
  readonly isBroken?: true;
}

/** The names under which a folder of dumps has such output. */
export const kubectlFileNames = ['nodes', 'pods'].flatMap((kind) =>
  ['json', 'yaml', 'txt'].map((format) => `${kind}.${format}`),
);

/** Returns the content of a file, or undefined if it is not from kubectl. */
export const kubectlOutputOf = remembered(
  ({ path, text, state, inFolder }: InputFile): KubectlOutput | undefined => {
    const isExpected = state && kubectlFileNames.includes(path.slice(path.lastIndexOf('/') + 1));
    if (!isExpected && (inFolder || !isKubectlOutput(path, text))) return undefined;
    const read = readPasted(text);
    if (read?.ok === false) {
      const args = { path: read.line === undefined ? path : `${path}:${read.line}`, reason: read.problem };
      return { parts: [], problem: message(messages.broken, args), isBroken: true };
    }
    if (read !== undefined) return { parts: read.result };
    // A Git hook names every YAML file, also the manifest of another application's Pods.
    return !isExpected && /\.ya?ml$/i.test(path)
      ? undefined
      : { parts: [], problem: message(messages.nothing, { path }) };
  },
);

/** Returns whether a part of an output lists Pods. */
export function hasPods({ namespace }: Inventory): boolean {
  return namespace !== undefined;
}
