import { strict as assert } from 'node:assert';
import { change } from '#core/index';
import { size } from '../../lazy-size/library';
import { adding, base, beside } from './table';
import { inputFiles } from './written';

/** A cluster of 3 TB with one listed table. */
function files(nodes: readonly number[], table: string, sql = '') {
  const topology = nodes.reduce((text, at) => adding('tiflash_servers', `host: 10.0.5.${at}`, text), base);
  const plan = `workload: { data: 3 TB, tables: [${table}] }\nobserved: { otherFiles: 0 }\nhardware: { default: { disk: 4 TB }, tiflash: { disk: 500 GB } }`;
  return inputFiles(beside({ 'topology.plan.yaml': plan, ...(sql && { 'policies.sql': sql }) }, topology));
}

const orders = (tiflash: number, rows = 1e8) =>
  `{ name: shop.orders, rows: ${rows}, row: 200 B, tiflash: ${tiflash} }`;
const fiveCopies = 'CREATE PLACEMENT POLICY p FOLLOWERS=4; ALTER TABLE shop.orders PLACEMENT POLICY=p;';

describe('a change ends with disks as full as `size` says for the new files', () => {
  // The last column is the number of TiFlash replicas that the change must copy.
  const rows = [
    ['a second TiFlash replica', files([1, 2], orders(1)), files([1, 2], orders(2)), 'tiflash', 1],
    [
      'a table smaller than a sampled Region',
      files([1, 2], orders(1, 5e6)),
      files([1, 2], orders(2, 5e6)),
      'tiflash',
      1,
    ],
    ['the first TiFlash @all', files([], orders(0)), files([1, 2], orders(2)), 'tiflash', 2],
    ['a table that only the new plan lists', files([], ''), files([1], orders(1, 2e9)), 'tiflash', 1],
    ['a replaced TiFlash @all', files([1, 2], orders(2)), files([1, 3], orders(2)), 'tiflash', 1],
    ['five replicas of a table', files([], orders(0, 2e9)), files([], orders(0, 2e9), fiveCopies), 'tikv'],
  ] as const;
  for (const [name, today, wanted, component, copied = 0] of rows)
    it(name, () => {
      const [planned, sized] = [change(today, wanted), size(wanted)];
      assert.ok(planned.ok && sized.ok);
      assert.deepEqual(planned.result.refused, []);
      const effects = planned.result.steps.flatMap(({ effect }) => effect ?? []);
      const figure = (key: string) => Number(sized.result.figures.find((one) => one.name === key)?.value);
      const [actual, expected] =
        component === 'tikv'
          ? // `tikv.diskUse` is a share of the 79 % that data may fill.
            [effects.findLast(({ fill }) => fill !== null)?.fill ?? 0, figure('tikv.diskUse') * 0.79]
          : [
              effects.reduce((sum, { bytesMoved }) => sum + bytesMoved, 0),
              copied * figure('tiflash.perReplica'),
            ];
      // The fullest disk agrees within two points, and the copied bytes within 5 %.
      assert.ok(
        Math.abs(actual - expected) < (component === 'tikv' ? 0.02 : 0.05 * expected),
        `${actual} is not ${expected}`,
      );
    });
});
