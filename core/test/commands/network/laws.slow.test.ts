/** The laws of the waits, on drawn clusters with three to five sites. */

import { strict as assert } from 'node:assert';
import fc from 'fast-check';
import { wholeCluster } from '#core/commands/compare/files-to-write';
import { withEdits } from '#core/commands/compare/versions';
import { openToday, versionOf } from '#core/commands/open-proposal';
import { type InputFile, type NetworkResult, network } from '#core/index';
import { describeCluster } from '#core/model/description/describe';
import { meanWaitsOf, type Waits } from '#core/model/network/waits';
import { costlyRuns } from '../../../../tools/mocha/runs';
import { sitedFiles } from '../../model/network/sited';

const layouts = [
  ['a', 'b', 'c'],
  ['a', 'b', 'c', 'd'],
  ['a', 'b', 'c', 'd', 'e'],
  ['x/a', 'x/b', 'y/c', 'z/d'],
  ['x/a', 'x/b', 'y/c', 'y/d', 'z/e'],
];

const draws = fc.record({
  sites: fc.constantFrom<readonly string[]>(...layouts),
  replicas: fc.constantFrom(3, 5),
  /** The round trip of each pair of sites, in the order of `pairsOf`. */
  times: fc.array(fc.integer({ min: 1, max: 80 }), { minLength: 10, maxLength: 10 }),
  application: fc.constantFrom<string | undefined>(undefined, 'a', 'c'),
  pdLeader: fc.constantFrom<string | undefined>(undefined, 'a', 'b'),
  replicaRead: fc.constantFrom('leader', 'leader', 'follower', 'closest-replicas'),
});

type Draw = typeof draws extends fc.Arbitrary<infer Drawn> ? Drawn : never;

/** Two zones share a region, and neither the application nor PD's leader is in the middle. */
const uneven: Draw = {
  sites: ['x/a', 'x/b', 'y/c', 'z/d'],
  replicas: 3,
  times: [2, 30, 50, 32, 48, 70, 1, 1, 1, 1],
  application: 'a',
  pdLeader: 'b',
  replicaRead: 'leader',
};

const zoneOf = (site: string) => site.split('/').at(-1) ?? '';

const pairsOf = (zones: readonly string[]) =>
  zones.flatMap((one, index) => zones.slice(index + 1).map((other) => [one, other]));

function filesOf(draw: Draw, stated?: string, order = draw.sites): InputFile[] {
  const { sites, replicas, times, application, pdLeader, replicaRead } = draw;
  const links = pairsOf(sites.map(zoneOf)).map(
    (pair, at) => `{ between: [${pair}], roundTrip: ${times[at]} ms }`,
  );
  return sitedFiles({
    sites: order,
    plan: `workload: { replicaRead: ${replicaRead}${application ? `, zone: ${application}` : ''} }
network: { ${stated ?? `links: [${links.join(', ')}]`} }`,
    pd: [`replication.max-replicas: ${replicas}`],
    ...(pdLeader && { pdLeader }),
  });
}

function answerTo(files: readonly InputFile[]): NetworkResult {
  const answer = network(files);
  assert.ok(answer.ok);
  return answer.result;
}

/** Returns every wait of an answer by a name, in which `nameOf` replaces each site's name. */
function figuresOf({ sites, leaders }: NetworkResult, nameOf = (site: string) => site): Map<string, number> {
  return new Map([
    ...sites.flatMap(({ site, waits }) =>
      waits.flatMap(({ kind, ms }) =>
        Object.entries(ms).map(([end, value]) => [`${kind} from ${nameOf(site)}, ${end}`, value] as const),
      ),
    ),
    ...leaders.map(({ site, writeMs }) => [`write with the leaders in ${nameOf(site)}`, writeMs] as const),
  ]);
}

const tolerance = 1e-6;

function assertClose(got: number | undefined, wanted: number, what: string): void {
  assert.ok(Math.abs((got ?? Number.NaN) - wanted) < tolerance, `${what}: ${got} is not ${wanted}`);
}

function assertSame(got: Map<string, number>, wanted: Map<string, number>): void {
  assert.equal(got.size, wanted.size);
  for (const [name, ms] of wanted) assertClose(got.get(name), ms, name);
}

/** Asserts that an edit gives these waits, as a proposal and from the files that `compare --output` writes. */
function assertGives(files: readonly InputFile[], edit: string, promised: Waits): void {
  const today = openToday(files, { language: 'en' });
  assert.ok(today.ok);
  const edited = withEdits(today.result, [edit], 'en');
  assert.ok(edited.ok);
  const proposal = versionOf(today.result, edited.result);
  const proposed = meanWaitsOf(describeCluster(proposal.cluster, proposal.plan).network);
  const written = answerTo(wholeCluster(today.result, proposal, 'en').files).application;
  for (const waits of [proposed, written]) {
    assertClose(waits?.readMs, promised.readMs, `the read after ${edit}`);
    assertClose(waits?.writeMs, promised.writeMs, `the write after ${edit}`);
  }
}

describe('the waits on the network', () => {
  it('never get shorter if a link gets longer', () =>
    fc.assert(
      fc.property(draws, fc.nat(), fc.integer({ min: 1, max: 100 }), (draw, pick, moreMs) => {
        const longer = pick % pairsOf(draw.sites).length;
        const times = draw.times.map((ms, at) => (at === longer ? ms + moreMs : ms));
        const after = figuresOf(answerTo(filesOf({ ...draw, times })));
        for (const [name, ms] of figuresOf(answerTo(filesOf(draw))))
          assert.ok((after.get(name) ?? 0) > ms - tolerance, name);
      }),
      { ...costlyRuns(100, 2), examples: [[uneven, 1, 40]] },
    ));

  it('are the same for equal links and for one round trip between all zones and regions', () =>
    fc.assert(
      fc.property(draws, (draw) => {
        const [ms = 1] = draw.times;
        const byLinks = answerTo(filesOf({ ...draw, times: draw.times.map(() => ms) }));
        assertSame(
          figuresOf(byLinks),
          figuresOf(answerTo(filesOf(draw, `zone: ${ms} ms, region: ${ms} ms`))),
        );
      }),
      { ...costlyRuns(60, 2), examples: [[uneven]] },
    ));

  it('depend neither on the names of the sites nor on their order in the file', () =>
    fc.assert(
      fc.property(draws, (draw) => {
        const mirrored = (name: string) =>
          name.replace(/[a-e]/, (letter) => 'tsrqp'['abcde'.indexOf(letter)] ?? '');
        const sites = draw.sites.map(mirrored);
        const [application, pdLeader] = [draw.application, draw.pdLeader].map(
          (zone) => zone && mirrored(zone),
        );
        const renamed = filesOf({ ...draw, sites, application, pdLeader }, undefined, sites.toReversed());
        assertSame(figuresOf(answerTo(renamed)), figuresOf(answerTo(filesOf(draw)), mirrored));
      }),
      { ...costlyRuns(100, 2), examples: [[{ ...uneven, replicaRead: 'closest-replicas' }]] },
    ));

  it('are the sum of their hops, and lie within their range', () =>
    fc.assert(
      fc.property(draws, (draw) => {
        for (const { kind, ms, hops } of answerTo(filesOf(draw)).sites.flatMap(({ waits }) => waits)) {
          assertClose(
            hops.reduce((total, hop) => total + hop.ms, 0),
            ms.mid,
            kind,
          );
          assert.ok(ms.low > 0 && ms.low <= ms.mid && ms.mid <= ms.high, kind);
        }
      }),
      { ...costlyRuns(60, 2), examples: [[{ ...uneven, replicas: 5, replicaRead: 'follower' }]] },
    ));

  it('are those that the table of leaders and the advice promise, once the edit is made', () =>
    fc.assert(
      fc.property(draws, fc.nat(), (draw, pick) => {
        const files = filesOf(draw);
        const { leaders, advice } = answerTo(files);
        const row = leaders[pick % leaders.length];
        assert.ok(row && leaders.length === draw.sites.length);
        // Without `workload.zone`, the table leaves the application in place, and the edit lets it follow the leaders.
        if (draw.application !== undefined) assertGives(files, `leaders zone=${row.site}`, row);
        if (advice?.edit) assertGives(files, advice.edit, advice);
      }),
      { ...costlyRuns(150, 2), examples: [[uneven, 2]] },
    ));
});
