import { strict as assert } from 'node:assert';
import { simulate } from '#core/commands/simulate';
import { why } from '#core/commands/why';
import { inputFiles } from '../../change/written';

/** Only the stores have zones: 10.0.1.20 is in z1, and so on. */
const topology = (members: readonly string[]) => `
server_configs: { pd: { replication.location-labels: [zone] } }
pd_servers: [${members.map((host) => `{ host: ${host} }`).join(', ')}]
tidb_servers: [{ host: 10.0.1.9 }, { host: 10.0.2.9 }]
tikv_servers:
${[1, 2, 3].map((zone) => `  - { host: 10.0.${zone}.20, config: { server.labels: { zone: z${zone} } } }`).join('\n')}
`;

describe('bringing back a zone', () => {
  for (const [name, members, started] of [
    ['the majority of PD in its subnet', ['10.0.1.5', '10.0.1.6', '10.0.2.5'], ['10.0.1.5', '10.0.1.6']],
    ['the one PD in its subnet', ['10.0.1.5', '10.0.2.5', '10.0.3.5'], ['10.0.1.5']],
    ['each PD that may be there', ['10.9.0.1', '10.9.0.2', '10.9.0.3'], ['10.9.0.1', '10.9.0.2', '10.9.0.3']],
  ] as const)
    it(`starts ${name}`, () => {
      const [files, options] = [
        inputFiles(topology(members)),
        { language: 'en', fail: 'zone=z1', seed: 1 } as const,
      ];
      const [simulated, explained] = [simulate(files, options), why(files, options)];
      assert.ok(simulated.ok && explained.ok);
      for (const next of [simulated.result.verdict.next, explained.result.next]) {
        const start = next.flatMap(({ commands }) => commands).find((line) => line.includes('cluster start'));
        assert.deepEqual(start?.match(/[\d.]+(?=:2379)/g), started);
      }
    });
});
