/** A healthy manifest, kubectl's lists for it, and what `survive` makes of such files. */

import assert from 'node:assert/strict';
import { type InputFile, survive } from '#core/index';
import { nodeForms, podForms, zoneKey } from '../examples/kubectl-forms';

export const manifest = ({ tikv = 3, tidb = 3 } = {}) => ({
  path: 'db.yaml',
  text: `apiVersion: pingcap.com/v1alpha1
kind: TidbCluster
metadata: { name: db, namespace: shop }
spec:
  version: v8.5.2
  topologySpreadConstraints: [{ topologyKey: ${zoneKey} }]
  pd: { replicas: 3, requests: { storage: 20Gi }, config: { replication: { location-labels: [zone, host] } } }
  tikv: { replicas: ${tikv}, requests: { storage: 500Gi }, config: {} }
  tidb: { replicas: ${tidb}, config: {} }
`,
});

/** Lists Nodes whose names begin with their zones. A `!` marks one that is not ready. */
export const nodes = (names = 'a1 a2 b1 b2 c1 c2', path = 'nodes.txt', form = '--show-labels') => ({
  path,
  text:
    nodeForms.get(form)?.(
      names.split(' ').map((word) => {
        const name = word.slice(0, 2);
        return {
          name,
          labels: { 'kubernetes.io/hostname': name, [zoneKey]: name.slice(0, 1) },
          isLost: word.endsWith('!'),
        };
      }),
    ) ?? '',
});

/** Lists the Pods of each component on these Nodes. A `-` stands for a Pod that the list lacks. */
export const pods = (
  { pd = 'a1 b1 c1', tikv = 'a1 b1 c1', tidb = 'a1 b1 c1' } = {},
  path = 'pods.txt',
  form = '-o wide',
) => ({
  path,
  text:
    podForms.get(form)?.(
      Object.entries({ pd, tikv, tidb }).flatMap(([role, places]) =>
        places.split(' ').flatMap((node, at) => (node === '-' ? [] : { name: `db-${role}-${at}`, node })),
      ),
    ) ?? '',
});
export const crowded = { tikv: 'a1 a2 b1' };

/** Returns the mark and the answer of the gate, or that the command refuses. */
export function gate(files: readonly InputFile[]): string {
  const answer = survive(files, { require: 'zone' });
  return answer.ok ? `${answer.result.outcome.status} ${answer.result.safety?.answer}` : 'refused';
}

export function usesOf(files: readonly InputFile[]): Record<string, string> {
  const answer = survive(files);
  assert.ok(answer.ok);
  return Object.fromEntries(answer.result.inputFiles?.map(({ path, use }) => [path, use]) ?? []);
}

export const emptyList = 'apiVersion: v1\nitems: []\nkind: List\n';
