/** Reads a file with the output of `kubectl get pods` or `kubectl get nodes`. */

import { remembered } from '../../base/collections/remembered';
import type { Message } from '../../base/messages/message';
import type { Inventory } from '../../input/import/inventory';
import { hasKubectlOutput, isKubectlOutput } from '../../input/import/kubectl/detect';
import { isKubectlName } from '../../input/import/kubectl/file-names';
import { isFailedList } from '../../input/import/kubectl/found';
import { readPasted } from '../../input/import/read';
import type { InputFile } from '../files';
import { nameOf } from '../paths';

export interface KubectlOutput {
  /** What the commands in the file printed. */
  readonly parts: readonly Inventory[];
  /** Why and where the file cannot be read. It never quotes the file, which may have a Pod's environment. */
  readonly broken?: { readonly problem: Message; readonly line?: number };
  /** True if the file has another input too, such as a manifest. */
  readonly isMixed?: true;
}

/** Returns the content of a file, or undefined if it has nothing from kubectl. */
export const kubectlOutputOf = remembered(
  ({ path, text, state, companion, inFolder }: InputFile): KubectlOutput | undefined => {
    const isExpected = state
      ? /^(?:pods|nodes)\b/.test(nameOf(path)) && isKubectlName(nameOf(path))
      : companion && isFailedList(path, text);
    if (!isExpected && (inFolder || !hasKubectlOutput(path, text))) return undefined;
    const read = readPasted(text);
    const parts = read?.ok ? read.result : [];
    if (!isExpected && !isKubectlOutput(path, text))
      return parts.some(hasLists) ? { parts, isMixed: true } : undefined;
    if (read?.ok === false) return { parts, broken: read };
    // What remains is a manifest of another application's Pod, or an object that only refers to Pods.
    return read !== undefined || isExpected ? { parts } : undefined;
  },
);

/** Returns whether a part of an output lists Pods. */
export function hasPods({ namespace }: Inventory): boolean {
  return namespace !== undefined;
}

/** Returns whether a part of an output lists Pods or Nodes. */
export function hasLists(part: Inventory): boolean {
  return hasPods(part) || part.kubernetesNodes !== undefined;
}
