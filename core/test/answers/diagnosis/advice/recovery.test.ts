import { strict as assert } from 'node:assert';
import type { ClusterState } from '#core/answers/actions/action';
import { isRunning, pdServes } from '#core/answers/actions/processes';
import { adviceFor } from '#core/answers/diagnosis/advice/next-steps';
import { render } from '#core/base/messages/message';
import { matchesConstraints } from '#core/engines/placement/label-constraint';
import { zoned } from '../../../cluster-of';
import { allLines, applied, failed, type Loss, linesOf, pods, rows, twoSites } from './lost-clusters';

/** What keeps the cluster from serving. */
function faultsOf(state: ClusterState, before: ClusterState, loss: Loss): string[] {
  const { described, dead, recovery, topology, pdSettings } = state;
  const stores = described.stores.filter(({ node }) => isRunning(state, node.id));
  const clients = described.nodes.filter(({ id, role }) => role !== 'pd' && !dead.has(id));
  const isRestored =
    dead.size === 0 &&
    recovery?.givenUp === undefined &&
    stores.every(({ node }) => before.dead.has(node.id));
  const waited = described.stores.filter(
    ({ node }) => before.dead.has(node.id) && !recovery?.givenUp?.includes(node.id),
  );
  const faults = {
    'PD has no leader': !pdServes(state),
    'a node is stopped': clients.some(({ id }) => !isRunning(state, id)),
    'PD does not know a store': stores.some(
      ({ node }) => !before.dead.has(node.id) && recovery?.unregistered?.includes(node.id),
    ),
    'Regions wait for a dead store': loss !== 'none' && !isRestored && waited.length > 0,
    'a rule has too few stores': described.rules?.rules.some(
      ({ labelConstraints, count }) =>
        labelConstraints.length > 0 &&
        stores.filter(({ store }) => matchesConstraints(store, labelConstraints)).length < count,
    ),
    'writes wait for the lost site':
      described.requests.drAutoSync !== undefined &&
      pdSettings.get('replication-mode.replication-mode') !== 'majority',
    'TiUP still has a dead node': [...dead].some((id) => topology.servers.has(id)),
  };
  return Object.entries(faults).flatMap(([fault, isThere]) => (isThere ? fault : []));
}

describe('a recovery ends with a serving cluster', () => {
  for (const [what, text, failure, loss, gone] of rows) {
    // Before v6.3 there is no --auto-detect, before v6.1 no online recovery, and before v5.3 no --from-old-member.
    for (const version of text === pods ? ['v8.5.0'] : ['v8.5.0', 'v6.1.0', 'v5.4.0', 'v5.1.0']) {
      it(`after ${what}, on ${version}`, () => {
        const [before, trouble] = failed(text, version, failure, loss);
        assert.notDeepEqual(faultsOf(before, before, loss), []);
        // Nothing comes back: the steps that ask for that are left out.
        const steps = adviceFor(trouble).filter(
          ({ title }) => !/^Bring back|^No TiKV/.test(render(title, 'en')),
        );
        const actions = steps.flatMap(({ commands }) =>
          commands.filter((command) => typeof command !== 'string'),
        );
        assert.deepEqual(faultsOf(actions.reduce(applied, before), before, loss), []);
        assert.match(steps.map(({ title }) => render(title, 'en')).join(' '), gone);
      });
    }
  }
});

describe('the commands of a recovery', () => {
  it('use TLS, and give pd-ctl no input', () => {
    for (const line of allLines().filter((one) => /ctl:\S+ pd|pd-ctl|--endpoints/.test(one))) {
      assert.match(line, /https:.* --cacert /);
      assert.match(line, /<\/dev\/null|--endpoints/);
    }
  });

  it('put IPv6 addresses in brackets', () => {
    const text = zoned(3, 2).replace(/10\.0\.(\d)\.(\d)/g, '"fd00::$1:$2"');
    const lines = linesOf(failed(text, 'v8.5.0', 'zone=z1,zone=z2', 'quorums')[1]).join('\n');
    assert.match(lines, /--endpoints=http:\/\/'\[fd00::3:1\]:2379'/);
    assert.doesNotMatch(lines, /fd00::\d:\d:\d/);
  });

  it('ask for each variable once', () => {
    const exports = linesOf(failed(twoSites, 'v8.5.0', 'zone=z1', 'quorums')[1]).filter((line) =>
      line.startsWith('export'),
    );
    assert.deepEqual(
      exports.map((line) => /\w+(?==)/.exec(line)?.[0]),
      ['CLUSTER', 'PD_DEPLOY_DIR', 'DATABASE', 'TABLE'],
    );
  });
});
