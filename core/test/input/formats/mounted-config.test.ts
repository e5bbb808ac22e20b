import { strict as assert } from 'node:assert';
import { asMap, asScalar, find } from '#core/base/text/tree/walk';
import { analyseFile } from '#core/workspace/workspace';

const configMap = (name: string, toml: string, namespace = 'db') =>
  `kind: ConfigMap\nmetadata: { name: ${name}, namespace: ${namespace} }\ndata:\n  config-file: |-\n    ${toml}\n---\n`;

function clusterOf(configMaps: string, annotations = '', pd = '') {
  const manifest = `apiVersion: pingcap.com/v1alpha1
kind: TidbCluster
metadata: { name: a, namespace: db, annotations: { ${annotations} } }
spec:
  pd: { replicas: 1, ${pd} }
  tikv: { replicas: 1 }
  tidb: { replicas: 1 }
`;
  return analyseFile('rendered.yaml', configMaps + manifest).read.clusters[0];
}

describe('the ConfigMap of a component without config', () => {
  const five = 'replication.max-replicas = 5';
  const digest = 'pingcap.com/pd.a-pd.sha: 1f2e';
  // The ConfigMaps, the annotations, more of `spec.pd`, and the replicas.
  const rows: [string, string, string, string, number][] = [
    ['is read', configMap('a-pd', five), '', '', 5],
    ['is read for a config that is null', configMap('a-pd', five), '', 'config: null', 5],
    ['has the suffix of the annotation', configMap('a-pd', '') + configMap('a-pd-1f2e', five), digest, '', 5],
    ['is not one with another suffix', configMap('a-pd-1f2e', five), '', '', 3],
    ['is not one in another namespace', configMap('a-pd', five, 'test'), '', '', 3],
    ['gives way to an empty config', configMap('a-pd', five), '', 'config: {}', 3],
  ];
  for (const [what, maps, annotations, pd, replicas] of rows)
    it(what, () => assert.equal(clusterOf(maps, annotations, pd)?.replication.maxReplicas.value, replicas));

  it('leaves PD’s settings unknown if the annotation names one that the file lacks', () => {
    const unseen = (maps: string) => [...(clusterOf(maps, digest)?.shown?.unseen ?? [])];
    assert.deepEqual(
      [unseen(''), unseen(configMap('a-pd-1f2e', five))],
      [['max-replicas', 'location-labels'], []],
    );
  });

  it('is read for TiKV and TiDB too', () => {
    const { instances = [] } = clusterOf(configMap('a-tikv', 'x = 1') + configMap('a-tidb', 'x = 2')) ?? {};
    assert.deepEqual(
      instances.map(({ config }) => asScalar(find(asMap(config), 'x')?.value)?.text),
      [undefined, '1', '2'],
    );
  });
});
