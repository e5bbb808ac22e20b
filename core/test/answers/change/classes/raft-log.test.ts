import { strict as assert } from 'node:assert';
import { change } from '#core/index';
import { codesIn } from '../../../commands/standings/imports';

const topology = (version: string, settings: string) => ({
  path: `${version}/topology.yaml`,
  text: `# regionwise: version=${version}
server_configs: { tikv: { ${settings} } }
pd_servers: [{ host: 10.0.0.1 }, { host: 10.0.0.2 }, { host: 10.0.0.3 }]
tidb_servers: [{ host: 10.0.0.4 }, { host: 10.0.0.5 }]
tikv_servers: [{ host: 10.0.1.1 }, { host: 10.0.1.2 }, { host: 10.0.1.3 }]`,
});

const path = 'raftstore.raftdb-path: /raft/db';
const both = `${path}, raft-engine.dir: /raft/engine`;
const engineOff = `${path}, raft-engine.enable: false`;

function changed(from: string, old: string, to: string, settings: string) {
  const answer = change([topology(from, old)], [{ ...topology(to, settings), path: 'new/topology.yaml' }]);
  assert.ok(answer.ok);
  return answer.result;
}

// Raft Engine is the default from v6.1.0, and inherits the path from v7.6.0. Source: TiKV, `TikvConfig::validate`.
describe('the folder of the Raft log', () => {
  for (const [from, to, settings, risk, tag = ''] of [
    ['v5.4.3', 'v6.5.3', path, 'moves'],
    ['v5.4.3', 'v8.1.0', path, 'none', ' @all'],
    ['v5.4.3', 'v6.5.3', both, 'none', ' @all'],
    ['v5.4.3', 'v6.5.3', engineOff, 'none', ' @all'],
    ['v6.5.3', 'v7.5.7', path, 'none', ' @all'],
    ['v7.5.7', 'v8.1.0', path, 'missed'],
  ] as const)
    it(`has the risk “${risk}” from ${from} to ${to} with ${settings}${tag}`, () => {
      const risks = changed(from, settings, to, settings).risks.filter((text) => text.includes('/raft/db'));
      assert.deepEqual(
        risks.map((text) => (text.includes('to the data disk') ? 'moves' : 'missed')),
        risk === 'none' ? [] : [risk],
      );
    });

  for (const [from, to, isAllowed] of [
    ['v5.4.3', 'v5.4.3', true],
    ['v5.4.3', 'v6.5.3', false],
    ['v6.5.3', 'v6.5.3', false],
  ] as const)
    it(`${isAllowed ? 'can' : 'cannot'} be set from ${from} to ${to}`, () =>
      assert.equal(changed(from, path, to, both).outcome.status !== 'failed', isAllowed));

  for (const [version, settings, isIgnored] of [
    ['v5.4.3', path, false],
    ['v6.1.0', path, true],
    ['v7.5.7', path, true],
    ['v7.5.7', both, false],
    ['v7.5.7', engineOff, false],
    ['v8.1.0', path, false],
  ] as const)
    it(`is ${isIgnored ? '' : 'not '}reported in ${version} with ${settings}`, () => {
      assert.equal(codesIn([topology(version, settings)]).includes('tikv/unused-raftdb-path'), isIgnored);
    });
});
