import { strict as assert } from 'node:assert';
import { check } from '#core/index';
import { exampleTopology } from '../examples/topology';

const text = exampleTopology({
  version: 'v8.5.2',
  pd: ['10.0.0.1', '10.0.0.2', '10.0.0.3'],
  tidb: ['10.0.0.4', '10.0.0.5'],
});

// TiDB's documentation asks for 10 Gbit/s, 48 GB for TiDB and 16 GB for PD in production.
describe('the notes on hardware for production', () => {
  const production = 'environment: production\n';
  for (const [plan, expected] of [
    [`${production}network: { bandwidth: 1 Gbit/s }`, /^The network is slower/],
    [`${production}hardware: { tidb: { memory: 32 GB } }`, /^10\.0\.0\.4:4000 has less than 48 GB/],
    [`${production}hardware: { pd: { memory: 8 GB } }`, /^10\.0\.0\.1:2379 has less than 16 GB/],
    [
      `${production}network: { bandwidth: 10 Gbit/s }\nhardware: { tidb: { memory: 48 GB }, pd: { memory: 16 GB } }`,
      /^$/,
    ],
    ['network: { bandwidth: 1 Gbit/s }\nhardware: { tidb: { memory: 32 GB } }', /^$/],
  ] as const)
    it(`match ${expected} for ${JSON.stringify(plan)}`, () => {
      const answer = check([
        { path: 'a.yaml', text },
        { path: 'a.plan.yaml', text: plan },
      ]);
      assert.ok(answer.ok);
      const notes = answer.result.files
        .flatMap(({ findings }) => findings)
        .filter(({ code }) => code === 'resources/small-machine');
      assert.match(notes.map(({ message }) => message).join('\n'), expected);
      assert.ok(notes.every(({ severity }) => severity === 'information'));
    });
});
