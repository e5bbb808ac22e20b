/** What users wait for, in the editor and on the command line. */
import { strict as assert } from 'node:assert';
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { type SimulateAnswer, simulateRequest } from '#server/protocol/requests';
import { runInProcess } from '../../server/test/cli/in-process';
import { nearlyFull } from '../../server/test/lsp/work/nearly-full';
import { testDay } from '../../server/test/test-day';
import { plannedFiles } from '../bench/purchase-plan/files';
import { large, planted, small, topology, typed } from '../bench/topologies';
import { Editing, type Texts } from './editing';

/** A workload counts from the loading of the code, or from its call of `countFromHere`. */
export type Workload = (countFromHere: () => void) => Promise<void>;

/** These two have a misspelt field. */
const short = () => ({ 'topology.yaml': topology(small, 1) });
const long = () => ({ 'topology.yaml': topology(large, 1) });

/** Thirty stores with two sizes of disk and saved `pd-ctl` output. They are too full to repair the loss of a rack. */
const full = () => nearlyFull(30, 0.66);

/** Stores in three zones, with a plan file that has growth, events and prices. */
const planned = (stores: number, folder = ''): Texts =>
  Object.fromEntries(plannedFiles(8, testDay, stores / 3).map(({ name, text }) => [folder + name, text]));

const sizingLens = /\d+ TiKV|\d+ %/;

export const workloads: Readonly<Record<string, Workload>> = {
  'editor: start, and open 9 instances': async () => {
    const editing = await Editing.start(short());
    await editing.open();
    editing.assertShows(new RegExp(planted));
  },

  'editor: open 1,000 instances': async (countFromHere) => {
    const editing = await Editing.start(long());
    countFromHere();
    await editing.open();
    editing.assertShows(new RegExp(planted));
  },

  'editor: the pause after opening 200 instances': async (countFromHere) => {
    const editing = await Editing.start({ 'topology.yaml': topology({ pd: 5, tidb: 45, tikv: 150 }, 1) });
    await editing.open();
    countFromHere();
    await editing.rest();
    editing.assertShows(sizingLens);
  },

  'editor: 10 keys in 1,000 instances': async (countFromHere) => {
    const editing = await Editing.start(long());
    await editing.open();
    await editing.type(planted, typed);
    countFromHere();
    for (let key = 0; key < 10; key++) await editing.type(typed, `${typed}${key}`);
    editing.assertShows(new RegExp(`${typed}9876543210`));
  },

  'editor: the lenses of 30 full stores': async (countFromHere) => {
    const editing = await Editing.start(full());
    countFromHere();
    await editing.open();
    await editing.rest();
    editing.assertShows(sizingLens);
  },

  'editor: 5 keys and a pause in 9 stores': async (countFromHere) => {
    const editing = await Editing.start(planned(9));
    await editing.open();
    await editing.rest();
    countFromHere();
    for (let key = 0; key < 5; key++) await editing.type('host: h2-1', `host: h2-1${key}`);
    await editing.type('zone: z3', 'zone: z2');
    await editing.rest();
    editing.assertShows(/Did you mean z3/);
  },

  'editor: a zone of 9 stores fails': async (countFromHere) => {
    const editing = await Editing.start(planned(9));
    await editing.open();
    await editing.rest();
    countFromHere();
    const { uri, client } = editing;
    const answer = client.request<SimulateAnswer>(simulateRequest, { uri, fail: 'zone=z3' });
    await editing.rest();
    assert.ok((await answer).lines.length > 0);
  },

  'check: 9 instances': command(short, 'check topology.yaml'),
  'survive: 30 full stores': command(full, 'survive topology.yaml'),
  'size: 30 full stores': command(full, 'size topology.yaml'),
  'change: 3 more stores': command(
    () => ({ ...planned(9, 'today/'), ...planned(12, 'wanted/') }),
    'change today wanted',
  ),
  'design: 8 TB': command(() => ({}), 'design --data 8TB --qps 40k --survive zone'),
};

/** Returns a workload that runs a command in a new checkout with these files. */
function command(texts: () => Texts, line: string): Workload {
  return async (countFromHere) => {
    const cwd = mkdtempSync(join(tmpdir(), 'regionwise-calls-'));
    try {
      // The search for related files ends at the top of a checkout, so the machine's other files do not count.
      mkdirSync(join(cwd, '.git'));
      for (const [path, text] of Object.entries(texts())) {
        mkdirSync(dirname(join(cwd, path)), { recursive: true });
        writeFileSync(join(cwd, path), text);
      }
      countFromHere();
      const { code, out, err } = await runInProcess({ args: line.split(' '), cwd, env: { LC_ALL: 'C' } });
      assert.ok((code === 0 || code === 1) && out !== '', `${line} gave no answer: ${err}`);
    } finally {
      rmSync(cwd, { recursive: true, force: true });
    }
  };
}
