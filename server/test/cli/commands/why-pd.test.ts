import { strict as assert } from 'node:assert';
import { type Reply, serve } from '../../import/servers/http';
import { madeUpPd } from '../../import/servers/made-up-pd';
import { runInProcess } from '../in-process';

const stores = [1, 2, 3].map((id) => ({
  store: { id, address: `10.0.${id}.1:20160`, state_name: 'Up' },
  status: { region_count: 90, leader_count: id === 1 ? 0 : 45 },
}));
/** A PD that evicts the leaders of store 1. */
const evicting: Record<string, unknown> = {
  'stores?state=0&state=1&state=2': { count: 3, stores },
  config: {
    replication: { 'max-replicas': 3 },
    schedule: {
      'schedulers-v2': ['balance-leader', 'balance-region', 'hot-region', 'evict-leader'].map((type) => ({
        type,
      })),
    },
  },
  schedulers: ['evict-leader-scheduler'],
  'scheduler-config/evict-leader-scheduler/list': { 'store-id-ranges': { 1: [] } },
};
const fails = () => ({ status: 500, body: 'busy' });

async function ask(changedPath: RegExp, change: (body: string) => Reply, ...flags: string[]) {
  const pd = await serve((request, response) => {
    const path = request.url?.replace('/pd/api/v1/', '') ?? '';
    const reply =
      path in evicting ? { body: JSON.stringify(evicting[path]) } : madeUpPd(90)(request, response);
    return changedPath.test(path) ? change(reply?.body ?? '') : reply;
  });
  const args = ['why', '--pd', pd.url, '--format', 'json', ...flags];
  const { out, err } = await runInProcess({ args, cwd: process.cwd(), env: {} }).finally(pd.close);
  return out === '' ? err : JSON.stringify(JSON.parse(out));
}
const statusOf = (cause: string, answer: string) =>
  new RegExp(`"id":"${cause}".*?"status":"(.*?)"`).exec(answer)?.[1];

describe('why --pd', () => {
  for (const [path, command] of [
    [/^members/, 'member'],
    [/^config$/, 'config show all'],
    [/^schedulers$/, 'scheduler show'],
    [/^regions\/key/, 'region'],
  ] as const)
    it(`finds the cause without ${command}, and names the gap`, async () => {
      const answer = await ask(path, fails);
      assert.equal(statusOf('evict-leader', answer), 'found');
      assert.ok(answer.includes(`did not send what \`pd-ctl ${command}\` shows`));
    });

  it('refuses without any list of nodes', async () => {
    assert.match(await ask(/^stores/, fails), /^regionwise: .*pd-ctl store.*500/);
  });

  it('answers beside a topology without the stores, but gives no ✓', async () => {
    const answer = await ask(/^stores/, fails, 'samples/six-stores/topology.yaml');
    assert.match(answer, /"outcome":\{"status":"(?!ok).*did not send what `pd-ctl store`/);
  });

  it('rules out no scheduler while PD lists none', async () => {
    const answer = await ask(/^schedulers$/, () => ({ body: '[]' }));
    for (const cause of ['evict-leader', 'balance-leader-off'])
      assert.equal(statusOf(cause, answer), 'unseen');
    assert.match(answer, /PD lists no schedulers/);
  });

  for (const flags of [[], ['--region', '10'], ['--store', '1']])
    it(`sees no lost quorum in Regions that have not reported ${flags.join(' ')}`, async () => {
      const withoutLeaders = (body: string) => ({ body: body.replace(/"leader":\{.*?\}/g, '"leader":{}') });
      const answer = await ask(/^regions\/key/, withoutLeaders, ...flags);
      assert.match(answer, /Ask again in 5 min/);
      assert.doesNotMatch(answer, /no quorum|without a quorum|recreate|unsafe|"status":"failed"/);
    });
});
