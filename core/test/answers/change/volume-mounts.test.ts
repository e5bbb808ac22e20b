import { strict as assert } from 'node:assert';
import { readFileSync } from 'node:fs';
import { change } from '#core/commands/change';

const manifest = readFileSync('samples/kubernetes/tidb-cluster.yaml', 'utf8');

/** Returns a manifest whose TiKV has these volumes, each written as `name mountPath size`. */
function filesWith(volumes: string) {
  const list = volumes.replace(/(\w+) (\S+) (\w+)/g, '{ name: $1, mountPath: $2, storageSize: $3 }');
  return [{ path: 'a.yaml', text: manifest.replace('replicas: 6', `$&\n    storageVolumes: [${list}]`) }];
}

describe('a change of storageVolumes', () => {
  for (const [what, volumes, isRefused] of [
    ['a larger volume', 'raft /raft 90Gi', false],
    ['a second volume', 'raft /raft 50Gi, log /log 9Gi', false],
    ['a smaller volume', 'raft /raft 9Gi', true],
    ['no volume', '', true],
    ['another name', 'wal /raft 50Gi', true],
    ['another path', 'raft /wal 50Gi', true],
    ['another name and a second volume', 'wal /raft 50Gi, log /log 9Gi', true],
  ] as const)
    it(`${isRefused ? 'refuses' : 'plans'} ${what}`, () => {
      const answer = change(
        { today: filesWith('raft /raft 50Gi'), wanted: filesWith(volumes) },
        { language: 'en' },
      );
      assert.ok(answer.ok);
      assert.equal(answer.result.outcome.status === 'failed', isRefused);
    });
});
