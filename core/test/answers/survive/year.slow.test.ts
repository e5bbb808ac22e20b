import { randomStream } from '#core/base/random';
import { assertNear, hourMs, pdCount, topologyOf, yearHours, yearOf } from './year';

describe('a year of failures', () => {
  for (const [zones, hosts, replicas, hostRate, zoneRate, tag] of [
    [3, 1, 3, 4, 0, ''],
    [5, 1, 3, 4, 0, ''],
    [3, 3, 3, 2, 1, ''],
    [7, 1, 5, 8, 0, ' @all'],
  ] as const)
    it(`agrees with a Monte Carlo simulation of ${replicas} replicas on ${zones} × ${hosts} machines${tag}`, () => {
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
