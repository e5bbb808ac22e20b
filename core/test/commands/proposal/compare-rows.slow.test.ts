import { strict as assert } from 'node:assert';
import { staysSynchronous } from '#core/answers/judge/planned/synchrony';
import { compare } from '#core/index';
import { composeScreen } from '#core/present/screen';
import { compareSummary } from '#core/present/summaries/compare/summary';
import { type Table, toValue } from '#core/present/summary';
import { noCompression, staticLevels, type Tuning, tunedCluster } from '../tuned-cluster';
import { describedIn } from '../what-if/tried';

/** Returns the headline, the rows and the notes of the first screen. */
function screenOf(today: Tuning, wanted: Tuning) {
  const answer = compare(tunedCluster(today), [tunedCluster(wanted, 'wanted')], {
    names: ['today', 'wanted'],
  });
  assert.ok(answer.ok);
  const summary = compareSummary(answer.result, 'en');
  const { table, also, assumed } = composeScreen(summary, 'en', 'first');
  const cellsIn = (from: Table | undefined) => (title: string) =>
    from?.rows
      .map((row) => row.map((cell) => toValue(cell).text))
      .find(([first]) => first === title)
      ?.slice(1);
  return {
    ...answer.result.outcome,
    cells: cellsIn(table),
    allCells: cellsIn(summary.wholeTable?.()),
    notes: [...also, ...assumed].map(({ text }) => text).join('\n'),
  };
}

describe('compare, if a setting changes the space of a byte', () => {
  // Compression leaves 40 % of the data, so without it the data takes 2.5 times the space.
  // biome-ignore format: One row a line is easier to check.
  const rows = [
    ['data: 200 GB, qps: 1k, growth: 10 %', noCompression, 'warning', /2\.5 times .* bottommost-level-compression\.$/m],
    ['data: 900 GB, qps: 1k', staticLevels, 'warning', /dynamic-level-bytes\..* reaches/, ' @all'],
    ['sizeOnDisk: 600 GB, qps: 1k', noCompression, 'warning', /\b600 GB .* 1\.5 TB/, ' @all'],
  ] as const;
  for (const [workload, tikv, status, note, tag = ''] of rows)
    it(`gives the room as data, and names ${tikv} for ${workload}${tag}`, () => {
      const plan = `workload: { ${workload} }`;
      const screen = screenOf({ plan }, { plan, tikv });
      const [before = '', after = ''] = screen.cells('Room for data') ?? [];
      assert.match(before, /before compression/);
      assert.notEqual(after, before);
      assert.doesNotMatch(screen.headline, /as many nodes/);
      assert.equal(screen.status, status);
      assert.match(screen.notes, note);
    });
});

describe('compare, if the number of stores changes', () => {
  const plan = 'workload: { sizeOnDisk: 600 GB, qps: 1k }';
  const three = { plan };
  const four = { plan, zones: [1, 2, 3, 1] };
  const six = { plan, zones: [1, 2, 3, 1, 2, 3] };

  it('names the price of the repair that a fourth store brings', () => {
    const { headline, cells } = screenOf(three, four);
    assert.match(headline, /repairs .*\(▲ .*zone\)/);
    assert.deepEqual(cells('Repair of a lost store'), ['– not repaired', '✓ automatic, across zones']);
    // The only stores of z2 and z3 still hold a majority of every Region.
    assert.equal(cells('Two machines fail'), undefined);
  });

  it('gives no ✓ to the loss of a repair, and does not blame the stores for PD', () => {
    const { status, headline, cells, allCells } = screenOf(six, three);
    assert.equal(status, 'warning');
    assert.match(headline, /no longer repairs/);
    assert.deepEqual(cells('Repair of a lost store'), ['✓ automatic', '– not repaired']);
    // Both have three PD. Two of six stores in different zones share ½ × ½ of the Regions.
    assert.equal(cells('Two machines fail'), undefined);
    assert.deepEqual(allCells('Two TiKV machines fail'), ['✕ 25 % of data down', '✕ 100 % of data down']);
  });
});

describe('DR auto-sync after the loss of one store', () => {
  // PD needs a voter of every Region at each site.
  // biome-ignore format: One row a line is easier to check.
  const rows = [[2, 1, false], [1, 2, false], [3, 2, true]] as const;
  for (const [primary, dr, expected] of rows)
    it(`${expected ? 'stays' : 'is not'} synchronous with ${primary} + ${dr} voters`, () => {
      const sites = `label-key: zone, primary: z1, dr: z2, primary-replicas: ${primary}, dr-replicas: ${dr}`;
      const pd = `replication-mode: { replication-mode: dr-auto-sync, dr-auto-sync: { ${sites} } }`;
      const files = tunedCluster({ pd, zones: [1, 1, 1, 2, 2, 2] });
      const rules = [primary, dr].map((count, index) => ({
        ...{ group_id: 'pd', id: `site${index}`, start_key: '', end_key: '', role: 'voter', count },
        label_constraints: [{ key: 'zone', op: 'in', values: [`z${index + 1}`] }],
      }));
      const ruleFile = { path: 'today/rules.json', text: JSON.stringify([{ group_id: 'pd', rules }]) };
      assert.equal(staysSynchronous(describedIn(files)), expected);
      assert.equal(staysSynchronous(describedIn([...files, ruleFile])), expected);
    });

  it('is left out without that mode', () =>
    assert.equal(staysSynchronous(describedIn(tunedCluster({}))), undefined));
});
