import { strict as assert } from 'node:assert';
import { survive } from '#core/index';

const topology = (
  members: readonly string[],
) => `server_configs: { pd: { replication.location-labels: [zone] } }
pd_servers: [${members.map((host) => `{ host: ${host} }`)}]
tidb_servers: [{ host: a }, { host: b }]
tikv_servers: [${['a', 'b', 'c'].map((host) => `{ host: ${host}, config: { server.labels: { zone: ${host} } } }`)}]
`;

describe('a zone with one store is more than that store’s machine', () => {
  // The machines of PD, the zone of the machine `p` in the plan, and the verdict.
  const rows: [string[], string | undefined, string][] = [
    [['a', 'b', 'c'], undefined, 'ok'],
    [['a', 'b', 'p'], 'c', 'ok'],
    [['a', 'b', 'p'], 'a', 'failed'],
    [['a', 'b', 'p'], undefined, 'unknown'],
  ];
  for (const [members, zone, status] of rows) {
    it(`is ${status} with PD on ${members}${zone ? ` and p in zone ${zone}` : ''}`, () => {
      const answer = survive([
        { path: 'a.yaml', text: topology(members) },
        ...(zone ? [{ path: 'a.plan.yaml', text: `hosts: { p: { labels: { zone: ${zone} } } }\n` }] : []),
      ]);
      assert.equal(answer.ok && answer.result.outcome.status, status);
    });
  }
});
