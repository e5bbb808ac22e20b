import { strict as assert } from 'node:assert';
import { collect } from '#core/commands/collect';
import { dumpKinds, kindByName } from '#core/input/formats/pd/kind';

const tiup = 'pd_servers: [{ host: 10.0.0.1 }]\ntikv_servers: [{ host: 10.0.0.2 }]\n';
const manifest = `apiVersion: pingcap.com/v1alpha1
kind: TidbCluster
metadata: { name: shop, namespace: "it's" }
spec: { version: v8.5.0, pd: { replicas: 3, requests: { storage: 1Gi } }, tikv: { replicas: 3, requests: { storage: 1Gi } } }
`;

/** A file, a version, and how PD is asked for its stores and its rules. */
const rows: readonly (readonly [string, string | undefined, string | undefined, string, string])[] = [
  [
    'TiUP, a version of today',
    tiup,
    'v8.5.1',
    'tiup ctl:v8.5.1 pd -u http://10.0.0.1:2379 store',
    'tiup ctl:v8.5.1 pd -u http://10.0.0.1:2379 config placement-rules rule-bundle load --out=',
  ],
  [
    'TiUP, before rules came in bundles',
    tiup,
    'v4.0.9',
    'tiup ctl:v4.0.9 pd -u http://10.0.0.1:2379 store',
    'tiup ctl:v4.0.9 pd -u http://10.0.0.1:2379 config placement-rules show',
  ],
  [
    'a namespace that the shell must not read',
    manifest,
    undefined,
    `kubectl exec -n 'it'\\''s' shop-pd-0 -- /pd-ctl store`,
    `kubectl exec -n 'it'\\''s' shop-pd-0 -- /pd-ctl config placement-rules rule-bundle load --out=`,
  ],
  [
    'no file',
    undefined,
    undefined,
    `tiup ctl:\${VERSION} pd -u http://\${PD} store`,
    `tiup ctl:\${VERSION} pd -u http://\${PD} config placement-rules rule-bundle load --out=`,
  ],
];

describe('the commands that dump a running cluster', () => {
  for (const [name, text, clusterVersion, stores, rules] of rows) {
    it(name, () => {
      const files = text === undefined ? [] : [{ path: 'a.yaml', text }];
      const options = { language: 'en', folder: 'state' } as const;
      const answer = collect(files, clusterVersion === undefined ? options : { ...options, clusterVersion });
      assert.ok(answer.ok);
      const commands = new Map(
        answer.result.dumps.map(({ file, command }) => [file, /; save \S+ \w+ (.*); }$/.exec(command)?.[1]]),
      );
      const isOld = clusterVersion === 'v4.0.9';
      assert.equal(commands.get('store.json'), `${stores}${isOld ? '' : ' --state Up,Offline,Tombstone'}`);
      assert.equal(commands.get('rules.json'), rules);
      // Only a table of Pods is free of their environment.
      assert.equal(/ pods -o wide --show-labels\b/.test(commands.get('pods.txt') ?? ''), text === manifest);
      for (const file of ['pods.txt', 'nodes.json', 'pdb.json'])
        assert.equal(commands.delete(file), text === manifest);
      // Each is read under its name, and none is missing.
      assert.deepEqual(
        [...commands.keys()].map(kindByName).sort(),
        dumpKinds.filter((kind) => !isOld || !/paused|leader|balance/.test(kind)).sort(),
      );
    });
  }
});
