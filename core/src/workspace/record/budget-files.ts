/** Accounts for the files with PodDisruptionBudgets that cannot be read in full. */

import { message, tr } from '../../base/messages/message';
import type { Cluster } from '../../input/cluster/cluster';
import { budgetFileOf } from '../../input/formats/operator/pod/budgets';
import { isFailedSave, looseBudgetFiles } from '../kubectl/budgets';
import type { Workspace } from '../workspace';
import { type FileEntry, notUnderstood } from './entry';

const messages = {
  reason: tr('{path} cannot be read in full, and may have a PodDisruptionBudget that limits a drain.'),
  advice: tr('Save the budgets again with `kubectl get pdb -n NAMESPACE -o yaml`, and replace {path}.'),
};

/** A budget limits evictions, which only a drain asks for. So these entries leave the other answers alone. */
export function brokenBudgetFiles(cluster: Cluster, workspace: Workspace): FileEntry[] {
  return looseBudgetFiles(cluster, workspace)
    .filter(
      (file) =>
        file.read.clusters.length === 0 && (isFailedSave(file) || budgetFileOf(file.parsed)?.isBroken),
    )
    .map(({ path }) => ({
      ...notUnderstood(path, message(messages.reason, { path }), {
        advice: message(messages.advice, { path }),
        isAboutStops: true,
      }),
      isQuiet: true,
    }));
}
