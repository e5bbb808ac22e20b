import { strict as assert } from 'node:assert';
import fc from 'fast-check';
import { LineIndex } from '#core/base/text/tree/lines';
import type { LongText } from '#core/base/text/tree/long-text';
import { type Dump, readDump } from '#core/input/formats/pd/dump';
import { regionAt, regionsOf } from '#core/input/formats/pd/region-at';
import { runs } from '../../../../../tools/mocha/runs';

/** The text cut at these places, as a host gives it that reads a file piece by piece. */
function inPieces(text: string, cuts: readonly number[]): LongText {
  const places = [...new Set(cuts.map((cut) => cut % text.length)), text.length].sort((a, b) => a - b);
  return {
    *from(offset) {
      let from = offset;
      for (const to of places) {
        if (to <= from) continue;
        yield text.slice(from, to);
        from = to;
      }
      return undefined;
    },
  };
}

/** All that a dump tells, with lines and characters for its places. */
function toldBy({ contents, findings }: Dump, lines: LineIndex) {
  const regions = contents?.kind === 'regions' ? contents.regions : undefined;
  const columns = regions && [regions.ids, regions.offsets, regions.starts, regions.stores, regions.roles];
  return {
    columns: columns?.map((column) => [...column]),
    regions: regions && [...regionsOf(regions)],
    byRow: regions && Array.from(regions.ids, (_, row) => regionAt(regions, row)),
    findings: findings.map(({ code, message, at }) => [code, message.args, lines.range(at.from, at.to)]),
  };
}

const peer = fc.record(
  {
    id: fc.nat(99),
    store_id: fc.integer({ min: 1, max: 5 }),
    role_name: fc.constantFrom('Voter', 'Learner'),
  },
  { requiredKeys: ['store_id'] },
);
const region = fc.record(
  {
    id: fc.nat(30),
    start_key: fc.constantFrom('', '7480', 'a "quoted" \\ key', 'ключ', '{', '}', '}{'),
    peers: fc.array(peer, { maxLength: 4 }),
    leader: peer,
    down_peers: fc.constantFrom(null, [{ down_seconds: 12.5, peer: { id: 3, store_id: 2 } }]),
    cpu_usage: fc.constantFrom(0, -1.5e-7, true, null),
  },
  { requiredKeys: ['id', 'peers'] },
);

describe('a dump of Regions that is read in pieces', () => {
  const listWith = (second: string) =>
    `{"count": 3, "regions": [\n{"id": 1, "peers": [{"store_id": 1}]},\n${second},\n{"id": 3}\n]}`;
  const readByCharacter = (text: string) =>
    readDump(
      'region.json',
      text.slice(0, text.indexOf('\n')),
      inPieces(
        text,
        Array.from(text, (_, at) => at),
      ),
    );

  for (const [second, id, startKey] of [
    ['{"id": 2, "start_key": "{"}', 2, '{'],
    ['{"id": 2, "start_key": "}"}', 2, '}'],
    ['{"id": "2", "start_key": "\\"}{"}', 2, '"}{'],
    // 2^53 + 1 is rounded to the nearest number that JavaScript has.
    ['{"id": 9007199254740993}', 2 ** 53, ''],
  ] as const)
    it(`reads ${second} and its neighbours`, () => {
      const text = listWith(second);
      for (const dump of [readDump('region.json', text), readByCharacter(text)])
        assert.deepEqual(
          toldBy(dump, new LineIndex(text)).regions?.map((one) => [one.id, one.startKey]),
          [
            [1, ''],
            [id, startKey],
            [3, ''],
          ],
        );
    });

  // `^` marks the fault.
  for (const second of [
    '{"id": 2 ^"peers": []}',
    '{"peers": [{"id": ^02}]}',
    '{"id": 2,^}',
    '{"start_key": ^"74\n80"}',
  ])
    it(`points at the fault in ${JSON.stringify(second)}`, () => {
      const text = listWith(second.replace('^', ''));
      for (const { findings } of [readDump('region.json', text), readByCharacter(text)])
        assert.deepEqual(
          findings.map(({ at }) => at.from),
          [listWith(second).indexOf('^')],
        );
    });

  it('gives the same result for any piece size, also if it is truncated or not JSON', () => {
    const style = fc.constantFrom(undefined, 2);
    const cuts = fc.array(fc.nat(5000), { maxLength: 30 });
    fc.assert(
      fc.property(
        fc.array(region, { maxLength: 6 }),
        style,
        cuts,
        fc.option(fc.nat(5000)),
        fc.option(fc.nat(5000)),
        (regions, indent, places, end, stray) => {
          const whole = JSON.stringify({ count: regions.length, regions }, undefined, indent);
          const head = whole.indexOf('[') + 1;
          // What the file is, its head says.
          const behind = (place: number) => head + (place % (whole.length - head));
          const damaged =
            stray === null ? whole : `${whole.slice(0, behind(stray))}?${whole.slice(behind(stray) + 1)}`;
          const text = end === null ? damaged : damaged.slice(0, behind(end));
          const pieces = inPieces(text, places);
          const start = text.slice(0, head);
          assert.deepEqual(
            toldBy(readDump('region.json', start, pieces), new LineIndex(start, pieces)),
            toldBy(readDump('region.json', text), new LineIndex(text)),
          );
        },
      ),
      { seed: 1, ...runs(1000) },
    );
  });
});
