/** etcd and kube-apiserver on loopback, and kube-scheduler on request. No operator, controller or kubelet runs. */
import { type ChildProcess, execFile, spawn } from 'node:child_process';
import { generateKeyPairSync, randomUUID } from 'node:crypto';
import { once } from 'node:events';
import { mkdtempSync, openSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { type AddressInfo, createServer } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout } from 'node:timers/promises';

/** The limit finds a program that hangs. On a busy machine, creating the objects of all questions takes minutes. */
const patienceMs = 600_000;

/** Only Pods that name this scheduler are placed, so those of other checks stay where they are. */
export const schedulerName = 'under-test';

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

async function killAll(processes: readonly ChildProcess[]): Promise<void> {
  const running = processes.filter((one) => one.exitCode === null && one.kill('SIGKILL'));
  await Promise.all(running.map((one) => once(one, 'exit')));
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
      // No controller would create the accounts, or remove the taint of a new Node.
      'disable-admission-plugins': 'ServiceAccount,TaintNodesByCondition',
    });
    await this.until(async () => (await this.run('kubectl get --raw /readyz').catch(() => '')) === 'ok');
  }

  /** Runs kube-scheduler until `isDone`. It opens no port, and reads all existing objects before it places a Pod. */
  async schedule(isDone: () => Promise<boolean>): Promise<void> {
    this.write(
      'scheduler.json',
      JSON.stringify({
        apiVersion: 'kubescheduler.config.k8s.io/v1',
        kind: 'KubeSchedulerConfiguration',
        clientConnection: { kubeconfig: this.env.KUBECONFIG },
        leaderElection: { leaderElect: false },
        profiles: [{ schedulerName }],
      }),
    );
    this.spawn('kube-scheduler', { config: 'scheduler.json', 'secure-port': '0' });
    await this.until(isDone).finally(() => killAll(this.processes.splice(-1)));
  }

  write(name: string, text: string): void {
    writeFileSync(join(this.folder, name), text);
  }

  /** What a script prints. It stops at the first command that fails, and the promise is rejected. */
  run(script: string, { shell = 'sh', input = '', variables = {} }: Run = {}): Promise<string> {
    const options = { cwd: this.folder, env: { ...variables, ...this.env }, timeout: patienceMs };
    return new Promise((resolve, reject) => {
      const child = execFile(shell, ['-ec', script], options, (error, output) =>
        error === null ? resolve(output) : reject(error),
      );
      // A script that reads nothing may have ended already.
      child.stdin?.on('error', () => undefined).end(input);
    });
  }

  async stop(): Promise<void> {
    await killAll(this.processes);
    rmSync(this.folder, { recursive: true, force: true });
  }

  private async until(isDone: () => Promise<boolean>): Promise<void> {
    const endMs = performance.now() + patienceMs;
    while (!(await isDone())) {
      if (performance.now() > endMs || this.processes.some(({ exitCode }) => exitCode !== null))
        throw new Error(
          `A server ended or took too long:\n${readFileSync(join(this.folder, 'log'), 'utf8').slice(-3000)}`,
        );
      await setTimeout(500);
    }
  }

  private spawn(program: string, flags: Readonly<Record<string, string>>): void {
    const log = openSync(join(this.folder, 'log'), 'a');
    const args = Object.entries(flags).map(([name, value]) => `--${name}=${value}`);
    this.processes.push(
      spawn(program, args, { cwd: this.folder, env: this.env, stdio: ['ignore', log, log] }),
    );
  }
}
