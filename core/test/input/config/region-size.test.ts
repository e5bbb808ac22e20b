import { strict as assert } from 'node:assert';
import { parseFile } from '#core/base/text/parse';
import { regionSplitBytes } from '#core/input/config/region-size';
import { readParsed } from '#core/input/formats/read';

const topology = (version: string, shared: string, own: string) => `# regionwise: version=${version}
server_configs: { tikv: { ${shared} } }
tikv_servers:
  - { host: 10.0.1.1, config: { ${own} } }
  - { host: 10.0.1.2 }
`;

const manifest = (config: string) => `apiVersion: pingcap.com/v1alpha1
kind: TidbCluster
metadata: { name: main }
spec:
  version: v8.5.0
  tikv:
    replicas: 3
    requests: { storage: 1Ti }
    config: |
      ${config}
`;

describe('the size at which Regions split', () => {
  const rows: readonly (readonly [what: string, text: string, mib: number])[] = [
    ['the default before v8.4', topology('v8.1.0', '', ''), 96],
    ['the default since v8.4', topology('v8.5.0', '', ''), 256],
    ['shared by all stores', topology('v8.5.0', 'coprocessor.region-split-size: 96MiB', ''), 96],
    ['nested', topology('v8.5.0', 'coprocessor: { region-split-size: 128MB }', ''), 128],
    [
      'a store’s own',
      topology('v8.5.0', 'coprocessor.region-split-size: 96MiB', 'coprocessor.region-split-size: 1GiB'),
      1024,
    ],
    ['no size', topology('v8.5.0', 'coprocessor.region-split-size: large', ''), 256],
    ['zero', topology('v8.5.0', 'coprocessor.region-split-size: 0', ''), 256],
    ['no TiKV', '# regionwise: version=v8.5.0\npd_servers: [{ host: 10.0.1.1 }]\n', 256],
    ['TOML in a manifest', manifest('coprocessor.region-split-size = "96MiB"'), 96],
  ];
  for (const [what, text, mib] of rows) {
    it(`${what}: ${mib} MiB`, () => {
      const [cluster] = readParsed(parseFile('cluster.yaml', text)).clusters;
      assert.ok(cluster);
      assert.equal(regionSplitBytes(cluster), mib * 1024 ** 2);
    });
  }
});
