/** The TidbCluster of imported Pods. */

import type { Language, Template } from '../../base/messages/message';
import { stringText } from '../../base/text/edit/render';
import type { ImportedNode } from '../../input/import/inventory';
import { commentLine } from './comment';
import { type Found, isGone } from './merge';
import { replicationOf } from './replication';
import { silencingLines } from './silenced';

const about: Template = {
  en: 'Imported by Regionwise, to ask about the cluster. It lacks most settings: do not apply it.',
  'zh-cn': '由 Regionwise 导入，仅用于分析集群。其中缺少大部分配置：请勿 apply。',
};

const components = ['pd', 'tidb', 'tiproxy', 'tikv', 'tiflash', 'ticdc', 'pump'] as const;

/** TiDB Operator 1 calls a Pod CLUSTER-COMPONENT-NUMBER. */
function clusterNameOf({ name, nodes }: Found): string {
  const [fromPod] = nodes.flatMap(
    ({ address, component }) => new RegExp(`^(.+)-${component}-\\d+$`).exec(address)?.[1] ?? [],
  );
  return name ?? fromPod ?? 'tidb';
}

/** The Pods under the names that the manifest gives them. Those of TiDB Operator 2, and those after a gap, get another. */
export function podsOf(found: Found): Map<string, ImportedNode> {
  const cluster = clusterNameOf(found);
  const pods = new Map<string, ImportedNode>();
  for (const component of components) {
    const own = found.nodes.filter((node) => node.component === component && !isGone(node));
    const names = own.map((_, at) => `${cluster}-${component}-${at}`);
    const others = own.filter(({ address }) => !names.includes(address));
    for (const name of names) {
      const pod = own.find(({ address }) => address === name) ?? others.shift();
      if (pod !== undefined) pods.set(name, pod);
    }
  }
  return pods;
}

export function kubernetesFile(found: Found, language: Language): string {
  const pods = [...podsOf(found).values()];
  const settings = Object.entries(replicationOf(found)).map(
    ([key, value]) => `      ${key} = ${JSON.stringify(value)}`,
  );
  const sections = components.flatMap((component) => {
    const replicas = pods.filter((pod) => pod.component === component).length;
    const config =
      component === 'pd' && settings.length > 0
        ? ['    config: |', '      [replication]', ...settings]
        : ['    config: {}'];
    return replicas === 0
      ? []
      : [
          `  ${component}:`,
          `    baseImage: pingcap/${component === 'pump' ? 'tidb-binlog' : component}`,
          `    replicas: ${replicas}`,
          ...volumeLines(pods, component),
          ...config,
        ];
  });
  return [
    commentLine(about[language]),
    ...silencingLines(found, language),
    'apiVersion: pingcap.com/v1alpha1',
    'kind: TidbCluster',
    'metadata:',
    `  name: ${stringText(clusterNameOf(found))}`,
    ...(found.namespace ? [`  namespace: ${stringText(found.namespace)}`] : []),
    'spec:',
    ...(found.version === undefined ? [] : [`  version: ${stringText(found.version)}`]),
    ...(found.hasTls === true ? ['  tlsCluster: { enabled: true }'] : []),
    ...sections,
    '',
  ].join('\n');
}

/** The largest, where PD has told the capacities. */
function volumeLines(pods: readonly ImportedNode[], role: string): string[] {
  const bytes = Math.round(
    Math.max(0, ...pods.map(({ component, diskBytes = 0 }) => (component === role ? diskBytes : 0))),
  );
  if (bytes === 0) return [];
  if (role === 'tiflash')
    return [`    storageClaims: [{ resources: { requests: { storage: "${bytes}" } } }]`];
  return role === 'tikv' || role === 'pd' ? [`    requests: { storage: "${bytes}" }`] : [];
}
