import { strict as assert } from 'node:assert';
import { check } from '#core/check/check';

const topology = (
  tidb: readonly string[],
) => `server_configs: { pd: { replication.location-labels: [zone, host] } }
pd_servers: [{ host: 10.0.0.1 }, { host: 10.0.0.2 }, { host: 10.0.0.3 }]
tidb_servers: [${tidb.join(', ')}]
tikv_servers:
${[1, 2, 3].map((at) => `  - { host: 10.0.0.${at}, config: { server.labels: { zone: z${at}, host: h${at} } } }`).join('\n')}
`;

const servers = {
  one: ['{ host: 10.0.0.1 }'],
  'two on a machine': ['{ host: 10.0.0.1 }', '{ host: 10.0.0.1, port: 4001, status_port: 10081 }'],
};

const rows: readonly (readonly [tidb: keyof typeof servers, survive: string, severity: string])[] = [
  ['one', 'none', 'information'],
  ['one', 'None', 'information'],
  ['one', 'store', 'error'],
  ['one', 'host', 'error'],
  ['one', 'zone', 'error'],
  ['two on a machine', 'none', 'information'],
  ['two on a machine', 'STORE', 'information'],
  ['two on a machine', 'machine', 'error'],
  ['two on a machine', 'Zone', 'error'],
];

describe('objectives.survive makes an error only of a failure that it covers', () => {
  for (const [tidb, survive, severity] of rows) {
    it(`TiDB: ${tidb}, survive: ${survive}`, () => {
      const files = [
        { path: 'a.yaml', text: topology(servers[tidb]) },
        { path: 'a.plan.yaml', text: `objectives: { survive: ${survive} }\n` },
      ];
      const findings = check(files, { language: 'en' }).files.flatMap((file) => file.findings);
      assert.equal(findings.find(({ code }) => code === 'tidb/one-place')?.severity, severity);
      if (severity === 'information')
        assert.deepEqual(
          findings.filter((finding) => ['error', 'warning'].includes(finding.severity)),
          [],
        );
    });
  }
});
