/** etcd and kube-apiserver on loopback, with no operator, controller or Node. */
import { type ChildProcess, execFile, spawn } from 'node:child_process';
import { generateKeyPairSync, randomUUID } from 'node:crypto';
import { once } from 'node:events';
import { mkdtempSync, openSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { type AddressInfo, createServer } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout } from 'node:timers/promises';

const startMs = 120_000;

export interface Run {
  readonly shell?: string;
  readonly input?: string;
  readonly variables?: Readonly<Record<string, string>>;
}

async function freePorts(count: number): Promise<number[]> {
  const servers = Array.from({ length: count }, () => createServer().listen(0, '127.0.0.1'));
  await Promise.all(servers.map((server) => once(server, 'listening')));
  const ports = servers.map((server) => (server.address() as AddressInfo).port);
  await Promise.all(servers.map((server) => once(server.close(), 'close')));
  return ports;
}

export class ApiServer {
  readonly folder = mkdtempSync(join(tmpdir(), 'regionwise-'));
  private readonly processes: ChildProcess[] = [];
  /** Nothing of the user's environment, so that no command can reach another cluster. */
  private readonly env = {
    PATH: process.env.PATH,
    HOME: this.folder,
    KUBECONFIG: join(this.folder, 'kubeconfig'),
    // Go collects garbage less often, which shortens each start of kubectl.
    GOGC: '800',
  };

  async start(): Promise<void> {
    const [client, peer, port] = await freePorts(3);
    const [etcd, peers, url] = [
      `http://127.0.0.1:${client}`,
      `http://127.0.0.1:${peer}`,
      `https://127.0.0.1:${port}`,
    ];
    const token = randomUUID();
    const { privateKey } = generateKeyPairSync('rsa', { modulusLength: 2048 });
    this.write('sa.key', `${privateKey.export({ type: 'pkcs1', format: 'pem' })}`);
    this.write('tokens.csv', `${token},admin,1,system:masters\n`);
    this.write(
      'kubeconfig',
      JSON.stringify({
        'current-context': 'test',
        clusters: [
          { name: 'test', cluster: { server: url, 'certificate-authority': 'certs/apiserver.crt' } },
        ],
        users: [{ name: 'test', user: { token } }],
        contexts: [{ name: 'test', context: { cluster: 'test', user: 'test' } }],
      }),
    );
    this.spawn('etcd', {
      'data-dir': 'etcd',
      'listen-client-urls': etcd,
      'advertise-client-urls': etcd,
      'listen-peer-urls': peers,
      'initial-advertise-peer-urls': peers,
      'initial-cluster': `default=${peers}`,
    });
    this.spawn('kube-apiserver', {
      'etcd-servers': etcd,
      'bind-address': '127.0.0.1',
      'advertise-address': '127.0.0.1',
      'secure-port': `${port}`,
      'endpoint-reconciler-type': 'none',
      'cert-dir': 'certs',
      'service-account-key-file': 'sa.key',
      'service-account-signing-key-file': 'sa.key',
      'service-account-issuer': url,
      'token-auth-file': 'tokens.csv',
      'authorization-mode': 'RBAC',
      'service-cluster-ip-range': '127.77.0.0/24',
      'disable-admission-plugins': 'ServiceAccount',
    });
    const endMs = performance.now() + startMs;
    while ((await this.run('kubectl get --raw /readyz').catch(() => '')) !== 'ok') {
      if (performance.now() > endMs || this.processes.some(({ exitCode }) => exitCode !== null))
        throw new Error(
          `The servers did not start:\n${readFileSync(join(this.folder, 'log'), 'utf8').slice(-3000)}`,
        );
      await setTimeout(500);
    }
  }

  write(name: string, text: string): void {
    writeFileSync(join(this.folder, name), text);
  }

  /** What a script prints. It stops at the first command that fails, and the promise is rejected. */
  run(script: string, { shell = 'sh', input = '', variables = {} }: Run = {}): Promise<string> {
    const options = { cwd: this.folder, env: { ...variables, ...this.env }, timeout: startMs };
    return new Promise((resolve, reject) => {
      const child = execFile(shell, ['-ec', script], options, (error, output) =>
        error === null ? resolve(output) : reject(error),
      );
      // A script that reads nothing may have ended already.
      child.stdin?.on('error', () => undefined).end(input);
    });
  }

  async stop(): Promise<void> {
    const running = this.processes.filter((one) => one.exitCode === null && one.kill('SIGKILL'));
    await Promise.all(running.map((one) => once(one, 'exit')));
    rmSync(this.folder, { recursive: true, force: true });
  }

  private spawn(program: string, flags: Readonly<Record<string, string>>): void {
    const log = openSync(join(this.folder, 'log'), 'a');
    const args = Object.entries(flags).map(([name, value]) => `--${name}=${value}`);
    this.processes.push(
      spawn(program, args, { cwd: this.folder, env: this.env, stdio: ['ignore', log, log] }),
    );
  }
}
