/** Parses the addresses that Pods advertise, and builds ids that distinguish Pods of the same name. */

import { groupBy } from '../../../base/collections/maps';

/** The parts of a Pod's address. An unknown part is empty. */
export interface PodAddress {
  readonly pod: string;
  readonly namespace: string;
  /** The domain of the Kubernetes cluster, such as `east.local`. */
  readonly domain: string;
}

/**
 * Matches the address that a Pod advertises. With TiDB Operator v1, it is `POD.CLUSTER-COMPONENT-peer.NAMESPACE.svc`,
 * followed by the cluster domain if one is set (v1.6.1, startscript/v1/template.go). V2 leaves out `.svc` by default
 * (v2.0.0, pkg/apiutil/core/v1alpha1). The four groups capture the Pod's name, that name up to its last hyphen, the
 * namespace and the domain.
 */
const peerServiceAddress =
  /^(([a-z\d-]+)-[a-z\d]+)\.\2-peer\.([a-z\d-]+)(?:\.svc(?:\.([a-z\d.-]*?))?)?\.?(?::\d+)?$/;
/** Matches an address in any other headless service, such as that of Pump (TiDB Binlog). It has the same groups. */
const otherServiceAddress =
  /^(([a-z\d-]+)-[a-z\d]+)\.[a-z\d-]+\.([a-z\d-]+)\.svc(?:\.([a-z\d.-]*?))?\.?(?::\d+)?$/;

/** Parses the address of a Pod. Returns undefined for the address of a machine. */
export function parsePodAddress(address: string): PodAddress | undefined {
  const text = address.toLowerCase();
  const [, pod, , namespace = '', domain = ''] =
    peerServiceAddress.exec(text) ?? otherServiceAddress.exec(text) ?? [];
  return pod === undefined ? undefined : { pod, namespace, domain };
}

/** Returns whether two addresses may be the same Pod. An unknown namespace or domain matches any other. */
export function mayBeSamePod(one: PodAddress, other: PodAddress): boolean {
  const agree = (key: 'namespace' | 'domain') =>
    one[key] === '' || other[key] === '' || one[key] === other[key];
  return one.pod === other.pod && agree('namespace') && agree('domain');
}

/**
 * Returns a function that gives each Pod's id. The id is its name, plus its namespace and domain if needed for
 * uniqueness.
 */
export function podIds(addresses: readonly PodAddress[]): (address: PodAddress) => string {
  const byName = groupBy(addresses, ({ pod }) => pod);
  return ({ pod, namespace, domain }) => {
    const namesakes = byName.get(pod) ?? [];
    if (namesakes.some((other) => other.namespace === namespace && other.domain !== domain))
      return [pod, namespace, domain].filter(Boolean).join('.');
    const isNameInOtherNamespace =
      namespace !== '' && namesakes.some((other) => other.namespace !== namespace);
    return isNameInOtherNamespace ? `${pod}.${namespace}` : pod;
  };
}

/** Parses an id that `podIds` made. */
export function parsePodId(id: string): PodAddress {
  const [pod = '', namespace = '', ...domain] = id.toLowerCase().split('.');
  return { pod, namespace, domain: domain.join('.') };
}
