import { strict as assert } from 'node:assert';
import { check, simulate } from '#core/index';
import { exampleTopology, upTo } from '../../../examples/topology';

const hosts = (subnet: number, count: number) => upTo(count).map((n) => `10.0.${subnet}.${n}`);
const topology = exampleTopology({ pd: hosts(1, 3), tidb: hosts(2, 2), tikv: hosts(3, 3) });

describe('the loss of a TiFlash node', () => {
  for (const [nodes, replicas, fallsBack, advice] of [
    [1, 1, true, /Add .*(?:node|TiFlash)/],
    [2, 1, true, /second replica/],
    [2, 2, false, /^$/],
  ] as const) {
    it(`with ${nodes} nodes and ${replicas} replicas ${fallsBack ? 'has a' : 'needs no'} way out`, () => {
      const tiflash = hosts(4, nodes).map((host) => `{ host: ${host} }`);
      const files = [
        { path: 'a.yaml', text: `${topology}\ntiflash_servers: [${tiflash.join()}]\n` },
        {
          path: 'a.plan.yaml',
          text: `workload: { tables: [{ name: t, data: 10 GB, tiflash: ${replicas} }] }\n`,
        },
      ];
      const [simulated, checked] = [simulate(files, { fail: 'machine=10.0.4.1' }), check(files)];
      assert.ok(simulated.ok && checked.ok);
      assert.equal(JSON.stringify(simulated.result.verdict.next).includes('fallback_to_tikv'), fallsBack);
      const findings = checked.result.files.flatMap((file) => file.findings);
      assert.match(findings.find(({ code }) => code === 'plan/too-few-nodes')?.message ?? '', advice);
    });
  }
});
