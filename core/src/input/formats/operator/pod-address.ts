/** The addresses under which Pods advertise themselves, and the ids that tell Pods of one name apart. */

import { groupBy } from '../../../base/collections/maps';

/** A Pod by its whole address. What is not known is empty. */
export interface PodAddress {
  readonly pod: string;
  readonly namespace: string;
  /** Of the Kubernetes cluster, such as `east.local`. */
  readonly domain: string;
}

/**
 * TiDB Operator 1 advertises `POD.CLUSTER-COMPONENT-peer.NAMESPACE.svc`, and the cluster domain if one is set (v1.6.1,
 * startscript/v1/template.go). Version 2 leaves out `.svc` by default (v2.0.0, pkg/apiutil/core/v1alpha1).
 */
const advertised = /^(([a-z\d-]+)-[a-z\d]+)\.\2-peer\.([a-z\d-]+)(?:\.svc(?:\.([a-z\d.-]*?))?)?\.?(?::\d+)?$/;
/** Any other headless service, such as Pump's. */
const inService = /^(([a-z\d-]+)-[a-z\d]+)\.[a-z\d-]+\.([a-z\d-]+)\.svc(?:\.([a-z\d.-]*?))?\.?(?::\d+)?$/;

/** Undefined for the address of a machine. */
export function parsePodAddress(address: string): PodAddress | undefined {
  const text = address.toLowerCase();
  const [, pod, , namespace = '', domain = ''] = advertised.exec(text) ?? inService.exec(text) ?? [];
  return pod === undefined ? undefined : { pod, namespace, domain };
}

/** Whether both can be one Pod: they differ in nothing that both know. */
export function mayBeSamePod(one: PodAddress, other: PodAddress): boolean {
  const agree = (key: 'namespace' | 'domain') =>
    one[key] === '' || other[key] === '' || one[key] === other[key];
  return one.pod === other.pod && agree('namespace') && agree('domain');
}

/** Gives the id of each of these Pods: its name. Pods of one name add their namespace, and if need be their domain. */
export function podIds(all: readonly PodAddress[]): (address: PodAddress) => string {
  const byName = groupBy(all, ({ pod }) => pod);
  return ({ pod, namespace, domain }) => {
    const namesakes = byName.get(pod) ?? [];
    if (namesakes.some((other) => other.namespace === namespace && other.domain !== domain))
      return [pod, namespace, domain].filter(Boolean).join('.');
    const isShared = namespace !== '' && namesakes.some((other) => other.namespace !== namespace);
    return isShared ? `${pod}.${namespace}` : pod;
  };
}

/** What an id of `podIds` says of its Pod. */
export function parsePodId(id: string): PodAddress {
  const [pod = '', namespace = '', ...domain] = id.toLowerCase().split('.');
  return { pod, namespace, domain: domain.join('.') };
}
