/** Draws overlays of TiDB clusters for both Operators. A seed always gives the same files. */
import { Document, isScalar, visit } from 'yaml';
import { type RandomStream, randomStream } from '#core/base/random';

export interface RandomOverlay {
  /** The texts of the files, by their paths. */
  readonly files: Readonly<Record<string, string>>;
  /** The folder of the outermost kustomization. */
  readonly top: string;
  /** True if a kustomization has a key that Regionwise does not apply. */
  readonly hasOtherKeys: boolean;
}

export interface OverlayOptions {
  /** How often a patch or a list has a mistake at which Kustomize may fail. The default is 0.012. */
  readonly mistakes?: number;
  /** How often a kustomization has a key that Regionwise does not apply. The default is 0.08. */
  readonly otherKeys?: number;
}

type Data = { [key: string]: unknown };

/** An object of the overlay. `names` and `namespaces` have the original one first, and the present one last. */
interface Known {
  readonly apiVersion: string;
  readonly kind: string;
  readonly names: string[];
  readonly namespaces: (string | undefined)[];
}

/** Returns a base with up to three overlays above it, some with components. */
export function randomOverlay(seed: number, options: OverlayOptions = {}): RandomOverlay {
  return new Drawing(
    randomStream(seed, 'overlay'),
    options.mistakes ?? 0.012,
    options.otherKeys ?? 0.08,
  ).overlay();
}

const zone = 'topology.kubernetes.io/zone';

class Drawing {
  private readonly files: Record<string, string> = {};
  private readonly known: Known[] = [];
  private hasOtherKeys = false;
  private count = 0;

  constructor(
    private readonly random: RandomStream,
    private readonly mistakes: number,
    private readonly otherKeys: number,
  ) {}

  overlay(): RandomOverlay {
    let top = 'base';
    this.kustomization(top, { resources: this.resources(top, this.cluster()) }, this.chance(0.25));
    for (const folder of ['overlays/common', 'overlays/eu', 'overlays/prod'].slice(
      this.pick([0, 1, 1, 2, 2, 2]),
    )) {
      const below = this.mistake() ? this.pick(['../none', '.', 'none.yaml']) : `../../${top}`;
      const own = this.chance(0.2) ? this.resources(folder, [this.extra()]) : [];
      const twice = this.mistake() ? [below] : [];
      const lists = this.chance(0.15)
        ? { bases: [below], resources: own }
        : { resources: [below, ...own, ...twice] };
      this.kustomization(folder, lists, true);
      top = folder;
    }
    return { files: this.files, top, hasOtherKeys: this.hasOtherKeys };
  }

  private chance(share: number): boolean {
    return this.random.unit() < share;
  }

  private mistake(): boolean {
    return this.chance(this.mistakes);
  }

  private pick<Item>(items: readonly Item[]): Item {
    return items[this.random.below(items.length)] as Item;
  }

  private several<Item>(most: number, make: () => Item): Item[] {
    return Array.from({ length: 1 + this.random.below(most) }, make);
  }

  private sometimes(share: number, make: () => Data): Data {
    return this.chance(share) ? make() : {};
  }

  /** Writes YAML in a random style. A value that occurs twice gets an anchor, and the key `<<` merges. */
  private yaml(value: unknown): string {
    const document = new Document(value);
    visit(document, {
      Pair: (_, { key, value: inner }) => {
        if (isScalar(key) && key.value === '<<') key.type = 'PLAIN';
        if (!isScalar(inner) || typeof inner.value !== 'string' || inner.value.includes('\n')) return;
        if (this.chance(0.1)) inner.type = this.pick(['QUOTE_DOUBLE', 'QUOTE_SINGLE'] as const);
      },
    });
    return document.toString({ lineWidth: 0, indentSeq: this.chance(0.5) });
  }

  private file(folder: string, text: string, extension = 'yaml'): string {
    const name = `file-${++this.count}.${extension}`;
    this.files[`${folder}/${name}`] = text;
    return name;
  }

  // The objects

  private object(
    apiVersion: string,
    kind: string,
    name: string,
    namespace: string | undefined,
    rest: Data,
  ): Data {
    this.known.push({ apiVersion, kind, names: [name], namespaces: [namespace] });
    const labels = this.sometimes(0.5, () => ({
      labels: { app: 'tidb', tier: this.pick(['gold', 'test']) },
    }));
    const annotations = this.sometimes(0.3, () => ({
      annotations: { owner: 'dba', scrape: this.pick([true, 'true']) },
    }));
    return { apiVersion, kind, metadata: { name, namespace, ...labels, ...annotations }, ...rest };
  }

  private cluster(): Data[] {
    const namespace = this.pick([undefined, undefined, 'tidb', 'default']);
    const others = [
      () =>
        this.object('storage.k8s.io/v1', 'StorageClass', 'fast', undefined, {
          provisioner: 'ebs.csi.aws.com',
        }),
      () => this.object('v1', 'ConfigMap', 'notes', namespace, { data: { note: 'one' } }),
      () =>
        this.object('policy/v1', 'PodDisruptionBudget', 'db-tikv', namespace, {
          spec: { maxUnavailable: 1, selector: { matchLabels: { 'app.kubernetes.io/component': 'tikv' } } },
        }),
      () =>
        this.object('apps/v1', 'Deployment', 'web', namespace, {
          spec: {
            template: {
              spec: {
                containers: [
                  { name: 'web', image: 'nginx:1' },
                  { name: 'log', image: 'busybox' },
                ],
              },
            },
          },
        }),
      () => this.object('v1', 'Namespace', 'tidb', undefined, {}),
    ];
    const own = this.chance(0.5) ? this.operator1(namespace) : this.operator2(namespace);
    return [...own, ...others.flatMap((make) => (this.chance(0.35) ? [make()] : []))];
  }

  private operator1(namespace: string | undefined): Data[] {
    const spread = [{ topologyKey: zone }];
    const shared = { topologySpreadConstraints: spread, nodeSelector: { pool: 'db' } };
    const isMerged = this.chance(0.3);
    const component = (name: string, replicas: number, requests: Data, config: unknown) => ({
      baseImage: `pingcap/${name}`,
      replicas,
      requests: { cpu: this.pick([4, '4', '4000m']), memory: '16Gi', ...requests },
      config,
      ...(isMerged ? { '<<': shared } : { topologySpreadConstraints: spread }),
      ...this.sometimes(0.1, () => ({ schedulerName: null })),
    });
    const labels = `[replication]\nlocation-labels = ["zone", "host"]\n`;
    const spec = {
      version: 'v8.5.0',
      pvReclaimPolicy: 'Retain',
      pd: component(
        'pd',
        3,
        { storage: '10Gi' },
        this.pick([labels, { replication: { 'location-labels': ['zone', 'host'] } }]),
      ),
      tikv: component('tikv', this.pick([3, 6]), { storage: '500Gi' }, {}),
      tidb: {
        ...component('tidb', 2, {}, {}),
        ...this.sometimes(0.2, () => ({ env: [{ name: 'TRACE', value: 'on' }] })),
      },
    };
    const monitor = () =>
      this.object('pingcap.com/v1alpha1', 'TidbMonitor', 'db', namespace, {
        spec: { clusters: [{ name: 'db' }] },
      });
    return [
      this.object('pingcap.com/v1alpha1', 'TidbCluster', 'db', namespace, { spec }),
      ...(this.chance(0.3) ? [monitor()] : []),
    ];
  }

  private operator2(namespace: string | undefined): Data[] {
    const apiVersion = 'core.pingcap.com/v1alpha1';
    const group = (kind: string, replicas: number, storage?: string) =>
      this.object(apiVersion, `${kind}Group`, kind.toLowerCase(), namespace, {
        spec: {
          cluster: { name: 'db' },
          replicas,
          template: {
            spec: {
              version: 'v8.5.2',
              resources: { cpu: this.pick([4, '4', '4000m']), memory: '16Gi' },
              volumes: storage && [{ name: 'data', mounts: [{ type: 'data' }], storage }],
              ...this.sometimes(0.2, () => ({
                overlay: { pod: { spec: { containers: [{ name: 'log', image: 'busybox:1' }] } } },
              })),
            },
          },
        },
      });
    const cluster = this.object(apiVersion, 'Cluster', 'db', namespace, { spec: {} });
    return [cluster, group('PD', 3, '10Gi'), group('TiKV', this.pick([3, 6]), '500Gi'), group('TiDB', 2)];
  }

  private extra(): Data {
    return this.object('v1', 'ConfigMap', `extra-${++this.count}`, undefined, { data: { note: 'two' } });
  }

  /** Writes objects into one file, a List or a file each, and returns the names of the files. */
  private resources(folder: string, objects: readonly Data[]): string[] {
    if (this.chance(0.1))
      return [this.file(folder, this.yaml({ apiVersion: 'v1', kind: 'List', items: objects }))];
    const texts = objects.map((object) => this.yaml(object));
    return (this.chance(0.5) ? [texts.join('---\n')] : texts).map((text) => this.file(folder, text));
  }

  // The kustomizations. Their keys are drawn in the order in which Kustomize applies them.

  private kustomization(folder: string, head: Data, hasEdits: boolean): void {
    const name = this.pick([
      'kustomization.yaml',
      'kustomization.yaml',
      'kustomization.yml',
      'Kustomization',
    ]);
    const keys = hasEdits ? this.edits(folder) : {};
    const slip = this.mistake()
      ? this.pick([{ patchs: [] }, { nameSuffix: 2 }, { kind: 'Overlay' }, { NameSpace: 'up' }])
      : {};
    this.files[`${folder}/${name}`] = this.yaml({
      ...head,
      ...keys,
      ...('NameSpace' in slip && 'namespace' in keys ? {} : slip),
    });
  }

  private edits(folder: string): Data {
    const pairs = () =>
      this.pick([{ env: this.pick(['prod', 'test']) }, { tier: 'gold', team: '7' }, { app: 'db' }]);
    const renamed = (key: string, affix: string, rename: (name: string) => string) => {
      for (const { kind, names } of this.known)
        if (kind !== 'Namespace') names.push(rename(names.at(-1) ?? ''));
      return { [key]: affix };
    };
    return {
      ...this.sometimes(folder.startsWith('components') ? 0.1 : 0.3, () => ({
        components: this.several(2, () => this.component(folder)),
      })),
      ...this.sometimes(0.25, () => ({
        patchesStrategicMerge: this.several(2, () => {
          const text = this.several(2, () => this.yaml(this.mergePatch(this.pick(this.known)))).join('---\n');
          return this.chance(0.3) ? text : this.file(folder, text);
        }),
      })),
      ...this.sometimes(0.8, () => ({ patches: this.several(3, () => this.patchItem(folder)) })),
      ...this.sometimes(0.4, () => {
        const namespace = this.pick(['prod', 'staging', 'default']);
        for (const { namespaces } of this.known) namespaces.push(namespace);
        return { namespace };
      }),
      ...this.sometimes(0.25, () => renamed('namePrefix', 'eu-', (name) => `eu-${name}`)),
      ...this.sometimes(0.2, () => renamed('nameSuffix', '-2', (name) => `${name}-2`)),
      ...this.sometimes(0.25, () => ({
        labels: this.several(2, () => ({
          pairs: pairs(),
          ...this.pick([{}, { includeSelectors: true }, { includeTemplates: true }]),
        })),
      })),
      ...this.sometimes(0.2, () => ({ commonLabels: pairs() })),
      ...this.sometimes(0.15, () => ({ commonAnnotations: pairs() })),
      ...this.sometimes(0.2, () => ({
        patchesJson6902: this.several(2, () => {
          const object = this.pick(this.known);
          const target = { kind: object.kind, name: this.pick(object.names) };
          return { target, ...this.patchText(folder, this.operations(object)) };
        }),
      })),
      ...this.sometimes(this.otherKeys, () => this.otherKey(folder)),
    };
  }

  private component(from: string): string {
    const folder = `components/part-${++this.count}`;
    const head = { apiVersion: 'kustomize.config.k8s.io/v1alpha1', kind: 'Component' };
    const resources = this.chance(0.2) ? this.resources(folder, [this.extra()]) : [];
    this.kustomization(folder, { ...(this.mistake() ? {} : head), resources }, true);
    return `${'../'.repeat(from.split('/').length)}${folder}`;
  }

  private otherKey(folder: string): Data {
    this.hasOtherKeys = true;
    const { kind, names } = this.pick(this.known);
    const transformer = { apiVersion: 'builtin', kind: 'LabelTransformer', metadata: { name: 'more' } };
    const fieldSpecs = [{ path: 'metadata/labels', create: true }];
    const replacement = {
      source: { kind, name: names[0], fieldPath: 'kind' },
      targets: [
        {
          select: { kind: this.pick(this.known).kind },
          fieldPaths: ['metadata.labels.from'],
          options: { create: true },
        },
      ],
    };
    const name = `made-${++this.count}`;
    return this.pick<() => Data>([
      () => ({ images: [{ name: this.pick(['busybox', 'nginx', 'pingcap/tikv', 'busy.*']), newTag: '2' }] }),
      () => ({ replicas: [{ name: this.pick(['web', 'db']), count: 2 }] }),
      () => ({ replacements: [replacement] }),
      () => ({ replacements: [{ path: this.file(folder, this.yaml(replacement)) }] }),
      () => ({
        transformers: [this.file(folder, this.yaml({ ...transformer, labels: { more: 'x' }, fieldSpecs }))],
      }),
      () => ({ secretGenerator: [{ name, literals: ['a=b'] }] }),
      () => ({ configMapGenerator: [{ name, literals: ['a=b'] }] }),
      () => ({ configMapGenerator: [{ name: 'notes', behavior: 'merge', literals: ['a=b'] }] }),
      () => ({ labels: [{ pairs: { deep: 'x' }, fields: [{ kind, path: 'spec/labels', create: true }] }] }),
      () => ({
        configurations: [this.file(folder, this.yaml({ namePrefix: [{ path: 'spec/cluster/name' }] }))],
      }),
    ])();
  }

  // The patches

  private patchItem(folder: string): Data {
    const object = this.pick(this.known);
    if (this.chance(0.4))
      return {
        target: this.mistake() ? undefined : this.target(object),
        ...this.patchText(folder, this.operations(object)),
      };
    const patch = this.mergePatch(object);
    if (this.chance(0.55)) return this.patchText(folder, patch);
    if (this.chance(0.9) || object.kind === 'Namespace')
      return { target: this.target(object), ...this.patchText(folder, patch) };
    const target = { kind: object.kind, name: object.names[0] };
    const name = `new-${++this.count}`;
    const allowNameChange = this.chance(0.7);
    if (allowNameChange) object.names.push(name);
    return {
      target,
      options: { allowNameChange },
      ...this.patchText(folder, { ...patch, metadata: { name } }),
    };
  }

  private patchText(folder: string, patch: unknown): Data {
    const isJson = this.chance(0.15);
    const text = isJson ? JSON.stringify(patch, null, this.pick([0, 2])) : this.yaml(patch);
    return this.chance(0.5) ? { patch: text } : { path: this.file(folder, text, isJson ? 'json' : 'yaml') };
  }

  private target({ apiVersion, kind, names, namespaces }: Known): Data {
    const [version, group] = apiVersion.split('/').reverse();
    const selectors = [
      'app=tidb',
      'tier!=gold',
      'env',
      '!env',
      'tier in (gold, test),app==tidb',
      'team notin (7)',
    ];
    return {
      kind: this.chance(0.1) ? `${kind.slice(0, -2)}.*` : kind,
      ...this.sometimes(0.3, () => ({ group, version })),
      ...this.sometimes(0.6, () => ({
        name: this.pick([...names, ...names, '.*', 'eu-.+', 'd|db|tikv', 'd']),
      })),
      ...this.sometimes(0.15, () => ({ namespace: this.pick(namespaces) ?? 'default' })),
      ...this.sometimes(0.15, () => ({ labelSelector: this.pick(selectors) })),
      ...this.sometimes(0.05, () => ({
        annotationSelector: this.pick(['owner=dba', 'scrape=true', '!owner']),
      })),
    };
  }

  private mergePatch({ apiVersion, kind, names, namespaces }: Known): Data {
    const isPresent = this.chance(0.3);
    const metadata = {
      name: this.mistake() ? 'dbb' : isPresent ? names.at(-1) : names[0],
      namespace: this.mistake() ? 'other' : isPresent ? namespaces.at(-1) : namespaces[0],
      ...this.sometimes(0.2, () => ({
        labels: this.pick([{ tier: 'silver' }, { tier: null }, { $patch: 'replace', a: 'b' }, null]),
      })),
      ...this.sometimes(0.1, () => ({
        annotations: this.pick([{ owner: null }, { port: 80 }, { owner: 'sre' }]),
      })),
    };
    if (this.chance(0.02) && this.known.length > 3) {
      this.known.splice(0, Infinity, ...this.known.filter((one) => one.names !== names));
      return { apiVersion, kind, metadata, $patch: 'delete' };
    }
    return { apiVersion, kind, metadata, ...this.changeOf(kind) };
  }

  private changeOf(kind: string): Data {
    const replicas = this.mistake() ? this.pick([[3], { count: 3 }]) : this.pick([1, 2, 3, 3, 4, 5, 9]);
    const cpu = this.pick([8, '8', '500m', 16]);
    const component = () =>
      this.pick<Data>([
        { replicas },
        { replicas, requests: { cpu, storage: '1Ti' } },
        { requests: { $patch: 'replace', cpu, storage: '2Ti' } },
        { nodeSelector: this.pick([null, { $patch: 'delete' }, { pool: 'fast', old: null }]) },
        { topologySpreadConstraints: this.pick([[], null, [{ topologyKey: 'kubernetes.io/hostname' }]]) },
        { tolerations: [{ key: 'dedicated', value: this.pick(['db', 'yes']) }] },
        { limits: { memory: '32Gi', cpu } },
      ]);
    const volumes = [{ name: 'data', mounts: [{ type: 'data' }], storage: '1Ti' }];
    if (kind === 'TidbCluster')
      return {
        spec: Object.fromEntries(this.several(2, () => [this.pick(['pd', 'tikv', 'tidb']), component()])),
      };
    if (kind.endsWith('Group'))
      return {
        spec: this.pick<Data>([
          { replicas },
          { replicas, template: { spec: { resources: { cpu } } } },
          { template: { spec: { volumes, config: '[log]\nlevel = "warn"\n' } } },
          { template: { spec: { overlay: this.pick([null, { $patch: 'delete' }]) } } },
        ]),
      };
    const others: Record<string, Data> = {
      ConfigMap: { data: { note: this.pick(['three', null]), more: '1' } },
      StorageClass: { allowVolumeExpansion: true, mountOptions: ['noatime'] },
      PodDisruptionBudget: {
        spec: { maxUnavailable: this.pick([2, '50%']), selector: { matchLabels: { a: 'b' } } },
      },
      Deployment: { spec: { template: { spec: { containers: [{ name: 'web', image: 'nginx:2' }] } } } },
      Cluster: { spec: { paused: this.chance(0.2) } },
    };
    return others[kind] ?? {};
  }

  private operations({ kind }: Known): Data[] {
    const owner = kind === 'TidbCluster' ? `/spec/${this.pick(['pd', 'tikv', 'tidb'])}` : '/spec';
    const list =
      kind === 'TidbCluster' ? `${owner}/topologySpreadConstraints` : '/spec/template/spec/volumes';
    const item =
      kind === 'TidbCluster'
        ? { topologyKey: 'rack' }
        : { name: 'raft', mounts: [{ mountPath: '/raft' }], storage: '50Gi' };
    const anywhere: Data[] = [
      { op: 'add', path: '/metadata/labels', value: { tier: 'bronze' } },
      { op: 'add', path: '/metadata/annotations/example.com~1a~0b', value: this.pick(['x', 1]) },
      { op: 'test', path: '/kind', value: kind },
    ];
    const inSpec: Data[] = [
      ...[1, 2, 3, 5, 7].map((value) => ({
        op: this.pick(['add', 'replace']),
        path: `${owner}/replicas`,
        value,
      })),
      {
        op: 'copy',
        from: '/metadata/labels',
        path: `${owner}/${kind === 'TidbCluster' ? 'labels' : 'template/metadata'}`,
      },
    ];
    const inList: Data[] = [
      { op: 'add', path: `${list}/${this.pick(['-', '0', '-1'])}`, value: item },
      { op: 'replace', path: `${list}/0`, value: item },
    ];
    const risky: Data[] = [
      { op: 'remove', path: this.pick([`${list}/0`, `${list}/2`, `${owner}/none`, '/metadata/labels/tier']) },
      {
        op: 'add',
        path: this.pick([`${list}/5`, `${list}/x`, '/spec/none/deep', '/metadata/labels/a']),
        value: 'x',
      },
      { op: 'move', from: this.pick([`${owner}/replicas`, '/spec/none']), path: `${owner}/count` },
      { op: 'test', path: `${owner}/replicas`, value: this.pick([3, '3', null]) },
      { op: 'replace', path: this.pick(['/metadata/name', '/metadata/namespace']), value: 'moved' },
      { op: 'merge', path: '/spec' },
    ];
    const isOfPods = kind === 'TidbCluster' || kind.endsWith('Group');
    const usual = [
      ...anywhere,
      ...(isOfPods ? inSpec : []),
      ...(isOfPods && kind !== 'TiDBGroup' ? inList : []),
    ];
    return this.several(3, () =>
      this.pick(
        kind !== 'Deployment' && kind !== 'Namespace' && this.chance(3 * this.mistakes) ? risky : usual,
      ),
    );
  }
}
