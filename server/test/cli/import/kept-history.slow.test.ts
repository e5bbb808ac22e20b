import { strict as assert } from 'node:assert';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { Desk, topologyText } from '../command';
import { runInProcess } from '../in-process';

const history = 'date,bytes\n2027-01-01,5990000000000\n2027-01-02,6000000000000\n';
const plan =
  'asOf: 2027-01-02\nworkload: { sizeOnDisk: 6 TB, qps: 5000 }\nhardware: { tikv: { disk: 2 TB } }\n';

async function run(command: string, more: Readonly<Record<string, string>> = {}) {
  const files = {
    'a/topology.yaml': topologyText(3, 2),
    'a/topology.plan.yaml': plan,
    'b/next.yaml': topologyText(3, 3),
  };
  const desk = new Desk().write({ ...files, ...more });
  const invocation = { args: command.split(' '), cwd: desk.folder, env: {}, today: () => '2027-01-02' };
  try {
    const outcome = await runInProcess(invocation);
    return {
      ...outcome,
      page: command.includes('--html') ? readFileSync(join(desk.folder, 'page.html'), 'utf8') : '',
      copy: command.includes('--output')
        ? readFileSync(join(desk.folder, 'c/state/history.csv'), 'utf8')
        : '',
    };
  } finally {
    desk.clear();
  }
}

describe('a history in the folder of a cluster', () => {
  const folders = {
    used: { 'a/state/history.csv': history, 'a/history.csv': history },
    damaged: { 'a/state/history.csv': '{ "stores": [' },
    unreadable: { 'a/state/history.csv/note': '' },
  };
  const commands = [
    'check a',
    'check .',
    'size a',
    'survive a/topology.yaml',
    'simulate a --fail zone=z1 --until 1min',
    'why a',
    'change a/topology.yaml b/next.yaml',
    'compare a/topology.yaml b/next.yaml',
    'alerts a',
    'collect a',
    'demo a',
  ];
  for (const command of commands)
    it(`changes nothing in the answer of ${command}`, async () => {
      const plain = await run(command);
      for (const files of Object.values(folders)) assert.deepEqual(await run(command, files), plain);
      if (/^(?:collect|demo)/.test(command)) return;
      const named = await run(`${command} --state a/state`, folders.damaged);
      assert.deepEqual({ ...named, out: named.out.replaceAll(' --state a/state', '') }, plain);
    });

  for (const command of [
    'compare a b/next.yaml',
    'compare a --edit replicas\t5',
    'compare a --qps 9 --edit replicas\t5',
  ])
    it(`is copied by ${command} --output`, async () =>
      assert.equal((await run(`${command} --output c`, folders.used)).copy, history));

  it('is listed among the files of an answer', async () => {
    const useOf = async (files: Record<string, string>) =>
      /history\.csv",\s*"use": ?"([\w-]+)/.exec((await run('survive a --format json', files)).out)?.[1];
    assert.deepEqual([await useOf(folders.used), await useOf(folders.damaged)], ['used', 'not-understood']);
  });

  it('is drawn in the saved page, where that of --state comes first', async () => {
    const { page } = await run('simulate a --fail zone=z1 --until 1min --state old --html page.html', {
      ...folders.damaged,
      'old/history.csv': history,
    });
    assert.ok(page.includes('<path class="measured"'));
    assert.ok(!/Read a history…|Alert rules…/.test(page));
  });
});
