import { zoned } from '../../../cluster-of';
import { adding, beside, table } from '../table';
import { manifest } from './answered';

const small = (tiflash: number, { version = 'v8.5.1', replicas = 3, tikv = 1 } = {}) =>
  Array.from({ length: tiflash }).reduce<string>(
    (text, _, index) => adding('tiflash_servers', `host: 10.0.9.${index + 1}`, text),
    `# regionwise: version=${version}\n${zoned(1, tikv, { 'replication.max-replicas': replicas })}`,
  );
const pods = (tiflash: number) => ({
  'db.yaml': manifest({
    tikv: 'replicas: 1, requests: { storage: 100Gi }',
    more: `tiflash: { replicas: ${tiflash}, storageClaims: [{ resources: { requests: { storage: 100Gi } } }] }`,
  }),
});
const oneVoter = JSON.stringify([
  { group_id: 'pd', id: 'default', start_key: '', end_key: '', role: 'voter', count: 1 },
]);
const refusal = 'PD refuses to remove TiFlash';

// Source: tikv/pd, checkReplicaBeforeOfflineStore, which is the same in all tags from v6.1.0 to v8.5.7.
table('the removal of a TiFlash from a cluster with few stores', [
  ['is refused if one store would be left', small(1), small(0), [refusal, 'max-replicas to 1'], ['scale-in']],
  ['is refused if two would be left', small(2), small(1), [refusal, 'only 2 would be left']],
  ['counts the other TiFlash', small(3), small(2), ['tiup scale-in'], [refusal]],
  ['counts all that leave together', small(3), small(1), [refusal]],
  ['is refused from v6.1.0 on', small(1, { version: 'v6.1.0' }), small(0, { version: 'v6.1.0' }), [refusal]],
  [
    'is not checked before',
    small(1, { version: 'v5.4.3' }),
    small(0, { version: 'v5.4.3' }),
    ['tiup scale-in'],
  ],
  [
    'is refused with three TiKV and five replicas',
    small(1, { tikv: 3, replicas: 5 }),
    small(0, { tikv: 3, replicas: 5 }),
    [refusal],
  ],
  ['follows a lower max-replicas', small(1), small(0, { replicas: 1 }), ['max-replicas 1', 'tiup scale-in']],
  [
    'follows a lower max-replicas under placement rules too',
    beside({ 'rules.json': oneVoter }, small(1)),
    beside({ 'rules.json': oneVoter }, small(0, { replicas: 1 })),
    ['max-replicas 1', 'tiup scale-in'],
  ],
  ['is no rollback', small(0), small(1), ['tiup scale-out', 'no rollback', refusal], ['tiup scale-in']],
  ['is refused on Kubernetes', pods(1), pods(0), [refusal]],
  ['is no rollback on Kubernetes', pods(1), pods(2), ['no rollback', refusal]],
]);
