import { strict as assert } from 'node:assert';
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import fc from 'fast-check';
import { cached } from '#core/base/collections/maps';
import { analyse } from '#core/check/analyse';
import { checkedFilesOf } from '#core/check/check';
import { costlyRuns, someOf } from '../../../tools/mocha/runs';

/** Faults that their own lines show: no setting elsewhere brings them or takes them away. */
const planted = {
  '  - host: ': '    prot: 1',
  '  tikv:': '    log.levle: info',
  '  pd:': '    scedule.x: 1',
};
const codes = ['tiup/unknown-field', 'operator/unknown-field', 'config/unknown-key'];

const samples = readdirSync('samples', { recursive: true, encoding: 'utf8' })
  .filter((path) => !path.startsWith('changes'))
  .filter((name) => name.endsWith('topology.yaml'))
  .map((name) => plant(readFileSync(join('samples', name), 'utf8')));

const small = plant(`server_configs:
  tikv:
    log.level: warn
  pd:
    replication.max-replicas: 3
pd_servers:
  - host: 10.0.0.9
tikv_servers:
  - host: 10.0.0.1
  - host: 10.0.0.2
  - host: 10.0.0.3
`);

function plant(text: string): string {
  return text
    .split('\n')
    .flatMap((line) => {
      const fault = Object.entries(planted).find(([head]) => line.startsWith(head))?.[1];
      return fault === undefined || line.includes('{') ? [line] : [line, fault];
    })
    .join('\n');
}

/** Of each line, the line at which its block begins: a key at the margin. */
function blocksOf(lines: readonly string[]): readonly number[] {
  let head = 0;
  return lines.map((line, index) => {
    if (/^[A-Za-z]/.test(line)) head = index;
    return head;
  });
}

const findings = (text: string, withoutSamples = false): ReadonlySet<string> => {
  const analysis = analyse([{ path: 'topology.yaml', text }], { language: 'en', withoutSamples });
  // No test reads the fixes, so their edits are not checked.
  const [file] = checkedFilesOf(analysis, new Map());
  const found = file?.findings.filter(({ code }) => codes.includes(code)) ?? [];
  return new Set(
    found.flatMap(({ code, range, related }) =>
      [{ range }, ...related.filter(({ repeat }) => repeat)].map(
        (place) => `${place.range.start.line} ${code}`,
      ),
    ),
  );
};

const known = new Map<string, ReadonlySet<string>>();

/** Returns the findings of a text before the typing. With few of them, there would be little to lose. */
function findingsBefore(text: string): ReadonlySet<string> {
  const found = cached(known, text, () => findings(text));
  assert.ok(found.size > 5, text);
  return found;
}

/** What was told outside the block of the line, and is no longer when the line ends after `length` letters. */
function lost(text: string, index: number, length: number): string[] {
  const lines = text.split('\n');
  const blocks = blocksOf(lines);
  const half = lines.with(index, (lines[index] ?? '').slice(0, length)).join('\n');
  const after = findings(half);
  return [...findingsBefore(text)].filter((found) => {
    return blocks[Number(found.split(' ')[0])] !== blocks[index] && !after.has(found);
  });
}

/** A manifest with faults of its fields and of its TOML, in texts of each style. */
const manifest = `apiVersion: pingcap.com/v1alpha1
kind: TidbCluster
metadata:
  name: orders
spec:
  version: v8.5.0
  pd:
    replicas: 3
    requests:
      storage: 20Gi
    replcas: 3
    config: |
      lease = 3
      [replication]
      max-replica = 3
      location-labels = ["zone", "host"]
      [schedule]
      leader-limit = 4
  tikv:
    replicas: 3
    requests:
      storage: 100Gi
    storageClas: fast
    config: |
      [raftstore]
      apply-pool-sise = 4
      store-pool-size = 2

      [storage.block-cache]
      capacity = "1GB"
      capasity = "1GB"
    mountClusterClient: 1
  tidb:
    replicas: 2
    config: |
      [log]
      levle = "info"
      level = "info"
`;

/** Lines with nothing below them: what else the file says does not depend on them. */
function leavesOf(lines: readonly string[]): readonly number[] {
  const isLeaf = (line: string, next: string | undefined) =>
    /^ +[\w-]+ ?[:=] ?[^|]+$/.test(line) && !line.endsWith(':') && !isDeeper(next ?? '', line);
  return lines.flatMap((line, index) => (isLeaf(line, lines[index + 1]) ? [index] : []));
}

function isDeeper(next: string, line: string): boolean {
  const indent = (of: string) => of.length - of.trimStart().length;
  return indent(next) > indent(line);
}

const oneOf = (texts: readonly string[]) => fc.nat().map((at) => texts[at % texts.length] ?? '');

describe('a half-typed line', () => {
  it('keeps the findings of other blocks', () => {
    const typed = fc.record({ text: oneOf(samples), line: fc.nat(), length: fc.nat() });
    fc.assert(
      fc.property(typed, ({ text, line, length }) => {
        const lines = text.split('\n');
        const index = line % lines.length;
        const letters = length % Math.max(1, lines[index]?.length ?? 0);
        assert.deepEqual(lost(text, index, letters), [], `${lines[index]?.slice(0, letters)}|`);
      }),
      { ...costlyRuns(300, 3), examples: [[{ text: small, line: 0, length: 6 }]] },
    );
  });

  it('keeps the findings of other lines if nothing is nested below it', () => {
    const typed = fc.record({
      text: oneOf([...samples, manifest]),
      leaf: fc.nat(),
      length: fc.nat(),
    });
    const leafOf = (line: string) =>
      leavesOf(manifest.split('\n')).indexOf(manifest.split('\n').indexOf(line));
    fc.assert(
      fc.property(typed, ({ text, leaf, length }) => {
        const lines = text.split('\n');
        const leaves = leavesOf(lines);
        const index = leaves[leaf % leaves.length] ?? 0;
        const line = lines[index] ?? '';
        const half = line.slice(0, line.length - 1 - (length % line.trimStart().length));
        const after = findings(lines.with(index, half).join('\n'));
        const gone = [...findingsBefore(text)].filter(
          (found) => !found.startsWith(`${index} `) && !after.has(found),
        );
        assert.deepEqual(gone, [], `${half}|`);
      }),
      {
        ...costlyRuns(300, 5),
        examples: [
          // The lines end as `replic`, `store-pool-size =` and `capacity = "1G`.
          [{ text: manifest, leaf: leafOf('    replicas: 3'), length: 4 }],
          [{ text: manifest, leaf: leafOf('      store-pool-size = 2'), length: 1 }],
          [{ text: manifest, leaf: leafOf('      capacity = "1GB"'), length: 1 }],
        ],
      },
    );
  });

  const lastLines = [...manifest.split('\n').entries()].slice(6);
  for (const [when, withoutSamples, ends] of [
    ['at the keystroke', true, lastLines],
    ['after the search for slips @all', false, someOf(lastLines, 6)],
  ] as const)
    it(`keeps the findings of the lines above if it ends the file, ${when}`, () => {
      const linesTold = (text: string) =>
        [...findings(text, withoutSamples)].map((found) => Number(found.split(' ')[0]));
      const told = linesTold(manifest);
      assert.ok(told.length > 5);
      for (const [index, line] of ends) {
        const half = [...manifest.split('\n').slice(0, index), line.slice(0, -2)].join('\n');
        const still = linesTold(half);
        assert.deepEqual(
          told.filter((at) => at < index && !still.includes(at)),
          [],
          half,
        );
      }
    });

  it('keeps the findings of later items if it is an unknown key without a value', () => {
    const text = samples.find((one) => one.includes('10.4.1.11')) ?? assert.fail();
    const lines = text.split('\n');
    for (const index of lines.flatMap((line, at) => (line === '    prot: 1' ? at : [])).slice(0, 6))
      assert.deepEqual(
        findings(lines.with(index, '    prot:').join('\n')),
        findingsBefore(text),
        `line ${index}`,
      );
  });

  it('keeps the findings of later items if it is the first item of a list', () => {
    const text =
      'pd_servers:\n  - host: 10.0.0.9\ntikv_servers:\n  - host: 10.0.0.1\n    port: 1\n  - host: 10.0.0.2\n    prot: 2\n';
    const typed = text.replace('  - host: 10.0.0.1', '  ');
    assert.deepEqual([...findings(text)], ['6 tiup/unknown-field']);
    assert.deepEqual([...findings(typed)], ['6 tiup/unknown-field']);
  });
});
