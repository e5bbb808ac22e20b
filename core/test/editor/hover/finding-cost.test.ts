import { strict as assert } from 'node:assert';
import { toEnd } from '#core/base/steps';
import { analyse } from '#core/check/analyse';
import { findingCostOf } from '#core/editor/hover/finding-cost';

/** Returns a topology with a store for each letter, which is its zone. */
function topology(settings: string, zones: string, pd = 'p q r'): string {
  const stores = [...zones].map(
    (zone, at) => `  - { host: s${at}, config: { server.labels: { zone: ${zone} } } }`,
  );
  return `server_configs: { pd: { replication: { ${settings} } } }
pd_servers: [${pd.split(' ').map((host) => `{ host: ${host} }`)}]
tidb_servers: [{ host: t }, { host: u }]
tikv_servers:\n${stores.join('\n')}\n`;
}

describe('the cost of a finding', () => {
  const [typo, labels, unknown] = ['location-label: [zone]', 'location-labels: [zone]', 'config/unknown-key'];
  // Of the 20 ways to place three replicas on six stores, 4 use both stores of a zone.
  const fifth = /✕ So PD ignores your labels\. Losing one zone can take 20\s% of the data offline/;
  for (const [name, text, code, expected] of [
    ['is the loss that its fix makes harmless', topology(typo, 'aabbcc'), unknown, fifth],
    ['leaves out that PD stops too', topology(typo, 'aabbcc', 's0'), unknown, fifth],
    [
      'is the loss that it names',
      topology(labels, 'abb'),
      'replicas/too-few-domains',
      /✕ Losing zone b can stop/,
    ],
    [
      'is the outage of PD',
      topology(labels, 'aabbcc', 's0 s1 s2'),
      'pd/zone-majority',
      /✕ Losing zone a can stop/,
    ],
    // Five replicas take 5/3 of the room of three.
    [
      'is the effect of its fix',
      topology(`${labels}, max-replica: 5`, 'abcdef'),
      unknown,
      /^With the fix: .*▲/,
    ],
    ['is none if each zone has one store', topology(typo, 'abc'), unknown, /^$/],
    [
      'is none if labels would not help',
      topology('max-replicas: 3', 'abb'),
      'labels/missing-location-labels',
      /^$/,
    ],
  ] as const)
    it(name, () => {
      const analysis = analyse([{ path: 'a.yaml', text }], { language: 'en' });
      const [finding, [cluster]] = [analysis.allFindings.find((one) => one.code === code), analysis.clusters];
      assert.ok(finding && cluster);
      assert.match(
        toEnd(findingCostOf(finding, cluster, analysis, { language: 'en' }))?.markdown ?? '',
        expected,
      );
    });
});
