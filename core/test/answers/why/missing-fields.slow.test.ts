import { strict as assert } from 'node:assert';
import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { why } from '#core/index';
import { eachValueOnce } from '../../../../tools/mocha/combinations';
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

/** Each row is a form, and the fields to remove. In JSON, a store without `labels` is one that has none. */
const removals = [
  ...[...sharedFields, 'used_size', 'slow_score'].map((field) => [asJson, field] as const),
  ...[...sharedFields, 'labels'].map((field) => [asSql, field] as const),
  [
    asSql,
    'labels',
    'last_heartbeat_ts',
    'leader_weight',
    'region_weight',
    'leader_size',
    'region_size',
  ] as const,
];

const recorded = readdirSync(root).filter(
  (name) => /recorded/i.test(read(`${name}/case.json`)) && exists(`${name}/topology.yaml`),
);

describe('removing a field rules out no cause, proves none and gains no ✓', () => {
  for (const name of recorded) {
    const files = ['store.json', 'cured.json', 'state/store.json'].filter((file) =>
      exists(`${name}/${file}`),
    );
    // A case stands for a cause, so it meets every removal. Its lists, which are of one cluster, share the removals.
    const rows = files.length > 0 ? eachValueOnce(files, removals) : [];
    for (const file of files)
      it(`${name}/${file}`, () => {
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
