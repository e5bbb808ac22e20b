/** What the reader of TidbCluster manifests reports, described for the pages. */

import type { Described } from '../../../base/findings/described';
import { tr } from '../../../base/messages/message';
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

const refused = tr(
  'The API server refuses the manifest with its strict check (kubectl’s default). Without the check it silently drops the field, and the setting has no effect.',
);

export const manifestCodes: readonly Described[] = [
  {
    code: 'operator/api-version',
    severity: 'error',
    title: tr('No apiVersion, or another one'),
    why: tr(
      'Kubernetes finds the kind by its apiVersion, and TiDB Operator v1 serves only pingcap.com/v1alpha1.',
    ),
    sources: [crd],
    example: { bad: spec.replace('/v1alpha1', '/v1'), good: spec },
  },
  {
    code: 'operator/unknown-kind',
    severity: 'error',
    title: tr('A kind that TiDB Operator does not have'),
    why: tr('The API server takes an object only of a kind that one of its resource definitions names.'),
    sources: [crd],
    example: { bad: spec.replace('TidbCluster', 'TidbClustre'), good: spec },
  },
  {
    code: 'operator/missing-spec',
    severity: 'error',
    title: tr('A TidbCluster without a spec'),
    why: tr('The API server requires it.'),
    sources: [crd],
    example: { bad: head, good: spec },
  },
  {
    code: 'operator/beside-spec',
    severity: 'error',
    title: tr('A component next to the spec instead of under it'),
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
    title: tr('A field that TidbCluster does not have'),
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
    title: tr('A value of the wrong type'),
    why: tr(
      'The API server refuses the manifest. A number needs quotes where text is expected, and must have none elsewhere.',
    ),
    sources: [crd],
    example: { bad: `${spec}  paused: "true"\n`, good: `${spec}  paused: true\n` },
  },
  {
    code: 'operator/replicas',
    severity: 'error',
    title: tr('No replicas, or no number'),
    why: tr(
      'The API server requires a whole number from 0 for every component. A patch for a whole manifest may leave it out: silence the finding there.',
    ),
    sources: [crd],
    example: {
      bad: `${spec}  tidb:\n    replicas: "2"\n`,
      good: `${spec}  tidb:\n    replicas: 2\n`,
    },
  },
  {
    code: 'operator/config-syntax',
    severity: 'error',
    title: tr('A configuration that is not valid TOML'),
    why: tr('TiDB Operator cannot read the text and does not create or update the component.'),
    sources: ['pingcap/tidb-operator pkg/apis/util/config', 'toml.io/en/v1.0.0'],
    example: {
      bad: `${spec}    config: |\n      [server]\n      grpc-concurrency: 4\n`,
      good: `${spec}    config: |\n      [server]\n      grpc-concurrency = 4\n`,
    },
  },
  {
    code: 'operator/config-dropped',
    severity: 'warning',
    title: tr('Settings that TiDB Operator drops'),
    why: tr(
      'If `config` is a map, TiDB Operator v1 reads it into structs from the time of TiDB v4 and writes TOML from them. Settings that these do not have are silently lost: newer ones, and keys with dots as in TiUP. If `config` is text, it reaches the server unchanged.',
    ),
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
    title: tr('Dotted keys in the TOML of a TidbCluster'),
    why: tr(
      'The TOML reader of TiDB Operator v1 is older than dotted keys. It refuses the whole text. Since it reads all clusters as one list, it can then work on none of them.',
    ),
    sources: ['BurntSushi/toml v0.3.1, parse.go', 'https://github.com/pingcap/tidb-operator/issues/5736'],
    example: {
      bad: `${spec}    config: |\n      storage.reserve-space = "10GB"\n`,
      good: `${spec}    config: |\n      [storage]\n      reserve-space = "10GB"\n`,
    },
  },
  {
    code: 'operator/needs-release',
    severity: 'information',
    title: tr('A field or a kind of a younger TiDB Operator'),
    why: tr(
      'The resource definitions of TiDB Operator v2.0 do not have the field. The API server’s strict check then refuses the manifest, and without the check it silently drops the field. A kind that they do not have is always refused. No manifest says which release runs in your cluster.',
    ),
    sources: ['pingcap/tidb-operator v2.0.1 and v2.1.0-beta.6: manifests/crd'],
    example: {
      bad: group({}).replace('  replicas: 3\n', '  replicas: 3\n  minReadySeconds: 30\n'),
      good: group({}),
    },
  },
];
