import { strict as assert } from 'node:assert';
import { analyse } from '#core/check/analyse';
import { report } from '#core/commands/report';
import { chooseCluster } from '#core/workspace/choose-cluster';
import { exampleTopology, hosts } from '../examples/topology';

const scenario = (what: string, file: string, from = 'now.yaml') =>
  `topology: ${from}\nevents: [{ at: 0 s, do: ${what}, topology: ${file} }]\n`;

const texts: Readonly<Record<string, string>> = {
  'now.yaml': exampleTopology(),
  'now.plan.yaml': 'hosts: { 10.0.4.1: { disk: 1 TB } }\n',
  'more.yaml': 'tikv_servers: [{ host: 10.0.4.1 }]\n',
  'other.yaml': 'tikv_servers: [{ host: 10.0.5.1 }]\n',
  'next.yaml': exampleTopology({ tikv: [...hosts, '10.0.4.1'] }),
  'state/config.json': '{ "replication": { "max-replicas": 5 }, "schedule": {} }',
  'add.yaml': scenario('scaleOut', 'more.yaml'),
  'apply.yaml': scenario('apply', 'next.yaml'),
  'undo.yaml': scenario('apply', 'now.yaml', 'next.yaml'),
};

/** Names without `.yaml`. Those in brackets are read as companions. */
function analysed(names: string) {
  const files = names.split(' ').map((name) => {
    if (name.startsWith('state/')) return { path: name, text: texts[name] ?? '', state: true as const };
    const path = `${name.replace(/[()]/g, '')}.yaml`;
    return { path, text: texts[path] ?? '', ...(name.startsWith('(') && { companion: true as const }) };
  });
  return analyse(files, { language: 'en' });
}

describe('a machine of the plan that the topology lacks', () => {
  for (const [names, isError] of [
    ['now', true],
    ['now other', true],
    ['now next', true],
    ['now more', false],
    ['now (more)', false],
    ['now next more add', false],
    ['now next apply', false],
  ] as const)
    it(`is ${isError ? 'an' : 'no'} error with ${names}`, () => {
      const codes = analysed(`${names} now.plan`).findings.map(({ code }) => code);
      assert.equal(codes.includes('plan/unknown-host'), isError);
    });
});

describe('what a scenario adds or applies is no second cluster', () => {
  // The files, the clusters of the report, and the one that an answer is about.
  for (const [names, clusters, answered, tag = ''] of [
    ['now more add', 'now.yaml', 'now.yaml'],
    ['now next apply', 'now.yaml', 'now.yaml', ' @all'],
    ['now more', 'now.yaml more.yaml', 'more.yaml', ' @all'],
    ['(now) more (add)', 'more.yaml', 'more.yaml'],
    ['now next apply undo', 'now.yaml next.yaml', false, ' @all'],
  ] as const)
    it(`${names}: ${clusters}${tag}`, () => {
      const analysis = analysed(names);
      const chosen = chooseCluster(analysis, undefined, 'proposed');
      assert.equal(chosen.ok && chosen.result.path, answered);
      const shown = report(analysis, { title: '', madeBy: { version: '' } }).clusters;
      assert.equal(shown.map(({ path }) => path).join(' '), clusters);
    });

  it('applies the dumps to the topology', () => {
    const chosen = chooseCluster(analysed('now (more) state/config.json'), undefined, 'proposed');
    assert.equal(chosen.ok && chosen.result.replication.maxReplicas.value, 5);
  });

  it('can still be chosen by its path', () => {
    const chosen = chooseCluster(analysed('now more add'), 'more.yaml', 'proposed');
    assert.equal(chosen.ok && chosen.result.path, 'more.yaml');
  });

  it('does not count a scale-out file that was read for the plan either', () => {
    const chosen = chooseCluster(analysed('now.plan (now) (more)'), undefined, 'proposed');
    assert.equal(chosen.ok && chosen.result.path, 'now.yaml');
  });
});
