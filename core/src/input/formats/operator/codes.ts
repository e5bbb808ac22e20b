/** What the reader of TidbCluster manifests reports, described for the pages. */
import type { Described } from '../../../base/findings/described';
import { group } from './code-examples';

const crd = 'pingcap/tidb-operator release-1.6 manifests/crd.yaml';

const head = `apiVersion: pingcap.com/v1alpha1
kind: TidbCluster
metadata:
  name: orders
`;

const spec = `${head}spec:
  version: v8.5.0
  pd:
    replicas: 3
    requests:
      storage: 20Gi
  tikv:
    replicas: 3
    requests:
      storage: 1Ti
`;

const refused = {
  en: 'The API server refuses the manifest with its strict check (kubectl’s default). Without the check it \
silently drops the field, and the setting has no effect.',
  'zh-cn':
    'API Server 的严格检查（kubectl 默认开启）会拒绝此清单；不开启检查时该字段被悄悄丢弃，预期的效果不会发生。',
} as const;

export const manifestCodes: readonly Described[] = [
  {
    code: 'operator/api-version',
    severity: 'error',
    title: { en: 'No apiVersion, or another one', 'zh-cn': '缺少 apiVersion，或其值不对' },
    why: {
      en: 'Kubernetes finds the kind by its apiVersion, and TiDB Operator v1 serves only \
pingcap.com/v1alpha1.',
      'zh-cn': 'Kubernetes 通过 apiVersion 识别资源类型；TiDB Operator v1 只提供 pingcap.com/v1alpha1。',
    },
    sources: [crd],
    example: { bad: spec.replace('/v1alpha1', '/v1'), good: spec },
  },
  {
    code: 'operator/unknown-kind',
    severity: 'error',
    title: { en: 'A kind that TiDB Operator does not have', 'zh-cn': 'TiDB Operator 没有的资源类型' },
    why: {
      en: 'The API server takes an object only of a kind that one of its resource definitions names.',
      'zh-cn': 'API Server 只接受已由 CRD 定义的资源类型。',
    },
    sources: [crd],
    example: { bad: spec.replace('TidbCluster', 'TidbClustre'), good: spec },
  },
  {
    code: 'operator/missing-spec',
    severity: 'error',
    title: { en: 'A TidbCluster without a spec', 'zh-cn': 'TidbCluster 没有 spec' },
    why: { en: 'The API server requires it.', 'zh-cn': 'API Server 要求必须填写。' },
    sources: [crd],
    example: { bad: head, good: spec },
  },
  {
    code: 'operator/beside-spec',
    severity: 'error',
    title: { en: 'A component next to the spec instead of under it', 'zh-cn': '组件与 spec 并列' },
    why: refused,
    sources: [crd, 'docs.pingcap.com/tidb-in-kubernetes/stable/deploy-tiflash'],
    example: {
      bad: `${spec}tidb:\n  replicas: 2\n`,
      good: `${spec}  tidb:\n    replicas: 2\n`,
    },
  },
  {
    code: 'operator/unknown-field',
    severity: 'error',
    title: { en: 'A field that TidbCluster does not have', 'zh-cn': 'TidbCluster 没有的字段' },
    why: refused,
    sources: [crd],
    example: {
      bad: `${spec}  tidbs:\n    replicas: 2\n`,
      good: `${spec}  tidb:\n    replicas: 2\n`,
    },
  },
  {
    code: 'operator/wrong-type',
    severity: 'error',
    title: { en: 'A value of the wrong type', 'zh-cn': '值的类型不对' },
    why: {
      en: 'The API server refuses the manifest. A number needs quotes where text is expected, and must \
have none elsewhere.',
      'zh-cn': 'API Server 会拒绝此清单。需要文本时数字要加引号，其他地方则不能加。',
    },
    sources: [crd],
    example: { bad: `${spec}  paused: "true"\n`, good: `${spec}  paused: true\n` },
  },
  {
    code: 'operator/replicas',
    severity: 'error',
    title: { en: 'No replicas, or no number', 'zh-cn': '缺少 replicas，或其值不是数字' },
    why: {
      en: 'The API server requires a whole number from 0 for every component. A patch for a whole manifest \
may leave it out: silence the finding there.',
      'zh-cn':
        'API Server 要求每个组件填写不小于 0 的整数。若此文件是叠加在完整清单上的补丁，则可以省略，请在补丁中忽略此提示。',
    },
    sources: [crd],
    example: {
      bad: `${spec}  tidb:\n    replicas: "2"\n`,
      good: `${spec}  tidb:\n    replicas: 2\n`,
    },
  },
  {
    code: 'operator/config-syntax',
    severity: 'error',
    title: { en: 'A configuration that is not valid TOML', 'zh-cn': '配置不是合法的 TOML' },
    why: {
      en: 'TiDB Operator cannot read the text and does not create or update the component.',
      'zh-cn': 'TiDB Operator 无法读取该文本，不会创建或更新该组件。',
    },
    sources: ['pingcap/tidb-operator pkg/apis/util/config', 'toml.io/en/v1.0.0'],
    example: {
      bad: `${spec}    config: |\n      [server]\n      grpc-concurrency: 4\n`,
      good: `${spec}    config: |\n      [server]\n      grpc-concurrency = 4\n`,
    },
  },
  {
    code: 'operator/config-dropped',
    severity: 'warning',
    title: { en: 'Settings that TiDB Operator drops', 'zh-cn': '被 TiDB Operator 丢弃的配置项' },
    why: {
      en: 'If `config` is a map, TiDB Operator v1 reads it into structs from the time of TiDB v4 and \
writes TOML from them. Settings that these do not have are silently lost: newer ones, and keys with dots as \
in TiUP. If `config` is text, it reaches the server unchanged.',
      'zh-cn':
        '`config` 写成映射时，TiDB Operator v1 会将其读入 TiDB v4 时期的结构体，再据此生成 TOML。结构体中没有的内容会悄悄消失：较新的配置\
项，以及 TiUP 那种带点的键。写成文本的 `config` 则会完整传给服务。',
    },
    sources: [
      'pingcap/tidb-operator release-1.6: pkg/apis/pingcap/v1alpha1/tidb_config_wraper.go, unmarshalJSON',
    ],
    example: {
      bad: `${spec}    config:\n      storage.reserve-space: 10GB\n`,
      good: `${spec}    config:\n      storage:\n        reserve-space: 10GB\n`,
    },
  },
  {
    code: 'operator/config-dotted',
    severity: 'error',
    title: {
      en: 'Dotted keys in the TOML of a TidbCluster',
      'zh-cn': 'TidbCluster 的 TOML 中使用了带点的键',
    },
    why: {
      en: 'The TOML reader of TiDB Operator v1 is older than dotted keys. It refuses the whole text. Since \
it reads all clusters as one list, it can then work on none of them.',
      'zh-cn':
        'TiDB Operator v1 的 TOML 解析器早于带点的键，会拒绝整段文本；由于集群是作为一个列表读取的，它随后无法处理任何集群。',
    },
    sources: ['BurntSushi/toml v0.3.1, parse.go', 'https://github.com/pingcap/tidb-operator/issues/5736'],
    example: {
      bad: `${spec}    config: |\n      storage.reserve-space = "10GB"\n`,
      good: `${spec}    config: |\n      [storage]\n      reserve-space = "10GB"\n`,
    },
  },
  {
    code: 'operator/needs-release',
    severity: 'information',
    title: {
      en: 'A field or a kind of a younger TiDB Operator',
      'zh-cn': '较新版本 TiDB Operator 才有的字段或资源类型',
    },
    why: {
      en: 'The resource definitions of TiDB Operator v2.0 do not have the field. The API server’s strict \
check then refuses the manifest, and without the check it silently drops the field. A kind that they do not \
have is always refused. No manifest says which release runs in your cluster.',
      'zh-cn':
        'TiDB Operator v2.0 的 CRD 没有该字段：API Server 的严格检查会拒绝此清单，不开启检查时该字段会被悄悄丢弃。没有的资源类型则总会被拒绝。清单中看不出集群运行的是哪个版本。',
    },
    sources: ['pingcap/tidb-operator v2.0.1 and v2.1.0-beta.6: manifests/crd'],
    example: {
      bad: group({}).replace('  replicas: 3\n', '  replicas: 3\n  minReadySeconds: 30\n'),
      good: group({}),
    },
  },
];
