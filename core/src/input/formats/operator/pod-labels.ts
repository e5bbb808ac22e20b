/** Names the Kubernetes labels of TiDB Operator's Pods. `created-pod.ts` gives their values. */

export const instanceKey = 'app.kubernetes.io/instance';
export const componentKey = 'app.kubernetes.io/component';

/** The labels that only TiDB Operator v2 sets. */
export const groupKeys = {
  cluster: 'pingcap.com/cluster',
  component: 'pingcap.com/component',
  group: 'pingcap.com/group',
} as const;

/** Matches the labels whose values no manifest shows, such as names and hashes. */
const perPodLabelKeys =
  /^(?:tidb\.pingcap\.com|apps\.kubernetes\.io|statefulset\.kubernetes\.io)\/|^controller-revision-hash$|^pingcap\.com\/(?:instance|.*-hash)$/;

export function isPerPodLabel(key: string): boolean {
  return perPodLabelKeys.test(key);
}
