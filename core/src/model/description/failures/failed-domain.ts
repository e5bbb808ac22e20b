import { atLikelyPlace, type Node } from '../nodes';

/** What fails together, as nodes. */
export interface FailedDomain {
  /** As the user wrote it, a path coarse to fine: `zone=z1/rack=r1`, `machine=10.0.0.1`, `pd=pd-1`; or `s3`. */
  readonly path: string;
  readonly nodes: readonly Node[];
  /** Nodes that may stand here too, since nothing says where they stand. */
  readonly perhaps: readonly Node[];
  /** The same domain if machines are in the zones of their subnets. Absent where none of `perhaps` has such a guess. */
  readonly likely?: FailedDomain;
}

/** Returns the field `likely` of a domain. `placeOf` says where a node stands to it, and is false for one that is elsewhere. */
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
