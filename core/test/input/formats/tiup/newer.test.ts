import { strict as assert } from 'node:assert';
import { change, check, survive } from '#core/index';
import { zoned } from '../../../cluster-of';

const base = zoned(3, 1);
const configs = (line: string) => base.replace('server_configs:', `server_configs:\n  ${line}`);
const sections = (line: string) => `${base}${line}\n`;

describe('a topology of a newer TiUP', () => {
  // biome-ignore format: One row a line is easier to check.
  const rows = [
    // pingcap/tiup#2677
    [configs, 'tikv_worker: {}', '', 'ok'],
    [sections, 'tikv_worker_servers: [{ host: 10.0.1.1, numa_node: "0" }]', '', 'ok'],
    [sections, 'tikv_worker_servers: [{ host: 10.0.1.1, port: 20160 }]', 'tiup/port-conflict', 'failed'],
    [sections, 'component_versions: { tikv_worker: v8.5.4 }', '', 'ok'],
    [sections, 'component_sources: { tikv_worker: own }', '', 'ok'],
    // Components that no TiUP has yet
    [configs, 'search: {}', 'tiup/newer-field', 'ok'],
    [configs, 'search:', 'tiup/newer-field', 'ok'],
    [configs, 'pd2: {}', 'tiup/newer-field', 'ok'],
    [sections, 'search_servers: []', 'tiup/newer-field', 'ok'],
    [configs, 'search: { a: 1 }', 'tiup/unknown-field', 'failed'],
    [sections, 'search_servers: [{ host: a }]', 'tiup/unknown-section', 'failed'],
    // Typos
    [configs, 'tiflash_learner: {}', 'tiup/unknown-field', 'failed'],
    [sections, 'tiflsh_servers: []', 'tiup/unknown-section', 'failed'],
  ] as const;
  for (const [add, line, code, mark] of rows)
    it(`has the verdict ${mark} with ${line}`, () => {
      const files = [{ path: 'topology.yaml', text: add(line) }];
      const [checked, survived] = [check(files), survive(files)];
      assert.ok(checked.ok && survived.ok);
      const codes = checked.result.files.flatMap(({ findings }) => findings.map((one) => one.code));
      assert.equal(codes.filter((one) => one.startsWith('tiup/')).join(), code);
      assert.equal(survived.result.outcome.status, mark);
    });

  it('is no change for the cluster', () => {
    const filesOf = (text: string) => [{ path: 'topology.yaml', text }];
    const changed = change(filesOf(base), filesOf(configs('search: {}')));
    assert.equal(changed.ok && changed.result.outcome.status, 'ok');
  });
});
