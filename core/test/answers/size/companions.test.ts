import { strict as assert } from 'node:assert';
import { size } from '../../lazy-size/command';

const hosts = (net: number, count: number) =>
  `[${Array.from({ length: count }, (_, at) => `{ host: 10.0.${net}.${at + 1} }`).join(', ')}]`;

const database = `pd_servers: ${hosts(1, 3)}\ntidb_servers: ${hosts(2, 2)}\ntikv_servers: ${hosts(3, 3)}\n`;
const proxies = `tiproxy_servers: ${hosts(4, 2)}`;
const changefeeds = `cdc_servers: ${hosts(5, 3)}`;

function sized(servers: string, plan: string) {
  const files = [
    { path: 'a.yaml', text: `${database}${servers}\n` },
    { path: 'a.plan.yaml', text: `${plan}\n` },
  ];
  const answer = size(files, { language: 'en' });
  assert.ok(answer.ok);
  return answer.result;
}

describe('size of TiProxy, TiCDC and monitoring', () => {
  const gets = 'statements: { pointGet: 100 % }';
  const rows = [
    // servers, plan, component, present, needed, reason
    ['', 'workload: { qps: 100 }\nproxy: tiproxy', 'tiproxy', 0, 2, 'failures'],
    // 14 busy cores at 80 % of 8 take three nodes, and one may fail.
    [proxies, `workload: { qps: 400k, ${gets} }`, 'tiproxy', 2, 4, 'cpu'],
    [changefeeds, 'workload: { qps: 100 }', 'ticdc', 3, 3, null],
    // Half a node copies 15,000 rows a second.
    [changefeeds, 'workload: { cdc: 70k }\nhardware: { ticdc: { cpu: 8 } }', 'ticdc', 3, 6, 'cpu'],
    [changefeeds, 'version: v6.1.7\nworkload: { cdc: 10k }', 'ticdc', 3, 4, 'cpu'],
  ] as const;
  for (const [servers, plan, component, ...expected] of rows)
    it(`counts ${expected[1]} ${component} for ${plan.replace('\n', ', ')}`, () => {
      const need = sized(servers, plan).needs.find((one) => one.component === component);
      assert.deepEqual([need?.present, need?.count.mid, need?.because], expected);
    });

  it('keeps the total if monitoring has no price, and names the machine that is left out', () => {
    const plan = 'workload: { data: 1 GB, qps: 100 }\nprices: { pd: 1 USD/h, tidb: 1 USD/h, tikv: 1 USD/h }';
    const { figures, needs, assumptions } = sized(`monitoring_servers: ${hosts(6, 1)}`, plan);
    assert.equal(Math.round(figures.find(({ name }) => name === 'total.cost')?.value ?? 0), 8 * 730);
    assert.deepEqual([needs.at(-1)?.component, needs.at(-1)?.costPerMonth], ['monitoring', null]);
    assert.ok(assumptions.some((text) => text.includes('leaves out 1 machine')));
  });
});
