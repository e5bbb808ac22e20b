import { strict as assert } from 'node:assert';
import { readFileSync } from 'node:fs';
import { analyse } from '#core/check/analyse';
import { simulate } from '#core/commands/simulate';
import { lossVerdict } from '#server/lsp/work/loss-verdict';
import { topologyText } from '../../report/fixture';

const path = 'shop/topology.yaml';
const sample = (name: string) => readFileSync(`samples/${name}`, 'utf8');
const zones = topologyText(3, 1);
const guessed = zones.replace(/pd_servers.*tikv_servers/s, (hosts) => hosts.replaceAll('.1\n', '.9\n'));
const forwarding = zones.replace('server_configs:\n', '$&  tidb: { enable-forwarding: true }\n');

describe('the early headline for cut links', () => {
  for (const [name, text, plan, fail, isQuick] of [
    ['three zones', zones, '', 'link=z1:z2', true],
    ['an application at the link', zones, 'workload: { zone: z2 }', 'link=z1:z2', true],
    ['a goal for the downtime', zones, 'objectives: { rto: 60 s }', 'link=z1:z2', true],
    ['guessed zones', guessed, '', 'link=z1:z2', true],
    ['two of ten links @all', topologyText(5, 1), '', 'link=z1:z2,link=z3:z4', true],
    ['a manifest', sample('kubernetes/tidb-cluster.yaml'), '', 'link=zone-a:zone-b', true],
    ['an application elsewhere', zones, 'workload: { zone: z3 }', 'link=z1:z2', false],
    ['forwarding', forwarding, '', 'link=z1:z2', false],
    ['a zone that is cut off', zones, '', 'link=z1:z2,link=z1:z3', false],
    ['a link and a zone @all', zones, '', 'link=z1:z2,zone=z3', false],
  ] as const)
    it(`is that of the simulation, for ${name}`, () => {
      const files = [{ path, text }, ...(plan ? [{ path: 'shop/topology.plan.yaml', text: plan }] : [])];
      const job = lossVerdict(analyse(files, { language: 'en' }), { path, language: 'en', fail });
      let step = job.next();
      assert.equal(step.done, isQuick, 'a quick verdict has a single step');
      while (!step.done) step = job.next();
      const answer = simulate(files, { fail, seed: 1, language: 'en' });
      assert.ok(answer.ok);
      const { status, headline } = answer.result.outcome;
      assert.deepEqual([step.value?.status, step.value?.headline], [status, headline]);
    });
});
