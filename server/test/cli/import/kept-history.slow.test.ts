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
  // The commands read their files in one way, so only a cheap one meets every folder.
  for (const [command, met, tag] of [
    ['check a', [folders.used, folders.damaged, folders.unreadable], ''],
    ['why a', [folders.unreadable], ''],
    ['size a', [folders.used], ''],
    ['alerts a', [folders.damaged], ' @all'],
    ['collect a', [folders.unreadable], ''],
    ['survive a/topology.yaml', [folders.damaged], ' @all'],
    ['simulate a --fail zone=z1 --until 1min', [folders.used], ' @all'],
  ] as const)
    it(`changes nothing in the answer of ${command}${tag}`, async () => {
      const plain = await run(command);
      for (const files of met) assert.deepEqual(await run(command, files), plain);
    });

  it('changes nothing if it is damaged and in the folder of --state', async () => {
    const named = await run('why a --state a/state', folders.damaged);
    assert.deepEqual({ ...named, out: named.out.replaceAll(' --state a/state', '') }, await run('why a'));
  });

  for (const [command, tag] of [
    ['compare a b/next.yaml', ' @all'],
    ['compare a --edit replicas\t5', ''],
    ['compare a --qps 9 --edit replicas\t5', ' @all'],
  ] as const)
    it(`is copied by ${command} --output${tag}`, async () =>
      assert.equal((await run(`${command} --output c`, folders.used)).copy, history));

  it('is listed among the files of an answer', async () => {
    const useOf = async (files: Record<string, string>) =>
      /history\.csv",\s*"use": ?"([\w-]+)/.exec((await run('survive a --format json', files)).out)?.[1];
    assert.deepEqual([await useOf(folders.used), await useOf(folders.damaged)], ['used', 'not-understood']);
  });

  it('is drawn in the saved page, where that of --state comes first @all', async () => {
    const { page } = await run('simulate a --fail zone=z1 --until 1min --state old --html page.html', {
      ...folders.damaged,
      'old/history.csv': history,
    });
    assert.ok(page.includes('<path class="measured"'));
    assert.ok(!/Read a history…|Alert rules…/.test(page));
  });
});
