import { strict as assert } from 'node:assert';
import { toEnd } from '#core/base/steps';
import { chooseCluster } from '#core/workspace/choose-cluster';
import { openWorkspace } from '#core/workspace/workspace';
import { answerCacheKey, namelessKey } from '../../../src/lsp/work/cache-key';
import { RenamedCache } from '../../../src/lsp/work/renames/renamed-cache';

const topology = `server_configs:
  pd:
    schedule.max-store-down-time: 30m
    log: { level: info, file.max-days: 3 }
  tikv:
    raftstore: { raft-election-timeout-ticks: 10 }
    rocksdb.defaultcf.compression-per-level: [lz4, zstd]
pd_servers:
  - host: a
tikv_servers:
  - host: a
    config:
      server.snap-io-max-bytes-per-sec: 100MiB
`;

function basis(text: string): string {
  const chosen = chooseCluster(openWorkspace([{ path: 'topology.yaml', text }], {}), undefined, 'proposed');
  assert.ok(chosen.ok);
  return answerCacheKey(chosen.result, undefined, {});
}

describe('an answer that the server has kept', () => {
  const edits = [
    ['a comment', 'pd_servers:', '# PD\npd_servers:', true],
    ['a log level', '  tikv:\n', '  tikv:\n    log.level: warn\n', true],
    ['a nested log level', 'level: info', 'level: warn', true],
    ['the number of log files', 'max-days: 3', 'max-days: 4', false],
    ['a setting that nobody knows', '  tikv:\n', '  tikv:\n    log.colour: red\n', false],
    ['a setting of PD', '30m', '10m', false],
    ['a nested setting', 'ticks: 10', 'ticks: 20', false],
    ['an item of a list', 'zstd', 'lz4', false],
    ['a setting of one store', '100MiB', '200MiB', false],
  ] as const;
  for (const [name, from, to, holds] of edits) {
    it(`${holds ? 'is reused' : 'is recomputed'} after an edit of ${name}`, () => {
      assert.equal(basis(topology.replace(from, to)) === basis(topology), holds);
    });
  }

  const manifest = (toml: string) =>
    `apiVersion: pingcap.com/v1alpha1\nkind: TidbCluster\nmetadata: { name: a }\nspec:\n  pd: { replicas: 3 }\n  tikv:\n    replicas: 3\n    config: |\n      [log]\n      ${toml}\n`;
  for (const [toml, holds] of [
    ['level = "warn" # less noise', true],
    ['file.max-days = 4', false],
  ] as const)
    it(`${holds ? 'is reused' : 'is recomputed'} after ${toml} in a manifest`, () => {
      assert.equal(basis(manifest(toml)) === basis(manifest('level = "info"')), holds);
    });
});

describe('an answer after a host label is retyped', () => {
  const keyOf = (labels: string) => {
    const stores = labels
      .split(' ')
      .map(
        (host, at) => `  - { host: 10.0.0.${at}, config: { server.labels: { zone: z1, host: ${host} } } }\n`,
      );
    const text = `global: { data_dir: /data/ssd1 }\npd_servers: [{ host: 10.0.1.1 }]\ntikv_servers:\n${stores.join('')}`;
    const chosen = chooseCluster(openWorkspace([{ path: 'topology.yaml', text }], {}), undefined, 'proposed');
    assert.ok(chosen.ok);
    return namelessKey(chosen.result, undefined, {});
  };
  for (const [labels, answer, holds] of [
    ['h1 h2 h30', 'Survives a host', true],
    ['h1 h2 a', 'Survives a host', true],
    ['h1 h2 h30', 'Losing h1 or h31', true],
    ['h1 h2 h30', 'Losing host=H3.', false],
    ['h1 h2 h30', 'Losing h…', false],
    // The new name would come first in a sorted list.
    ['h1 h2 a', 'Losing h1 and 2 more', false],
    ['h1 h2 h2', 'Survives a host', false],
    ['h1 h2 H2', 'Survives a host', false],
    ['h1 h2 z1', 'Survives a host', false],
    ['h1 h2 ssd1', 'Survives a host', false],
    ['h1 h2 10.0.0.2', 'Survives a host', false],
    ['h1 h2 h3-', 'Survives a host', false],
    ['h1 h2 33', 'Survives a host', false],
    ['h1 h2 new-tikv-1.invalid', 'Survives a host', false],
  ] as const)
    it(`“${answer}” for h1 h2 h3 ${holds ? 'is reused' : 'is recomputed'} for ${labels}`, () => {
      const cache = new RenamedCache<string>(1);
      const ask = (names: string, fresh: string) =>
        toEnd(
          cache.getOrCompute(
            keyOf(names),
            function* () {
              yield;
              return fresh;
            },
            (all) => all,
          ),
        );
      ask('h1 h2 h3', answer);
      assert.equal(ask(labels, 'new'), holds ? answer : 'new');
    });
});
