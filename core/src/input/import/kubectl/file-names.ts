/** Recognizes the names under which people save kubectl's lists of Pods and Nodes. */

/** The usual names of such output in a folder of dumps. They are tried even if the folder cannot be listed. */
export const kubectlFileNames = ['nodes', 'pods'].flatMap((kind) =>
  ['json', 'yaml', 'txt'].map((format) => `${kind}.${format}`),
);

/** Returns true for a name such as `pods.yml`, `all-nodes.json` or `kubectl.txt`. */
export function isKubectlName(name: string): boolean {
  return /^(?!\.)(?:[^/]*[^a-z/])?(?:pods|nodes|kubectl)(?:[^a-z/][^/]*)?\.(?:json|ya?ml|txt)$/i.test(name);
}
