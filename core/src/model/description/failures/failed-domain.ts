import { atLikelyPlace, type Node } from '../nodes';

/** The nodes that fail together. */
export interface FailedDomain {
  /** The path as the user wrote it, coarse to fine: `zone=z1/rack=r1`, `machine=10.0.0.1`, `pd=pd-1`, or `s3`. */
  readonly path: string;
  readonly nodes: readonly Node[];
  /** The nodes that may also be in this domain, because their location is unknown. */
  readonly perhaps: readonly Node[];
  /** The same domain if machines are in the zones of their subnets. Absent if no node of `perhaps` has such a guess. */
  readonly likely?: FailedDomain;
}

/**
 * Returns the field `likely` of a domain. `placeOf` says whether a node is or may be inside, and returns false for a
 * node elsewhere.
 */
export function bySubnet(
  { path, nodes, perhaps }: FailedDomain,
  placeOf: (node: Node) => 'inside' | 'perhaps' | false,
): Pick<FailedDomain, 'likely'> {
  if (!perhaps.some(({ likelyDomains }) => likelyDomains)) return {};
  const at = (place: string) => perhaps.filter((node) => placeOf(atLikelyPlace(node)) === place);
  return { likely: { path, nodes: [...nodes, ...at('inside')], perhaps: at('perhaps') } };
}

/** Returns the domain as the subnets suggest it. */
export function asLikely<Domain extends { readonly likely?: Domain }>(domain: Domain): Domain {
  return domain.likely ?? domain;
}
