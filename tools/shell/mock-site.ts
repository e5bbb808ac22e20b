/** Sets up a mock cluster in a folder, pastes commands into real interactive shells there, and saves the state as pd-ctl would. */

import { spawnSync } from 'node:child_process';
import { mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { hostPort } from '#core/answers/actions/shell';
import { type MockServer, mockCluster } from './mock-cluster';

/** The flags start a shell that behaves as at a prompt, without the user's own settings. */
export const shells = {
  bash: ['--norc', '--noediting', '-i'],
  dash: ['-i'],
  zsh: ['-f', '+Z', '-i'],
} as const;
export type Shell = keyof typeof shells;

/** The longest wait counts its rounds in `polls`. Skipping some keeps a time-out short. */
const prelude = `echo $$ >pid; sleep() { polls=$((\${polls:-0} + 29)); }`;

/** Returns machines that each run PD, TiDB and TiKV. */
export function tiupServers(hosts: readonly string[]): MockServer[] {
  return hosts.flatMap((host) =>
    Object.entries({ pd: 2379, tidb: 4000, tikv: 20160 }).map(([role, port]) => {
      const id = hostPort(`${host}:${port}`);
      return { id, role, address: id };
    }),
  );
}

export class MockSite {
  private readonly folder = mkdtempSync(join(tmpdir(), 'regionwise-waves-'));
  private readonly stores: readonly MockServer[];

  /** One Region has a replica on every store. `state` has the mock's files at the start. */
  constructor(servers: readonly MockServer[], state: Readonly<Record<string, string>> = {}) {
    this.stores = servers.filter(({ role }) => role === 'tikv');
    // The mock runs in sh whatever the shell of the test, as the program that the script is named after.
    const script = `#!/bin/sh${mockCluster(servers, [this.stores.map((_, at) => at + 1)])}"\${0##*/}" "$@"\n`;
    mkdirSync(join(this.folder, 'bin'));
    for (const name of ['tiup', 'kubectl', 'curl'])
      writeFileSync(join(this.folder, 'bin', name), script, { mode: 0o755 });
    for (const [name, text] of Object.entries({ 'down-time': '30m0s', log: '', ...state }))
      writeFileSync(join(this.folder, name), `${text}\n`);
  }

  /** Pastes the texts into a new shell, which goes on after an error. */
  paste(shell: Shell, texts: readonly string[], names: object = { CLUSTER: 'shop', NAMESPACE: 'shop' }) {
    const { folder } = this;
    // Without a session of its own, an interactive shell would take the terminal of the test.
    const { stdout, stderr, signal, error } = spawnSync('setsid', [shell, ...shells[shell]], {
      cwd: folder,
      env: { PATH: `${folder}/bin:${process.env.PATH}`, HOME: folder, ...names },
      input: [prelude, ...texts, ''].join('\n'),
      encoding: 'utf8',
    });
    if (error) throw error;
    return { output: stdout + stderr, isKilled: signal === 'SIGKILL' };
  }

  /** The changes so far, in their order. */
  get changes(): string[] {
    return this.read('log').split('\n').filter(Boolean);
  }

  /** What the work may change for a while, with the notes of its evictions. */
  get settings(): string[] {
    const names = readdirSync(this.folder).filter((name) =>
      /^(?:off-|evicted-|paused|\.regionwise)/.test(name),
    );
    return [...names.sort(), `down-time ${this.read('down-time').replace(/^0h/, '')}`];
  }

  /** Returns the files that pd-ctl would save now. */
  dumps(): Record<string, string> {
    const names = readdirSync(this.folder);
    const stores = this.stores.map(({ id, address }, at) => ({
      store: {
        id: at + 1,
        address,
        labels: [{ key: 'host', value: `h${at}` }],
        state_name: names.includes(`off-${id}`) ? 'Disconnected' : 'Up',
      },
      status: {
        is_busy: names.includes(`busy-${at + 1}`),
        pending_peer_count: Number(names.includes(`behind-${at + 1}`)),
      },
    }));
    const evicted = names.flatMap((name) => /^evicted-(\d+)/.exec(name)?.[1] ?? []);
    const schedule = {
      'max-store-down-time': this.read('down-time'),
      'leader-schedule-limit': names.includes('pinned') ? 0 : 4,
    };
    const replication = { 'max-replicas': stores.length, 'location-labels': 'host' };
    const dumps = {
      store: { count: stores.length, stores },
      config: { schedule, replication },
      ...(evicted.length > 0 && {
        'evict-leader': { 'store-id-ranges': Object.fromEntries(evicted.map((id) => [id, []])) },
      }),
    };
    return Object.fromEntries(
      Object.entries(dumps).map(([name, value]) => [`state/${name}.json`, JSON.stringify(value)]),
    );
  }

  /** Runs `use`, and then removes the folder. */
  during<T>(use: (site: MockSite) => T): T {
    try {
      return use(this);
    } finally {
      rmSync(this.folder, { recursive: true });
    }
  }

  private read(name: string): string {
    return readFileSync(join(this.folder, name), 'utf8').trim();
  }
}
