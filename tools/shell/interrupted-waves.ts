/** `npm run test:shell`: the work of `maintenance` can be interrupted anywhere, and its mark agrees with its commands. */

import { strict as assert } from 'node:assert';
import { stopRefusals } from '#core/answers/actions/planned-stop/refusals';
import { translate } from '#core/base/messages/message';
import { tidbCluster } from '../../core/test/answers/change/moved-pods';
import { maintenanceOf, scriptsOf, tiupCluster } from '../../core/test/answers/maintenance/waves-of';
import { MockSite, type Shell, shells, tiupServers } from './mock-site';

const hosts = ['a', 'b', 'c'];
const forMs = 45 * 60_000;
const manifest = tidbCluster({ storageClassName: 'local-storage' });
const pods = Object.entries({ pd: 3, tikv: 3, tidb: 2 }).flatMap(([role, count]) =>
  Array.from({ length: count }, (_, at) => {
    const id = `orders-${role}-${at}`;
    return { id, role, address: `${id}.orders-${role}-peer.shop.svc:${role === 'pd' ? 2379 : 20160}` };
  }),
);

/** Each platform has its servers, and returns its file for the state of the mock. */
const platforms = {
  TiUP: { servers: tiupServers(hosts), file: () => tiupCluster(hosts), stops: /^stop .*:20160/ },
  Kubernetes: {
    servers: pods,
    file: ({ settings }: MockSite) =>
      settings.includes('paused') ? manifest.replace('\nspec:\n', '\nspec:\n  paused: true\n') : manifest,
    stops: /^restart .*tikv/,
  },
};

describe('interrupted maintenance', function () {
  this.timeout(0);
  for (const [name, { servers, file, stops }] of Object.entries(platforms)) {
    const planIn = (site: MockSite) =>
      maintenanceOf({ 'cluster.yaml': file(site), ...site.dumps() }, { forMs });

    // The user has evicted store 2 beforehand.
    for (const shell of Object.keys(shells) as Shell[])
      it(`ends as it began on ${name}, if ${shell} is killed at every change and ended after every step`, () =>
        new MockSite(servers, { 'evicted-2': '', fragile: '' }).during((site) => {
          const before = site.settings;
          const [setup = '', ...steps] = scriptsOf(planIn(site).waves);
          assert.doesNotMatch(site.paste(shell, [setup]).output, /not found|did not answer/);
          assert.deepEqual(site.changes, []);
          let kills = 0;
          for (const step of steps) while (site.paste(shell, [setup, step]).isKilled) kills++;
          const changes = [...new Set(site.changes)];
          assert.equal(kills, changes.length);
          assert.equal(changes.filter((change) => stops.test(change)).length, 3);
          assert.deepEqual(
            changes.filter((change) => /^(?:evict|return|set)/.test(change)),
            ['set 70m', 'evict 1', 'return 1', 'evict 3', 'return 3', 'set 30m'],
          );
          assert.deepEqual(site.settings, before);
        }));

    it(`names each leftover on ${name} after any step, with a command that undoes it`, () =>
      new MockSite(servers).during((site) => {
        const [setup = '', ...steps] = scriptsOf(planIn(site).waves);
        const isLeftover = (setting: string) => /^(?:evicted|paused|down-time (?!30m))/.test(setting);
        const seen = new Set<string>();
        for (const step of steps) {
          site.paste('dash', [setup, step]);
          const leftovers = site.settings.filter(isLeftover);
          for (const one of leftovers) seen.add(one);
          const undoing = planIn(site).next.flatMap(({ isVital, commands }) => (isVital ? commands : []));
          const state = Object.fromEntries(leftovers.map((one) => [...one.split(' '), ''].slice(0, 2)));
          new MockSite(servers, state).during((copy) => {
            copy.paste('dash', undoing);
            assert.equal(copy.changes.length, leftovers.length, undoing.join('\n'));
            assert.deepEqual(copy.settings.filter(isLeftover), []);
          });
        }
        assert.equal(seen.size, name === 'TiUP' ? 4 : 5);
      }));
  }

  it('leaves the eviction of an unfinished wave to the user, if the second plan has seen it', () =>
    new MockSite(platforms.TiUP.servers).during((site) => {
      const plan = () => scriptsOf(maintenanceOf({ 'a.yaml': tiupCluster(hosts), ...site.dumps() }).waves);
      const [setup = '', stop = '', , start = ''] = plan();
      site.paste('bash', [setup, stop, start.replace(/ &&\s*own_evictions.*/, '')]);
      site.paste('bash', plan());
      assert.deepEqual(
        site.settings.filter((one) => !one.startsWith('.')),
        ['evicted-1', 'down-time 30m0s'],
      );
    }));
});

/** A state of the mock in which machine a may not stop, what `--down` says of it, and the mark of a plan that knows it. */
type Row = readonly [state: readonly string[], down: readonly string[], mark: string];

const refusedIn: Record<keyof typeof stopRefusals, Row> = {
  memberDown: [['off-c:2379'], ['pd=c:2379'], 'failed'],
  noPdMajority: [['off-c:2379'], ['pd=c:2379'], 'failed'],
  serverDown: [['off-b:4000', 'off-c:4000'], ['tidb=b:4000', 'tidb=c:4000'], 'failed'],
  storeDown: [['off-c:20160'], [], 'failed'],
  noMajority: [['busy-3'], [], 'unknown'],
  evicted: [['evicted-3'], [], 'warning'],
  leadersStay: [['pinned'], [], 'warning'],
};

describe('the mark and the commands of maintenance', function () {
  this.timeout(0);
  for (const [id, { what, says }] of Object.entries(stopRefusals)) {
    const [names, down, mark] = refusedIn[id as keyof typeof stopRefusals];
    it(`both test ${id}`, () =>
      new MockSite(tiupServers(hosts), Object.fromEntries(names.map((name) => [name, '']))).during((site) => {
        const files = { 'topology.yaml': tiupCluster(hosts) };
        const hasStopped = () => site.changes.some((change) => change.startsWith('stop'));
        const { output } = site.paste('dash', scriptsOf(maintenanceOf(files, { stop: ['a'] }).waves));
        assert.ok(output.includes(translate(says, 'en')), output);
        assert.ok(!hasStopped());
        const { outcome, waves } = maintenanceOf({ ...files, ...site.dumps() }, { stop: ['a'], down });
        assert.equal(outcome.conditions.find((one) => one.what === what)?.status, mark);
        // A script goes on after a warning, so the steps must then pass.
        if (mark !== 'warning') return;
        site.paste('dash', scriptsOf(waves));
        assert.ok(hasStopped());
      }));
  }
});
