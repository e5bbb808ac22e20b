/** Recognizes the names under which people save kubectl's lists of Pods, Nodes and PodDisruptionBudgets. */

/** The usual names of such output in a folder of dumps. They are tried even if the folder cannot be listed. */
export const kubectlFileNames = ['nodes', 'pods'].flatMap((kind) =>
  ['json', 'yaml', 'txt'].map((format) => `${kind}.${format}`),
);

/** Returns true for a name such as `pdb.json` or `disruption-budgets.yaml`. */
export function isBudgetName(name: string): boolean {
  return /^(?!\.)(?:[^/]*[^a-z/])?(?:pdb|(?:pod-?)?disruption-?budget)s?(?:[^a-z/][^/]*)?\.(?:json|ya?ml)$/i.test(
    name,
  );
}

/** Returns true for a name such as `pods.yml`, `all-nodes.json` or `kubectl.txt`. */
export function isKubectlName(name: string): boolean {
  return /^(?!\.)(?:[^/]*[^a-z/])?(?:pods|nodes|kubectl)(?:[^a-z/][^/]*)?\.(?:json|ya?ml|txt)$/i.test(name);
}
