import { strict as assert } from 'node:assert';
import { render } from '#core/base/messages/message';
import { why } from '#core/index';
import { zoned } from '../cluster-of';

const store = (zone: number, state = 'Up') => ({
  store: { id: 70 + zone, address: `10.0.${zone}.1:20160`, state_name: state },
  status: { capacity: '1TiB', available: '900GiB', used_size: '100GiB', region_count: 90, leader_count: 30 },
});
const one = JSON.stringify(store(1, 'Offline'));
const list = JSON.stringify({ count: 3, stores: [store(1), store(2), store(3)] });
const idle = list.replace('"leader_count":30', '"leader_count":0');
const schedulers = JSON.stringify(
  ['balance-leader', 'balance-region', 'evict-leader'].map((type) => `${type}-scheduler`),
);
const evicted = '» scheduler config evict-leader-scheduler\n{"store-id-ranges": {"71": []}}';

/** What is expected, a paste, and what the answer about store 71 says without and with a topology. */
const rows: readonly (readonly [string, string, RegExp, RegExp?])[] = [
  [
    'answers about one store',
    one,
    /has not left yet.*other stores are not listed/,
    /has not left yet.*does not list all stores/,
  ],
  ['merges one store into the list', `${list}\n${one}`, /Offline.*worse state counts/],
  ['refuses a cut list', list.slice(0, 200), /^a.txt:1: The JSON breaks off/],
  ['refuses a cut store', one.slice(0, 100), /^a.txt:1: The JSON breaks off/],
  ['names unknown output', `${list}\n{"a": 1}`, /line 2 is in no known format/],
  ['names a missing address', `${list}\nSTORE_ID,LEADER_COUNT\n71,4\n`, /lacks the column ADDRESS/],
  [
    'names missing figures',
    'STORE_ID,ADDRESS,REGION_COUNT\n71,10.0.1.1:20160,4\n',
    /lacks LEADER_COUNT, REGION_SIZE/,
  ],
  ['reads a scheduler by its command', `${list}\n${evicted}`, /remove evict-leader-scheduler-71/],
  [
    'reads the list of schedulers',
    `${idle}\n» scheduler show\n${schedulers}`,
    /remove evict-leader-scheduler-71/,
  ],
  ['reads that list without its command', `${idle}\n${schedulers}`, /only TiKV without leaders/],
  ['does not ask for the workload', list, /^\{(?!.*"warnings")/],
];

describe('why on a paste', () => {
  const says = (...files: { path: string; text: string }[]) => {
    const answer = why(files, { store: '71' });
    return answer.ok ? JSON.stringify(answer.result) : render(answer.problem, 'en');
  };
  for (const [name, text, alone, beside = alone] of rows) {
    it(name, () => {
      const paste = { path: 'a.txt', text };
      assert.match(says(paste), alone);
      assert.match(says({ path: 'topology.yaml', text: zoned(3, 1) }, paste), beside);
    });
  }
});
