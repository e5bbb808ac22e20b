import { strict as assert } from 'node:assert';
import { change, survive } from '#core/index';
import { configDump, healthDump, inputFiles, storeDump } from '../../../answers/change/written';

const hosts = ['10.0.1.1', '10.0.2.1', '10.0.3.1'];
const stores = [1, 2, 3].flatMap((zone) =>
  [2, 3].map((at) => ({ host: `10.0.${zone}.${at}`, labels: { zone: `z${zone}`, host: `h${zone}${at}` } })),
);
const topology = (tidb: readonly string[]) => `# regionwise: version=v8.5.1
server_configs: { pd: { replication.location-labels: [zone, host] } }
pd_servers: ${JSON.stringify(hosts.map((host) => ({ host })))}
tidb_servers: ${JSON.stringify(tidb.map((host) => ({ host })))}
tikv_servers: ${JSON.stringify(stores.map(({ host, labels }) => ({ host, config: { 'server.labels': labels } })))}
`;
const plan = `hosts: { ${hosts.map((host, at) => `${host}: { labels: { zone: z${at + 1} } }`)} }`;
const withState = (fields: string) => ({
  'state/store.json': storeDump(stores).replace(',"state_name":"Up"', fields),
});

describe('a dump gives a ✓ only if it shows the state of every node', () => {
  const rows = [
    ['a whole dump', withState(',"state_name":"Up"'), true],
    ['swapped names', { 'state/store.json': configDump({}), 'state/config.json': storeDump(stores) }, true],
    ['settings in store.json', { 'state/store.json': configDump({}) }, false],
    ['no state', withState(''), false],
    ['an empty state', withState(',"state_name":""'), false],
    ['an unknown state', withState(',"state_name":"Zombie","node_state":1'), false],
    ['the number that Up and Down share', withState(',"state":0'), false],
    ['an unknown health', { 'state/health.json': healthDump(hosts, '').replace('true', '"maybe"') }, false],
  ] as const;
  for (const [name, dumps, isOk] of rows)
    it(name, () => {
      const today = inputFiles({ 'topology.yaml': topology(hosts), 'topology.plan.yaml': plan, ...dumps });
      const answers = [survive(today), change(today, inputFiles(topology([...hosts, '10.0.1.9'])))];
      assert.deepEqual(
        answers.map((answer) => answer.ok && answer.result.outcome.status === 'ok'),
        [isOk, isOk],
        answers.map((answer) => answer.ok && answer.result.outcome.headline).join(),
      );
      if (isOk || name === 'settings in store.json') return;
      assert.equal(answers[0]?.ok && answers[0].result.outcome.headline, 'Cannot tell which nodes are up');
    });
});
