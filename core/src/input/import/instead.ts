/** Recognizes files about a TiDB cluster that Regionwise cannot read, and tells the user what to provide instead. */

import { type Message, message, tr } from '../../base/messages/message';

const messages = {
  helmValues: tr(
    '{path} has the values of the Helm chart tidb-cluster, which leave out the chart’s defaults. Give the rendered chart: `helm get manifest RELEASE | regionwise check -`, or `helm template` in its place.',
  ),
  podsAsYaml: tr(
    '{path} lists Pods or Nodes as YAML. Give the output of `kubectl get pods -o wide` or `-o json`, and that of `kubectl get nodes --show-labels`.',
  ),
};

/** Returns the advice for Helm values or for a YAML list of Pods or Nodes. Returns undefined for any other text. */
export function adviceForUnreadableFile(path: string, text: string): Message | undefined {
  const hasKey = (key: string) => new RegExp(`^${key}:[ \\t]*(?:#.*)?\\r?$`, 'm').test(text);
  if (hasKey('pd') && hasKey('tikv') && /^ +(?:replicas|image|storageClassName):/m.test(text))
    return message(messages.helmValues, { path });
  const isPodOrNodeList = hasKey('items') && /^[- ] kind: (?:Pod|Node)\r?$/m.test(text);
  return isPodOrNodeList ? message(messages.podsAsYaml, { path }) : undefined;
}
