import { strict as assert } from 'node:assert';
import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { why } from '#core/index';
import { eachValueOnce } from '../../../../tools/mocha/combinations';
import { someOf } from '../../../../tools/mocha/runs';
import { asJson, asSql, type StoreList, sharedFields } from './store-lists';

const root = 'server/test/acceptance/why';
const read = (path: string) => readFileSync(`${root}/${path}`, 'utf8');
const exists = (path: string) => existsSync(`${root}/${path}`);

/** Returns the topology and the saved output of a case, except for its list of stores. */
function otherFilesOf(name: string) {
  const dumps = readdirSync(`${root}/${name}/state`).filter((file) => file !== 'store.json');
  return [
    { path: 'topology.yaml', text: read(`${name}/topology.yaml`) },
    ...dumps.map((file) => ({ path: `state/${file}`, text: read(`${name}/state/${file}`), state: true })),
  ];
}

/** Returns what an answer claims: its ✓, and each cause that it has found or ruled out. */
function claimsOf(text: string, others: ReturnType<typeof otherFilesOf>): string[] {
  const answer = why([...others, { path: 'stores.txt', text }]);
  assert.ok(answer.ok);
  const { outcome, symptoms } = answer.result;
  assert.ok(symptoms, 'The list was not used.');
  const decided = symptoms.flatMap(({ what, subject, causes }) =>
    causes.flatMap(({ id, status }) => (status === 'unseen' ? [] : `${what} ${subject}: ${id} ${status}`)),
  );
  return outcome.status === 'ok' ? ['✓', ...decided] : decided;
}

const fewColumns = [
  'labels',
  'last_heartbeat_ts',
  'leader_weight',
  'region_weight',
  'leader_size',
  'region_size',
];

/**
 * Each row is a form, and the fields to remove. The cases take turns in the form that lacks a shared field. In JSON, a store
 * without `labels` is one that has none.
 */
const removalsIn = (turn: number) => [
  ...sharedFields.map((field, at) => [(turn + at) % 2 === 0 ? asJson : asSql, field] as const),
  [asJson, 'used_size'] as const,
  [asJson, 'slow_score'] as const,
  [asSql, 'labels'] as const,
  [asSql, ...fewColumns] as const,
];

/** A landing tries a cause for the leaders, one for the disks, and an outage. */
const examples = ['leader-weight-1', 'other-files-1', 'no-quorum-1'];

const recorded = readdirSync(root).filter(
  (name) => /recorded/i.test(read(`${name}/case.json`)) && exists(`${name}/topology.yaml`),
);

const sampled = someOf(
  recorded.filter((name) => !examples.includes(name)),
  6,
);

describe('removing a field rules out no cause, proves none and gains no ✓', () => {
  for (const [turn, name] of recorded.entries()) {
    if (!examples.includes(name) && !sampled.includes(name)) continue;
    const files = ['store.json', 'cured.json', 'state/store.json'].filter((file) =>
      exists(`${name}/${file}`),
    );
    // A case stands for a cause, so it loses every field. Its lists, which are of one cluster, share the removals.
    const rows = files.length > 0 ? eachValueOnce(files, removalsIn(turn)) : [];
    for (const file of files)
      it(`${name}/${file}${examples.includes(name) ? '' : ' @all'}`, () => {
        const list: StoreList = JSON.parse(read(`${name}/${file}`));
        const others = file.startsWith('state') ? otherFilesOf(name) : [];
        const [ofJson, ofSql] = [claimsOf(asJson(list), others), claimsOf(asSql(list), others)];
        const gains = rows
          .filter(([one]) => one === file)
          .flatMap(([, [print, ...fields]]) =>
            claimsOf(print(list, ...fields), others)
              .filter((claim) => !(print === asSql ? ofSql : ofJson).includes(claim))
              .map((claim) => `${print.name} without ${fields}: ${claim}`),
          );
        assert.deepEqual([...ofSql.filter((claim) => !ofJson.includes(claim)), ...gains], []);
      });
  }
});
