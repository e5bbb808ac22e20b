import { strict as assert } from 'node:assert';
import { toEnd } from '#core/base/steps';
import { analyse } from '#core/check/analyse';
import { findingLossOf, mayCostQuorum } from '#core/editor/outcomes/finding-loss';

/** Returns a topology with a store for each word. `a1` is in zone `a`, on machine 1. */
function topology(settings: string, stores: string): string {
  const lines = stores
    .split(' ')
    .map(
      ([zone, machine], at) =>
        `  - { host: 10.0.0.${machine}, port: 2016${at}, status_port: 2018${at}, config: { server.labels: { zone: ${zone} } } }`,
    );
  return `server_configs: { pd: { replication: { ${settings} } } }\npd_servers: [{ host: 10.0.9.1 }]\ntikv_servers:\n${lines.join('\n')}\n`;
}

describe('the failure that shows the consequence of a finding', () => {
  const rows: readonly (readonly [settings: string, stores: string, code: string, fail?: string])[] = [
    ['location-label: [zone]', 'a1 b2 b3 c4', 'config/unknown-key', 'zone=b'],
    ['max-replicas: 3', 'a1 b2 b3 c4', 'labels/missing-location-labels', 'zone=b'],
    ['location-labels: [zone]', 'a1 b2 b3', 'replicas/too-few-domains', 'zone=b'],
    ['location-labels: [zone]', 'a1 b2 c2', 'labels/machine-split', 'machine=10.0.0.2'],
    // Three stores have one replica each, with or without labels.
    ['location-label: [zone]', 'a1 b2 c3', 'config/unknown-key'],
    // These lose a quorum, but for another reason than the finding.
    ['max-replicas: 1', 'a1 b2 c3', 'labels/missing-location-labels'],
    ['location-labels: [zone], isolation-levl: zone', 'a1 b2 b3', 'config/unknown-key'],
  ];
  for (const [settings, stores, code, fail] of rows)
    it(`is ${fail ?? 'none'} for ${code} with ${settings} on ${stores}`, () => {
      const analysis = analyse([{ path: 'a.yaml', text: topology(settings, stores) }], { language: 'en' });
      const [finding, cluster] = [
        analysis.allFindings.find((one) => one.code === code),
        analysis.clusters[0],
      ];
      assert.ok(finding && cluster && mayCostQuorum(finding));
      assert.equal(toEnd(findingLossOf(finding, cluster, analysis))?.fail, fail);
    });
});
