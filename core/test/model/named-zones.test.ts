import { strict as assert } from 'node:assert';
import { check } from '#core/check/check';
import type { InputFile } from '#core/workspace/files';
import { describedIn, edited } from '../generate/reshape/clusters';

const zoneKey = 'topology.kubernetes.io/zone';
const zones = ['eu-1a', 'eu-1b', 'eu-1c'];

const policy = (key = zoneKey) =>
  `schedulePolicies: ${JSON.stringify([
    {
      type: 'EvenlySpread',
      evenlySpread: { topologies: zones.map((zone) => ({ topology: { [key]: zone } })) },
    },
  ])}`;

const group = (kind: string, replicas: number, spec = '', pods = '') => `apiVersion: core.pingcap.com/v1alpha1
kind: ${kind}Group
metadata: { name: a }
spec:
  cluster: { name: a }
  replicas: ${replicas}
  ${spec}
  template:
    spec:
      version: v8.5.0
      ${kind === 'TiDB' ? '' : 'volumes: [{ name: data, mounts: [{ type: data }], storage: 100Gi }]'}
      ${pods}
`;

const manifest = (pd: string, tikv: string) =>
  [group('PD', 3, pd), group('TiKV', 3, tikv), group('TiDB', 3)].join('---\n');

const nodesOf = (files: readonly InputFile[], role: string) =>
  describedIn(files).nodes.filter((node) => node.role === role);

describe('the zones that a manifest names', () => {
  it('locate the Pods, but label no store, if PD has no location-labels', () => {
    const files = [{ path: 'cluster.yaml', text: manifest('', policy()) }];
    assert.deepEqual(
      nodesOf(files, 'tikv').map(({ domains, labels }) => [domains.get(zoneKey), labels]),
      zones.map((zone) => [zone, []]),
    );
    assert.ok(nodesOf(files, 'pd').every(({ domains }) => domains.size === 0));
  });

  const rows = [
    ['TiKV', '', policy(), zoneKey],
    ['PD', policy(), '', zoneKey],
    ['TiKV, with another label', '', policy('zone'), 'zone'],
  ] as const;
  for (const [name, pd, tikv, key] of rows)
    it(`for ${name} are those of the layout`, () => {
      const files = edited([{ path: 'cluster.yaml', text: manifest(pd, tikv) }], 'layout three-zones');
      for (const role of ['pd', 'tikv', 'tidb'])
        assert.deepEqual(
          nodesOf(files, role).map(({ domains }) => domains.get(key)),
          zones,
        );
    });
});

describe('an anti-affinity', () => {
  const rows = [
    // Pods, schedule policy, topology key, selected component, severity
    [20, '', zoneKey, 'tikv', 'warning'],
    [4, policy(), zoneKey, 'tikv', 'error'],
    [3, policy(), zoneKey, 'tikv', undefined],
    [20, '', 'kubernetes.io/hostname', 'tikv', undefined],
    [20, '', zoneKey, 'pd', undefined],
  ] as const;
  for (const [count, spec, topologyKey, component, severity] of rows)
    it(`of ${count} TiKV against ${component} by ${topologyKey} gives ${severity ?? 'nothing'}`, () => {
      const term = { topologyKey, labelSelector: { matchLabels: { 'pingcap.com/component': component } } };
      const affinity = { podAntiAffinity: { requiredDuringSchedulingIgnoredDuringExecution: [term] } };
      const text = group('TiKV', count, spec, `overlay: ${JSON.stringify({ pod: { spec: { affinity } } })}`);
      const [file] = check([{ path: 'cluster.yaml', text }], { language: 'en' }).files;
      assert.equal(file?.findings.find(({ code }) => code === 'k8s/one-pod-per-zone')?.severity, severity);
    });
});
