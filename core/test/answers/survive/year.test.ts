import assert from 'node:assert/strict';
import { randomStream } from '#core/base/random';
import { design, type Outcome, simulate, survive } from '#core/index';
import { zoned } from '../../cluster-of';

const [hourMs, yearHours] = [3_600_000, 8760];

function resultOf<Value>(answer: Outcome<Value>): Value {
  assert.ok(answer.ok);
  return answer.result;
}

const filesOf = (text: string, plan: string) => [
  { path: 'topology.yaml', text },
  { path: 'topology.plan.yaml', text: `version: v8.5.0\n${plan}\n` },
];
const yearOf = (text: string, plan: string) => resultOf(survive(filesOf(text, plan))).yearly;

function assertNear(actual: number | null | undefined, expected: number, tolerance: number): void {
  assert.ok(
    Math.abs((actual ?? Number.NaN) - expected) <= tolerance * expected,
    `${actual} is not near ${expected}`,
  );
}

/** Returns a topology with a PD on every machine of the first seven, so that the data decides most of the outage. */
function topologyOf(
  zones: number,
  hosts: number,
  replicas: number,
  settings: Record<string, string> = {},
): string {
  const members = Array.from(
    { length: pdCount(zones, hosts) },
    (_, index) => `  - host: 10.0.${(index % zones) + 1}.${Math.floor(index / zones) + 1}\n`,
  );
  return zoned(zones, hosts, { 'replication.max-replicas': replicas, ...settings }).replace(
    /(?<=pd_servers:\n).*(?=tidb_servers)/s,
    members.join(''),
  );
}
const pdCount = (zones: number, hosts: number) => Math.min(7, zones * hosts);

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
      '7 replicas on 7 machines',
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

  it('is compared for three and five replicas in a design', () => {
    const { designs, notes } = resultOf(
      design([{ path: 'a.plan.yaml', text: `workload: { data: 100 GB }\n${hostRates}` }]),
    );
    assert.ok(designs.every(({ yearly }) => yearly?.outageMs));
    assert.match(notes.join(), /with 3 replicas and .* with 5 replicas/);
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

  for (const [zones, hosts, replicas, hostRate, zoneRate] of [
    [3, 1, 3, 4, 0],
    [5, 1, 3, 4, 0],
    [3, 2, 3, 3, 0],
    [3, 3, 3, 2, 1],
    [7, 1, 5, 8, 0],
  ] as const)
    it(`agrees with a Monte Carlo simulation of ${replicas} replicas on ${zones} × ${hosts} machines`, () => {
      const settings = {
        'replication.isolation-level': 'zone',
        'schedule.max-store-down-time': `${rebuildHours}h`,
      };
      const plan = `workload: { data: 50 GB }\nfailures: { host: ${hostRate}/year, zone: ${zoneRate}/year, repair: ${repairHours} h }`;
      const expected = simulatedShare(zones, hosts, replicas, hostRate, zoneRate) * yearHours * hourMs;
      assertNear(yearOf(topologyOf(zones, hosts, replicas, settings), plan)?.outageMs, expected, 0.15);
    });
});

const [rebuildHours, repairHours] = [12, 48];

/**
 * Plays random failures against one Region for each possible placement, and returns the fraction of the time without
 * service. Machine `m` is in zone `m % zones`. A copy moves back as soon as its own machine returns.
 */
function simulatedShare(
  zones: number,
  hosts: number,
  replicas: number,
  hostRate: number,
  zoneRate: number,
): number {
  const random = randomStream(1, 'failures');
  const machines = Array.from({ length: zones * hosts }, (_, machine) => machine);
  const isApart = (copies: number[]) => new Set(copies.map((machine) => machine % zones)).size === replicas;
  const homes = Array.from({ length: 2 ** machines.length }, (_, bits) =>
    machines.filter((machine) => (bits >> machine) & 1),
  ).filter((copies) => copies.length === replicas && isApart(copies));
  const regions = homes.map((home) => ({ home, copies: home }));
  const rate = machines.length * hostRate + zones * zoneRate;
  const states = machines.map(() => ({ rebuildAt: 0, backAt: 0 }));
  let [now, failureAt, stoppedHours] = [0, 0, 0];
  const isUp = (machine: number) => (states[machine]?.backAt ?? 0) <= now;
  const hasMajority = (members: number[]) => 2 * members.filter(isUp).length > members.length;
  for (let failures = 0; failures < 15_000; ) {
    if (now === failureAt) {
      const [isZone, chosen] = [random.unit() * rate < zones * zoneRate, random.below(machines.length)];
      for (const [machine, state] of states.entries()) {
        if (isZone ? machine % zones !== chosen % zones : machine !== chosen) continue;
        if (isUp(machine)) state.rebuildAt = now + rebuildHours;
        state.backAt = now + repairHours;
      }
      failureAt -= (Math.log(1 - random.unit()) * yearHours) / rate;
      failures++;
    }
    const hasPd = hasMajority(machines.slice(0, pdCount(zones, hosts)));
    const overdue = machines.filter((machine) => !isUp(machine) && (states[machine]?.rebuildAt ?? 0) <= now);
    for (const region of regions) {
      if (!hasPd || !hasMajority(region.copies)) continue;
      if (region.home.every(isUp)) region.copies = region.home;
      for (const lost of overdue) {
        if (!region.copies.includes(lost)) continue;
        const others = region.copies.filter((machine) => machine !== lost);
        const spare = machines.find(
          (machine) => isUp(machine) && others.every((other) => other % zones !== machine % zones),
        );
        region.copies = [...others, spare ?? lost];
      }
    }
    let next = failureAt;
    for (const { rebuildAt, backAt } of states)
      if (backAt > now) next = Math.min(next, rebuildAt > now ? rebuildAt : backAt);
    if (!hasPd || !machines.slice(0, zones).some(isUp) || !regions.every(({ copies }) => hasMajority(copies)))
      stoppedHours += next - now;
    now = next;
  }
  return stoppedHours / now;
}
