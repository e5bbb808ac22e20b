/**
 * Printed kubectl commands against a real API server: `npm run test:kubernetes [-- PATTERN]`. It needs etcd,
 * kube-apiserver, kube-scheduler and kubectl on PATH, and TiDB Operator's CRDs in $CASES/vectors/crds.
 */

import { strict as assert } from 'node:assert';
import { spawnSync } from 'node:child_process';
import { existsSync } from 'node:fs';
import { resolve } from 'node:path';
import { Tally } from '../../../tools/ci/tally';
import { ApiServer } from './api-server';
import { checks } from './checks';
import { listCheck } from './lists';
import { schedulerChecks } from './scheduler';
import { waveChecks } from './waves';

async function main(): Promise<void> {
  // docs/internals/ci.md describes this folder, which is not in the repository.
  const crds = resolve(process.env.CASES ?? '../shared', 'vectors/crds');
  const missing = [
    ...['etcd', 'kube-apiserver', 'kube-scheduler', 'kubectl', 'bash', 'dash'].filter(
      (program) => spawnSync('sh', ['-c', `command -v ${program}`]).status !== 0,
    ),
    ...(existsSync(crds) ? [] : [crds]),
  ];
  assert.ok(missing.length === 0, `Missing: ${missing.join(', ')}. See docs/internals/tests.md.`);
  const server = new ApiServer();
  for (const signal of ['SIGINT', 'SIGTERM'])
    process.once(signal, () => server.stop().finally(() => process.exit(1)));
  try {
    await server.start();
    // `apply` would keep a copy of each in an annotation, which is too small for them.
    await server.run('kubectl create -R -f "$CRDS"', { variables: { CRDS: crds } });
    await server.run('kubectl wait crd --all --for=condition=Established --timeout=10m');
    const tally = new Tally('kubernetes');
    const pattern = process.argv[2];
    const all = [...checks(server), listCheck(server), ...schedulerChecks(server), ...waveChecks(server)];
    const chosen = pattern === undefined ? all : all.filter(([name]) => new RegExp(pattern).test(name));
    for (const [name, check] of chosen) await tally.step(name, check);
    tally.close();
  } finally {
    await server.stop();
  }
}

main().catch((error: unknown) => {
  console.error(error instanceof Error ? error.message : error);
  process.exitCode = 1;
});
