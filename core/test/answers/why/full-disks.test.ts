import { strict as assert } from 'node:assert';
import { check, size, why } from '#core/index';
import { composeScreen, type Summary, sizeSummary, whySummary } from '#core/present';
import { zoned } from '../../cluster-of';
import { withDumps } from '../../dumps';

const english = { language: 'en' } as const;

/** The figures of pingcap/tidb#58445: TiKV counts 729 of 759 GiB as used. */
function filesWith(settings: string) {
  const stores = [1, 2, 3].map((id) => ({
    store: { id, address: `10.0.${id}.1:20160`, state_name: 'Up', version: '8.5.1' },
    status: { capacity: '759GiB', available: '30GiB', used_size: '729GiB', region_count: 900 },
  }));
  return withDumps([
    { path: 'topology.yaml', text: zoned(3, 1).replace('server_configs:', `$&\n  tikv: { ${settings} }`) },
    { path: 'state/store.json', text: JSON.stringify({ count: stores.length, stores }) },
  ]);
}

const firstScreen = (summary: Summary) => JSON.stringify(composeScreen(summary, 'en', 'first'));

const commands: Readonly<
  Record<'why' | 'why --store' | 'size' | 'check', (files: ReturnType<typeof filesWith>) => string | false>
> = {
  why: (files) => {
    const answer = why(files);
    return answer.ok && firstScreen(whySummary(answer.result, english));
  },
  'why --store': (files) => {
    const answer = why(files, { store: '2' });
    return answer.ok && firstScreen(whySummary(answer.result, english));
  },
  size: (files) => {
    const answer = size(files);
    return answer.ok && firstScreen(sizeSummary(answer.result, english));
  },
  check: (files) => {
    const answer = check(files);
    const findings = answer.ok ? answer.result.files.flatMap((file) => file.findings) : [];
    return findings.find(({ code }) => code === 'state/low-space')?.message ?? false;
  },
};

describe('disks that TiKV counts as full', () => {
  const blobs = 'rocksdb.defaultcf.titan.blob-file-compression';
  const last = 'rocksdb.writecf.bottommost-level-compression';
  const levels = 'rocksdb.defaultcf.compression-per-level';
  const none = `${levels}: ["no", "no", "no", "no", "no", "no", "no"]`;
  // Each command meets the first two settings. `size` searches for remedies, so the quicker ones take the others.
  const quick = ['why', 'why --store', 'check'] as const;
  for (const [settings, off, names = quick] of [
    ['', undefined, [...quick, 'size']],
    [`${blobs}: "no"`, blobs, [...quick, 'size']],
    [`${blobs}: lz4`, undefined],
    [`${blobs}: "no", rocksdb.titan.enabled: false`, undefined],
    [`${last}: "no"`, last],
    // The last level has a codec of its own, unless that is disabled.
    [none, undefined],
    [`${none}, rocksdb.defaultcf.bottommost-level-compression: disable`, levels],
  ] as const)
    for (const command of names)
      it(`${command} asks for df before a drop, and names ${off ?? 'no setting'} for {${settings}}`, () => {
        const screen = commands[command](filesWith(settings));
        assert.ok(screen);
        const [df, drop] = [screen.search(/check with `df`/i), screen.search(/drop or truncate/i)];
        if (command === 'size') assert.deepEqual([df >= 0, drop], [off !== undefined, -1]);
        else assert.ok(df >= 0 && df < drop, screen);
        if (off === undefined) assert.doesNotMatch(screen, /compression off/);
        else assert.ok(screen.includes(off.slice(off.lastIndexOf('.') + 1)), screen);
      });
});
