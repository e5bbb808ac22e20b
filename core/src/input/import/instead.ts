/** Files that are about a TiDB cluster but are not read, and what to give in their place. */

import { type Message, message, type Template } from '../../base/messages/message';

const messages = {
  values: {
    en: '{path} has the values of the Helm chart tidb-cluster, which leave out the chart’s defaults. Give the rendered chart: `helm get manifest RELEASE | regionwise check -`, or `helm template` in its place.',
    'zh-cn':
      '{path} 是 Helm chart tidb-cluster 的 values，其中不含 chart 的默认值。请提供渲染后的清单：`helm get manifest RELEASE | regionwise check -`，也可改用 `helm template`。',
  },
  podsAsYaml: {
    en: '{path} lists Pods or Nodes as YAML. Give the output of `kubectl get pods -o wide` or `-o json`, and that of `kubectl get nodes --show-labels`.',
    'zh-cn':
      '{path} 是 YAML 格式的 Pod 或 Node 列表。请提供 `kubectl get pods -o wide`（或 `-o json`）以及 `kubectl get nodes --show-labels` 的输出。',
  },
} satisfies Record<string, Template>;

/** Undefined for any other text. */
export function insteadOf(path: string, text: string): Message | undefined {
  const hasKey = (key: string) => new RegExp(`^${key}:[ \\t]*(?:#.*)?\\r?$`, 'm').test(text);
  if (hasKey('pd') && hasKey('tikv') && /^ +(?:replicas|image|storageClassName):/m.test(text))
    return message(messages.values, { path });
  const isList = hasKey('items') && /^[- ] kind: (?:Pod|Node)\r?$/m.test(text);
  return isList ? message(messages.podsAsYaml, { path }) : undefined;
}
