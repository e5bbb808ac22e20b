/**
 * Provides the action that grows volume claims without TiDB Operator v1. The operator resizes none while no store is Up,
 * and otherwise stops at the first store that stays down. Sources: updateTidbCluster, tidbMemberManager.Sync and
 * tryToModifyPVC in pingcap/tidb-operator v1.6.
 */

import { type Action, readOnly } from '../action';
import { kubectl } from '../kubectl';
import { commandsByNamespace, podWord } from '../pods';
import { shellWord } from '../shell';

/**
 * Returns an action that asks for a new size of one claim of each Pod. A claim is named `TEMPLATE-POD`. Without `size`,
 * the command has the variable `SIZE`. The manifests stay as they are.
 */
export function growClaims(podIds: readonly string[], template: string, size?: string): Action {
  const patch =
    size === undefined
      ? `"spec: {resources: {requests: {storage: \${SIZE}}}}"`
      : shellWord(JSON.stringify({ spec: { resources: { requests: { storage: size } } } }));
  return readOnly((access) =>
    commandsByNamespace(
      access,
      podIds.map((id) => ({ id })),
      (scope, pods) => {
        const claims = pods.map(({ id }) => podWord(access, id, `${template}-`)).join(' ');
        return kubectl(scope, 'patch pvc', `${claims} --type merge -p ${patch}`);
      },
    ),
  );
}
