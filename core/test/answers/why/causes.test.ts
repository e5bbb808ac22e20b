import { strict as assert } from 'node:assert';
import { why } from '#core/index';

const usual = {
  capacity: '1TiB',
  available: '994GiB',
  used_size: '30GiB',
  leader_count: 200,
  region_count: 600,
  region_size: 57_600,
  uptime: '900h0m0s',
};

/** Returns the dump of four stores. The first has `state` and `odd`, and all have `shared`. */
function stores(odd: object, state = 'Up', shared = {}, labels: readonly object[] = []) {
  const list = [1, 2, 3, 4].map((id) => ({
    store: {
      id,
      address: `10.0.1.${id}:20160`,
      version: '8.5.0',
      state_name: id === 1 ? state : 'Up',
      labels: id === 1 ? labels : [],
    },
    status: { ...usual, ...shared, ...(id === 1 && odd) },
  }));
  return { store: { count: 4, stores: list } };
}

function answerOn(dumps: object, store?: string) {
  const answer = why(
    Object.entries(dumps).map(([name, json]) => ({
      path: `state/${name}.json`,
      text: JSON.stringify(json),
      state: true,
    })),
    store === undefined ? {} : { store },
  );
  assert.ok(answer.ok);
  return answer.result;
}

const causeIn = (dumps: object, id: string) =>
  answerOn(dumps).symptoms?.[0]?.causes.find((cause) => cause.id === id);

const peers = [1, 2].map((id) => ({ id: 10 + id, store_id: id }));
const twoPeers = {
  ...stores({}),
  region: { count: 1, regions: [{ id: 9, start_key: '', end_key: '', peers, leader: peers[0] }] },
  config: { schedule: { 'replica-schedule-limit': 0 }, replication: { 'max-replicas': 3 } },
};

const noLeaders = { leader_count: 0 };
const empty = { ...noLeaders, region_count: 0, region_size: 0 };
const described = (status: string, summary: string) => ({
  ...stores(noLeaders),
  'describe-balance-leader': { name: 'balance-leader-scheduler', status, summary },
});
const unrepaired = (hasRules: boolean) => ({
  ...stores({}, 'Offline'),
  config: {
    schedule: { 'enable-replace-offline-replica': 'false' },
    replication: { 'max-replicas': 3, 'enable-placement-rules': String(hasRules) },
  },
});

describe('the causes that no recording has', () => {
  for (const [id, status, when, dumps] of [
    ['hidden-pause', 'unseen', 'without PD’s report', stores(noLeaders)],
    ['hidden-pause', 'found', 'at the limit', described('pending', 'balance-leader-scheduler reach limit')],
    [
      'hidden-pause',
      'unseen',
      'behind older reasons',
      described('pending', '1 store(s) StoreRejectLeader; '),
    ],
    ['hidden-pause', 'ruled-out', 'while leaders move', described('scheduling', '')],
    ['just-restarted', 'found', 'after ten seconds', stores({ ...noLeaders, uptime: '10s' })],
    ['just-restarted', 'ruled-out', 'after weeks', stores(noLeaders)],
    ['empty-regions', 'found', 'at 1 MiB each', stores(empty, 'Up', { region_size: 600 })],
    ['empty-regions', 'ruled-out', 'at 96 MiB each', stores(empty)],
    ['snapshots-stuck', 'found', 'on a busy store', stores({ ...empty, is_busy: true })],
    ['snapshots-stuck', 'found', 'if all targets are busy', stores({}, 'Offline', { is_busy: true })],
    ['snapshots-stuck', 'ruled-out', 'if the targets are idle', stores({}, 'Offline')],
    ['replica-limit-zero', 'found', 'for a Region with two peers', twoPeers],
    ['repair-off', 'found', 'without placement rules', unrepaired(false)],
    ['repair-off', 'ruled-out', 'with placement rules', unrepaired(true)],
  ] as const)
    it(`${id} is ${status} ${when}`, () => assert.equal(causeIn(dumps, id)?.status, status));

  it('quotes a label in a cure', () => {
    const labels = [{ key: 'zone', value: '$east' }];
    const config = {
      schedule: {},
      replication: { 'max-replicas': 3 },
      'label-property': { 'reject-leader': labels },
    };
    const cause = causeIn({ ...stores(noLeaders, 'Up', {}, labels), config }, 'reject-leader');
    assert.match(cause?.next[0]?.commands.at(-1) ?? '', / zone '\$east'$/);
  });
});

describe('placement rules that bind leaders', () => {
  // A rule is its role, its count and its zones. A table without rules has three voters anywhere.
  const rows = [
    [400, 'unseen', ['leader 1 a', 'voter 1 b', 'voter 1 c']],
    [400, 'unseen', ['voter 1 a', 'follower 2 bc']],
    [400, 'unseen', ['leader 1 b', 'voter 2 ac']],
    [400, 'unseen', ['voter 2 bc', 'follower 1 a']],
    [5000, 'unseen', ['voter 2 ab', 'follower 1 c']],
    [400, 'ruled-out', ['voter 2 ab', 'follower 1 c']],
    [5000, 'ruled-out', ['voter 2 bc', 'follower 1 a']],
    [400, 'ruled-out', ['voter 1 a', 'voter 1 b', 'voter 1 c']],
    [400, 'ruled-out', ['leader 1 abc', 'voter 2 abc']],
    [400, 'ruled-out', []],
  ] as const;
  for (const [leaders, status, rules] of rows)
    it(`are ${status} if a store of zone a leads ${leaders} Regions under [${rules}]`, () => {
      const list = [...'aabbcc'].map((zone, at) => ({
        store: {
          id: at + 1,
          address: `10.0.1.${at + 1}:20160`,
          state_name: 'Up',
          labels: [{ key: 'zone', value: zone }],
        },
        status: { ...usual, region_count: 6000, leader_count: at === 0 ? leaders : 1400 },
      }));
      const everywhere = {
        group_id: 'pd',
        id: 'default',
        role: 'voter',
        count: 3,
        start_key: '',
        end_key: '',
      };
      const ofTable = rules.map((rule, at) => {
        const [role, count, zones = ''] = rule.split(' ');
        return {
          ...{ group_id: 'table', id: `${at}`, role, count: Number(count) },
          start_key: '7480000000000000ffcc00000000000000f8',
          end_key: '7480000000000000ffcd00000000000000f8',
          label_constraints: [{ key: 'zone', op: 'in', values: [...zones] }],
        };
      });
      const dumps = {
        store: { count: 6, stores: list },
        rules: [
          { group_id: 'pd', group_index: 0, rules: [everywhere] },
          { group_id: 'table', group_index: 40, group_override: true, rules: ofTable },
        ],
      };
      assert.equal(causeIn(dumps, 'leader-rule')?.status, status);
    });
});

describe('what a list of stores cannot show', () => {
  it('keeps the settings out of the ✓', () => {
    const { outcome, verdict } = answerOn(stores({}));
    assert.equal(outcome.status, 'ok');
    assert.match(outcome.headline, /list of stores/);
    assert.match(verdict.sentence, /^The input does not include PD’s settings and schedulers/);
  });

  it('gets no ✓ without any figure', () => {
    const none = { leader_count: undefined, region_count: undefined, capacity: undefined };
    assert.equal(answerOn(stores({}, 'Up', none)).outcome.status, 'unknown');
  });

  for (const field of ['leader_count', 'region_count', 'capacity'])
    it(`names a missing ${field}`, () =>
      assert.match(answerOn(stores({}, 'Up', { [field]: undefined })).verdict.sentence, new RegExp(field)));
});

describe('a store that a leader scheduler lists', () => {
  for (const scheduler of ['evict-leader', 'grant-leader'])
    it(`gives leaders away under ${scheduler}`, () => {
      const { store } = answerOn({ ...stores({}), [scheduler]: { 'store-id-ranges': { 1: [] } } }, '1');
      assert.equal(store?.takesLeaders.length, 1);
      assert.match(store.givesLeaders[0]?.sentence ?? '', /can still pull them/);
    });
});
