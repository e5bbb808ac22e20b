import assert from 'node:assert/strict';
import { stringify } from 'yaml';
import { controlFor } from '#core/generate/what-if/control-for';
import { change, check, size } from '#core/index';
import type { Cluster } from '#core/input/cluster/cluster';
import type { InputFile } from '#core/workspace/files';
import { proposalBetween, proposalOf } from '#core/workspace/proposal/proposal';
import { openWorkspace } from '#core/workspace/workspace';

const gib = 2 ** 30;

/** The status of a volume of three Pods. All sizes are in GiB, and `modifiedCount` volumes have the `requested` one. */
const volume = (real: number, requested: number, modifiedCount = 0) => ({
  boundCount: 3,
  modifiedCount,
  currentCapacity: `${real}Gi`,
  modifiedCapacity: `${requested}Gi`,
});
const grown = volume(400, 200);
const requests = (size: number) => ({ requests: { storage: `${size}Gi` } });
const limits = (size: number) => ({ limits: { storage: `${size}Gi` } });

function manifest(spec: Record<string, object>, status?: object): InputFile {
  const pods = Object.entries({ pd: requests(10), tikv: requests(200), ...spec }).map(([key, fields]) => [
    key,
    { replicas: 3, config: {}, ...fields },
  ]);
  const text = stringify({
    apiVersion: 'pingcap.com/v1alpha1',
    kind: 'TidbCluster',
    metadata: { name: 'db', namespace: 'shop' },
    spec: { version: 'v8.5.2', ...Object.fromEntries(pods) },
    status,
  });
  return { path: 'db.yaml', text };
}
const tikv = (request: number, status?: object, more: object = {}) =>
  manifest({ tikv: { ...requests(request), ...more } }, status && { tikv: { volumes: { tikv: status } } });
const tiflash = (sizes: number[], volumes?: object) =>
  manifest(
    { tiflash: { storageClaims: sizes.map((one) => ({ resources: requests(one) })) } },
    volumes && { tiflash: { volumes } },
  );
const raftVolume = (request: number, status?: object) =>
  manifest(
    {
      tikv: {
        ...requests(200),
        storageVolumes: [{ name: 'raft', storageSize: `${request}Gi`, mountPath: '/raft' }],
      },
    },
    status && { tikv: { volumes: { 'tikv-raft': status } } },
  );
const plan = (disk: number) => ({ path: 'db.plan.yaml', text: `hardware:\n  tikv: { disk: ${disk} GiB }\n` });
const stores = (capacity: number) => ({
  path: 'store.json',
  state: true as const,
  text: JSON.stringify({
    count: 3,
    stores: [0, 1, 2].map((index) => ({
      store: { id: index + 1, address: `db-tikv-${index}.db-tikv-peer.shop.svc:20160`, state_name: 'Up' },
      status: { capacity: `${capacity}GiB`, available: '300GiB', region_count: 10 },
    })),
  }),
});

function opened(...files: InputFile[]) {
  const workspace = openWorkspace(files, {});
  const [cluster] = workspace.clusters;
  assert.ok(cluster);
  return proposalOf(workspace, cluster);
}
const disksOf = ({ instances }: Cluster, role = 'tikv') =>
  instances.flatMap((one) => (one.role === role ? (one.resources.diskBytes?.value ?? 0) / gib : []));

describe('the volumes of a saved TidbCluster', () => {
  const local = { storageClassName: 'local-storage' };
  const beforeV14 = { boundCount: 3, resizedCount: 1, currentCapacity: '400Gi', resizedCapacity: '200Gi' };
  const today: [string, InputFile[], number[], string?][] = [
    ['volumes that were grown by hand', [tikv(200, grown)], [400, 400, 400]],
    ['volumes that have not grown yet', [tikv(400, volume(200, 400))], [200, 200, 200]],
    ['a Pod that was added after they grew', [tikv(200, volume(400, 200, 1))], [400, 400, 200]],
    ['the same before TiDB Operator v1.4', [tikv(200, beforeV14)], [400, 400, 200]],
    ['a new Pod', [tikv(200, grown, { replicas: 4 })], [400, 400, 400, 200]],
    ['a request that was raised above them', [tikv(600, grown)], [600, 600, 600]],
    ['a request that was raised to less', [tikv(300, grown, { replicas: 4 })], [400, 400, 400, 300]],
    ['a limit below them', [tikv(200, grown, limits(300))], [300, 300, 300]],
    ['a limit above a local disk', [tikv(200, grown, { ...local, ...limits(900) })], [400, 400, 400]],
    ['a smaller disk in the plan', [tikv(200, grown), plan(350)], [350, 350, 350]],
    ['a list of stores', [tikv(200, grown), stores(500)], [500, 500, 500]],
    ['an unreadable capacity', [tikv(200, { ...grown, currentCapacity: 'big' })], [200, 200, 200]],
    ['an unreadable count', [tikv(200, { ...grown, boundCount: 'all' })], [200, 200, 200]],
    ['another volume that has grown', [raftVolume(50, volume(80, 50))], [200, 200, 200]],
    ['TiFlash’s second claim', [tiflash([100, 200], { data1: grown })], [500, 500, 500], 'tiflash'],
    ['PD', [manifest({}, { pd: { volumes: { pd: volume(20, 10) } } })], [20, 20, 20], 'pd'],
  ];
  for (const [name, files, sizes, role] of today)
    it(`count as ${sizes.join(', ')} GiB with ${name}`, () =>
      assert.deepEqual(disksOf(opened(...files).cluster, role), sizes));

  const saved = tikv(200, grown);
  const inZone = (zone: string) => ({ ...local, nodeSelector: { 'topology.kubernetes.io/zone': zone } });
  const proposals: [string, InputFile[], InputFile[], number[]][] = [
    ['has no status', [saved], [tikv(200)], [400, 400, 400]],
    ['adds a Pod', [saved], [tikv(200, undefined, { replicas: 4 })], [400, 400, 400, 200]],
    ['asks for less than they have', [saved], [tikv(300)], [400, 400, 400]],
    ['asks for more', [saved], [tikv(600)], [600, 600, 600]],
    ['has a stale status', [saved], [tikv(200, volume(900, 200))], [400, 400, 400]],
    ['alone has a status', [tikv(200)], [saved], [200, 200, 200]],
    ['still waits for them to grow', [tikv(400, volume(200, 400))], [tikv(400)], [200, 200, 200]],
    ['takes over a plan', [saved, plan(350)], [tikv(200)], [350, 350, 350]],
    ['takes over a list of stores', [saved, stores(390)], [tikv(200)], [390, 390, 390]],
    [
      'replaces the Pods',
      [tikv(200, grown, inZone('a'))],
      [tikv(200, undefined, inZone('b'))],
      [200, 200, 200],
    ],
  ];
  for (const [name, before, after, sizes] of proposals)
    it(`count as ${sizes.join(', ')} GiB in a proposal that ${name}`, () =>
      assert.deepEqual(disksOf(proposalBetween(opened(...before), opened(...after)).cluster), sizes));

  /** The last column is the size that the refusal names, if the change is a shrink. */
  const changes: [string, InputFile, InputFile, string?][] = [
    ['a higher request below the real size', saved, tikv(300), '400Gi'],
    ['a lower request', saved, tikv(100), '400Gi'],
    ['a request below only some volumes', tikv(200, volume(400, 200, 2)), tikv(300), '400Gi'],
    ['a request for the real size', saved, tikv(400)],
    ['a request above the real size', saved, tikv(600)],
    ['another Pod with an unchanged request', saved, tikv(200, undefined, { replicas: 4 })],
    ['a stale status in the proposal', tikv(200), tikv(300, grown)],
    ['a request below TiFlash’s claim', tiflash([100, 200], { data1: grown }), tiflash([100, 300]), '400Gi'],
    ['a larger claim beside that one', tiflash([100, 200], { data1: grown }), tiflash([150, 200])],
    ['a request below another volume', raftVolume(50, volume(80, 50)), raftVolume(60), '80Gi'],
  ];
  for (const [name, before, after, real] of changes)
    it(`${real ? 'refuse' : 'allow'} ${name}`, () => {
      const answer = change([before], [after]);
      assert.ok(answer.ok);
      const refusals = JSON.stringify(answer.result.refused);
      assert.equal(/volumes of (\w+), so \w+ is a shrink/.exec(refusals)?.[1], real);
      assert.equal(answer.result.refused.length, real ? 1 : 0);
    });

  for (const [request, count] of [
    [100, 1],
    [200, 0],
    [300, 1],
    [400, 0],
    [600, 0],
  ] as const)
    it(`give ${count} findings of a shrink if the saved file requests ${request}Gi`, () => {
      const answer = check([tikv(request, grown)]);
      assert.ok(answer.ok);
      const findings = answer.result.files.flatMap((file) => file.findings);
      assert.equal(findings.filter(({ code }) => code === 'k8s/storage-shrunk').length, count);
    });

  /** The size on the control today, the new one, and the values that are written. */
  const controls: [string, InputFile, number | undefined, number, string[]][] = [
    ['the request', saved, 400, 500, ['500Gi']],
    ['one request for unequal volumes', tikv(200, volume(400, 200, 1)), undefined, 500, ['500Gi']],
    ['only a limit within them', tikv(200, grown, limits(200)), 200, 300, ['300Gi']],
    ['the limit and the request', tikv(200, grown, limits(200)), 200, 500, ['500Gi', '500Gi']],
  ];
  for (const [name, file, present, wanted, texts] of controls)
    it(`let What if write ${name}`, () => {
      const control = controlFor(opened(file), 'disk');
      const written = control?.write?.(wanted * gib);
      assert.equal(control?.present, present && present * gib);
      assert.ok(written?.ok);
      const edits = new Set(written.result.edits?.map(({ at, newText }) => `${at.from} ${newText}`));
      assert.deepEqual(
        [...edits].map((edit) => edit.split(' ')[1]),
        texts,
      );
    });

  it('are named by size if they differ from the request', () => {
    const isNamed = (file: InputFile) => JSON.stringify(size([file])).includes('The saved status shows');
    assert.deepEqual([saved, tikv(200, volume(200, 200, 3))].map(isNamed), [true, false]);
  });
});
