import { strict as assert } from 'node:assert';
import { check } from '#core/index';
import { size } from '../lazy-size/library';

/** Returns the findings whose code begins with `prefix`, each as its severity and its message. */
function findingsOf(text: string, prefix: string): string {
  const answer = check([{ path: 'cluster.yaml', text }]);
  assert.ok(answer.ok);
  return answer.result.files
    .flatMap(({ findings }) => findings.filter(({ code }) => code.startsWith(prefix)))
    .map(({ severity, message }) => `${severity}: ${message}`)
    .join('\n');
}

const manifest = (version: string, storage: string, more = '') => `apiVersion: pingcap.com/v1alpha1
kind: TidbCluster
metadata: { name: db }
spec:
  version: ${version}
  pd: { baseImage: pingcap/pd, replicas: 3, requests: { storage: 20Gi }, config: {} }
  tikv: { baseImage: pingcap/tikv, replicas: 3, requests: { storage: ${storage} }, config: {} }
  tidb: { baseImage: pingcap/tidb, replicas: 2, config: {}${more} }
`;

describe('advice that the other answers agree with', () => {
  for (const [version, advice] of [
    ['v5.1.1', /limit\. Move them to another disk/],
    ['v5.4.0', /log\.file\.max-backups/],
  ] as const)
    it(`names only the limits on logs that ${version} has`, () => {
      const store = '{ host: 10.0.0.1, data_dir: /data1/tikv, log_dir: /data1/log }';
      const text = `# regionwise: version=${version}\npd_servers: [{ host: 10.0.0.2 }]\ntikv_servers:\n  - ${store}\n`;
      assert.match(findingsOf(text, 'tikv/logs-on-data-disk'), advice);
    });

  for (const [tikv, tidb, isCrowded] of [
    [[1, 1, 1], [], true],
    [[1, 1, 1], [0], true],
    [[1, 1, 1], [1, 1], true],
    [[1, 1, 1], [0, 0, 0], false],
    [[0, 1], [0, 0, 0], false],
  ] as const)
    it(`${isCrowded ? 'reports' : 'accepts'} TiKV on the NUMA nodes [${tikv}] beside TiDB on [${tidb}]`, () => {
      const servers = (nodes: readonly number[], port: number) =>
        nodes.map((node, at) => `{ host: 10.0.0.1, port: ${port + at}, numa_node: "${node}" }`);
      const text = `tikv_servers: [${servers(tikv, 20160)}]\ntidb_servers: [${servers(tidb, 4000)}]\n`;
      assert.equal(findingsOf(text, 'tikv/numa-node') !== '', isCrowded);
    });

  // TiKV keeps its reserve of 5 GiB free only from v5.2 on. Before that, PD's limit of 80 % counts.
  for (const [version, finding, headline] of [
    ['v4.0.8', /goes down when its disk is full/, /room for 4\.\d+ GiB/],
    ['v5.2.0', /refuses to write from the start/, /reserve/],
  ] as const)
    it(`says the same of a volume of 1951Mi in check and size, for ${version}`, () => {
      const text = manifest(version, '1951Mi');
      assert.match(findingsOf(text, 'k8s/volume-too-small'), finding);
      const sized = size([{ path: 'cluster.yaml', text }]);
      assert.match(sized.ok ? sized.result.outcome.headline : sized.problem, headline);
    });

  for (const [field, finding] of [
    ['serverLabels: { group: a }', /^warning: tidb\.serverLabels needs TiDB Operator v1\.7[^\n]*$/],
    ['serverTags: { group: a }', /^error: “serverTags” is not a field/],
    ['minReadySeconds: 5', /^error: “minReadySeconds” is not a field[^\n]*$/],
  ] as const)
    it(`tells a newer field of TidbCluster from an unknown one: ${field}`, () => {
      assert.match(findingsOf(manifest('v8.5.1', '100Gi', `, ${field}`), 'operator/'), finding);
    });
});
