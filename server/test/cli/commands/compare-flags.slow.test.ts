import { strict as assert } from 'node:assert';
import { Desk } from '../command';

const servers = (role: string, count: number) =>
  `${role}_servers:\n${Array.from({ length: count }, (_, at) => `  - host: ${role}-${at}\n`).join('')}`;

describe('the command that size prints for a saving', () => {
  it('compares with the workload of the flags, on both sides', () => {
    const desk = new Desk().write({
      'topology.yaml': servers('pd', 3) + servers('tidb', 3) + servers('tikv', 8),
      'topology.plan.yaml': 'hardware: { default: { cpu: 32, memory: 256 GiB, disk: 2 TB } }\n',
    });
    const { out } = desk.run(['size', 'topology.yaml', '--data', '100GB', '--qps', '1000']);
    const words = /regionwise (compare .*)/.exec(out)?.[1]?.match(/'[^']*'|\S+/g) ?? assert.fail(out);
    const compared = desk.run([...words.map((word) => word.replaceAll("'", '')), '--format', 'json']);
    desk.clear();
    const { options } = JSON.parse(compared.out);
    assert.equal(options.length, 2);
    for (const { mostQps } of options) assert.ok(mostQps > 1000);
  });
});
