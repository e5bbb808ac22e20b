import { spawnSync } from 'node:child_process';
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { nodeList } from '../../core/test/examples/node-list';
import type { Figure } from './figures';
import { topology } from './topologies';

const clusters = 150;
const runs = 3;

/** Prints what the process took at the most, behind everything else. */
const hook = `process.on('exit', () => process.stderr.write('KiB ' + process.resourceUsage().maxRSS));`;

/** `regionwise check` of a folder of clusters with 30 instances each, from the start of the process to its end. */
export async function measureFolder(): Promise<Figure[]> {
  const folder = mkdtempSync(join(tmpdir(), 'regionwise-folder-'));
  try {
    for (let n = 0; n < clusters; n++) {
      // Each on machines of its own.
      const text = topology({ pd: 3, tidb: 7, tikv: 20 }, n % 7).replaceAll('host: 10.', `host: ${n + 11}.`);
      writeFileSync(join(folder, `cluster-${n}.yaml`), text);
    }
    writeFileSync(join(folder, 'hook.cjs'), hook);
    const times: number[] = [];
    const memory: number[] = [];
    for (let run = 0; run < runs; run++) {
      const from = performance.now();
      const args = ['-r', join(folder, 'hook.cjs'), 'dist/cli.cjs', 'check', folder, '--format', 'json'];
      const { stdout, stderr } = spawnSync(process.execPath, args, { maxBuffer: 1 << 28, encoding: 'utf8' });
      times.push(performance.now() - from);
      if (JSON.parse(stdout).summary.files !== clusters) throw new Error('not all clusters were checked');
      memory.push(Number(/KiB (\d+)/.exec(stderr)?.[1]) / 1024);
    }
    return [
      { name: `check of ${clusters} clusters`, unit: 'ms', aim: 3000, values: times },
      { name: 'memory at the most in it', unit: 'MiB', values: memory },
    ];
  } finally {
    rmSync(folder, { recursive: true, force: true });
  }
}

const manifest = `apiVersion: pingcap.com/v1alpha1
kind: TidbCluster
metadata: { name: shop }
spec:
  version: v8.5.0
  pd: { replicas: 3, baseImage: pingcap/pd, config: {}, requests: { storage: 20Gi } }
  tikv: { replicas: 3, baseImage: pingcap/tikv, config: {}, requests: { storage: 500Gi } }
  tidb: { replicas: 2, baseImage: pingcap/tidb, config: {} }
`;

const variables = '    - name: EVENTS_SERVER\n      value: http://events.example:8080\n'.repeat(40);

/** The ten files of another application, as a GitOps repository has them. */
const application = Object.entries({
  kustomization: 'resources:\n  - pod-0.yaml\n  - pod-1.yaml\n',
  values: `server:\n  env:\n${variables}`,
  ...Object.fromEntries(
    Array.from({ length: 8 }, (_, n) => [
      `pod-${n}`,
      `apiVersion: v1\nkind: Pod\nspec:\n  containers:\n  - env:\n${variables}`,
    ]),
  ),
});

const cpuHook = `process.on('exit', () => { const { user, system } = process.cpuUsage(); console.error(user + system); });`;

/** Returns the CPU time of `check` for some paths in `folder`, divided by that for the paths of `base`. */
function cpuRatios(folder: string, paths: readonly string[], base: readonly string[]): number[] {
  writeFileSync(join(folder, 'hook.cjs'), cpuHook);
  const cpuTimeOf = (names: readonly string[]) => {
    const args = [
      '-r',
      join(folder, 'hook.cjs'),
      'dist/cli.cjs',
      'check',
      ...names.map((name) => join(folder, name)),
      '--format',
      'json',
    ];
    const { stdout, stderr } = spawnSync(process.execPath, args, { encoding: 'utf8' });
    if (!stdout.includes('"tidbcluster"')) throw new Error('the manifest was not checked');
    return Number(stderr);
  };
  return Array.from({ length: runs }, () => cpuTimeOf(paths) / cpuTimeOf(base));
}

/** Measures `check` of 150 Pods with 1,000 Nodes, as a multiple of the CPU time without the Nodes. */
export async function measureNodes(): Promise<Figure[]> {
  const folder = mkdtempSync(join(tmpdir(), 'regionwise-nodes-'));
  try {
    const spread =
      '  topologySpreadConstraints: [{ topologyKey: topology.kubernetes.io/zone }, { topologyKey: kubernetes.io/hostname }]\n';
    const large = manifest
      .replace('tikv: { replicas: 3', 'tikv: { replicas: 120')
      .replace('replicas: 2', 'replicas: 27')
      .replaceAll('config: {}', '$&, limits: { cpu: 8, memory: 32Gi }');
    writeFileSync(join(folder, 'shop.yaml'), large + spread);
    const pools = [8, 16, 32, 64].map((cpu) => ({ name: `c${cpu}`, cpu, zones: { a: 84, b: 83, c: 83 } }));
    writeFileSync(join(folder, 'nodes.json'), nodeList(pools).text);
    const values = cpuRatios(folder, ['shop.yaml', 'nodes.json'], ['shop.yaml']);
    return [
      { name: 'check of 150 Pods with 1,000 Nodes, against the manifest alone', unit: '×', aim: 2, values },
    ];
  } finally {
    rmSync(folder, { recursive: true, force: true });
  }
}

/** Measures `check` of one manifest among 3,000 unrelated files, as a multiple of the CPU time of that manifest alone. */
export async function measureTree(): Promise<Figure[]> {
  const folder = mkdtempSync(join(tmpdir(), 'regionwise-tree-'));
  try {
    for (let n = 0; n < 3000 / application.length; n++) {
      mkdirSync(join(folder, `app-${n}`));
      for (const [name, text] of application) writeFileSync(join(folder, `app-${n}`, `${name}.yaml`), text);
    }
    mkdirSync(join(folder, 'db'));
    writeFileSync(join(folder, 'db/shop.yaml'), manifest);
    const values = cpuRatios(folder, ['.'], ['db/shop.yaml']);
    return [
      { name: 'check among 3,000 unrelated files, against the manifest alone', unit: '×', aim: 3, values },
    ];
  } finally {
    rmSync(folder, { recursive: true, force: true });
  }
}
