import { atLikelyLocation, type Node } from '../nodes';

/** The nodes that fail together. */
export interface FailedDomain {
  /** The path as the user wrote it, coarse to fine: `zone=z1/rack=r1`, `machine=10.0.0.1`, `pd=pd-1`, or `s3`. */
  readonly path: string;
  readonly nodes: readonly Node[];
  /** The nodes that may also be in this domain, because their location is unknown. */
  readonly possibleNodes: readonly Node[];
  /**
   * The same domain, assuming that a machine without a zone is in the zone of the other machines in its subnet.
   * Absent if no node of `possibleNodes` has such a guess.
   */
  readonly likely?: FailedDomain;
}

/**
 * Returns the field `likely` of a domain. `membershipOf` returns whether a node is inside the domain, is perhaps
 * inside, or is elsewhere (false).
 */
export function likelyDomainBySubnet(
  { path, nodes, possibleNodes }: FailedDomain,
  membershipOf: (node: Node) => 'inside' | 'perhaps' | false,
): Pick<FailedDomain, 'likely'> {
  if (!possibleNodes.some(({ likelyDomains }) => likelyDomains)) return {};
  const nodesThatAre = (membership: string) =>
    possibleNodes.filter((node) => membershipOf(atLikelyLocation(node)) === membership);
  return {
    likely: { path, nodes: [...nodes, ...nodesThatAre('inside')], possibleNodes: nodesThatAre('perhaps') },
  };
}

/** Returns the domain as the subnets suggest it. */
export function asLikely<Domain extends { readonly likely?: Domain }>(domain: Domain): Domain {
  return domain.likely ?? domain;
}
