import { strict as assert } from 'node:assert';
import { why } from '#core/index';
import { whySummary } from '#core/present/summaries/why';
import { size } from '../../../lazy-size/library';

/** The percentages of a disk that TiKV's data and other files take. */
type Use = readonly [data: number, other: number];

const hostOf = (index: number) => `10.0.${(index % 3) + 1}.${11 + index}`;
const alike = (count: number, use: Use): Use[] => Array.from({ length: count }, () => use);

function topology(count: number, settings = '') {
  const stores = Array.from(
    { length: count },
    (_, index) =>
      `  - { host: ${hostOf(index)}, data_dir: /data/tikv, config: { server.labels: { zone: z${index % 3} } } }\n`,
  );
  const servers = (last: number) => [1, 2, 3].map((zone) => `  - host: 10.0.${zone}.${last}\n`).join('');
  const text = `server_configs:\n  pd: { replication.location-labels: [zone] }\n  tikv: { ${settings} }\npd_servers:\n${servers(1)}tidb_servers:\n${servers(2)}tikv_servers:\n${stores.join('')}`;
  return { path: 'topology.yaml', text };
}

/** Returns a topology and the list of its stores, whose disks have 1,000 GiB. */
function dumped(uses: readonly Use[], { settings = '', showsUsed = true } = {}) {
  const stores = uses.map(([data, other], index) => ({
    store: {
      id: index + 1,
      address: `${hostOf(index)}:20160`,
      state_name: 'Up',
      labels: [{ key: 'zone', value: `z${index % 3}` }],
    },
    status: {
      capacity: '1000GiB',
      available: `${10 * (100 - data - other)}GiB`,
      ...(showsUsed && { used_size: `${10 * data}GiB` }),
      leader_count: 3000,
      region_count: 9000,
      region_size: 25_000 * data,
    },
  }));
  const text = JSON.stringify({ count: stores.length, stores });
  return [topology(uses.length, settings), { path: 'state/store.json', text, state: true as const }];
}

function planned(count: number, plan: string, settings = '') {
  const text = `hardware: { tikv: { disk: 1000 GiB } }\n${plan}\n`;
  return [topology(count, settings), { path: 'topology.plan.yaml', text }];
}

function sizeOf(files: Parameters<typeof size>[0]) {
  const answer = size(files);
  assert.ok(answer.ok);
  return answer.result;
}

function answersTo(files: Parameters<typeof size>[0]) {
  const explained = why(files, {});
  assert.ok(explained.ok);
  return { sized: sizeOf(files), explained: explained.result };
}

const lastCommands = (steps: readonly { readonly commands: readonly string[] }[] = []) =>
  steps.map(({ commands }) => /\bdu\b|service-gc-safepoint|scale-out/.exec(commands.at(-1) ?? '')?.[0]);

describe('what fills the disks', () => {
  // Three stores repair nothing and may fill to 80 %. Six must leave room for one of them: 80 % × 5/6 = 66 %.
  for (const [uses, figures, isEnough, tag] of [
    [alike(3, [38, 47]), /^\D+85 %\D+ only 38 %$/, true, ''],
    [alike(6, [20, 70]), /^\D+90 %\D+ only 20 %$/, true, ' @all'],
    [alike(6, [70, 15]), /^\D+85 %\D+ only 70 %$/, false, ''],
    [[[30, 54], ...alike(5, [84, 1])], /^\D+10\.0\.1\.11:20160\D+84 %\D+ only 30 %$/, false, ' @all'],
  ] as const satisfies readonly (readonly [readonly Use[], RegExp, boolean, string])[]) {
    it(`names the other files first on ${uses.length} disks at ${[...new Set(uses.map(String))].join(' and ')} %${tag}`, () => {
      const { sized, explained } = answersTo(dumped(uses));
      assert.deepEqual(sized.diskContents, explained.diskContents);
      const { headline } = explained.outcome;
      assert.match(headline, figures);
      assert.deepEqual(lastCommands(explained.next), ['du', 'scale-out', 'service-gc-safepoint']);
      assert.equal(sized.outcome.status, 'failed');
      assert.equal(sized.diskContents?.withoutOtherFiles?.isEnough, isEnough);
      // An order that is needed anyway keeps the headline.
      assert.equal(sized.outcome.headline === headline, isEnough);
    });
  }

  for (const [count, data, tag] of [
    [3, 78, ''],
    [3, 81, ''],
    [6, 62, ' @all'],
    [6, 70, ' @all'],
  ] as const) {
    it(`says what size answers once the files are gone, for ${count} stores with ${data} % of data${tag}`, () => {
      const [before, after] = [12, 0].map((other) => sizeOf(dumped(alike(count, [data, other]))));
      const need = after?.needs.find(({ component }) => component === 'tikv');
      const { isEnough, count: needed } = before?.diskContents?.withoutOtherFiles ?? {};
      assert.deepEqual([isEnough, needed], need?.short ? [false, need.count.mid] : [true, count]);
    });
  }

  it('keeps the order first if the data fills the disks, and lists the causes that are unseen', () => {
    const { sized, explained } = answersTo(dumped(alike(3, [83, 2])));
    assert.match(sized.outcome.headline, /^Add \d TiKV/);
    assert.match(sized.diskContents?.seen ?? '', /^(?!.*only)\D+85 %\D+83 %$/);
    assert.deepEqual(lastCommands(explained.next), ['scale-out', 'service-gc-safepoint']);
    assert.deepEqual(
      explained.symptoms?.[0]?.causes.map(({ id, status }) => `${id} ${status}`),
      [
        'other-files ruled-out',
        'old-versions unseen',
        'not-compacted unseen',
        'raft-log unseen',
        'titan-blobs unseen',
      ],
    );
  });

  for (const [input, files] of [
    ['a list without the used size', dumped(alike(3, [38, 47]), { showsUsed: false })],
    ['a size on disk', planned(3, 'workload: { sizeOnDisk: 2550 GiB }')],
  ] as const) {
    it(`claims nothing about other files for ${input}, and says how to see them`, () => {
      const { otherFiles, seen, next } = sizeOf(files).diskContents ?? {};
      assert.deepEqual([otherFiles, seen], ['unseen', undefined]);
      assert.deepEqual(lastCommands(next), ['du', 'service-gc-safepoint']);
    });
  }

  it('is the table of why, unless another symptom is worse', () => {
    const { explained } = answersTo(dumped(alike(3, [38, 47])));
    const hasParts = (['disk-use', 'not-repaired'] as const).map((what) => {
      const symptoms = (explained.symptoms ?? []).map((symptom) => ({ ...symptom, what }));
      const { table } = whySummary({ ...explained, symptoms }, { language: 'en' });
      return JSON.stringify(table ?? '').includes('470 GiB');
    });
    assert.deepEqual(hasParts, [true, false]);
  });

  it('has nothing to look for in an estimate', () => {
    const { next, unseen } = sizeOf(planned(3, 'workload: { data: 5 TB }')).diskContents ?? {};
    assert.deepEqual([next, unseen], [[], undefined]);
  });

  it('adds nothing while the disks have room', () => {
    const { sized, explained } = answersTo(dumped(alike(6, [20, 25])));
    assert.deepEqual([sized.diskContents, explained.diskContents], [undefined, undefined]);
  });

  it('answers alike whether the other files come from the plan file or from pd-ctl @all', () => {
    const observed = 'observed: { storeUsed: 380 GiB, otherFiles: 470 GiB, nodes: { tikv: 6 } }';
    const [stated, measured] = [planned(6, observed), dumped(alike(6, [38, 47]))].map((files) => {
      const { sized, explained } = answersTo(files);
      return [
        sized.outcome.headline,
        sized.needs[0]?.count.mid,
        sized.diskContents,
        explained.outcome.headline,
      ];
    });
    assert.deepEqual(stated, measured);
  });

  it('puts the stated files only on the stores that were measured, so that the ordered stores are enough', () => {
    const observed = 'observed: { storeUsed: 380 GiB, otherFiles: 470 GiB, nodes: { tikv: 6 } }';
    const needed = sizeOf(planned(6, observed)).needs[0]?.count.mid ?? 0;
    assert.ok(needed > 6);
    assert.equal(sizeOf(planned(needed, observed)).diskContents, undefined);
  });

  for (const [settings, plan, named] of [
    ['', '', []],
    ['storage.reserve-space: 10GiB, raft-engine.purge-threshold: 15GiB', '', []],
    [
      'rocksdb.defaultcf.bottommost-level-compression: lz4',
      '',
      ['data rocksdb.defaultcf.bottommost-level-compression'],
    ],
    ['storage.reserve-space: 150GiB', '', ['placeholder storage.reserve-space']],
    ['raft-engine.purge-threshold: 100GiB', '', ['raft-log raft-engine.purge-threshold']],
    [
      '',
      'observed: { ingest: 10 MB/s }\nformulas: { gc_life_time: 72 h }',
      ['old-versions tidb_gc_life_time'],
    ],
  ] as const) {
    it(`names ${named[0] ?? 'no setting'} with {${settings}}`, () => {
      const sized = sizeOf(planned(3, `workload: { data: 3 TB }\n${plan}`, settings));
      assert.deepEqual(
        sized.diskContents?.settings.map(({ part, key }) => `${part} ${key}`),
        named,
      );
    });
  }
});
