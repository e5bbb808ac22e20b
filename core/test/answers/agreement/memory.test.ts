import { strict as assert } from 'node:assert';
import { check } from '#core/check/check';
import { size } from '../../lazy-size/command';

const options = { language: 'en' } as const;

const memoryRules = ['block-caches', 'cache-beyond-limit', 'memory-on-machine'].map(
  (name) => `resources/${name}`,
);

/** Three machines of 64 GiB with so many TiKV each. Without a workload, `check` and `size` see the same needs. */
function filesOf(stores: number, cache: string, cap: string) {
  const servers = [1, 2, 3].flatMap((host) =>
    [0, 1].slice(0, stores).map((at) => {
      const limit = cap && `, resource_control: { memory_limit: ${cap} }`;
      return `{ host: 10.0.1.${host}, port: ${20160 + at}, status_port: ${20180 + at}${limit} }`;
    }),
  );
  const text = `server_configs: { tikv: { storage.block-cache.capacity: ${cache} } }
pd_servers: [{ host: 10.0.0.1 }, { host: 10.0.0.2 }, { host: 10.0.0.3 }]
tikv_servers: [${servers.join(', ')}]
`;
  return [
    { path: 'topology.yaml', text },
    { path: 'topology.plan.yaml', text: 'version: v8.5.1\nhardware: { default: { memory: 64 GiB } }\n' },
  ];
}

// TiKV allows itself its cache ÷ 0.6.
const rows = [
  [1, '28GiB', '', 'ok', undefined],
  [1, '42GiB', '', 'warning', 'block-caches'],
  [1, '60GiB', '', 'failed', 'block-caches'],
  [2, '21GiB', '', 'warning', 'block-caches'],
  [1, '14GiB', '32G', 'ok', undefined, ' @all'],
  [1, '21GiB', '32G', 'warning', 'cache-beyond-limit'],
  [1, '31GiB', '32G', 'failed', 'cache-beyond-limit'],
  [2, '30GiB', '30G', 'failed', 'cache-beyond-limit', ' @all'],
  [1, '512MiB', '1G', 'failed', 'memory-on-machine'],
] as const;

describe('the memory of a machine', () => {
  for (const [stores, cache, cap, status, rule, tag = ''] of rows) {
    it(`is ${status} everywhere for ${stores} TiKV with a cache of ${cache}${cap && ` within ${cap}`}${tag}`, () => {
      const files = filesOf(stores, cache, cap);
      const answer = size(files, options);
      assert.ok(answer.ok);
      const { budgets, outcome, uses } = answer.result;
      const isMemory = ({ resource }: { readonly resource: string }) => resource === 'memory';
      assert.equal(budgets.filter(isMemory).find(({ scope }) => scope === '10.0.1.1')?.status, status);
      assert.equal(outcome.conditions.find(({ what }) => what === 'memory')?.status, status);
      assert.deepEqual(
        uses.filter(isMemory).map(({ use, month }) => use > 1 && month === 0),
        status === 'ok' ? [] : [true],
      );
      const codes = check(files, options).files.flatMap(({ findings }) => findings.map(({ code }) => code));
      assert.deepEqual(
        codes.filter((code) => memoryRules.includes(code)),
        rule === undefined ? [] : [`resources/${rule}`],
      );
    });
  }
});
