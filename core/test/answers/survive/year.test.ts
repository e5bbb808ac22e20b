import assert from 'node:assert/strict';
import { design, simulate } from '#core/index';
import { zoned } from '../../cluster-of';
import { stated } from '../../stated';
import { assertNear, filesOf, hourMs, resultOf, topologyOf, yearHours, yearOf } from './year';

describe('a year of failures', () => {
  // A machine is down for this fraction of the time.
  const down = (0.5 * 24) / yearHours;
  const hostRates = 'failures: { host: 0.5/year, repair: 24 h }';
  for (const [title, text, plan, share, cause] of [
    [
      '1 replica on 3 machines',
      topologyOf(3, 1, 1),
      hostRates,
      3 * down,
      'data offline after losing one host',
    ],
    [
      '3 replicas on 3 machines',
      topologyOf(3, 1, 3),
      hostRates,
      3 * down ** 2,
      'data offline after losing 2 hosts',
    ],
    [
      '5 replicas on 5 machines',
      topologyOf(5, 1, 5),
      hostRates,
      10 * down ** 3,
      'data offline after losing 3 hosts',
    ],
    [
      '7 replicas on 7 machines @all',
      topologyOf(7, 1, 7),
      hostRates,
      35 * down ** 4,
      'data offline after losing 4 hosts',
    ],
    [
      '5 replicas with 3 PD',
      zoned(5, 1, { 'replication.max-replicas': 5 }),
      hostRates,
      3 * down ** 2,
      'no PD majority after losing 2 hosts',
    ],
    [
      '3 disks',
      zoned(3, 1),
      hostRates.replace('host', 'disk'),
      3 * down ** 2,
      'data offline after losing 2 disks',
    ],
    [
      '3 zones',
      zoned(3, 2),
      hostRates.replace('host', 'zone'),
      3 * down ** 2,
      'data offline after losing 2 zones',
    ],
    [
      '30 machines that PD does not repair',
      topologyOf(3, 10, 3, { 'schedule.replica-schedule-limit': '0' }),
      hostRates,
      300 * down ** 2,
      'data offline after losing 2 hosts',
    ],
    ['a rate of zero', zoned(3, 1), hostRates.replace('0.5', '0'), 0, undefined],
  ] as const)
    it(`gives the binomial outage for ${title}`, () => {
      const year = yearOf(text, plan);
      assertNear(year?.outageMs, share * yearHours * hourMs, 0.04);
      assert.equal(year?.causes[0]?.what, cause);
    });

  it('is compared for three and five replicas in a design @all', () => {
    const result = resultOf(
      design([{ path: 'a.plan.yaml', text: `workload: { data: 100 GB }\n${hostRates}` }]),
    );
    assert.ok(result.designs.every(({ yearly }) => yearly?.outageMs));
    assert.match(stated(result), /with 3 replicas and .* with 5 replicas/);
  });

  it('assumes no rate', () => assert.equal(yearOf(zoned(3, 1), ''), undefined));

  for (const [failures, caveat] of [
    ['host: 1/year', /needs `failures.repair`/],
    ['host: often, zone: 1/year, repair: 1 h', /failures.host on line 2/],
    ['rack: 1/year, repair: 1 h', /leaves out `failures.rack`/],
  ] as const)
    it(`says why the outage is unknown with ${failures}`, () => {
      const year = yearOf(
        zoned(3, 1, { 'replication.location-labels': '[zone, host, rack]' }),
        `failures: { ${failures} }`,
      );
      assert.equal(year?.outageMs, null);
      assert.match(year.caveats.join(), caveat);
    });

  it('counts a store as missing for as long as `simulate` takes to rebuild it', () => {
    const text = zoned(3, 4);
    const plan = 'workload: { data: 3 TB }\nfailures: { disk: 0.01/year, repair: 240 h }';
    const rebuildMs = resultOf(simulate(filesOf(text, plan), { fail: 'host=z1h2' })).repair?.endsMs ?? 0;
    // Each of 12 disks has 8 partners in other zones. The outage lasts until the first disk is back.
    const outages = (12 * 0.01 * 8 * 0.01 * rebuildMs) / (yearHours * hourMs);
    assertNear(yearOf(text, plan)?.outageMs, outages * (240 * hourMs - rebuildMs / 2), 0.15);
  });
});
