import { strict as assert } from 'node:assert';
import fc from 'fast-check';
import { toEnd } from '#core/base/steps';
import { arrangementsOf, minMachineCount, rolesOf } from '#core/generate/design/arrangements';
import { candidateOf, type DesignCandidate, type MachineChoice } from '#core/generate/design/candidate';
import { costOf, type DesignRole, mayRun } from '#core/generate/design/catalogue';
import { describeCandidate } from '#core/generate/design/files';
import { DesignProposer } from '#core/generate/design/proposer';
import { readWish, type Wish } from '#core/generate/design/wish';
import { placedFleetOf } from '#core/model/capacity/assumed-domains';
import { judgeCapacity } from '#core/model/capacity/judge';
import { eachPair } from '../../../../tools/mocha/combinations';
import { runs } from '../../../../tools/mocha/runs';

const most: Partial<Record<DesignRole, number>> = { tikv: 18, tidb: 6, pd: 3, tiflash: 6 };

/** Every machine with every count for every role, the cheapest first. It uses neither the search of `size` nor a bound. */
function cheapestByEnumeration(wish: Wish): number | undefined {
  const all = arrangementsOf(wish, [3]).flatMap((arrangement) => {
    const choices = (role: DesignRole) =>
      wish.machines
        .filter((machine) => mayRun(machine, role))
        .filter((machine) => role !== 'tidb' || !arrangement.isPdShared || mayRun(machine, 'pd'))
        .flatMap((machine) =>
          Array.from({ length: (most[role] ?? 0) + 1 }, (_, count) => ({ machine, count })),
        )
        .filter(({ count }) => count >= minMachineCount(arrangement, role))
        // Each of three zones holds a whole copy.
        .filter(({ count }) => role !== 'tikv' || arrangement.domains.length !== 3 || count % 3 === 0);
    let picks: Partial<Record<DesignRole, MachineChoice>>[] = [{}];
    for (const role of rolesOf(arrangement))
      picks = picks.flatMap((pick) => choices(role).map((choice) => ({ ...pick, [role]: choice })));
    return picks.flatMap((pick) => candidateOf(arrangement, (role) => pick[role]) ?? []);
  });
  const total = ({ nodes }: DesignCandidate, each: (machine: Wish['machines'][number]) => number) =>
    Object.values(nodes).reduce((sum, { count, machine }) => sum + count * each(machine), 0);
  // Stores have machines of their own, so those that fall short once do so beside any other nodes.
  const shortStores = new Set<string>();
  const found = all
    .filter((one) =>
      wish.machines.every((own) => total(one, (used) => Number(used === own)) <= (own.available ?? 99)),
    )
    .sort((a, b) => total(a, costOf) - total(b, costOf))
    .find((candidate) => {
      const stores = JSON.stringify({ ...candidate, nodes: candidate.nodes.tikv });
      if (shortStores.has(stores)) return false;
      const described = describeCandidate(wish, candidate);
      const { shortfalls, tooFew } = judgeCapacity(placedFleetOf(described), described.demand, {
        month: 12,
        end: 'mid',
      });
      if ([...shortfalls, ...tooFew].some(({ component }) => component === 'tikv')) shortStores.add(stores);
      return shortfalls.length + tooFew.length === 0;
    });
  return found && total(found, costOf);
}

function wishOf(text: string): Wish {
  const wish = readWish({ path: 'shop.plan.yaml', text }, { language: 'en' });
  assert.ok(wish.ok);
  return wish.result;
}

function cheapestBySearch(wish: Wish): number | undefined {
  const costs = arrangementsOf(wish, [3])
    .map((arrangement) => toEnd(new DesignProposer(wish, arrangement).propose()))
    .flatMap((one) => ('cost' in one ? one.cost : []));
  return costs.length === 0 ? undefined : Math.min(...costs);
}

const machine = fc.record({
  cpu: fc.constantFrom(16, 24, 32),
  disk: fc.constantFrom(1.5, 2, 4),
  price: fc.integer({ min: 5, max: 20 }),
  rest: fc.constantFrom('', ', available: 4', ', available: 8', ', for: [tikv]', ', for: [tidb, pd]'),
});

const plan = fc
  .record({
    data: fc.integer({ min: 1, max: 5 }),
    qps: fc.constantFrom(2, 20, 50),
    survive: fc.constantFrom('host', 'zone'),
    zones: fc.constantFrom('a b c', 'a b c d'),
    machines: fc.tuple(machine, machine),
  })
  .map(
    ({
      data,
      qps,
      survive,
      zones,
      machines,
    }) => `workload: { data: ${data} TB, qps: ${qps}k, costPerQuery: simple }
objectives: { survive: ${survive} }
sites: [${zones.split(' ').map((zone) => `{ zone: ${zone} }`)}]
catalogue:
  - { name: plain, cpu: 16, memory: 64 GiB, disk: 2 TB, price: 15 USD/h }
${machines.map((one, at) => `  - { name: m${at}, cpu: ${one.cpu}, memory: 64 GiB, disk: ${one.disk} TB, price: ${one.price} USD/h${one.rest} }`).join('\n')}
`,
  );

/** With TiFlash, shared machines and racks. S3 is free, so that only machines cost. */
const shapes = fc
  .record({
    rows: fc.integer({ min: 2, max: 12 }),
    tiflash: fc.constantFrom(0, 1, 2),
    qps: fc.constantFrom(2, 60),
    survive: fc.constantFrom('host', 'rack', 'zone'),
    sharing: fc.subarray(['pd', 'tikv']),
    s3: fc.constantFrom('', 'prices: { s3: 0 USD/GB/month }'),
    prices: fc.tuple(fc.integer({ min: 4, max: 14 }), fc.integer({ min: 11, max: 30 })),
  })
  .map(
    (
      one,
    ) => `workload: { qps: ${one.qps}k, costPerQuery: simple, tables: [{ rows: ${one.rows}e9, row: 300 B, tiflash: ${one.tiflash} }] }
objectives: { survive: ${one.survive} }
sharing: [${one.sharing}]
${one.s3}
catalogue:
  - { name: small, cpu: 8, memory: 16 GiB, disk: 200 GB, price: 3 USD/h, for: [pd] }
  - { name: sql, cpu: 24, memory: 64 GiB, disk: 200 GB, price: ${one.prices[0]} USD/h, for: [pd, tidb] }
  - { name: plain, cpu: 16, memory: 64 GiB, disk: 1.5 TB, price: 10 USD/h, for: [tikv, tiflash] }
  - { name: big, cpu: 32, memory: 128 GiB, disk: 6 TB, price: ${one.prices[1]} USD/h, for: [tikv] }
`,
  );

describe('the search of design', () => {
  const seed = Number(process.env.SEED ?? 1);
  for (const [what, texts] of [
    ['plain clusters', fc.sample(plan, { ...runs(12, 3), seed })],
    ['TiFlash, shared machines and racks', fc.sample(shapes, { ...runs(8, 2), seed })],
  ] as const)
    for (const [at, text] of texts.entries())
      it(`finds the cost that enumeration finds for ${what}: plan ${at + 1}${at > 0 ? ' @all' : ''}`, () => {
        const wish = wishOf(text);
        assert.equal(cheapestBySearch(wish), cheapestByEnumeration(wish), text);
      });

  it('finds the same best machine in a large catalogue as trying each machine alone @all', () => {
    const stores = eachPair([8, 16, 32], [32, 64], [0.5, 1, 2, 4]);
    const lines = stores.map(
      ([cpu, memory, disk], at) =>
        `  - { name: m${at}, cpu: ${cpu}, memory: ${memory} GiB, disk: ${disk} TB, price: ${cpu + disk * 5 + ((at * 7) % 9)} USD/h, for: [tikv] }\n`,
    );
    for (const workload of ['data: 20 TB, qps: 5k', 'data: 1 TB, qps: 200k', 'data: 6 TB, qps: 90k']) {
      const costWith = (own: readonly string[]) =>
        cheapestBySearch(
          wishOf(`workload: { ${workload} }
objectives: { survive: zone }
catalogue:
  - { name: rest, cpu: 16, memory: 64 GiB, disk: 1 TB, price: 9 USD/h, for: [pd, tidb] }
${own.join('')}`),
        ) ?? Number.POSITIVE_INFINITY;
      assert.equal(costWith(lines), Math.min(...lines.map((line) => costWith([line]))), workload);
    }
  });
});
