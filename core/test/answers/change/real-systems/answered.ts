import { render } from '#core/base/messages/message';
import { change } from '#core/commands/change';
import type { ChangeResult } from '#core/model/results/proposal/change-result';
import { type Files, inputFiles } from '../written';

/** Plans and simulates a change. Throws if the files cannot be used. */
export function answered(today: Files, wanted: Files): ChangeResult {
  const answer = change({ today: inputFiles(today), wanted: inputFiles(wanted) }, { language: 'en' });
  if (!answer.ok) throw new Error(render(answer.problem, 'en'));
  return answer.result;
}

/** Returns a TidbCluster over three zones. `tikv` and `more` are YAML in flow style. */
export function manifest({
  tikv = 'replicas: 3, requests: { storage: 100Gi }',
  replicas = 3,
  pd = 3,
  more = '',
}) {
  return `apiVersion: pingcap.com/v1alpha1
kind: TidbCluster
metadata: { name: db, namespace: prod }
spec:
  version: v8.5.1
  topologySpreadConstraints: [{ topologyKey: topology.kubernetes.io/zone }]
  pd:
    replicas: ${pd}
    requests: { storage: 10Gi }
    config: |
      [replication]
      max-replicas = ${replicas}
      location-labels = ["topology.kubernetes.io/zone", "kubernetes.io/hostname"]
  tidb: { replicas: 3, config: "" }
  tikv: { config: "", ${tikv} }
  ${more}
`;
}
