import { strict as assert } from 'node:assert';
import { simulate } from '#core/commands/simulate';
import { survive } from '#core/commands/survive';
import { composeScreen, simulateSummary } from '#core/present';
import type { InputFile } from '#core/workspace/files';
import { type Linked, linkedFilesOf, threeSites } from './linked';

const options = { language: 'en' } as const;
const minute = 60_000;

/** Gives every TiKV `pd.enable-forwarding`. */
const withStoresForwarding = (files: InputFile[]) =>
  files.map((file) => ({
    ...file,
    text: file.text.replace('server_configs:', 'server_configs:\n  tikv: { pd.enable-forwarding: true }'),
  }));
const filesWith = (changes: Partial<Linked>) => linkedFilesOf({ ...threeSites, ...changes });

function simulated(files: InputFile[], fail: string, more = {}) {
  const answer = simulate(files, { ...options, fail, seed: 1, ...more });
  assert.ok(answer.ok);
  const screen = JSON.stringify(composeScreen(simulateSummary(answer.result, options), 'en', 'first'));
  return { ...answer.result, screen };
}

function linkOf(files: InputFile[], between: string) {
  const answer = survive(files, { ...options, require: 'link' });
  assert.ok(answer.ok);
  return answer.result.links.find((one) => one.between === between) ?? assert.fail(between);
}

describe('the repair during the cut of z1:z2', () => {
  const files = filesWith({ forwards: true });
  const rows = [
    ['the cut ends before max-store-down-time', files, { healsMs: 20 * minute }, /not needed/],
    ['PD’s leader is at one end', files, { healsMs: 180 * minute, pdLeader: 'z1' }, /starts after 30 min/],
    ['any member may lead PD', files, {}, /may start after 30 min/],
    ['PD’s leader hears both ends', files, { pdLeader: 'z3' }, /catch up/],
    ['the stores forward their reports', withStoresForwarding(files), { pdLeader: 'z1' }, /catch up/],
  ] as const;
  for (const [name, some, more, repair] of rows)
    it(`is ${repair} if ${name}`, () => {
      const { screen } = simulated(some, 'link=z1:z2', more);
      assert.match(screen, repair);
      assert.equal(/starts to rebuild/.test(screen), /30 min/.test(repair.source));
    });
});

describe('the detour around the cut link z1:z2', () => {
  // The application in z1 sends about 100 Mbit/s to each other zone. Nothing else loads z2:z3 much.
  const rows = [
    ['30 Mbit/s', true, 'warning'],
    ['10 Gbit/s', true, 'ok', ' @all'],
    ['30 Mbit/s', false, 'failed', ' @all'],
  ] as const;
  for (const [bandwidth, forwards, status, tier = ''] of rows)
    it(`is ${status} over ${bandwidth} ${forwards ? 'with' : 'without'} forwarding${tier}`, () => {
      const network = { links: [{ between: ['z2', 'z3'], bandwidth }] };
      const files = filesWith({ forwards, plan: { workload: { qps: 10_000, zone: 'z1' }, network } });
      const run = simulated(files, 'link=z1:z2');
      assert.deepEqual([linkOf(files, 'z1:z2').status, run.outcome.status], [status, status]);
      // Without forwarding, the advice to turn it on names the link.
      assert.equal(/link between z2 and z3 needs/.test(run.screen), status !== 'ok');
    });
});

describe('the cut between the centres of DR auto-sync', () => {
  const filesFor = (plan = {}) => filesWith({ sites: 2, placement: 'dr-auto-sync', plan });

  // PD waits 60 s for the stores and checks twice more, and requests retry within 20 s.
  for (const [rto, status, tier = ''] of [
    ['30s', 'failed', ' @all'],
    ['90s', 'failed'],
    ['2m', 'ok'],
  ])
    it(`is ${status} with rto: ${rto}${tier}`, () => {
      const files = filesFor({ objectives: { rto } });
      const link = linkOf(files, 'z1:z2');
      assert.deepEqual([link.status, link.effect], [status, 'writes pause for 80 s']);
      assert.equal(simulated(files, 'link=z1:z2').outcome.status, status);
    });

  it('says on the first screen that the mode is async, and advises no new node', () => {
    const { screen, verdict } = simulated(filesFor(), 'link=z1:z2');
    assert.match(screen, /changed to async/);
    assert.doesNotMatch(JSON.stringify(verdict.next), /scale-out|replace|add a store/i);
  });

  // With a PD at a third site, which reaches both centres, the cut isolates no site.
  const withThirdSite = filesFor({ workload: { zone: 'z1' } }).map((file) => ({
    ...file,
    text: file.text.replace(/(10\.0\.1\.12:\s+labels:\s+zone:) z1/, '$1 z3'),
  }));
  for (const [name, files] of [
    ['isolates the DR centre', filesFor()],
    ['isolates no site', withThirdSite],
  ] as const)
    for (const [healsMs, wanted] of [
      [minute / 2, 'sync'],
      [10 * minute, 'sync async_wait async sync_recover sync'],
      [180 * minute, 'sync async_wait async sync_recover sync'],
      [undefined, 'sync async_wait async'],
    ] as const)
      it(`goes through ${wanted} if it ${name} for ${healsMs ?? 'endless'} ms`, () => {
        const { drAutoSync, screen } = simulated(files, 'link=z1:z2', { pdLeader: 'z1', healsMs });
        const states = drAutoSync?.states ?? [];
        assert.equal(states.map(({ state }) => state).join(' '), wanted);
        // PD waits 60 s for the stores, and those of the primary centre confirm with their next heartbeat.
        assert.deepEqual(
          states.slice(1, 3).map(({ tMs }) => tMs),
          wanted === 'sync' ? [] : [60_000, 70_000],
        );
        assert.equal(/changed to async/.test(screen), wanted !== 'sync');
        assert.equal(/not needed/.test(screen), healsMs !== undefined && healsMs < 30 * minute);
      });

  it('blocks writes if the DR stores still report through a PD at a third site', () => {
    const statusOf = (some: InputFile[]) => simulated(some, 'link=z1:z2', { pdLeader: 'z1' }).cut?.status;
    assert.deepEqual([withThirdSite, withStoresForwarding(withThirdSite)].map(statusOf), ['ok', 'failed']);
  });
});
