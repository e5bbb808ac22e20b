/** `npm run test:shell`: the commands of `maintenance` run in real shells against a mock, as one pasted block. */

import { strict as assert } from 'node:assert';
import { scriptsOf, tiupCluster, wavesOf } from '../../core/test/answers/maintenance/waves-of';
import { MockSite, type Shell, shells, tiupServers } from './mock-site';

interface Trial {
  /** The mock's files at the start. */
  readonly state?: Readonly<Record<string, string>>;
  /** Shell commands that run after the first wave has stopped. */
  readonly meanwhile?: string;
  readonly hosts?: readonly string[];
  readonly settings?: string;
  readonly down?: readonly string[];
  readonly stop?: readonly string[];
  readonly minutes?: number;
  /** The variables of the shell. */
  readonly names?: object;
  readonly edit?: (script: string) => string;
}

/** Returns the changes that the commands make to machines that each run PD, TiDB and TiKV. */
function changesIn(shell: Shell, trial: Trial): string[] {
  const { state = {}, meanwhile = '', hosts = ['a', 'b', 'c'], minutes = 15, edit = (text) => text } = trial;
  const waves = wavesOf(tiupCluster(hosts, trial.settings), { ...trial, forMs: minutes * 60_000 });
  const steps = scriptsOf(waves);
  const stopped = steps.findIndex((script) => script.includes('--yes'));
  return new MockSite(tiupServers(hosts), state).during((site) => {
    site.paste(shell, steps.toSpliced(stopped + 1, 0, meanwhile).map(edit), trial.names);
    return site.changes;
  });
}

const stop = (host: string) => [`stop ${host}:2379`, `stop ${host}:4000,${host}:20160`];
const start = (host: string) => `start ${host}:2379,${host}:4000,${host}:20160`;
const wave = (host: string, store: number, heir?: string) => [
  `evict ${store}`,
  ...(heir === undefined ? [] : [`lead ${heir}:2379`]),
  ...stop(host),
  start(host),
  `return ${store}`,
];
const allWaves = [...wave('a', 1, 'b'), ...wave('b', 2, 'a'), ...wave('c', 3)];
/** The first wave never ends. Starting what still runs does nothing. */
const stuck = [...wave('a', 1, 'b').slice(0, -1), start('b'), start('c')];
const onlyA = { stop: ['a'] };

const drAutoSync = `    replication-mode.replication-mode: dr-auto-sync
    replication-mode.dr-auto-sync: { label-key: host, primary: h0, dr: h2, primary-replicas: 2, dr-replicas: 1 }`;

describe('the commands of maintenance under TiUP', function () {
  this.timeout(0);
  const rows: readonly (readonly [name: string, Trial, changes: readonly string[]])[] = [
    ['move the leaders before each stop, and let them return', {}, allWaves],
    [
      'raise max-store-down-time for a long stop, and restore it',
      { minutes: 45 },
      ['set 70m', ...allWaves, 'set 30m'],
    ],
    [
      'go on if max-store-down-time was raised by an earlier paste',
      { ...onlyA, minutes: 45, state: { 'down-time': '1h10m0s' } },
      ['set 70m', ...wave('a', 1, 'b'), 'set 30m'],
    ],
    [
      'leave a max-store-down-time that the files do not show',
      { ...onlyA, minutes: 45, state: { 'down-time': '2h0m0s' } },
      [start('a')],
    ],
    ['stop no more if a store does not come back', { state: { 'lost-a:20160': '' } }, stuck],
    ['stop no more if a PD does not come back', { state: { 'lost-a:2379': '' } }, stuck],
    ['stop no more if a TiDB does not come back', { state: { 'lost-a:4000': '' } }, stuck],
    ['stop no more while a store has pending peers', { meanwhile: ': >behind-1' }, stuck],
    ['stop no more while a store is busy', { meanwhile: ': >busy-1' }, stuck],
    [
      'stop no more if the wait of the former wave was skipped',
      { edit: (text) => text.replace(/(start \S+ -N a:.*?) &&.*/s, '$1') },
      stuck,
    ],
    ['stop nothing beside a silent store', { ...onlyA, state: { 'off-c:20160': '' } }, [start('a')]],
    ['stop nothing beside an unhealthy PD', { ...onlyA, state: { 'off-c:2379': '' } }, [start('a')]],
    ['stop nothing beside a pending peer', { ...onlyA, state: { 'behind-3': '' } }, [start('a')]],
    ['change nothing without a cluster name', { minutes: 45, names: {} }, []],
    ['change nothing under a wrong name', { ...onlyA, minutes: 45, names: { CLUSTER: 'other' } }, []],
    [
      'stop nothing while a new PD leader hides the evictions',
      { ...onlyA, state: { 'new-pd': '' } },
      [start('a')],
    ],
    [
      'leave an eviction that the plan has not seen',
      { ...onlyA, state: { 'evicted-1': '' } },
      wave('a', 1, 'b').slice(1, -1),
    ],
    ['stop nothing if PD does not answer', { ...onlyA, state: { 'no-pd': '' } }, [start('a')]],
    [
      'stop nothing if TiUP does not know a node',
      { ...onlyA, edit: (text) => text.replace('servers=a:2379', 'servers=a:2378') },
      [start('a')],
    ],
    [
      'stop nothing if the leaders stay, and then end the eviction',
      { ...onlyA, state: { pinned: '' } },
      ['evict 1', start('a'), 'return 1'],
    ],
    [
      'stop beside leaders that the rules keep in place',
      {
        ...onlyA,
        state: { pinned: '' },
        edit: (text) => text.replace('evict_leaders all', 'evict_leaders some'),
      },
      wave('a', 1, 'b'),
    ],
    [
      'do not wait for a machine that is down already, nor ask its PD',
      {
        hosts: ['a', 'b', 'c', 'd', 'e'],
        settings: '    replication.max-replicas: 5',
        stop: ['b'],
        down: ['machine=a'],
        state: { 'off-a:2379': '', 'off-a:4000': '', 'off-a:20160': '', 'behind-1': '', leader: 'b:2379' },
      },
      wave('b', 2, 'c'),
    ],
    [
      'know IPv6 addresses',
      { hosts: ['fd00::1', 'fd00::2', 'fd00::3'], stop: ['fd00::1'] },
      wave('[fd00::1]', 1, '[fd00::2]'),
    ],
    [
      'stop nothing while DR auto-sync is async',
      { ...onlyA, settings: drAutoSync, state: { async: '' } },
      [start('a')],
    ],
    ['stop no more until DR auto-sync is sync again', { settings: drAutoSync, meanwhile: ': >async' }, stuck],
  ];
  // The shells take turns, but all run the first row, and those that depend on a variable.
  const all = Object.keys(shells) as Shell[];
  for (const [at, [name, trial, changes]] of rows.entries())
    for (const shell of all.filter((_, index) => at === 0 || trial.names || at % all.length === index))
      it(`${name}, in ${shell}`, () => assert.deepEqual(changesIn(shell, trial), changes));
});
