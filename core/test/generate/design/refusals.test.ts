import { strict as assert } from 'node:assert';
import { render } from '#core/base/messages/message';
import { threeZones } from '../../three-zones';
import { ask, designed, type Options } from './wishes';

const workload = 'workload: { data: 1 TB }\n';
const machine = (rest: string) => `  - { cpu: 8, memory: 32 GiB, disk: 1 TB, ${rest} }\n`;

const rows: readonly (readonly [plan: string, problem: RegExp, options?: Options])[] = [
  ['catalogue: []', /^shop.plan.yaml:2:1: The catalogue has no machine/],
  ['catalogue:', /^shop.plan.yaml:2:1: The catalogue has no machine/],
  ['catalogue: generc', /:2:12: .*did you mean “generic”/],
  ['catalogue: [{ name: a, cpu: 8 }]', /:2:21: This machine has no memory/],
  [`catalogue:\n${machine('name: a, price: 1 USD/h')}${machine('name: b, price: 1 EUR/h')}`, /:4:\d+: .*EUR/],
  [
    `catalogue:\n${machine('name: a, price: 1 USD/h')}${machine('name: b')}`,
    /:4:\d+: This machine has no price/,
  ],
  [`catalogue:\n${machine('name: a')}${machine('name: a')}`, /:4:\d+: Another machine is named “a”/],
  [`catalogue:\n${machine('name: a, for: [tikw]')}`, /:3:\d+: .*did you mean “tikv”/],
  ['objectives: { budget: 900 USD/month }', /:2:23: A budget needs prices/],
  [
    'objectives: { budget: 900 USD/month }\ncatalogue: generic',
    /:2:23: A budget needs prices, and this catalogue has none/,
  ],
  ['objectives: { survive: none, rto: 30 s }', /:2:35: A cluster that survives no failure cannot recover/],
  ['objectives: { survive: row }', /:2:24: .* for “row”/],
  ['formulas: { gc_lag: 5 GB }', /^shop.plan.yaml:2:\d+: /],
  ['observed: { tikvCpu: 50 % }', /:2:22: observed.tikvCpu was measured on certain nodes/],
  ['sites: [{ zone: a }, { zone: b }, { zone: A }]', /:2:43: The zone A occurs twice/],
  ['', /^--qps: “many” is not a quantity/, { flags: { qps: 'many' } }],
  ['', /^--data: /, { flags: { data: '1 TB, growth: {' } }],
];

describe('design refuses what it cannot use, at its line', () => {
  it('refuses an application outside of the sites', () => {
    const answer = ask('workload: { data: 1 TB, zone: d }\nsites: [{ zone: a }, { zone: b }]');
    assert.match(
      answer.ok ? '' : render(answer.problem, 'en'),
      /:1:31: The application’s zone “d” is not in `sites`/,
    );
  });

  for (const [plan, problem, options] of rows) {
    it(problem.source, () => {
      const answer = ask(workload + plan, options);
      assert.match(answer.ok ? 'no problem' : render(answer.problem, 'en'), problem);
    });
  }
});

describe('design --from', () => {
  it('names the nodes whose zones no file gives', () => {
    const plan =
      'workload: { data: 100 GB }\nobjectives: { survive: zone }\nhardware: { tikv: { disk: 2 TB } }';
    const { result } = designed(plan, { from: threeZones('').slice(0, 1) });
    assert.match(JSON.stringify(result), /any one zone, but the zone of [^"]*10\.0\.1\.1[^"]* is unknown/);
  });
});
