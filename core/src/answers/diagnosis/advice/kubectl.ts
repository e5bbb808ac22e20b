import { mysql } from '../../actions/mysql';
import { pdCtlOf } from '../../actions/pd-ctl';
import { shellWord, wordOr } from '../../actions/shell';
import type { Tools } from './tools';
import type { Trouble } from './trouble';

/** Kubernetes starts Pods by itself: what is left to do is to see why it does not, and to give it Nodes. */
export function kubectl(trouble: Trouble): Tools {
  const cluster = wordOr('CLUSTER', trouble.cluster);
  const inNamespace = `-n ${wordOr('NAMESPACE', trouble.namespace)}`;
  const pods = `kubectl get pod ${inNamespace} -o wide`;
  const isSecond = trouble.operator === 'v2';
  return {
    pdCtl: pdCtlOf(trouble),
    sql: (statement) => mysql(trouble.tidbAddress, statement),
    // The second operator ends the names of Pods as it likes: no file has them.
    start: (nodes) =>
      isSecond ? [pods] : [pods, `kubectl describe pod ${inNamespace} ${nodes.map(shellWord).join(' ')}`],
    startTidb: () => [pods],
    showPd: () => [pods],
    addStore: (engine = 'tikv') => [
      isSecond
        ? `kubectl scale ${inNamespace} ${engine}group/\${${engine.toUpperCase()}_GROUP} --replicas=\${REPLICAS}`
        : `kubectl patch ${inNamespace} tidbcluster ${cluster} --type merge -p "spec: {${engine}: {replicas: \${REPLICAS}}}"`,
    ],
  };
}
