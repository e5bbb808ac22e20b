import { strict as assert } from 'node:assert';
import { sum } from '#core/base/collections/sum';
import { check } from '#core/index';
import { size } from '../lazy-size/library';

const gib = 2 ** 30;

interface Machines {
  readonly memoryGiB: number;
  readonly cache?: string;
  readonly tidbLimit?: string;
  readonly stores?: number;
  readonly hasTiflash?: boolean;
  readonly version?: string;
}

/** Three machines that each run PD, TiDB and TiKV. The first also runs Grafana, so that they are not quite equal. */
function filesOf({ memoryGiB, cache, tidbLimit, stores = 1, hasTiflash, version = 'v8.5.1' }: Machines) {
  const each = (fields = '') => [1, 2, 3].map((host) => `  - host: 10.0.1.${host}\n${fields}`).join('');
  const tikv = Array.from({ length: stores }, (_, at) =>
    each(`    port: ${20160 + at}\n    status_port: ${20180 + at}\n`),
  );
  const text = [
    cache ? `server_configs:\n  tikv:\n    storage.block-cache.capacity: ${cache}\n` : '',
    `pd_servers:\n${each()}`,
    `tidb_servers:\n${each(tidbLimit ? `    resource_control: { memory_limit: ${tidbLimit} }\n` : '')}`,
    `tikv_servers:\n${tikv.join('')}`,
    hasTiflash ? `tiflash_servers:\n${each()}` : '',
    'grafana_servers:\n  - host: 10.0.1.1\n',
  ].join('');
  return [
    { path: 'a.yaml', text },
    {
      path: 'a.plan.yaml',
      text: `version: ${version}\nhardware: { default: { memory: ${memoryGiB} GiB } }\n`,
    },
  ];
}

function findingsOf(files: ReturnType<typeof filesOf>) {
  const answer = check(files);
  assert.ok(answer.ok);
  return answer.result.files
    .flatMap(({ findings }) => findings)
    .filter(({ code }) => /block-caches|cache-beyond-limit|memory-on-machine/.test(code));
}

/** Returns the files after the quick fix of the only finding. */
function fixed(files: ReturnType<typeof filesOf>) {
  const [topology, plan] = files;
  const edits = findingsOf(files)[0]?.fixes[0]?.edits ?? [];
  assert.ok(topology && plan && edits.length > 0);
  const lines = topology.text.split(/(?<=\n)/);
  const offsetOf = ({ line, character }: { line: number; character: number }) =>
    lines.slice(0, line).join('').length + character;
  const text = edits
    .toSorted((a, b) => offsetOf(b.range.start) - offsetOf(a.range.start))
    .reduce(
      (all, { range, newText }) =>
        all.slice(0, offsetOf(range.start)) + newText + all.slice(offsetOf(range.end)),
      topology.text,
    );
  return [{ ...topology, text: text.replaceAll('"', '') }, plan];
}

describe('the memory of shared machines', () => {
  // The processes divide 85 %, less 0.7 GiB for PD and Grafana, as 5 : 3. The cache is 60 % of TiKV's part, and TiDB's
  // part is 80 % of its `memory_limit`. So 48 GiB give 40.1: 25.1 with a cache of 15, and 15 with a limit of 18.8.
  const rows = [
    [16, '4928MiB', '6G'],
    [48, '15GiB', '18G'],
  ] as const;
  for (const [memoryGiB, expectedCache, expectedLimit] of rows) {
    const files = filesOf({ memoryGiB, cache: `${Math.ceil(0.63 * memoryGiB)}GB` });

    it(`fits ${memoryGiB} GiB once the values of the only finding are typed in`, () => {
      const [finding, ...others] = findingsOf(files);
      const [, cache, tidbLimit] =
        /capacity` to (\w+) and .*memory_limit` to (\w+)\./.exec(finding?.message ?? '') ?? [];
      assert.ok(cache && tidbLimit && others.length === 0);
      assert.deepEqual([cache, tidbLimit], [expectedCache, expectedLimit]);
      assert.deepEqual(findingsOf(filesOf({ memoryGiB, cache, tidbLimit })), []);
    });

    it(`gets the same values from the fix on ${memoryGiB} GiB, in the underlined value and one line for each TiDB`, () => {
      assert.deepEqual(fixed(files), filesOf({ memoryGiB, cache: expectedCache, tidbLimit: expectedLimit }));
    });
  }

  const layouts: readonly Machines[] = [
    { memoryGiB: 8 },
    { memoryGiB: 64, stores: 2 },
    { memoryGiB: 64, hasTiflash: true },
    { memoryGiB: 32, version: 'v6.1.0' },
  ];
  for (const machines of layouts)
    it(`has rows that add up, and fits after the fix: ${JSON.stringify(machines)}`, () => {
      const answer = size(filesOf(machines));
      assert.ok(answer.ok);
      for (const { title, rows, totalBytes } of answer.result.memoryByProcess) {
        const printed = Number(/may take ([\d.]+) GiB/.exec(title)?.[1]);
        assert.equal(printed, Number((sum(rows.map((row) => row.mayTakeBytes)) / gib).toFixed(1)));
        assert.ok(sum(rows.map((row) => row.advisedBytes ?? Number.NaN)) <= totalBytes);
      }
      assert.equal(findingsOf(filesOf(machines)).length, 1);
      assert.deepEqual(findingsOf(fixed(filesOf(machines))), []);
    });

  it('says how much is needed if all roles share 4 GiB, and offers no fix', () => {
    const [finding, ...others] = findingsOf(filesOf({ memoryGiB: 4 }));
    assert.match(finding?.message ?? '', /provide at least [56](\.5)? GiB/);
    assert.deepEqual([finding?.fixes, others], [[], []]);
  });

  const versions = [
    ['v6.5.5 v7.0.0 v7.1.2 v7.4.0', true],
    ['v6.1.7 v6.5.6 v7.1.3 v7.5.0', false, ' @all'],
  ] as const;
  for (const [names, isBlind, tag = ''] of versions)
    it(`${isBlind ? 'names' : 'does not name'} tidb_server_memory_limit in ${names}${tag}`, () => {
      for (const version of names.split(' '))
        for (const files of [
          filesOf({ memoryGiB: 32, version }),
          filesOf({ memoryGiB: 32, version, cache: '8GiB', tidbLimit: '12G' }),
        ])
          assert.equal(
            findingsOf(files).some(({ message }) => message.includes("tidb_server_memory_limit = '9GB'")),
            isBlind,
            version,
          );
    });
});
